package io.zitipekko.bench.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.bench.Bench;
import io.zitipekko.bench.BenchException;
import io.zitipekko.bench.Setting;
import io.zitipekko.bench.Sizes;
import io.zitipekko.bench.control.ApiConnection;
import io.zitipekko.bench.control.ControlPlane;
import io.zitipekko.bench.control.Load;
import io.zitipekko.bench.process.Agent;
import io.zitipekko.bench.process.CpuMeter;
import io.zitipekko.bench.process.RunningProcess;
import io.zitipekko.bench.report.Figure;
import io.zitipekko.bench.report.Rounds;
import io.zitipekko.local.NetworkHome;
import io.zitipekko.transport.identity.TrustAnchors;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.tls.SslContexts;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;

/**
 * Three controllers: changes a second, beside those of a lone controller, and what happens when one of the three is
 * killed.
 */
public final class ClusterBench implements Bench {
    private static final String WRITE = "write";
    private static final String KILLED = "killed";
    private static final String ADOPTED = "adopted";
    private static final String BEHIND = "behind";
    /** The parts that can be measured alone. */
    public static final String PARTS = WRITE + ", " + KILLED + ", " + ADOPTED + ", " + BEHIND;

    private static final Map<String, List<String>> FIGURES = Map.of(
            WRITE,
            List.of(
                    "cluster.write.leader",
                    "cluster.write.leader.cpu",
                    "cluster.write.follower",
                    "cluster.write.follower.cpu",
                    "cluster.write.alone",
                    "cluster.write.alone.cpu"),
            KILLED,
            List.of("cluster.killed", "cluster.refused"),
            ADOPTED,
            List.of("cluster.adopted"),
            BEHIND,
            List.of("cluster.behind"));

    private static final int WRITERS = 32;
    private static final int KILLS = 20;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration FIRST_ADOPTION = Duration.ofSeconds(20);
    private static final Duration LAST_ADOPTION = Duration.ofSeconds(3);
    private static final long POLL_NANOS = 20_000_000;
    private static final Pattern ADOPTION = Pattern.compile("adopted (\\d+) circuits of controller \\S+");

    private final AtomicInteger made = new AtomicInteger();

    @Override
    public String name() {
        return "cluster";
    }

    @Override
    public String description() {
        return "three controllers, one of which is killed";
    }

    /** @throws IllegalArgumentException when a part is unknown */
    public static void requireParts(List<String> parts) {
        parts.forEach(part -> {
            if (!FIGURES.containsKey(part)) {
                throw new IllegalArgumentException("part '" + part + "' (expected: " + PARTS + ")");
            }
        });
    }

    private static boolean chosen(Setting setting, String part) {
        return setting.parts().isEmpty() || setting.parts().contains(part);
    }

    @Override
    public List<String> figures(Setting setting) {
        return FIGURES.entrySet().stream()
                .filter(part -> chosen(setting, part.getKey()))
                .flatMap(part -> part.getValue().stream())
                .toList();
    }

    @Override
    public void run(Setting setting) throws Exception {
        Rounds rounds = new Rounds();
        setting.progress().say("cluster: three controllers");
        try (ClusterNetwork network = new ClusterNetwork(
                setting.launcher(), setting.folder().resolve("cluster"), setting.portBase(), "", false)) {
            if (chosen(setting, WRITE)) {
                int leader = network.leader();
                List<RunningProcess> controllers = network.controllers();
                write(setting, rounds, "cluster.write.leader", connect(network, leader), controllers);
                write(setting, rounds, "cluster.write.follower", connect(network, (leader + 1) % 3), controllers);
            }
            if (chosen(setting, KILLED) || chosen(setting, ADOPTED)) {
                network.addRouters();
            }
            if (chosen(setting, KILLED)) {
                kill(setting, network, rounds);
                setting.report().add(rounds.figure("cluster.killed"));
                setting.report().add(rounds.figure("cluster.refused"));
            }
            if (chosen(setting, ADOPTED)) {
                setting.report().add(adopt(setting, network));
            }
            if (chosen(setting, BEHIND)) {
                setting.report().add(comeBack(setting, network));
            }
        }
        if (chosen(setting, WRITE)) {
            ControlPlane alone = new ControlPlane(setting);
            List<RunningProcess> controller = List.of(setting.network().controller());
            write(setting, rounds, "cluster.write.alone", alone::admin, controller);
        }
    }

    private void write(
            Setting setting,
            Rounds rounds,
            String name,
            Supplier<ApiConnection> connect,
            List<RunningProcess> controllers) {
        setting.progress().say("%s", name);
        try (Load load = new Load(WRITERS, connect)) {
            setting.warmUp(
                    name,
                    "/s",
                    () -> load.during(setting.sizes().round(), this::create).rate());
            for (int i = 0; i < setting.sizes().rounds(); i++) {
                CpuMeter cpu = CpuMeter.start(controllers);
                Load.Result result = load.during(setting.sizes().round(), this::create);
                rounds.add(name, "/s", result.rate());
                rounds.addCpu(name + ".cpu", "ms", cpu.spentMillis(), result.millis().length);
            }
        }
        setting.report().add(rounds.figure(name));
        setting.report().add(rounds.figure(name + ".cpu"));
    }

    private void create(ApiConnection connection, int index) {
        connection.post(
                ApiConnection.MANAGEMENT + "services",
                ControlPlane.service("made-" + made.incrementAndGet()).toString());
    }

    private static Supplier<ApiConnection> connect(ClusterNetwork network, int controller) throws IOException {
        SSLContext tls = SslContexts.anonymousClient(
                TrustAnchors.of(Pem.certificates(Files.readString(network.home().authorities()))));
        int port = network.home().controllerPort(controller);
        String token;
        try (ApiConnection login = new ApiConnection(tls, port, "")) {
            token = login.post(ApiConnection.MANAGEMENT + "authenticate?method=password", ClusterCalls.login(network))
                    .path("token")
                    .asText();
        }
        return () -> new ApiConnection(tls, port, token);
    }

    /** Kills the leader again and again, while changes are made and an application logs in and dials. */
    private static void kill(Setting setting, ClusterNetwork network, Rounds rounds) throws IOException {
        int kills =
                setting.sizes().rounds() < Sizes.FULL.rounds() ? setting.sizes().rounds() : KILLS;
        try (Writers writers = new Writers(network)) {
            for (int i = 0; i < kills; i++) {
                int leader = network.leader();
                network.client()
                        .call(
                                "visit",
                                Agent.arguments()
                                        .put(
                                                "identity",
                                                network.home()
                                                        .identityFile(ClusterNetwork.CLIENT)
                                                        .toString())
                                        .put("service", ClusterNetwork.SERVICE));
                long killed = System.nanoTime();
                network.controller(leader).kill();
                writers.awaitFurther(others(leader), Writers.FRESH, TIMEOUT);
                double seconds = (System.nanoTime() - killed) / 1e9;
                JsonNode visited = network.client().call("visited", Agent.arguments());
                setting.progress()
                        .say(
                                "cluster: leader %d killed, writable after %.1f s; logins and dials: %s",
                                i + 1, seconds, visited);
                rounds.add("cluster.killed", "s", seconds);
                rounds.add("cluster.refused", "of all", visited.path("refused").asInt());
                network.start(leader);
                writers.pause();
                ClusterNetwork.await("all controllers are in sync", TIMEOUT, network::equal);
                writers.goOn();
            }
        }
    }

    private static int[] others(int controller) {
        return IntStream.range(0, ClusterNetwork.CONTROLLERS)
                .filter(i -> i != controller)
                .toArray();
    }

    /**
     * Opens circuits, and kills each controller in turn until one had most of them. Returns the seconds from the kill
     * until the last circuit was adopted.
     */
    private static Figure adopt(Setting setting, ClusterNetwork network) {
        int circuits = setting.sizes().circuits();
        network.client()
                .call(
                        "hold",
                        Agent.arguments().put("service", ClusterNetwork.SERVICE).put("circuits", circuits));
        for (int i = 0; i < ClusterNetwork.CONTROLLERS; i++) {
            long before = adopted(setting);
            long killed = System.nanoTime();
            network.controller(i).kill();
            long last = killed;
            long count = 0;
            // A controller whose end was not noticed keeps its circuits for ten seconds.
            while (System.nanoTime() - last < (count == 0 ? FIRST_ADOPTION : LAST_ADOPTION).toNanos()) {
                long now = adopted(setting) - before;
                if (now > count) {
                    count = now;
                    last = System.nanoTime();
                }
                LockSupport.parkNanos(POLL_NANOS);
            }
            network.start(i);
            ClusterNetwork.await("all controllers are in sync", TIMEOUT, network::equal);
            JsonNode held = network.client().call("held", Agent.arguments());
            if (held.path("lost").asInt() > 0) {
                throw new BenchException("circuits closed when their controller died: " + held);
            }
            setting.progress().say("cluster: %d circuits of controller %d were adopted", count, i + 1);
            if (count > circuits / 2) {
                network.client().call("release", Agent.arguments());
                return Figure.of("cluster.adopted", "s", (last - killed) / 1e9);
            }
        }
        throw new BenchException("no controller had most of the circuits");
    }

    /** How many circuits the logs of all controllers call adopted. */
    private static long adopted(Setting setting) {
        long sum = 0;
        for (int i = 0; i < ClusterNetwork.CONTROLLERS; i++) {
            try {
                Matcher lines = ADOPTION.matcher(
                        Files.readString(setting.launcher().logs().resolve(NetworkHome.controllerName(i) + ".log")));
                while (lines.find()) {
                    sum += Long.parseLong(lines.group(1));
                }
            } catch (IOException e) {
                throw new BenchException("a controller's log cannot be read: " + Cause.text(e), e);
            }
        }
        return sum;
    }

    /** Kills a follower, makes many entities, and starts it again. */
    private Figure comeBack(Setting setting, ClusterNetwork network) throws IOException {
        int leader = network.leader();
        int follower = others(leader)[0];
        network.controller(follower).kill();
        int entities = setting.sizes().identities();
        setting.progress().say("cluster: creating %d identities", entities);
        try (Load load = new Load(WRITERS, connect(network, leader))) {
            load.times(
                    entities,
                    (connection, i) -> connection.post(
                            ApiConnection.MANAGEMENT + "identities",
                            ControlPlane.identity("late-" + i).toString()));
        }
        long started = System.nanoTime();
        network.start(follower);
        ClusterNetwork.await("the controller has caught up", TIMEOUT, network::equal);
        return Figure.of("cluster.behind", "s", (System.nanoTime() - started) / 1e9);
    }
}
