package io.zitipekko.tunneler.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.zitipekko.actors.tunneler.Engine;
import io.zitipekko.actors.tunneler.EngineSettings;
import io.zitipekko.actors.tunneler.allow.PortUsers;
import io.zitipekko.actors.tunneler.overlay.MemoryOverlay;
import io.zitipekko.actors.tunneler.port.Forward;
import io.zitipekko.actors.tunneler.port.PortSettings;
import io.zitipekko.node.agent.TunnelerSocket.Sender;
import io.zitipekko.transport.address.FreePorts;
import io.zitipekko.tunneler.protocol.Request.AddForward;
import io.zitipekko.tunneler.protocol.Request.RemoveForward;
import io.zitipekko.tunneler.protocol.TunnelerStatus.Port;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("starts a process")
final class ForwardRequestsTest {
    private final ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "forwards");
    private final MemoryOverlay alice = new MemoryOverlay(system, "alice");
    private final Engine engine = Engine.start(
            system,
            EngineSettings.BARE.withPorts(
                    new PortSettings(List.of(), "127.0.0.1", PortSettings.UDP_IDLE, "you", PortUsers.OWN)));
    private final int port = FreePorts.neighbors(1);
    private final Path file;
    private final ForwardRequests requests;
    private boolean loginIsRefused;

    ForwardRequestsTest(@TempDir Path home) throws IOException {
        file = Files.writeString(home.resolve(KeptForwards.FILE), "--port=1081\n");
        alice.put("db", true, false, Map.of());
        alice.put("web", true, false, Map.of());
        engine.add("alice", alice).toCompletableFuture().join();
        requests = new ForwardRequests(
                engine,
                Optional.of(new KeptForwards(home)),
                name -> name.test("prod"),
                service -> loginIsRefused ? Optional.of("no login for " + service) : Optional.empty());
    }

    @AfterEach
    void stop() {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().join();
    }

    private static AddForward of(String forward) {
        return new AddForward(forward, false, Optional.empty(), Optional.empty());
    }

    private static AddForward waiting(String forward) {
        return new AddForward(forward, true, Optional.empty(), Optional.empty());
    }

    private static RemoveForward removal(String forward) {
        return new RemoveForward(forward, Optional.empty());
    }

    @Test
    void aPortIsOpenAndKeptUntilItIsRemoved() throws IOException {
        for (String name :
                List.of("db:" + port, "db:" + port + ":tcp", "db", Integer.toString(port), "127.0.0.1:" + port)) {
            requests.add(of("db:" + port), Sender.OWNER);
            requests.add(of("db:" + port), Sender.ROOT);
            assertThat(FreePorts.isFree(port)).isFalse();
            assertThat(requests.list()).extracting(Port::lasts).containsExactly("kept");
            assertThat(file).hasContent("--port=1081\n--forward=db:" + port);

            requests.remove(removal(name), Sender.SELF);
            assertThat(FreePorts.isFree(port)).isTrue();
            assertThat(file).hasContent("--port=1081");
        }
    }

    @Test
    void itsNumberRemovesAUdpPortUnlessATcpPortHasIt() throws IOException {
        requests.add(of("prod:" + port), Sender.OWNER);
        requests.add(of("prod:" + port + ":udp"), Sender.OWNER);

        assertThat(requests.remove(removal("" + port), Sender.OWNER))
                .extracting(Port::protocol)
                .containsExactly("tcp");
        assertThat(requests.remove(removal("" + port), Sender.OWNER))
                .extracting(Port::protocol)
                .containsExactly("udp");
        requests.add(of("prod:" + port + ":udp"), Sender.OWNER);
        assertThat(requests.remove(removal("udp:127.0.0.1:" + port), Sender.OWNER))
                .hasSize(1);
    }

    @Test
    void anOpenPortTellsWhichPortOfTheMachineItReaches() throws IOException {
        assertThat(requests.add(of("db:5432:" + port), Sender.OWNER).destination())
                .endsWith(":5432");
    }

    @Test
    void aPortIsNotCalledOpenWhileItsLoginIsRefused() throws IOException {
        requests.add(of("db:" + port), Sender.OWNER);

        loginIsRefused = true;
        Port row = requests.list().getFirst();

        assertThat(row.state()).isEqualTo("refused");
        assertThat(row.problem()).isEqualTo("no login for db");
    }

    @Test
    void onlyItsOwnerAndRootChangeThePorts() throws IOException {
        assertThatThrownBy(() -> requests.add(of("db:" + port), Sender.OTHER)).hasMessageContaining("use sudo");
        assertThatThrownBy(() -> requests.add(of("db:1023"), Sender.OWNER)).hasMessageContaining("needs root");
        requests.add(of("prod:1024"), Sender.OWNER);
        requests.add(of("prod:1023"), Sender.ROOT);
        assertThatThrownBy(() -> requests.remove(removal("prod"), Sender.OTHER)).hasMessageContaining("use sudo");

        assertThat(requests.list()).extracting(Port::forward).containsExactly("prod:1024", "prod:1023");
    }

    @Test
    void aRefusedPortLeavesNothingBehind() throws IOException {
        try (ServerSocket other = new ServerSocket(port, 1, InetAddress.getByName("127.0.0.1"))) {
            assertThatThrownBy(() -> requests.add(of("db:" + other.getLocalPort()), Sender.SELF))
                    .hasMessageContaining("already in use");
        }
        assertThatThrownBy(() -> requests.add(of("dv:" + port), Sender.SELF)).hasMessageContaining("no such service");
        assertThatThrownBy(() -> requests.add(of("10.0.0.0/8:" + port), Sender.SELF))
                .hasMessageContaining("one machine");
        for (String wrong : List.of("db", "db:0", "db:65536", "db\u001b:1")) {
            assertThatThrownBy(() -> requests.add(waiting(wrong), Sender.SELF)).hasMessageContaining("expected");
        }
        assertThatThrownBy(() -> requests.add(
                        new AddForward("db:" + port, false, Optional.of(1L), Optional.of("0.0.0.0")), Sender.SELF))
                .hasMessageContaining("expected");

        assertThat(requests.list()).isEmpty();
        assertThat(file).hasContent("--port=1081");
    }

    @Test
    void aMistakeLeavesTheOtherPortsAlone() throws IOException {
        requests.add(of("db:" + port), Sender.SELF);

        assertThatThrownBy(() -> requests.add(of("dv:1"), Sender.SELF)).hasMessageContaining("no such service");
        assertThatThrownBy(() -> requests.remove(removal("dv"), Sender.SELF)).hasMessageContaining("no local port");

        assertThat(file).hasContent("--port=1081\n--forward=db:" + port);
    }

    @Test
    void aKeptPortThatAStartHasLeftOutCanBeReplacedOrRemoved() throws IOException {
        Files.writeString(file, "--forward=old:" + port + "\n--forward=other:1\n");
        ForwardRequests restarted = new ForwardRequests(
                engine, Optional.of(new KeptForwards(file.getParent())), _ -> false, _ -> Optional.empty());

        restarted.add(of("db:" + port), Sender.SELF);
        assertThat(file).hasContent("--forward=other:1\n--forward=db:" + port);

        restarted.remove(removal("other"), Sender.SELF);
        assertThat(file).hasContent("--forward=db:" + port);
    }

    @Test
    void aTunnelerHasAtMost200Ports() throws IOException {
        for (int local = 1; local < 200; local++) {
            engine.forward(Forward.parse("prod:" + local, "127.0.0.1").orElseThrow())
                    .toCompletableFuture()
                    .join();
        }
        requests.add(of("prod:200"), Sender.SELF);

        assertThatThrownBy(() -> requests.add(of("prod:201"), Sender.SELF)).hasMessageContaining("200 local ports");
        assertThat(requests.add(of("prod:200"), Sender.SELF).state()).isEqualTo("waiting");
    }

    @Test
    void aPortKeepsItsTarget() throws IOException {
        requests.add(of("db:" + port), Sender.SELF);

        assertThatThrownBy(() -> requests.add(of("web:" + port), Sender.SELF)).hasMessageContaining("leads to db");
        assertThat(requests.list()).extracting(Port::state).containsExactly("open");
    }

    @Test
    void aPortWaitsForAGrant() throws IOException {
        requests.add(of("prod:" + port), Sender.SELF);
        requests.add(waiting("later:1"), Sender.SELF);
        assertThat(requests.list()).extracting(Port::state).containsExactly("waiting", "waiting");

        alice.put("prod", true, false, Map.of());

        await().until(() -> requests.list().stream().anyMatch(row -> row.state().equals("open")));
    }

    @Test
    void aCommandsPortIsNotKeptAndEndsWithItsProcess() throws IOException {
        Process command = new ProcessBuilder("sh").start();
        try {
            requests.add(
                    new AddForward("db:" + port, false, Optional.of(command.pid()), Optional.empty()), Sender.SELF);
            assertThatThrownBy(() -> requests.remove(new RemoveForward("db:" + port, Optional.of(1L)), Sender.SELF))
                    .hasMessageContaining("no local port");
            assertThat(requests.list()).extracting(Port::lasts).containsExactly("command");
            assertThat(file).hasContent("--port=1081");
        } finally {
            command.destroyForcibly();
        }

        await().until(() -> requests.list().isEmpty() && FreePorts.isFree(port));
    }
}
