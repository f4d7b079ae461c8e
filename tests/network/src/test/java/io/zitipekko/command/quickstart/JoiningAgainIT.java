package io.zitipekko.command.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.ConfigFactory;
import io.zitipekko.actors.controller.cluster.RemovedMembers;
import io.zitipekko.config.ControllerConfig;
import io.zitipekko.config.ControllerConfigReader;
import io.zitipekko.local.NetworkHome;
import io.zitipekko.node.NodeException;
import io.zitipekko.node.agent.LocalController;
import io.zitipekko.node.cluster.MemberCall;
import io.zitipekko.node.cluster.MemberEndpoint;
import io.zitipekko.node.cluster.MemberHello;
import io.zitipekko.overlay.Jvm;
import io.zitipekko.transport.address.FreePorts;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.provider.NativeCryptography;
import io.zitipekko.transport.tls.listener.ListenerLimits;
import io.zitipekko.transport.tls.listener.SharedTlsListener;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The test plays the member that is asked to add a new controller. */
@Tag("full")
class JoiningAgainIT {
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final String NEW = NetworkHome.controllerName(1);

    @TempDir
    Path folder;

    private final AtomicInteger attempts = new AtomicInteger();

    @Test
    void aControllerAsksAgainToBeAddedAfterAFailure() {
        NativeCryptography.install();
        int port = FreePorts.neighbors(NetworkHome.ports(2, 1));
        NetworkHome home = new NetworkHome(folder, port, 1, port, 2);
        home.prepare();
        ControllerConfig file = ControllerConfigReader.read(home.controllerFile(0));
        ActorSystem<Void> system = ActorSystem.create(
                Behaviors.empty(),
                "member",
                ConfigFactory.load(ConfigFactory.parseResourcesAnySyntax("ziti-router-node")));
        MemberEndpoint door =
                new MemberEndpoint(file.settings().identity(), file.settings().trustDomain(), new RemovedMembers());
        SharedTlsListener member = SharedTlsListener.bind(
                        system,
                        "127.0.0.1",
                        home.controllerPort(0),
                        List.of(door.serving(
                                new MemberHello("ctrl1", "localhost:1"),
                                call -> refuse(door, system, (MemberCall.Add) call))),
                        ListenerLimits.DEFAULT)
                .toCompletableFuture()
                .join();
        try (NodeProcesses processes = new NodeProcesses(folder.resolve("logs"), Jvm.program())) {
            processes.start(NEW, "controller", "run", home.controllerFile(1).toString());
            Awaitility.await()
                    .atMost(PATIENCE)
                    .until(() -> LocalController.running(processes.pid(NEW)).isPresent());
            LocalController agent = LocalController.running(processes.pid(NEW)).orElseThrow();
            MemberCall join = new MemberCall.Add(
                    TransportAddress.tls("localhost", home.controllerPort(0)).toString(), true);

            TransportAddress waiting = TransportAddress.tls("localhost", home.controllerPort(1));
            assertThatThrownBy(() -> door.call(system, waiting, join)
                            .toCompletableFuture()
                            .join())
                    .as("it would ask this controller, which may wait as well")
                    .hasMessageContaining("'" + NEW + "' is not initialized yet");

            for (int i = 1; i <= 2; i++) {
                assertThatThrownBy(() -> agent.call(join, PATIENCE)).hasMessageContaining("nobody leads");
                assertThat(attempts).hasValue(i);
            }
        } finally {
            member.close().toCompletableFuture().join();
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().join();
        }
    }

    /** Fails after the new controller's log has begun, as a member does if no controller leads. */
    private CompletionStage<JsonNode> refuse(MemberEndpoint door, ActorSystem<?> system, MemberCall.Add call) {
        attempts.incrementAndGet();
        return door.call(system, TransportAddress.parse(call.address()), new MemberCall.Meet())
                .thenApply(_ -> {
                    throw new NodeException("nobody leads");
                });
    }
}
