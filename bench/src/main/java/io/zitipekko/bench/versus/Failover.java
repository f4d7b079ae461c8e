package io.zitipekko.bench.versus;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.bench.BenchException;
import io.zitipekko.bench.cluster.ClusterNetwork;
import io.zitipekko.bench.control.ApiConnection;
import io.zitipekko.bench.control.ControlPlane;
import io.zitipekko.bench.process.CpuMeter;
import io.zitipekko.bench.process.Launcher;
import io.zitipekko.bench.process.Nodes;
import io.zitipekko.bench.process.RunningProcess;
import io.zitipekko.bench.report.Rounds;
import io.zitipekko.local.NetworkHome;
import io.zitipekko.transport.identity.TrustAnchors;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.tls.SslContexts;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLContext;

/** Three controllers of either product, whose leader is killed. It uses only the commands and routes that both have. */
final class Failover implements AutoCloseable {
    static final String FIGURE = "failover";
    static final int CONTROLLERS = 3;

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration BETWEEN_ATTEMPTS = Duration.ofMillis(100);

    private final String password = UUID.randomUUID().toString();
    private final Launcher launcher;
    private final NetworkHome home;
    private final SSLContext tls;
    private final List<RunningProcess> controllers = new ArrayList<>();
    private final String[] tokens = new String[CONTROLLERS];
    private final ExecutorService attempts = Executors.newCachedThreadPool();

    private Failover(Launcher launcher, NetworkHome home) throws IOException {
        this.launcher = launcher;
        this.home = home;
        home.prepare();
        this.tls = SslContexts.anonymousClient(TrustAnchors.of(Pem.certificates(Files.readString(home.authorities()))));
    }

    static void measure(Launcher launcher, NetworkHome home, int kills, Rounds rounds) throws IOException {
        try (Failover cluster = new Failover(launcher, home)) {
            cluster.form();
            for (int i = 0; i < kills; i++) {
                rounds.add(FIGURE, "s", cluster.killLeader());
            }
        }
    }

    private void form() {
        for (int i = 0; i < CONTROLLERS; i++) {
            controllers.add(start(i));
        }
        agent("init", Nodes.USER, password, "Default Admin");
        for (int i = 1; i < CONTROLLERS; i++) {
            agent("add", "tls:" + home.apiAddress(i));
        }
        for (int i = 0; i < CONTROLLERS; i++) {
            awaitWritable(i);
        }
    }

    private RunningProcess start(int i) {
        return launcher.start(
                NetworkHome.controllerName(i),
                "controller",
                "run",
                home.controllerFile(i).toString());
    }

    private void agent(String command, String... arguments) {
        List<String> line = new ArrayList<>(List.of(
                "agent",
                "cluster",
                command,
                "--pid",
                Long.toString(controllers.getFirst().pid())));
        line.addAll(List.of(arguments));
        await("'agent cluster " + command + "' succeeds", () -> {
            try (RunningProcess agent = launcher.start("agent", line.toArray(String[]::new))) {
                return agent.awaitCode() == 0;
            }
        });
    }

    /** Returns the seconds until both others have accepted a write. */
    private double killLeader() {
        CpuMeter.awaitIdle(controllers);
        int leader = leader();
        List<Integer> others = List.of((leader + 1) % CONTROLLERS, (leader + 2) % CONTROLLERS);
        List<CompletableFuture<Long>> written = List.of(new CompletableFuture<>(), new CompletableFuture<>());
        long killed = System.nanoTime();
        controllers.get(leader).kill();
        while (!written.stream().allMatch(CompletableFuture::isDone)) {
            if (System.nanoTime() - killed > TIMEOUT.toNanos()) {
                throw new BenchException("no write has succeeded since the leader's death; see " + launcher.logs());
            }
            // No attempt waits for an earlier one, which may hang at the dead leader.
            for (int i = 0; i < others.size(); i++) {
                int controller = others.get(i);
                CompletableFuture<Long> first = written.get(i);
                attempts.execute(() -> {
                    if (!first.isDone() && writes(controller)) {
                        first.complete(System.nanoTime());
                    }
                });
            }
            LockSupport.parkNanos(BETWEEN_ATTEMPTS.toNanos());
        }
        controllers.set(leader, start(leader));
        awaitWritable(leader);
        return Math.max(written.get(0).join() - killed, written.get(1).join() - killed) / 1e9;
    }

    private int leader() {
        try (ApiConnection api = new ApiConnection(tls, home.controllerPort(0), tokens[0])) {
            JsonNode members = api.get("/fabric/v1/cluster/list-members");
            for (JsonNode member : members) {
                for (int i = 0; i < CONTROLLERS; i++) {
                    if (member.path("leader").asBoolean()
                            && member.path("id").asText().equals(NetworkHome.controllerName(i))) {
                        return i;
                    }
                }
            }
            throw new BenchException("no member leads: " + members);
        }
    }

    private void awaitWritable(int i) {
        await(NetworkHome.controllerName(i) + " accepts a write", () -> logsIn(i) && writes(i));
    }

    /** At each controller, because OpenZiti's do not share these sessions. */
    private boolean logsIn(int i) {
        try (ApiConnection api = new ApiConnection(tls, home.controllerPort(i), "")) {
            tokens[i] = api.post(
                            ApiConnection.MANAGEMENT + "authenticate?method=password",
                            ControlPlane.password(Nodes.USER, password))
                    .path("token")
                    .asText();
            return true;
        } catch (BenchException notYet) {
            return false;
        }
    }

    private boolean writes(int i) {
        try (ApiConnection api = new ApiConnection(tls, home.controllerPort(i), tokens[i])) {
            api.post(
                    ApiConnection.MANAGEMENT + "services",
                    ControlPlane.service(UUID.randomUUID().toString()).toString());
            return true;
        } catch (BenchException notYet) {
            return false;
        }
    }

    private void await(String what, BooleanSupplier condition) {
        ClusterNetwork.await(what, TIMEOUT, () -> {
            controllers.forEach(RunningProcess::requireAlive);
            return condition.getAsBoolean();
        });
    }

    @Override
    public void close() {
        attempts.shutdownNow();
        controllers.forEach(RunningProcess::kill);
    }
}
