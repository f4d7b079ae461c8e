package io.zitipekko.command.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.zitipekko.actors.controller.cluster.RemovedMembers;
import io.zitipekko.config.ControllerConfig;
import io.zitipekko.config.ControllerConfigReader;
import io.zitipekko.local.NetworkHome;
import io.zitipekko.node.LocalSystem;
import io.zitipekko.node.cluster.MemberCall;
import io.zitipekko.node.cluster.MemberEndpoint;
import io.zitipekko.transport.address.FreePorts;
import io.zitipekko.transport.address.TransportAddress;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** A member of a cluster whose other controller never runs. */
@Isolated
class WaitingControllerTest {
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private final CompletableFuture<Integer> exit = new CompletableFuture<>();
    private NetworkHome home;
    private ControllerRun run;
    private Thread command;

    @BeforeEach
    void prepare(@TempDir Path folder) {
        int port = FreePorts.neighbors(NetworkHome.ports(2, 1));
        home = new NetworkHome(folder, port, 1, port, 2);
        home.prepare();
        run = new ControllerRun(home.controllerFile(1), () -> CompletableFuture.completedFuture(null));
        command = new Thread(() -> exit.complete(run.run((_, _) -> {})));
        command.setDaemon(true);
    }

    @Test
    void anInterruptStopsItBeforeItHasALog() {
        start();

        command.interrupt();

        assertStopped();
    }

    @Test
    void aServerStopsItWhileItsLogWaitsForALeader() {
        start();
        ControllerConfig other = ControllerConfigReader.readOnce(home.controllerFile(0));
        ActorSystem<Void> system =
                ActorSystem.create(Behaviors.empty(), "other", LocalSystem.config("ziti-router-node"));
        try {
            assertThat(new MemberEndpoint(
                                    other.settings().identity(),
                                    other.settings().trustDomain(),
                                    new RemovedMembers())
                            .call(
                                    system,
                                    TransportAddress.tls("localhost", home.controllerPort(1)),
                                    new MemberCall.Meet()))
                    .succeedsWithin(PATIENCE);
        } finally {
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().join();
        }

        assertThat(run.stop()).succeedsWithin(PATIENCE);

        assertStopped();
    }

    @Test
    void itsListenerHasTheConfiguredHandshakeTimeout() throws IOException {
        Files.writeString(home.controllerFile(1), "\ntls: {handshakeTimeout: 100ms}\n", StandardOpenOption.APPEND);
        start();

        try (Socket silent = new Socket("localhost", home.controllerPort(1))) {
            // Less than the default.
            silent.setSoTimeout(19_000);
            assertThat(isClosed(silent)).isTrue();
        } finally {
            assertThat(run.stop()).succeedsWithin(PATIENCE);
        }
    }

    private static boolean isClosed(Socket socket) throws IOException {
        try {
            return socket.getInputStream().read() < 0;
        } catch (SocketException reset) {
            return true;
        }
    }

    private void start() {
        command.start();
        await().atMost(PATIENCE)
                .ignoreException(ConnectException.class)
                .untilAsserted(() -> new Socket("localhost", home.controllerPort(1)).close());
    }

    private void assertStopped() {
        assertThat(exit).succeedsWithin(PATIENCE).isEqualTo(0);
        for (int port = home.portBase(); port < home.portBase() + home.ports(); port++) {
            assertThat(FreePorts.obstacle(port)).as("port %d", port).isEmpty();
        }
    }
}
