package io.zitipekko.actors.controller.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.zitipekko.actors.controller.settings.FleetSettings;
import io.zitipekko.actors.fleet.FleetEndpoint;
import io.zitipekko.actors.fleet.FleetPort;
import io.zitipekko.actors.fleet.FleetStreams;
import io.zitipekko.actors.fleet.FleetSystem;
import io.zitipekko.actors.fleet.FleetTls;
import io.zitipekko.actors.fleet.MemberIdentities;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.SpiffeId;
import io.zitipekko.transport.tls.listener.ClientAuth;
import io.zitipekko.transport.tls.listener.TlsServerProtocol;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Join;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class FleetEndpointActorTest {
    private static final Identity IDENTITY =
            MemberIdentities.identity(SpiffeId.controller(MemberIdentities.TRUST_DOMAIN, "ctrl1"));
    private static final FleetPort PORT = new FleetPort("127.0.0.1", 0, Optional.empty());

    /** The only member, which enters at its own doors. */
    private static ActorSystem<Void> member;

    @BeforeAll
    static void join() {
        member = FleetSystem.start(
                Behaviors.<Void>empty(),
                PORT,
                FleetSystem.ROUTER,
                new FleetTls(() -> IDENTITY, MemberIdentities.TRUST_DOMAIN, peer -> true, id -> Optional.empty()));
        Cluster cluster = Cluster.get(member);
        cluster.manager().tell(Join.create(cluster.selfMember().address()));
        await().until(() -> cluster.selfMember().status() == MemberStatus.up());
    }

    @AfterAll
    static void leave() {
        FleetSystem.end(member).toCompletableFuture().join();
    }

    /** Opens channels without a word. Such a channel stays open for ten seconds. */
    private static List<CompletionStage<Done>> enter(int times, int mostRouters) {
        TlsServerProtocol control = new TlsServerProtocol(
                Set.of("ctrl"), () -> IDENTITY, ClientAuth.REQUIRE, presented -> true, peer -> Flow.create());
        ActorRef<FleetEndpoint.Command> door = member.systemActorOf(
                FleetEndpointActor.create("ctrl1", new FleetSettings(PORT, mostRouters), control, member),
                "door-for-" + mostRouters,
                Props.empty());
        return IntStream.range(0, times)
                .mapToObj(i -> Source.<ByteString>maybe()
                        .via(FleetStreams.enter(member, door, "r1:1"))
                        .toMat(Sink.ignore(), Keep.right())
                        .run(member))
                .toList();
    }

    private static long ended(List<CompletionStage<Done>> channels) {
        return channels.stream()
                .filter(channel -> channel.toCompletableFuture().isDone())
                .count();
    }

    @Test
    void aMemberHasFewChannelsAtOnce() {
        List<CompletionStage<Done>> channels = enter(7, 5);

        await().until(() -> ended(channels) >= 3);
        assertThat(ended(channels)).isEqualTo(3);
    }

    @Test
    void aRouterWithoutAPlaceDoesNotEnter() {
        List<CompletionStage<Done>> channels = enter(1, 0);

        await().until(() -> ended(channels) == 1);
    }
}
