package io.zitipekko.actors.tunneler.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.zitipekko.actors.tunneler.Engine;
import io.zitipekko.actors.tunneler.EngineSettings;
import io.zitipekko.actors.tunneler.allow.AllowList;
import io.zitipekko.actors.tunneler.overlay.Circuit;
import io.zitipekko.actors.tunneler.overlay.Client;
import io.zitipekko.actors.tunneler.overlay.MemoryOverlay;
import io.zitipekko.actors.tunneler.overlay.Protocol;
import io.zitipekko.bodies.destination.ExceptedTargets;
import io.zitipekko.transport.control.LimitQuestion;
import io.zitipekko.transport.dial.LowPorts;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.BoundedSourceQueue;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.SinkQueueWithCancel;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A host of all ports on loopback, with real sockets. */
final class SpecialPortsTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final ActorSystem<Void> SYSTEM = ActorSystem.create(
            Behaviors.empty(),
            "special-ports",
            ConfigFactory.parseResources("ziti-transport.conf")
                    .withFallback(ConfigFactory.load())
                    .resolve());
    private static final String ALL_PORTS = "{\"forwardProtocol\":true,\"allowedProtocols\":[\"tcp\",\"udp\"],"
            + "\"address\":\"127.0.0.1\",\"forwardPort\":true,\"allowedPortRanges\":[{\"low\":1,\"high\":65535}]}";

    private final MemoryOverlay alice = new MemoryOverlay(SYSTEM, "alice");
    private final MemoryOverlay gateway = alice.peer("gateway");
    private final Engine client = Engine.start(SYSTEM, EngineSettings.BARE);

    private record Connection(BoundedSourceQueue<ByteString> out, SinkQueueWithCancel<ByteString> in) {
        void send(String text) {
            out.offer(ByteString.fromString(text));
        }

        String next() {
            return result(in.pull()).orElseThrow().utf8String();
        }
    }

    @AfterAll
    static void stop() {
        SYSTEM.terminate();
    }

    private Engine host(String option, String excepted) {
        alice.put("office", true, false, Map.of());
        result(client.add("alice", alice));
        Engine host = Engine.start(
                SYSTEM, EngineSettings.BARE.withHosting(HostSettings.BY_CONFIGS).allowing(AllowList.parse(option)));
        gateway.put(
                "office",
                false,
                true,
                Map.of("host.v1", ALL_PORTS, ExceptedTargets.CONFIG_TYPE, "{\"targets\":[\"" + excepted + "\"]}"));
        host.add("gateway", gateway);
        await().atMost(PATIENCE).until(() -> !gateway.terminators("office").isEmpty());
        return host;
    }

    private static <T> T result(CompletionStage<T> stage) {
        return stage.toCompletableFuture()
                .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
                .join();
    }

    private Connection dial(Protocol protocol, int from, int to) {
        Client program =
                new Client(protocol, new InetSocketAddress(LOOPBACK, from), new InetSocketAddress(LOOPBACK, to));
        var started = Source.<ByteString>queue(8)
                .viaMat(client.dials().named("office", program), Keep.both())
                .toMat(Sink.queue(), Keep.both())
                .withAttributes(Circuit.EVENT_LOOP)
                .run(SYSTEM);
        result(started.first().second().opened());
        return new Connection(started.first().first(), started.second());
    }

    private static String lacking(Engine host, Protocol protocol, int port) {
        String dialed = "{\"dst_protocol\":\"" + protocol.text() + "\",\"dst_port\":\"" + port + "\"}";
        return result(host.blocked("gateway", new LimitQuestion.Ports("id", "office", dialed)));
    }

    private static DatagramSocket udpServer() throws IOException {
        DatagramSocket socket = new DatagramSocket(0, LOOPBACK);
        socket.setSoTimeout((int) PATIENCE.toMillis());
        return socket;
    }

    private static SocketAddress senderOf(String expected, DatagramSocket server) throws IOException {
        DatagramPacket packet = new DatagramPacket(new byte[100], 100);
        server.receive(packet);
        assertThat(ByteString.fromArray(packet.getData(), 0, packet.getLength()).utf8String())
                .isEqualTo(expected);
        return packet.getSocketAddress();
    }

    private static void send(DatagramSocket from, String text, SocketAddress to) throws IOException {
        from.send(new DatagramPacket(ByteString.fromString(text).toArray(), text.length(), to));
    }

    @ParameterizedTest
    @CsvSource({
        "'', 800, false",
        "--allow-target=any, 800, false",
        "--allow-low-port=127.0.0.2, 800, false",
        "--allow-low-port=127.0.0.1:1, 800, false",
        "--allow-low-port=any, 1024, false",
        "--allow-low-port=any, 0, false",
        "--allow-low-port=127.0.0.0/8, 1023, true"
    })
    void aLowSourcePortNeedsTheOwnerAndAClientThatHadOne(String option, int from, boolean low) throws IOException {
        host(option, "127.0.0.1:1");
        try (ServerSocket tcp = new ServerSocket(0, 1, LOOPBACK);
                DatagramSocket udp = udpServer()) {
            if (low && LowPorts.problem().isPresent()) {
                assertThatThrownBy(() -> dial(Protocol.TCP, from, tcp.getLocalPort()))
                        .hasMessageContaining("CAP_NET_BIND_SERVICE");
                assertThatThrownBy(() -> dial(Protocol.UDP, from, udp.getLocalPort()))
                        .hasMessageContaining("CAP_NET_BIND_SERVICE");
                return;
            }
            dial(Protocol.TCP, from, tcp.getLocalPort());
            dial(Protocol.UDP, from, udp.getLocalPort()).send("mount");

            try (Socket accepted = tcp.accept()) {
                assertThat(accepted.getPort() < 1024).isEqualTo(low);
            }
            assertThat(((InetSocketAddress) senderOf("mount", udp)).getPort() < 1024)
                    .isEqualTo(low);
        }
    }

    @Test
    void theOptionIsNamedForNfsAndWhereAClientHasLackedIt() throws IOException {
        Engine host = host("", "127.0.0.1:1");
        try (ServerSocket mountd = new ServerSocket(0, 5, LOOPBACK)) {
            int port = mountd.getLocalPort();
            assertThat(lacking(host, Protocol.TCP, 2049)).endsWith("--allow-low-port 127.0.0.1");
            dial(Protocol.TCP, 123, port);
            assertThat(lacking(host, Protocol.TCP, port)).isEqualTo(LimitQuestion.ALL_PORTS);

            dial(Protocol.TCP, 800, port);

            assertThat(lacking(host, Protocol.TCP, port)).endsWith("--allow-low-port 127.0.0.1");
            assertThat(lacking(host, Protocol.TCP, 445)).isEqualTo(LimitQuestion.ALL_PORTS);
            assertThat(result(host.blocked("gateway", new LimitQuestion.KnownFault("id", "office"))))
                    .as("the question behind an outage")
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void tftpGoesOnAtTheServersNewPortUnlessThatIsCutOut(boolean byOwner) throws IOException {
        String request = "\0\1file\0octet\0";
        try (DatagramSocket server = udpServer();
                DatagramSocket closed = udpServer();
                DatagramSocket open = udpServer()) {
            Engine host = byOwner
                    ? host(
                            "--allow-target=127.0.0.1:" + server.getLocalPort() + ",127.0.0.1:" + open.getLocalPort(),
                            "127.0.0.1:1")
                    : host("", "udp:127.0.0.1:" + closed.getLocalPort());
            Connection flow = dial(Protocol.UDP, 40_000, server.getLocalPort());
            flow.send(request);
            SocketAddress hostsPort = senderOf(request, server);

            send(closed, "\0\3\0\1secret", hostsPort);
            send(open, "\0\3\0\1file", hostsPort);

            assertThat(flow.next()).isEqualTo("\0\3\0\1file");
            flow.send("\0\4\0\1");
            assertThat(senderOf("\0\4\0\1", open)).isEqualTo(hostsPort);
            assertThat(lacking(host, Protocol.UDP, server.getLocalPort())
                            .endsWith("--allow-target 127.0.0.1:1024-65535"))
                    .isEqualTo(byOwner);
        }
    }
}
