package io.zitipekko.actors.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import io.zitipekko.transport.UncaughtExceptions;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.SpiffeId;
import java.io.NotSerializableException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.Serializer;
import org.apache.pekko.serialization.Serializers;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.stream.javadsl.StreamRefs;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FleetSystemTest {
    private final Identity identity =
            MemberIdentities.identity(SpiffeId.controller(MemberIdentities.TRUST_DOMAIN, "ctrl1"));

    @ParameterizedTest
    @CsvSource({"member.invalid, 127.0.0.1", "127.0.0.1, 127.0.0.1", "::1, ::1"})
    void othersReachAMemberAlsoIfItsNameLeadsNowhereOnItsOwnMachine(String host, String reachedAt) throws Exception {
        ActorSystem<Void> system = start(Behaviors.empty(), host);
        try (Socket socket = new Socket(InetAddress.getByName(reachedAt), port(system))) {
            assertThat(socket.isConnected()).isTrue();
        } finally {
            FleetSystem.end(system).toCompletableFuture().join();
        }
    }

    @Test
    void aSystemThatDoesNotEndIsGivenUpAndLeavesItsPort() {
        CompletableFuture<Void> release = new CompletableFuture<>();
        CompletableFuture<Void> started = new CompletableFuture<>();
        ActorSystem<Void> system = start(
                Behaviors.setup(context -> {
                    started.complete(null);
                    return Behaviors.receive(Void.class)
                            .onSignal(PostStop.class, stop -> {
                                release.join();
                                return Behaviors.same();
                            })
                            .build();
                }),
                "127.0.0.1");
        // A guardian that has not started yet gets no PostStop.
        assertThat(started).succeedsWithin(Duration.ofMinutes(1));
        int port = port(system);
        CompletionStage<Done> ended = FleetSystem.whenEnded(system);
        try {
            FleetSystem.end(system);

            assertThat(ended).succeedsWithin(Duration.ofMinutes(1));
            await().ignoreException(BindException.class)
                    .untilAsserted(() -> new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close());
            assertThat(system.getWhenTerminated()).isNotDone();
        } finally {
            release.complete(null);
        }
    }

    @Test
    void aFatalErrorEndsTheSystemAndNotTheJvm() {
        ActorSystem<Void> system = start(Behaviors.empty(), "127.0.0.1");
        CompletionStage<Done> ended = FleetSystem.whenEnded(system);

        UncaughtExceptions.expect(system.name(), StackOverflowError.class);
        system.executionContext().execute(() -> {
            throw new StackOverflowError("thrown by a test");
        });

        assertThat(ended).succeedsWithin(Duration.ofMinutes(1));
    }

    @Test
    void messagesKeepTheWireFormOfTheFirstRelease() throws Exception {
        ActorSystem<Void> system = start(Behaviors.empty(), "127.0.0.1");
        try {
            Serialization serialization = SerializationExtension.get(system);
            Map<Object, String> forms = Map.of(
                    new FleetEndpoint.Knock(system.ignoreRef()),
                    "Knock [replyTo]",
                    new FleetEndpoint.Answer("ctrl1", true, ""),
                    "Answer [controller, open, refusal]",
                    new FleetEndpoint.Enter(
                            "r1:6263",
                            Source.<ByteString>maybe().runWith(StreamRefs.sourceRef(), system),
                            StreamRefs.<ByteString>sinkRef().to(Sink.ignore()).run(system)),
                    "Enter [from, sent, received]");
            for (Map.Entry<Object, String> form : forms.entrySet()) {
                Serializer serializer = serialization.findSerializerFor(form.getKey());
                String name = Serializers.manifestFor(serializer, form.getKey());
                byte[] bytes = serialization.serialize(form.getKey()).get();

                assertThat(serializer.identifier()).isEqualTo(33);
                assertThat(name + " "
                                + new CBORMapper().readValue(bytes, Map.class).keySet())
                        .isEqualTo("io.zitipekko.actors.fleet.FleetDoor$" + form.getValue());
                assertThat(serialization.deserialize(bytes, 33, name).get()).hasSameClassAs(form.getKey());
            }
            assertThat(Serializers.manifestFor(serialization.findSerializerFor(FleetEndpoint.KEY), FleetEndpoint.KEY))
                    .isEqualTo("io.zitipekko.actors.fleet.FleetDoor$Command");
            assertThat(FleetEndpoint.KEY.id()).isEqualTo("ziti-fleet-door");
            assertThatThrownBy(() -> serialization
                            .deserialize(new byte[] {0x60}, 33, "java.lang.String")
                            .get())
                    .isInstanceOf(NotSerializableException.class);
        } finally {
            FleetSystem.end(system).toCompletableFuture().join();
        }
    }

    private ActorSystem<Void> start(Behavior<Void> guardian, String host) {
        return FleetSystem.start(
                guardian,
                new FleetPort(host, 0, Optional.empty()),
                FleetSystem.CONTROLLER,
                new FleetTls(() -> identity, MemberIdentities.TRUST_DOMAIN, peer -> false, name -> Optional.empty()));
    }

    private static int port(ActorSystem<?> system) {
        return Cluster.get(system).selfMember().address().getPort().orElseThrow();
    }
}
