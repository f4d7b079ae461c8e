package io.zitipekko.bench.agent;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.application.Applications;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;

/** Runs a crowd of {@link Device devices}, which have numbers from 0 on. */
final class CrowdTasks {
    private static final int AT_ONCE = 8;
    private static final Duration JOIN_TIMEOUT = Duration.ofMinutes(1);
    private static final long POLL_MILLIS = 10;
    private static final Duration ECHO_TIMEOUT = Duration.ofSeconds(10);
    /** The host, too, must return. */
    private static final Duration RETURN_TIMEOUT = Duration.ofMinutes(1);

    private static final Duration QUICK_ECHO = Duration.ofMillis(500);

    private final Map<Integer, Device> devices = new ConcurrentHashMap<>();
    private final Map<Integer, OpenConnection> connections = new TreeMap<>();
    private @Nullable ActorSystem<Void> system;
    private int tried;

    Map<String, AgentTask> byName() {
        return Map.of(
                "crowd-join", this::join,
                "crowd-online", this::online,
                "crowd-dial", this::dial,
                "crowd-echo", this::echo,
                "crowd-victim", this::victim,
                "crowd-revoked", this::revoked);
    }

    private ActorSystem<Void> system() {
        if (system == null) {
            system = Applications.newSystem();
        }
        return system;
    }

    /** Starts a device for each of {@code identities} (files). The next one starts when one of eight has its {@code services}. */
    private void join(JsonNode arguments, ObjectNode answer) throws Exception {
        ActorSystem<Void> shared = system();
        int services = arguments.path("services").asInt();
        List<Callable<Device>> joins = new ArrayList<>();
        for (JsonNode file : arguments.path("identities")) {
            int number = joins.size();
            joins.add(() -> online(Device.start(shared, Path.of(file.asText()), number), services, number));
        }
        ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
        try {
            List<Future<Device>> joining = joins.stream().map(threads::submit).toList();
            for (int i = 0; i < joining.size(); i++) {
                devices.put(i, joining.get(i).get());
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private static Device online(Device device, int services, int number) throws Exception {
        long until = System.nanoTime() + JOIN_TIMEOUT.toNanos();
        while (!device.isOnline(services)) {
            if (System.nanoTime() > until) {
                throw new TimeoutException(
                        "client " + number + " is not online " + JOIN_TIMEOUT.toSeconds() + " s after its login");
            }
            Thread.sleep(POLL_MILLIS);
        }
        return device;
    }

    /** Answers how many are {@code online} with {@code services}, of {@code all}. */
    private void online(JsonNode arguments, ObjectNode answer) {
        int services = arguments.path("services").asInt();
        answer.put("all", devices.size())
                .put(
                        "online",
                        devices.values().stream()
                                .filter(device -> device.isOnline(services))
                                .count());
    }

    /** The first {@code connections} devices each open a connection to {@code service}. */
    private void dial(JsonNode arguments, ObjectNode answer) throws InterruptedException {
        for (int i = 0; i < arguments.path("connections").asInt(); i++) {
            OpenConnection connection = new OpenConnection(
                    system(), device(i).ziti(), arguments.path("service").asText());
            if (!connection.echoes(ECHO_TIMEOUT)) {
                throw new IllegalStateException("the connection of client " + i + " has no echo");
            }
            connections.put(i, connection);
        }
    }

    /** Answers how many connections are {@code broken}. */
    private void echo(JsonNode arguments, ObjectNode answer) throws InterruptedException {
        int broken = 0;
        for (OpenConnection connection : connections.values()) {
            broken += connection.echoes(broken == 0 ? RETURN_TIMEOUT : QUICK_ECHO) ? 0 : 1;
        }
        answer.put("broken", broken);
    }

    /** Tries the connection of one client that is online, and answers the number of that {@code client} if it echoes within {@code millis}. */
    private void victim(JsonNode arguments, ObjectNode answer) throws InterruptedException {
        List<Integer> online = connections.keySet().stream()
                .filter(client -> device(client).isOnline(0))
                .toList();
        if (!online.isEmpty()) {
            int client = online.get(tried++ % online.size());
            if (Objects.requireNonNull(connections.get(client))
                    .echoes(Duration.ofMillis(arguments.path("millis").asLong()))) {
                answer.put("client", client);
            }
        }
    }

    /** Answers the time {@code at} which the connection of {@code client} has closed. That client then leaves. */
    private void revoked(JsonNode arguments, ObjectNode answer) throws Exception {
        int client = arguments.path("client").asInt();
        OpenConnection connection = Objects.requireNonNull(connections.remove(client));
        try {
            answer.put("at", connection.closedAt().get(ECHO_TIMEOUT.toSeconds(), TimeUnit.SECONDS));
        } catch (TimeoutException e) {
            throw new IllegalStateException("the connection is still open after " + ECHO_TIMEOUT.toSeconds() + " s", e);
        } finally {
            device(client).leave();
            devices.remove(client);
        }
    }

    private Device device(int number) {
        return Objects.requireNonNull(devices.get(number), "client " + number + " has not joined");
    }
}
