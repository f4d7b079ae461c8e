package io.zitipekko.actors.tunneler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.zitipekko.actors.tunneler.allow.PortUsers;
import io.zitipekko.actors.tunneler.circuit.Limits;
import io.zitipekko.actors.tunneler.config.AppData;
import io.zitipekko.actors.tunneler.dial.DatagramFlows;
import io.zitipekko.actors.tunneler.host.HostSettings;
import io.zitipekko.actors.tunneler.network.Membership;
import io.zitipekko.actors.tunneler.overlay.Circuit;
import io.zitipekko.actors.tunneler.overlay.Client;
import io.zitipekko.actors.tunneler.overlay.Dial;
import io.zitipekko.actors.tunneler.overlay.MemoryOverlay;
import io.zitipekko.actors.tunneler.overlay.Protocol;
import io.zitipekko.actors.tunneler.port.Forward;
import io.zitipekko.actors.tunneler.port.ForwardState;
import io.zitipekko.actors.tunneler.port.PortSettings;
import io.zitipekko.actors.tunneler.status.MachineProblems;
import io.zitipekko.actors.tunneler.status.TunnelStatus;
import io.zitipekko.transport.address.FreePorts;
import io.zitipekko.transport.dial.TcpConnection;
import io.zitipekko.transport.memory.SharedMemory;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.stream.BoundedSourceQueue;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.SinkQueueWithCancel;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One engine serves a client and a host. The host's servers send each element back. */
final class EngineTest {
    private static final ActorTestKit KIT = ActorTestKit.create();
    private static final InetSocketAddress PROGRAM = new InetSocketAddress("192.0.2.7", 4_000);
    private static final String HOST = "{\"protocol\":\"tcp\",\"address\":\"server\",\"port\":1%s}";

    private final MemoryOverlay alice = new MemoryOverlay(KIT.system(), "alice");
    private final MemoryOverlay server = alice.peer("server");
    private final SharedMemory memory = SharedMemory.of(1 << 20);
    private final Engine engine = Engine.start(
            KIT.system(),
            EngineSettings.BARE
                    .withIntercepts()
                    .withLimits(new Limits(4, 1_000, 1_500, memory))
                    .withHosting(HostSettings.BY_CONFIGS.withSockets((_, _, _, _, _) -> Flow.of(ByteString.class)
                            .mapMaterializedValue(
                                    _ -> CompletableFuture.completedFuture(new TcpConnection(PROGRAM, PROGRAM))))));

    private record Connection(BoundedSourceQueue<ByteString> out, Circuit circuit, SinkQueueWithCancel<ByteString> in) {
        String ask(String text) {
            out.offer(ByteString.fromString(text));
            return in.pull()
                    .toCompletableFuture()
                    .orTimeout(25, TimeUnit.SECONDS)
                    .join()
                    .orElseThrow()
                    .utf8String();
        }
    }

    EngineTest() {
        engine.add("alice", alice);
        engine.add("server", server);
    }

    @AfterAll
    static void stop() {
        KIT.shutdownTestKit();
    }

    private static String intercept(String address, String more) {
        return "{\"protocols\":[\"tcp\",\"udp\"],\"addresses\":[\"" + address
                + "\"],\"portRanges\":[{\"low\":80,\"high\":89}]" + more + "}";
    }

    private void service(String name) {
        service(name, "", "");
    }

    private void service(String name, String dial, String host) {
        alice.intercept(name, intercept("*." + name, dial));
        server.bind(name, HOST.formatted(host));
        await().until(() -> engine.dials().table().named(name).isPresent()
                && !server.terminators(name).isEmpty());
    }

    private static Client client(Protocol protocol, String name, int port) {
        return new Client(protocol, PROGRAM, new InetSocketAddress("100.64.0.9", port), name);
    }

    private Connection connect(String name) {
        return run(engine.dials().intercepted(client(Protocol.TCP, name, 80)));
    }

    private static Connection run(Flow<ByteString, ByteString, Circuit> flow) {
        return Source.<ByteString>queue(8)
                .viaMat(flow, Keep.both())
                .toMat(Sink.<ByteString>queue(), (first, in) -> new Connection(first.first(), first.second(), in))
                .run(KIT.system());
    }

    @Test
    void anIdentityIsServedOnlyWhenItsTerminatorsAreInTheStatus() {
        MemoryOverlay late = alice.peer("late");
        late.bind("db", HOST.formatted(""));

        assertThat(engine.add("late", late).thenApply(_ -> engine.hosted()))
                .succeedsWithin(25, TimeUnit.SECONDS)
                .satisfies(hosted -> assertThat(hosted).hasSize(1));
    }

    /** The network of alice comes first. Returns an identity of the second one, whose host has these services. */
    private MemoryOverlay secondNetwork(Engine laptop, String... services) {
        MemoryOverlay guest = new MemoryOverlay(KIT.system(), "guest");
        laptop.networks()
                .setIdentities(
                        List.of(
                                new Membership("alice", List.of("a"), List.of("work.test:443")),
                                new Membership("guest", List.of("b"), List.of("other.test:443"))),
                        false);
        for (String name : services) {
            alice.intercept(name, intercept(name + ".ziti", ""));
            guest.intercept(name, intercept(name + ".ziti", ""));
        }
        laptop.add("alice", alice);
        laptop.add("guest", guest);
        await().until(() -> Stream.of(services)
                .allMatch(name -> laptop.dials()
                        .table()
                        .find(client(Protocol.TCP, name + ".other.ziti", 80))
                        .isPresent()));
        return guest;
    }

    @Test
    void theHostOfAnAliasIsToldTheNameThatItKnows() {
        Engine laptop = Engine.start(KIT.system(), EngineSettings.BARE.withIntercepts());
        MemoryOverlay guest = secondNetwork(laptop, "db");

        run(laptop.dials().intercepted(client(Protocol.TCP, "db.other.ziti", 80)));

        assertThat(guest.dials).singleElement().satisfies(dial -> {
            assertThat(dial.service().name()).isEqualTo("db");
            assertThat(dial.appData().utf8String()).contains("\"db.ziti\"").doesNotContain("other");
        });
        assertThat(laptop.status().identities())
                .map(TunnelStatus.Identity::network)
                .containsExactly("work", "other");
        assertThat(laptop.status().identities().get(1).shared())
                .singleElement()
                .asString()
                .contains("at db.other.ziti");
    }

    @Test
    void aLocalPortStaysWithItsNetwork() {
        List<Forward> ports = Stream.of("db", "db.ziti:80", "db@other", "db.ziti@other:80", "db.other.ziti:80")
                .map(target -> Forward.parse(target + ":" + FreePorts.neighbors(1), "127.0.0.1")
                        .orElseThrow())
                .toList();
        Engine laptop = Engine.start(
                KIT.system(),
                EngineSettings.BARE
                        .withIntercepts()
                        .withPorts(new PortSettings(ports, "127.0.0.1", Duration.ofMinutes(1), "it", PortUsers.ANY)));
        MemoryOverlay guest = secondNetwork(laptop, "db");
        await().untilAsserted(() -> assertThat(laptop.forwards())
                .map(ForwardState::service)
                .containsExactly("db", "db", "db@other", "db@other", "db@other"));

        String config = "{\"port\":" + FreePorts.neighbors(1) + ",\"protocols\":[\"tcp\"]}";
        alice.put("ours", true, false, Map.of(PortSettings.CONFIG, config));
        await().until(() -> !laptop.status().identities().get(0).dialed().stream()
                .flatMap(row ->
                        row.listening().stream().filter(_ -> row.service().equals("ours")))
                .toList()
                .isEmpty());
        alice.remove("ours");
        alice.remove("db");
        guest.put("theirs", true, false, Map.of(PortSettings.CONFIG, config));

        await().untilAsserted(() -> {
            assertThat(laptop.forwards().subList(0, 2))
                    .allSatisfy(port -> assertThat(port.problem()).contains("belongs to network work"));
            assertThat(laptop.status().identities().get(1).dialed())
                    .anyMatch(row -> row.problem().contains("kept for another network"));
        });
    }

    @Test
    void theHostLearnsAllOfTheClientAndTemplatesAreFilled() {
        service(
                "web",
                ",\"sourceIp\":\"$src_ip:$src_port\",\"dialOptions\":{\"connectTimeoutSeconds\":7,"
                        + "\"identity\":\"$dst_hostname/$tunneler_id.appData[site]$tunneler_id.appData[none]\"}",
                ",\"allowedSourceAddresses\":[\"192.0.2.0/24\"],\"listenOptions\":{\"identity\":\"$tunneler_id.name.web/berlin\"}");

        assertThat(connect("server.web").ask("hello")).isEqualTo("hello");

        Dial dial = alice.dials.get(0);
        assertThat(dial.timeout()).contains(Duration.ofSeconds(7));
        assertThat(AppData.read(Optional.of(dial.appData().toArray())).values())
                .isEqualTo(Map.of(
                        "dst_protocol",
                        "tcp",
                        "dst_hostname",
                        "server.web",
                        "dst_ip",
                        "100.64.0.9",
                        "dst_port",
                        "80",
                        "src_protocol",
                        "tcp",
                        "src_ip",
                        "192.0.2.7",
                        "src_port",
                        "4000",
                        "source_addr",
                        "192.0.2.7:4000"));
    }

    @Test
    void anIpv6SourceGetsBracketsBeforeItsPort() {
        Client client = new Client(Protocol.TCP, new InetSocketAddress("fd00::7", 9), PROGRAM);

        assertThat(AppData.of(client)
                        .withSource("$src_ip:$src_port", alice.catalog())
                        .values())
                .containsEntry("source_addr", "[fd00::7]:9");
    }

    @ParameterizedTest
    @ValueSource(strings = {"dial", "bind"})
    void aChangeClosesOnlyTheConnectionsThatLostTheirRight(String right) {
        service("web");
        service("db");
        Connection web = connect("a.web");
        Connection db = connect("a.db");
        web.ask("1");
        db.ask("1");

        alice.intercept("web", intercept("elsewhere", ""));
        server.bind("web", HOST.formatted(",\"listenOptions\":{\"cost\":5}"));
        (right.equals("dial") ? alice : server).remove("db");

        await().until(() -> engine.status().counters().open() == 2
                && server.terminators("web").get(0).rank().cost() == 5);
        assertThatThrownBy(() -> db.ask("2")).hasMessageContaining(right + " access lost");
        assertThat(web.ask("2")).isEqualTo("2");
    }

    @Test
    void anIdentityThatLeavesTakesItsTerminatorsAndConnectionsAlong() {
        service("web");
        connect("a.web").ask("1");

        engine.remove("server");

        await().until(() -> server.terminators("web").isEmpty()
                && engine.status().counters().open() == 0);
        assertThat(engine.status().identities())
                .extracting(TunnelStatus.Identity::name)
                .containsExactly("alice");
    }

    @Test
    void beyondTheLimitTheNewestConnectionIsRefusedAndCounted() {
        service("web");
        Connection first = connect("a.web");
        Connection second = connect("a.web");

        assertThatThrownBy(() -> connect("a.web").ask("3")).hasMessageContaining("limit of 4");

        assertThat(first.ask("1") + second.ask("2")).isEqualTo("12");
        assertThat(engine.status().counters().overLimit()).isOne();
        first.out().complete();
        await().until(() -> engine.status().counters().open() == 2);
        assertThat(connect("a.web").ask("4")).isEqualTo("4");
    }

    @Test
    void theStatusSaysWhatWorksAndWhyTheRestDoesNot() {
        server.bind("broken", "{}");
        service("web");

        connect("nowhere");
        connect("nowhere");

        await().until(() -> engine.status().identities().get(1).hosted().size() == 2);
        TunnelStatus status = engine.status();
        assertThat(status.identities().get(0).dialed())
                .containsExactly(new TunnelStatus.Dialed(
                        "web", List.of("tcp", "udp"), List.of("*.web"), List.of("80-89"), List.of(), "", false));
        assertThat(status.identities().get(1).hosted())
                .containsExactly(
                        new TunnelStatus.Hosted("broken", "", "", 0, "", "host.v1: address is missing", "", false),
                        new TunnelStatus.Hosted("web", "tcp:server:1", "", 0, "default", "", "", false));
        assertThat(status.refusals().orElseThrow()).singleElement().satisfies(refusal -> {
            assertThat(refusal.reason()).isEqualTo("no service intercepts tcp:nowhere:80");
            assertThat(refusal.count()).isEqualTo(2);
        });
    }

    @Test
    void aServiceIsConfirmedOnlyByItsLastDialAndEqualRefusalsShareARow() {
        service("web");
        assertThat(connect("a.web").ask("1")).isEqualTo("1");
        await().until(() -> dialed(engine.status()).confirmed());

        server.remove("web");
        await().until(() -> server.terminators("web").isEmpty());
        for (String name : List.of("a.web", "nowhere", "a.web")) {
            assertThatThrownBy(() -> connect(name).ask("2")).isNotNull();
        }

        await().untilAsserted(() -> {
            assertThat(dialed(engine.status()).problem()).startsWith("its last 2 dials failed: ");
            assertThat(engine.status().refusals().orElseThrow())
                    .extracting(TunnelStatus.Refusal::count)
                    .containsExactlyInAnyOrder(1L, 2L);
        });
    }

    @Test
    void aProblemOfTheMachineOutweighsAnEarlierSuccess() {
        service("web");
        engine.lastDials().succeeded("web");

        TunnelStatus general = checked(new MachineProblems(Map.of(), List.of("a firewall")));

        assertThat(general.problems()).containsExactly("a firewall");
        assertThat(dialed(general).confirmed()).isFalse();
        assertThat(dialed(checked(new MachineProblems(Map.of("web", "in /etc/hosts"), List.of())))
                        .problem())
                .isEqualTo("in /etc/hosts");
        assertThat(dialed(checked(MachineProblems.NONE)).confirmed()).isTrue();
    }

    private TunnelStatus checked(MachineProblems machine) {
        return engine.checked(CompletableFuture.completedStage(machine))
                .toCompletableFuture()
                .join();
    }

    private static TunnelStatus.Dialed dialed(TunnelStatus status) {
        return status.identities().get(0).dialed().get(0);
    }

    @Test
    void aClientThatLooksUpNamesReachesTheResolver() {
        service("web", "", ",\"allowedAddresses\":[\"*.web\"]");

        Connection names =
                run(engine.dials().resolver(engine.dials().table().named("web").orElseThrow(), PROGRAM));

        // Addresses never travel, so no name server is asked.
        String query = "{\"id\":1,\"question\":[{\"name\":\"%s\",\"type\":1}]}";
        assertThat(names.ask(query.formatted("a.web"))).as("not implemented").contains("\"status\":4");
        assertThat(names.ask(query.formatted("a.db"))).as("refused").contains("\"status\":5");
        assertThat(dialed(engine.status()).confirmed())
                .as("no server has answered")
                .isFalse();
    }

    private DatagramFlows flows(
            Duration idle, int max, Function<Client, Flow<ByteString, ByteString, ?>> circuits, Queue<String> replies) {
        return new DatagramFlows(
                KIT.system(),
                engine.dials(),
                new DatagramFlows.Settings("", idle, max, Optional.empty()),
                circuits,
                client -> Sink.foreach(data -> replies.add(client.destination().getPort() + " " + data.utf8String())));
    }

    @Test
    void eachDestinationOfASenderHasItsOwnFlowAndTheNewestIsRefused() {
        service("web");
        Queue<String> replies = new ConcurrentLinkedQueue<>();
        DatagramFlows flows = flows(Duration.ofMinutes(5), 2, engine.dials()::intercepted, replies);

        for (int port : List.of(80, 81, 82, 80)) {
            flows.offer(client(Protocol.UDP, "a.web", port), ByteString.fromString("x"));
        }

        await().untilAsserted(() -> assertThat(replies).containsExactlyInAnyOrder("80 x", "80 x", "81 x"));
        assertThat(alice.dials).hasSize(2);
        assertThat(engine.status().counters().overLimit()).isOne();
        flows.close();
        await().until(() -> engine.status().counters().open() == 0);
    }

    @Test
    void whileTheBuffersAreFullNoConnectionOpens() {
        service("web");
        memory.add(3 << 20);

        flows(Duration.ofMinutes(5), 2, engine.dials()::intercepted, new ConcurrentLinkedQueue<>())
                .offer(client(Protocol.UDP, "a.web", 80), ByteString.fromString("x"));

        assertThat(alice.dials).isEmpty();
        assertThat(engine.status().refusals().orElseThrow())
                .singleElement()
                .extracting(TunnelStatus.Refusal::reason)
                .asString()
                .contains("memory is full", "larger heap");
    }

    @Test
    void anIdleFlowEnds() {
        service("web");

        flows(Duration.ofMillis(100), 2, engine.dials()::intercepted, new ConcurrentLinkedQueue<>())
                .offer(client(Protocol.UDP, "a.web", 80), ByteString.fromString("x"));

        assertThat(alice.dials).hasSize(1);
        await().until(() -> engine.status().counters().open() == 0);
    }

    @Test
    void aFlowToANameServerEndsSecondsAfterItsAnswer() {
        Queue<String> replies = new ConcurrentLinkedQueue<>();
        CompletableFuture<Done> ended = new CompletableFuture<>();
        Flow<ByteString, ByteString, ?> echo = Flow.of(ByteString.class)
                .watchTermination((_, end) -> end.whenComplete((_, _) -> ended.complete(Done.done())));

        flows(Duration.ofHours(1), 2, _ -> echo, replies)
                .offer(client(Protocol.UDP, "", 53), ByteString.fromString("x"));

        await().until(ended::isDone);
        assertThat(replies).containsExactly("53 x");
    }

    @Test
    void datagramsWaitForTheirCircuitWithinTheLimitsOfAFlowAndOfAll() {
        CompletableFuture<Flow<ByteString, ByteString, NotUsed>> circuit = new CompletableFuture<>();
        Queue<String> replies = new ConcurrentLinkedQueue<>();
        DatagramFlows flows = flows(Duration.ofMinutes(5), 9, _ -> Flow.completionStageFlow(circuit), replies);

        for (int port : List.of(80, 81)) {
            for (String text : List.of("a", "b", "c")) {
                flows.offer(client(Protocol.UDP, "", port), ByteString.fromString(text.repeat(300)));
            }
        }
        circuit.complete(Flow.of(ByteString.class).map(data -> data.take(1)));

        await().untilAsserted(() -> assertThat(replies).containsExactlyInAnyOrder("80 a", "80 b", "81 a"));
        assertThat(engine.status().counters().droppedDatagrams()).isEqualTo(3);
    }

    @Test
    void readsOnlyTheConfigsThatHaveChanged() {
        alice.intercept("kept", intercept("kept.test", ""));
        alice.intercept("moved", intercept("old.test", ""));
        await().until(() -> engine.dials().table().named("moved").isPresent());
        var before =
                engine.dials().table().named("kept").orElseThrow().intercept().orElseThrow();

        alice.intercept("moved", intercept("new.test", ""));

        await().untilAsserted(() -> assertThat(engine.dials()
                        .table()
                        .named("moved")
                        .orElseThrow()
                        .intercept()
                        .orElseThrow()
                        .names())
                .containsExactly("new.test"));
        assertThat(engine.dials().table().named("kept").orElseThrow().intercept())
                .containsSame(before);
    }

    @Test
    void thousandsOfServicesArriveInFewTables() {
        AtomicInteger tables = new AtomicInteger();
        engine.dials().subscribe(_ -> tables.incrementAndGet());

        for (int i = 0; i < 2_000; i++) {
            alice.intercept("s" + i, intercept("s" + i + ".test", ""));
            server.bind("s" + i, HOST.formatted(""));
        }

        await().atMost(Duration.ofSeconds(60))
                .until(() -> engine.hosted().size() == 2_000
                        && engine.dials().table().services().size() == 2_000);
        assertThat(connect("s1999.test").ask("1")).isEqualTo("1");
        assertThat(tables.get()).isBetween(2, 200);
    }
}
