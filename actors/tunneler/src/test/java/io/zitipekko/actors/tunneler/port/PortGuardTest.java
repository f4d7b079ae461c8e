package io.zitipekko.actors.tunneler.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zitipekko.actors.tunneler.Engine;
import io.zitipekko.actors.tunneler.EngineSettings;
import io.zitipekko.actors.tunneler.allow.PortUsers;
import io.zitipekko.actors.tunneler.overlay.Client;
import io.zitipekko.actors.tunneler.overlay.MemoryOverlay;
import io.zitipekko.actors.tunneler.overlay.Protocol;
import io.zitipekko.actors.tunneler.status.TunnelStatus;
import io.zitipekko.transport.Ipv6;
import io.zitipekko.transport.address.TransportAddress;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real sockets, and a real second account. A client that is served causes a dial. */
@EnabledOnOs(OS.LINUX)
@Isolated("starts processes")
final class PortGuardTest {
    private static final ActorTestKit KIT = ActorTestKit.create();
    private static final String NOBODY = "65534";

    private final MemoryOverlay alice = new MemoryOverlay(KIT.system(), "alice");
    private final Engine engine = Engine.start(KIT.system(), EngineSettings.BARE);
    private final List<AutoCloseable> started = new ArrayList<>();

    PortGuardTest() {
        alice.put("db", true, false, Map.of());
        engine.add("alice", alice).toCompletableFuture().join();
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : started) {
            each.close();
        }
    }

    @AfterAll
    static void stop() {
        KIT.shutdownTestKit();
    }

    @ParameterizedTest
    @CsvSource({"TCP, 127.0.0.1", "TCP, ::1", "UDP, 127.0.0.1", "UDP, ::1"})
    void itsOwnUserIsServed(Protocol protocol, String host) throws IOException {
        InetSocketAddress port = open(protocol, host, PortUsers.OWN);

        if (protocol == Protocol.TCP) {
            started.add(new Socket(port.getAddress(), port.getPort()));
        } else {
            send(port);
        }

        await().until(() -> !alice.dials.isEmpty());
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({"TCP, 127.0.0.1", "TCP, ::1", "UDP, 127.0.0.1", "UDP, ::1"})
    void anotherUserIsRefused(Protocol protocol, String host) throws IOException {
        InetSocketAddress port = open(protocol, host, new PortUsers(false, List.of("4711", "not-there-yet")));

        sendAsNobody(protocol, host, port.getPort());

        await().until(() -> !refusals().isEmpty());
        assertThat(alice.dials).isEmpty();
        assertThat(refusals()).singleElement().asString().contains("serves only root, 4711", "--port-user " + NOBODY);
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({"TCP, 127.0.0.1, nobody", "UDP, 127.0.0.1, 65534", "TCP, 127.0.0.1, any", "TCP, 0.0.0.0, root"})
    void theOwnerMayServeAnotherUser(Protocol protocol, String host, String user) throws IOException {
        PortUsers users = user.equals("any") ? PortUsers.ANY : new PortUsers(false, List.of("not-there-yet", user));

        sendAsNobody(protocol, "127.0.0.1", open(protocol, host, users).getPort());

        await().until(() -> !alice.dials.isEmpty());
    }

    private InetSocketAddress open(Protocol protocol, String host, PortUsers users) {
        Ipv6.assumeFor(host);
        OpenPort port = PortOpener.open(
                        KIT.system(),
                        new ServicePort("db", new TransportAddress(protocol.text(), host, 0), Optional.empty()),
                        new InetSocketAddress(host, 0),
                        engine.dials(),
                        PortSettings.UDP_IDLE,
                        users)
                .toCompletableFuture()
                .join();
        started.add(port::close);
        return port.address();
    }

    @Test
    void aKnownSenderIsCheckedAgainForEachDatagram() throws IOException {
        InetSocketAddress port = open(Protocol.UDP, "127.0.0.1", PortUsers.OWN);
        DatagramSocket sender = send(port);
        Client client = new Client(Protocol.UDP, new InetSocketAddress("127.0.0.1", sender.getLocalPort()), port);
        CompletableFuture<Client> second = new CompletableFuture<>();

        CompletionStage<List<Client>> passed = Source.single(client)
                .concat(Source.completionStage(second))
                .via(PortGuard.of(KIT.system(), PortUsers.OWN, "other", engine.dials())
                        .<Client>datagrams(port.getAddress(), each -> each))
                .map(each -> {
                    sender.close();
                    second.complete(client);
                    return each;
                })
                .runWith(Sink.seq(), KIT.system());

        assertThat(passed.toCompletableFuture().join()).hasSize(1);
        assertThat(refusals()).anyMatch(reason -> reason.contains("closed its socket. --port-user any"));
    }

    private DatagramSocket send(InetSocketAddress port) throws IOException {
        DatagramSocket sender = new DatagramSocket();
        started.add(sender);
        sender.send(new DatagramPacket(new byte[1], 1, port));
        return sender;
    }

    /** The socket stays open until the test ends. */
    private void sendAsNobody(Protocol protocol, String host, int port) throws IOException {
        assumeTrue(System.getProperty("user.name").equals("root"), "a second account needs root");
        String script = "exec 3<>/dev/%s/%s/%s; echo hello >&3; read -r".formatted(protocol.text(), host, port);
        Process client = new ProcessBuilder("setpriv", "--reuid=" + NOBODY, "bash", "-pc", script).start();
        started.add(client::destroy);
    }

    private List<String> refusals() {
        return engine.status().refusals().orElseThrow().stream()
                .map(TunnelStatus.Refusal::reason)
                .toList();
    }
}
