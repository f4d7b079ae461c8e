package io.zitipekko.actors.router.tunnel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.zitipekko.actors.router.ControllerId;
import io.zitipekko.actors.router.RouterSettings;
import io.zitipekko.actors.router.circuit.CircuitEnds;
import io.zitipekko.actors.router.dial.RouteHandler;
import io.zitipekko.actors.router.forwarder.Faults;
import io.zitipekko.actors.router.forwarder.Forwarder;
import io.zitipekko.actors.tunneler.allow.AllowList;
import io.zitipekko.actors.tunneler.port.Forward;
import io.zitipekko.transport.address.FreePorts;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.ControlHeader;
import io.zitipekko.transport.control.EdgeError;
import io.zitipekko.transport.control.PeerData;
import io.zitipekko.transport.control.RouteResult;
import io.zitipekko.transport.control.proto.Route;
import io.zitipekko.transport.control.proto.edge.CreateTunnelCircuitV2Request;
import io.zitipekko.transport.control.proto.edge.CreateTunnelCircuitV2Response;
import io.zitipekko.transport.control.proto.edge.CreateTunnelTerminatorRequestV2;
import io.zitipekko.transport.edge.EdgeErrorCode;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.edge.RetryHint;
import io.zitipekko.transport.verified.Verification;
import io.zitipekko.transport.xgress.XgressOptions;
import io.zitipekko.transport.xgress.end.CircuitMemory;
import io.zitipekko.transport.xgress.end.CircuitTimer;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A client dials a port of the router, and the same router hosts the service. */
final class TunnelerTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final int PATIENCE = 20_000;
    /** The size of a long datagram. */
    private static final int LONG = 60_000;

    private final ActorTestKit kit = ActorTestKit.create();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final ModelOfServices services = new ModelOfServices();
    private final AtomicInteger circuits = new AtomicInteger();
    private final Forwarder forwarder =
            new Forwarder(ModelOfServices.ROUTER, Faults.NONE, (_, _) -> {}, System::nanoTime);
    private RouteHandler routes;
    private Tunneler tunneler;
    private ServerSocket server;
    private int port;
    /** The instance id that the last client has dialed. */
    private volatile String instance = "";
    /** The host's answer to the last client. */
    private volatile PeerData answer = PeerData.EMPTY;
    /** Replaces peer data of the client. */
    private volatile Map<Integer, ByteString> more = Map.of();

    /** Is added to the host's peer data. */
    private volatile PeerData toDialer = PeerData.EMPTY;
    /** How often the controller routes each circuit. */
    private volatile int attempts = 1;

    private final CompletableFuture<Optional<Message>> ended = new CompletableFuture<>();

    /** Routes each circuit from this router to itself. */
    private final TunnelController controller = new TunnelController() {
        @Override
        Message circuit(CreateTunnelCircuitV2Request request) {
            String id = "c" + circuits.incrementAndGet();
            instance = request.getTerminatorInstanceId();
            for (int attempt = 1; attempt < attempts; attempt++) {
                route(id, id + "-out" + attempt, request);
            }
            RouteResult result = route(id, id + "-out", request);
            answer = result.peerData();
            return result.success()
                    ? Message.of(
                            ControlContentType.CREATE_TUNNEL_CIRCUIT_V2_RESPONSE,
                            Headers.EMPTY,
                            CreateTunnelCircuitV2Response.newBuilder()
                                    .setCircuitId(id)
                                    .setAddress(id + "-in")
                                    .putAllPeerData(
                                            result.peerData().merge(toDialer).values())
                                    .build()
                                    .toByteArray())
                    : EdgeError.of(EdgeErrorCode.INTERNAL, RetryHint.DEFAULT, result.error())
                            .toMessage();
        }

        private RouteResult route(String id, String out, CreateTunnelCircuitV2Request request) {
            Route route = Route.newBuilder()
                    .setCircuitId(id)
                    .setTimeout(Duration.ofMinutes(1).toNanos())
                    .setEgress(Route.Egress.newBuilder()
                            .setBinding("tunnel")
                            .setAddress(out)
                            .setDestination(
                                    terminators.get(request.getServiceName()).getAddress())
                            .putAllPeerData(request.getPeerDataMap())
                            .putAllPeerData(more))
                    .addForwards(forward(id + "-in", out, Route.DestType.END))
                    .addForwards(forward(out, id + "-in", Route.DestType.START))
                    .build();
            return RouteResult.from(routes.route(
                            new ControllerId("ctrl1"),
                            Message.of(ControlContentType.ROUTE, Headers.EMPTY, route.toByteArray()))
                    .toCompletableFuture()
                    // A client that comes while the test ends gets no answer, and would keep the system from stopping.
                    .applyToEither(ended, answer -> answer)
                    .join()
                    .orElseThrow());
        }
    };

    private static Route.Forward forward(String from, String to, Route.DestType type) {
        return Route.Forward.newBuilder()
                .setSrcAddress(from)
                .setDstAddress(to)
                .setDstType(type)
                .build();
    }

    @BeforeEach
    void start() throws IOException {
        server = new ServerSocket(0, 50, LOOPBACK);
        port = FreePorts.neighbors(1);
        CircuitEnds ends = new CircuitEnds(forwarder, CircuitTimer.on(timer), CircuitMemory.unbounded());
        TunnelParts parts = new TunnelParts(
                ModelOfServices.ROUTER,
                new RouterSettings.Tunnel(
                        true,
                        List.of(
                                new Forward("web", new TransportAddress("tcp", "127.0.0.1", port)),
                                new Forward("dns", new TransportAddress("udp", "127.0.0.1", port))),
                        "0.0.0.0",
                        XgressOptions.DEFAULTS,
                        Duration.ofMinutes(1),
                        Optional.empty()),
                Duration.ofMinutes(1),
                controller,
                services.model,
                ends,
                Set::of,
                Clock.systemUTC(),
                Optional::empty);
        CompletableFuture<Tunneler> started = new CompletableFuture<>();
        kit.spawn(Behaviors.setup(context -> {
            started.complete(Tunneler.start(context, parts, AllowList.OPEN));
            return Behaviors.empty();
        }));
        tunneler = started.join();
        routes = new RouteHandler(forwarder, List.of(tunneler.dialer()), 100, Clock.systemUTC());
    }

    @AfterEach
    void stop() throws IOException {
        ended.complete(Optional.empty());
        tunneler.close();
        kit.shutdownTestKit();
        server.close();
        timer.shutdownNow();
        threads.shutdownNow();
    }

    private void host(String service, String protocol, int at, boolean encrypted) {
        host(service, protocol, at, encrypted, "");
    }

    /** @param more further fields of the config */
    private void host(String service, String protocol, int at, boolean encrypted, String more) {
        services.service(
                service,
                encrypted,
                "{\"protocol\":\"" + protocol + "\",\"address\":\"127.0.0.1\",\"port\":" + at + more + "}");
        await().until(() -> controller.terminators.containsKey(service));
    }

    /** Waits until the port is open. */
    private Socket connect() {
        Socket client = await().ignoreExceptions().until(() -> new Socket(LOOPBACK, port), _ -> true);
        try {
            client.setSoTimeout(PATIENCE);
        } catch (SocketException e) {
            throw new AssertionError(e);
        }
        return client;
    }

    @ParameterizedTest(name = "encrypted: {0}")
    @ValueSource(booleans = {true, false})
    void aPortLeadsToTheServerOfAService(boolean encrypted) throws Exception {
        host("web", "tcp", server.getLocalPort(), encrypted);
        byte[] sent = new byte[3 << 20];
        new Random(1).nextBytes(sent);

        try (Socket client = connect();
                Socket accepted = server.accept()) {
            CompletableFuture<byte[]> arrived = CompletableFuture.supplyAsync(() -> all(accepted), threads);
            client.getOutputStream().write(sent);
            client.shutdownOutput();

            assertThat(Arrays.equals(arrived.join(), sent)).isTrue();
            accepted.getOutputStream().write("an answer after the end".getBytes(StandardCharsets.UTF_8));
            accepted.shutdownOutput();
            assertThat(all(client)).asString().isEqualTo("an answer after the end");
        }
        await().until(() -> forwarder.destinationCount() == 0);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aClientWhoseMachineVanishesIsNoticed() throws Exception {
        host("web", "tcp", server.getLocalPort(), true);

        try (Socket client = connect();
                Socket accepted = server.accept()) {
            // The keep-alive timer of the router's socket, in hundredths of a second.
            Pattern timer = Pattern.compile(String.format(
                    Locale.ROOT, ":%04X [0-9A-F]+:%04X 01 \\S+ 02:0*([0-9A-F]+) ", port, client.getLocalPort()));
            await().untilAsserted(() -> {
                String sockets = Files.readString(Path.of("/proc/net/tcp"))
                        + (Files.exists(Path.of("/proc/net/tcp6")) ? Files.readString(Path.of("/proc/net/tcp6")) : "");
                Matcher found = timer.matcher(sockets);
                assertThat(found.find()).isTrue();
                assertThat(Integer.parseInt(found.group(1), 16)).isLessThanOrEqualTo(1_500);
            });
            assertThat(accepted.isConnected()).isTrue();
        }
    }

    private static byte[] all(Socket socket) {
        try {
            return socket.getInputStream().readAllBytes();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @ParameterizedTest(name = "encrypted: {0}")
    @ValueSource(booleans = {true, false})
    void datagramsStayWhole(boolean encrypted) throws Exception {
        try (DatagramSocket names = new DatagramSocket(0, LOOPBACK);
                DatagramSocket client = new DatagramSocket(0, LOOPBACK)) {
            host("dns", "udp", names.getLocalPort(), encrypted);
            names.setSoTimeout(PATIENCE);
            client.setSoTimeout(PATIENCE);
            DatagramPacket question = new DatagramPacket(new byte[100], 100);

            // The port opens soon. Until then a datagram is lost.
            await().until(() -> {
                send(client, "first", port);
                names.setSoTimeout(200);
                try {
                    names.receive(question);
                    return true;
                } catch (IOException late) {
                    return false;
                }
            });
            assertThat(text(question)).isEqualTo("first");
            names.send(new DatagramPacket("one".getBytes(StandardCharsets.UTF_8), 3, question.getSocketAddress()));
            names.send(new DatagramPacket("two".getBytes(StandardCharsets.UTF_8), 3, question.getSocketAddress()));
            names.send(new DatagramPacket(new byte[LONG], LONG, question.getSocketAddress()));

            DatagramPacket answer = new DatagramPacket(new byte[1 << 16], 1 << 16);
            client.receive(answer);
            assertThat(text(answer)).isEqualTo("one");
            client.receive(answer);
            assertThat(text(answer)).isEqualTo("two");
            client.receive(answer);
            assertThat(answer.getLength()).isEqualTo(LONG);

            DatagramPacket arrived = new DatagramPacket(new byte[1 << 16], 1 << 16);
            names.setSoTimeout(PATIENCE);
            client.send(new DatagramPacket(new byte[LONG], LONG, LOOPBACK, port));
            do {
                names.receive(arrived);
            } while (text(arrived).equals("first")); // On a busy machine, more than one of them was on its way.
            assertThat(arrived.getLength()).isEqualTo(LONG);
        }
    }

    @Test
    void aSenderOfDatagramsGetsAnotherCircuitWhenTheServerHasStopped() throws Exception {
        try (DatagramSocket names = new DatagramSocket(0, LOOPBACK);
                DatagramSocket client = new DatagramSocket(0, LOOPBACK)) {
            host("dns", "udp", names.getLocalPort(), true);
            await().until(() -> {
                send(client, "first", port);
                return circuits.get() == 1;
            });
            names.close();

            await().until(() -> {
                send(client, "next", port);
                return circuits.get() > 1;
            });
        }
    }

    private static void send(DatagramSocket from, String text, int port) throws IOException {
        from.send(new DatagramPacket(text.getBytes(StandardCharsets.UTF_8), text.length(), LOOPBACK, port));
    }

    private static String text(DatagramPacket packet) {
        return new String(packet.getData(), 0, packet.getLength(), StandardCharsets.UTF_8);
    }

    @Test
    void theControllerLearnsTheAddressesOfTheServersConnection() throws Exception {
        services.service(
                "web", true, "{\"protocol\":\"tcp\",\"address\":\"localhost\",\"port\":" + server.getLocalPort() + "}");
        await().until(() -> controller.terminators.containsKey("web"));

        try (Socket client = connect();
                Socket accepted = server.accept()) {
            await().until(() -> answer.string(ControlHeader.TERMINATOR_REMOTE_ADDRESS)
                    .equals(Optional.of("127.0.0.1:" + server.getLocalPort())));
            assertThat(answer.string(ControlHeader.TERMINATOR_LOCAL_ADDRESS))
                    .contains("127.0.0.1:" + accepted.getPort());
            assertThat(client.isConnected()).isTrue();
        }
    }

    @Test
    void theServerSeesTheSourceAddressThatTheClientNames() throws Exception {
        more = Map.of(EdgeHeader.APP_DATA, ByteString.copyFromUtf8("{\"source_addr\":\"127.0.0.9\"}"));
        host("web", "tcp", server.getLocalPort(), true, ",\"allowedSourceAddresses\":[\"127.0.0.8/30\"]");

        try (Socket client = connect();
                Socket accepted = server.accept()) {
            assertThat(accepted.getInetAddress().getHostAddress()).isEqualTo("127.0.0.9");
            assertThat(client.isConnected()).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"dialer", "host"})
    void anOwnEndGoesOnWithoutProofOnlyIfAControllerSaysSo(String own) throws Exception {
        PeerData auto = Verification.autoIn(PeerData.EMPTY);
        more = own.equals("host") ? auto.values() : Map.of();
        toDialer = own.equals("dialer") ? auto : PeerData.EMPTY;
        host("web", "tcp", server.getLocalPort(), true);

        try (Socket client = connect()) {
            assertThat(ends(client)).isTrue();
        }
        if (own.equals("dialer")) {
            server.accept().close();
        }

        controller.lifted = true;
        try (Socket client = connect();
                Socket accepted = server.accept()) {
            accepted.getOutputStream().write('!');
            assertThat(client.getInputStream().read()).isEqualTo('!');
        }
    }

    @Test
    void aClientWithAForbiddenSourceAddressReachesNoServer() throws Exception {
        more = Map.of(EdgeHeader.APP_DATA, ByteString.copyFromUtf8("{\"source_addr\":\"127.0.0.9\"}"));
        host("web", "tcp", server.getLocalPort(), true, ",\"allowedSourceAddresses\":[\"127.0.0.1\"]");

        try (Socket client = connect()) {
            assertThat(ends(client)).isTrue();
        }
        server.setSoTimeout(1);
        assertThatThrownBy(server::accept).isInstanceOf(SocketTimeoutException.class);
    }

    /** The test's server is the proxy here. */
    @ParameterizedTest(name = "the proxy answers {0}")
    @ValueSource(ints = {200, 403})
    void aServerCanBeReachedThroughAnHttpProxy(int status) throws Exception {
        String proxy = ",\"proxy\":{\"type\":\"http\",\"address\":\"127.0.0.1:" + server.getLocalPort() + "\"}";
        host("web", "tcp", 7777, true, proxy);

        try (Socket client = connect();
                Socket asked = server.accept()) {
            String request = "CONNECT 127.0.0.1:7777 HTTP/1.1\r\nHost: 127.0.0.1:7777\r\n\r\n";
            assertThat(asked.getInputStream().readNBytes(request.length()))
                    .asString()
                    .isEqualTo(request);
            asked.getOutputStream()
                    .write(("HTTP/1.1 " + status + " so\r\nVia: test\r\n\r\nhello").getBytes(StandardCharsets.UTF_8));

            if (status == 200) {
                assertThat(client.getInputStream().readNBytes(5)).asString().isEqualTo("hello");
                client.getOutputStream().write("to the server".getBytes(StandardCharsets.UTF_8));
                client.shutdownOutput();
                assertThat(all(asked)).asString().isEqualTo("to the server");
            } else {
                assertThat(ends(client)).isTrue();
            }
        }
    }

    @Test
    void aServiceCanNameItsPortItself() throws Exception {
        int own = FreePorts.neighbors(1);
        host("web", "tcp", server.getLocalPort(), true);
        connect().close();

        services.proxyConfig("web", "{\"port\":" + own + ",\"protocols\":[\"tcp\"],\"binding\":\"127.0.0.1\"}");

        port = own;
        connect().close();
    }

    /** Opens a service at a port of its own. */
    private void offer(String service, int at, String binding) {
        services.proxyConfig(service, "{\"port\":" + at + ",\"protocols\":[\"tcp\"],\"binding\":\"" + binding + "\"}");
    }

    @Test
    void aPortCanBelongToANetworkInterfaceAndAnUnknownOneHarmsNoOtherPort() throws Exception {
        host("lost", "tcp", server.getLocalPort(), true);
        offer("lost", FreePorts.neighbors(1), "nosuch0");
        host("web", "tcp", server.getLocalPort(), true);
        connect().close();
        int own = FreePorts.neighbors(1);

        offer("web", own, NetworkInterface.getByInetAddress(LOOPBACK).getName());

        port = own;
        connect().close();
    }

    @Test
    void aPortMovesToAnotherAddressAtOnce() throws Exception {
        host("web", "tcp", server.getLocalPort(), true);
        port = FreePorts.neighbors(1);
        offer("web", port, "127.0.0.1");
        connect().close();

        offer("web", port, "");

        await().atMost(Duration.ofSeconds(9)).ignoreExceptions().until(() -> {
            new Socket("127.0.0.2", port).close();
            return true;
        });
    }

    @Test
    void aPortDialsTheInstanceThatTheServiceNames() throws Exception {
        services.interceptConfig("web", "{\"dialOptions\":{\"identity\":\"$tunneler_id.name by $dst_protocol\"}}");
        host("web", "tcp", server.getLocalPort(), true);

        connect().close();

        await().until(() -> instance.equals("router one by tcp"));
    }

    @Test
    void aConnectionSurvivesANewTerminatorButNoLostRight() throws Exception {
        host("web", "tcp", server.getLocalPort(), true);
        String before = controller.terminators.get("web").getAddress();

        try (Socket client = connect();
                Socket accepted = server.accept()) {
            services.config(
                    "web",
                    "{\"protocol\":\"tcp\",\"address\":\"127.0.0.1\",\"port\":" + server.getLocalPort()
                            + ",\"listenOptions\":{\"identity\":\"new\"}}");
            await().until(() -> {
                CreateTunnelTerminatorRequestV2 now = controller.terminators.get("web");
                return now != null && !now.getAddress().equals(before);
            });
            client.getOutputStream().write(1);
            assertThat(accepted.getInputStream().read()).isOne();

            services.allow("bind", "web", false);

            accepted.setSoTimeout(PATIENCE);
            assertThat(ends(accepted)).isTrue();
        }
    }

    @Test
    void aServerThatIsDownEndsTheClientsConnection() throws Exception {
        host("web", "tcp", server.getLocalPort(), true);
        server.close();

        try (Socket client = connect()) {
            assertThatThrownBy(() -> assertThat(client.getInputStream().read()).isEqualTo(-1))
                    .isInstanceOf(SocketException.class);
        }
        assertThat(forwarder.destinationCount()).isZero();
    }

    @ParameterizedTest(name = "lost right: {0}, attempts of the controller: {1}")
    @CsvSource({"bind, 1", "bind, 2", "dial, 1"})
    void aLostRightEndsOpenConnections(String right, int wanted) throws Exception {
        attempts = wanted;
        host("web", "tcp", server.getLocalPort(), true);

        try (Socket client = connect();
                Socket _ = wanted == 2 ? server.accept() : null;
                Socket accepted = server.accept()) {
            client.getOutputStream().write(1);
            assertThat(accepted.getInputStream().read()).isOne();

            services.allow(right, "web", false);

            accepted.setSoTimeout(PATIENCE);
            assertThat(ends(accepted)).isTrue();
            assertThat(ends(client)).isTrue();
        }
    }

    private static boolean ends(Socket socket) {
        try {
            return socket.getInputStream().read() == -1;
        } catch (SocketException reset) {
            return true;
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
