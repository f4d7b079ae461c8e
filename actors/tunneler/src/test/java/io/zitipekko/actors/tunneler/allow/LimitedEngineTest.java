package io.zitipekko.actors.tunneler.allow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import com.typesafe.config.ConfigFactory;
import io.zitipekko.actors.tunneler.Engine;
import io.zitipekko.actors.tunneler.EngineSettings;
import io.zitipekko.actors.tunneler.config.HealthCheck;
import io.zitipekko.actors.tunneler.dns.NameServerSettings;
import io.zitipekko.actors.tunneler.dns.Upstream;
import io.zitipekko.actors.tunneler.health.ServerProbes;
import io.zitipekko.actors.tunneler.host.HostSettings;
import io.zitipekko.actors.tunneler.overlay.Circuit;
import io.zitipekko.actors.tunneler.overlay.Client;
import io.zitipekko.actors.tunneler.overlay.MemoryOverlay;
import io.zitipekko.actors.tunneler.overlay.Protocol;
import io.zitipekko.actors.tunneler.port.PortSettings;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.control.LimitQuestion;
import io.zitipekko.transport.dial.NameResolver;
import io.zitipekko.transport.dial.TcpDialer;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.tls.SystemRoots;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A host with limits, and two servers on loopback. The limits allow the port of one, and the other must see nothing. */
final class LimitedEngineTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    /** A tunneler never asks its own address. */
    private static final NameServerSettings NO_DNS = new NameServerSettings(
            NameServerSettings.DEFAULT.addresses(),
            List.of(new Upstream(NameServerSettings.DEFAULT.addresses().get(0), false)),
            NameServerSettings.DEFAULT.mode(),
            NameServerSettings.DEFAULT.unanswerable());

    private static final Map<String, InetAddress> DNS = new ConcurrentHashMap<>();
    private static final ActorSystem<Void> SYSTEM = ActorSystem.create(
            Behaviors.empty(),
            "limits",
            ActorSystemSetup.create(
                    BootstrapSetup.create(ConfigFactory.parseResources("ziti-transport.conf")
                            .withFallback(ConfigFactory.load())
                            .resolve()),
                    new NameResolver.Choice(name -> List.of(
                            Optional.ofNullable(DNS.get(name)).orElseThrow(() -> new UnknownHostException(name))))));

    private final HttpServer allowed = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0);
    private final ServerSocketChannel closed = ServerSocketChannel.open().bind(new InetSocketAddress(LOOPBACK, 0));
    private final int good = allowed.getAddress().getPort();
    private final int bad = closed.socket().getLocalPort();
    private final MemoryOverlay alice = new MemoryOverlay(SYSTEM, "alice");
    private final MemoryOverlay server = alice.peer("server");
    private final Engine client = Engine.start(SYSTEM, EngineSettings.BARE);

    LimitedEngineTest() throws IOException {
        closed.configureBlocking(false);
        allowed.createContext("/", exchange -> {
            exchange.getResponseHeaders().add("Location", "http://127.0.0.1:" + bad);
            exchange.sendResponseHeaders(exchange.getRequestURI().getPath().equals("/moved") ? 302 : 200, -1);
            exchange.close();
        });
        allowed.start();
        alice.put("web", true, false, Map.of());
        client.add("alice", alice).toCompletableFuture().join();
    }

    @AfterEach
    void theOtherServerHasSeenNothing() throws IOException {
        allowed.stop(0);
        try (closed) {
            assertThat(closed.accept()).isNull();
        }
    }

    @AfterAll
    static void stop() {
        SYSTEM.terminate();
    }

    private Engine host(String options, String fields) {
        Engine host = Engine.start(
                SYSTEM,
                EngineSettings.BARE
                        .withHosting(HostSettings.BY_CONFIGS.withNameServer(NO_DNS))
                        .allowing(AllowListTest.limits(options)));
        server.bind("web", ("{" + fields + "}").replace('\'', '"'));
        host.add("server", server);
        return host;
    }

    private void awaitBound() {
        await().atMost(PATIENCE).until(() -> !server.terminators("web").isEmpty());
    }

    private static <T> T result(CompletionStage<T> stage) {
        return stage.toCompletableFuture()
                .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
                .join();
    }

    /** Empty if the dial succeeds. */
    private String refusal(Protocol protocol, String name, int port) {
        InetSocketAddress at = new InetSocketAddress(LOOPBACK, port);
        Circuit circuit = Source.<ByteString>maybe()
                .viaMat(client.dials().named("web", new Client(protocol, at, at, name)), Keep.right())
                .to(Sink.ignore())
                .run(SYSTEM);
        return result(circuit.opened().handle((_, failure) -> failure == null ? "" : Explanation.of(failure)));
    }

    private static String blocked(Engine host, String appData) {
        return result(host.blocked("server", new LimitQuestion.Host("id", "web", appData.replace('\'', '"'))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--no-host", "--allow-target=127.0.0.1:1"})
    void aBlockedServiceIsNotBoundAndSaysWhy(String options) {
        Engine host = host(options, "'address':'127.0.0.1','port':" + bad);

        await().atMost(PATIENCE).until(() -> !blocked(host, "").isEmpty());

        assertThat(server.terminators("web")).isEmpty();
        assertThat(host.status().identities().get(0).hosted())
                .singleElement()
                .satisfies(row -> assertThat(row.problem())
                        .isEqualTo(blocked(host, ""))
                        .endsWith(options.equals("--no-host") ? options : "--allow-target 127.0.0.1:" + bad));
    }

    @Test
    void eachChoiceOfAClientIsCheckedForTcpAndUdp() throws IOException {
        DNS.put("a.choice.test", LOOPBACK);
        try (DatagramChannel udp = DatagramChannel.open().bind(new InetSocketAddress(LOOPBACK, 0))) {
            Engine host = host(
                    "--allow-target=127.0.0.0/8:" + good + ",*.test:" + good,
                    "'forwardProtocol':true,'allowedProtocols':['tcp','udp'],'forwardAddress':true,"
                            + "'allowedAddresses':['127.0.0.1','*.test'],'forwardPort':true,"
                            + "'allowedPortRanges':[{'low':1,'high':65535}]");
            int datagrams = udp.socket().getLocalPort();
            awaitBound();

            assertThat(refusal(Protocol.TCP, "", good)).isEmpty();
            assertThat(refusal(Protocol.TCP, "a.choice.test", good)).isEmpty();
            assertThat(refusal(Protocol.TCP, "", bad)).endsWith("--allow-target 127.0.0.1:" + bad);
            assertThat(refusal(Protocol.TCP, "a.choice.test", bad)).endsWith("--allow-target a.choice.test:" + bad);
            // The system may give both protocols the same number.
            assertThat(refusal(Protocol.UDP, "", datagrams))
                    .endsWith(datagrams == good ? "" : "--allow-target 127.0.0.1:" + datagrams);
            assertThat(blocked(host, "{'dst_protocol':'tcp','dst_ip':'127.0.0.1','dst_port':'" + bad + "'}"))
                    .endsWith("--allow-target 127.0.0.1:" + bad);
        }
    }

    private Engine zone(String options, String addresses) {
        DNS.put("own.zone.test", LOOPBACK);
        Engine host = host(
                options,
                "'forwardProtocol':true,'allowedProtocols':['tcp','udp'],'forwardAddress':true,'allowedAddresses':["
                        + addresses + "],'forwardPort':true,'allowedPortRanges':[{'low':1,'high':65535}]");
        awaitBound();
        return host;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "--allow-target=*.zone.test",
                "--allow-target=*.zone.test,127.0.0.1",
                "--strict --allow-target=*.zone.test"
            })
    void aNameUnderAWildcardDoesNotLeadToTheHostsOwnServers(String options) {
        Engine host = zone(options, "'*.zone.test'");
        String needed = "--allow-local-target own.zone.test:" + bad;

        assertThat(refusal(Protocol.TCP, "own.zone.test", bad))
                .contains("loopback")
                .endsWith(needed);
        assertThat(refusal(Protocol.UDP, "own.zone.test", bad)).endsWith(needed);
        assertThat(blocked(host, "{'dst_protocol':'tcp','dst_hostname':'own.zone.test','dst_port':'" + bad + "'}"))
                .endsWith(needed);
    }

    @Test
    void theOwnerCanLetAWildcardLeadToLoopback() {
        zone("--allow-local-target=*.zone.test:" + good, "'*.zone.test'");

        assertThat(refusal(Protocol.TCP, "own.zone.test", good)).isEmpty();
        assertThat(refusal(Protocol.TCP, "own.zone.test", bad)).contains("--allow-local-target");
    }

    @Test
    void aNameCountsByTheAddressThatItHasAtEachDial() throws IOException {
        DNS.put("moves.test", LOOPBACK);
        host("--allow-target=127.0.0.1", "'address':'moves.test','port':" + good);
        awaitBound();
        assertThat(refusal(Protocol.TCP, "", 1)).isEmpty();

        DNS.put("moves.test", InetAddress.getByAddress(new byte[] {127, 0, 0, 2}));
        String moved = refusal(Protocol.TCP, "", 1);
        DNS.remove("moves.test");

        assertThat(moved).endsWith("--allow-target moves.test:" + good).doesNotContain("127.0.0.2");
        assertThat(refusal(Protocol.TCP, "", 1))
                .as("a name that does not exist")
                .isEqualTo(moved);
    }

    @Test
    void aProxyIsAskedOnlyForAnAllowedServerAndMustBeAllowedItself() {
        DNS.put("proxy.test", LOOPBACK);
        host(
                "--allow-target=127.0.0.1:" + good,
                "'address':'127.0.0.1','forwardPort':true,'allowedPortRanges':[{'low':1,'high':65535}],"
                        + "'proxy':{'type':'http','address':'proxy.test:" + good + "'}");
        awaitBound();
        assertThat(refusal(Protocol.TCP, "", bad)).endsWith("--allow-target 127.0.0.1:" + bad);

        DNS.remove("proxy.test");

        assertThat(refusal(Protocol.TCP, "", good)).endsWith("--allow-target proxy.test:" + good);
    }

    @Test
    void healthChecksReachOnlyAllowedServersAlsoByARedirect() {
        DNS.put("health.test", LOOPBACK);

        assertThat(http("health.test:" + good)).isEmpty();
        for (String failure : List.of(
                http("127.0.0.1:" + good + "/moved"),
                http("127.0.0.1:" + bad),
                http("health.test:" + bad),
                check(new HealthCheck.Port(new TransportAddress("tcp", "health.test", bad))))) {
            assertThat(failure).contains("--allow-target");
        }
    }

    private String http(String url) {
        return check(new HealthCheck.Http("http://" + url, "GET", "", 200, ""));
    }

    private String check(HealthCheck.Probe probe) {
        AllowedTargets targets =
                new AllowedTargets(AllowListTest.limits("--allow-target=127.0.0.1:" + good), TcpDialer.get(SYSTEM));
        return result(new ServerProbes(targets, Runnable::run, SystemRoots::trust)
                        .look(new HealthCheck(probe, PATIENCE, PATIENCE, List.of())))
                .orElse("");
    }

    @Test
    void clientsLookUpOnlyAllowedNames() {
        host("--allow-target=*.a.test", "'forwardAddress':true,'allowedAddresses':['*.test'],'port':" + good);
        awaitBound();

        // Addresses never travel, so no name server is asked.
        assertThat(lookUp("x.a.test")).as("not implemented").contains("\"status\":4");
        assertThat(lookUp("x.b.test")).as("refused").contains("\"status\":5");
    }

    @Test
    void clientsLookUpOnlyAllowedAddresses() {
        host("--allow-target=10.1.0.0/16", "'forwardAddress':true,'allowedAddresses':['10.0.0.0/8'],'port':" + good);
        awaitBound();

        assertThat(lookUp("5.0.1.10.in-addr.arpa")).as("not implemented").contains("\"status\":4");
        assertThat(lookUp("5.0.2.10.in-addr.arpa")).as("refused").contains("\"status\":5");
    }

    private String lookUp(String name) {
        Flow<ByteString, ByteString, Circuit> resolver = client.dials()
                .resolver(client.dials().table().named("web").orElseThrow(), new InetSocketAddress(LOOPBACK, 1));
        String query = "{\"id\":1,\"question\":[{\"name\":\"" + name + "\",\"type\":1}]}";
        return result(Source.single(ByteString.fromString(query))
                        .concat(Source.maybe())
                        .via(resolver)
                        .runWith(Sink.head(), SYSTEM))
                .utf8String();
    }

    @Test
    void aStrictClientTakesNeitherAForeignNameNorALocalPort() {
        Engine strict = Engine.start(
                SYSTEM,
                EngineSettings.BARE
                        .withIntercepts()
                        .withPorts(new PortSettings(List.of(), "127.0.0.1", PATIENCE, "this test", PortUsers.OWN))
                        .allowing(AllowList.STRICT));
        String intercept = "{\"protocols\":[\"tcp\"],\"portRanges\":[{\"low\":1,\"high\":1}],\"addresses\":[%s]}";
        alice.intercept("web", intercept.formatted("\"*.test\",\"web.ziti\""));
        alice.put(
                "port",
                true,
                false,
                Map.of(
                        "intercept.v1",
                        intercept.formatted("\"port.ziti\""),
                        "proxy.v1",
                        "{\"port\":0,\"protocols\":[\"tcp\"]}"));
        strict.add("alice", alice);
        InetSocketAddress at = new InetSocketAddress(LOOPBACK, 1);

        await().atMost(PATIENCE)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(
                                strict.status().identities().get(0).dialed())
                        .map(row -> row.problem().replaceFirst(".* needs ", "") + row.listening())
                        .containsExactly("--allow-route 127.0.0.1[]", "--allow-name '*.test'[]"));

        assertThat(strict.dials().table().find(new Client(Protocol.TCP, at, at, "a.test")))
                .isEmpty();
        assertThat(strict.dials().table().find(new Client(Protocol.TCP, at, at, "web.ziti")))
                .isPresent();
        assertThat(result(strict.blocked("alice", new LimitQuestion.Client("id", "web", ""))))
                .contains("--allow-name");
        assertThat(result(strict.blocked(
                        "alice", new LimitQuestion.Client("id", "web", "{\"dst_hostname\":\"web.ziti\"}"))))
                .isEmpty();
    }
}
