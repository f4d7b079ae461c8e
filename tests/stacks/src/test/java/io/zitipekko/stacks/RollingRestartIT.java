package io.zitipekko.stacks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.zitipekko.overlay.Commands;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.ZitiOptions;
import io.zitipekko.sdk.enroll.Enrollment;
import io.zitipekko.sdk.socket.ZitiSockets;
import io.zitipekko.transport.address.FreePorts;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three servers, and applications with default settings. */
@Tag("nightly")
@Timeout(600)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class RollingRestartIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(120);
    private static final int SERVERS = 3;
    private static final int PORT = FreePorts.neighbors(3 * SERVERS);
    private static final Map<Integer, Commands.Background> RUNNING = new HashMap<>();
    private static final Deque<AutoCloseable> OPENED = new ArrayDeque<>();

    @TempDir
    static Path folder;

    private static Commands cli;
    private static ActorSystem system;
    private static ZitiSockets client;

    /** Calls without a pause worth naming, until it is closed. */
    private static final class Load implements AutoCloseable {
        final AtomicLong calls = new AtomicLong();
        private final Thread thread;
        private volatile boolean stopped;

        Load(String name, Stack.Call call, Queue<String> failures) {
            thread = Thread.ofVirtual().start(() -> {
                while (!stopped) {
                    String text = "call " + calls.get();
                    try {
                        assertThat(call.send(text)).isIn(text, "alice[billing] verified: " + text);
                    } catch (Exception | AssertionError e) {
                        failures.add(name + ": " + e);
                    }
                    calls.incrementAndGet();
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
                }
            });
        }

        @Override
        public void close() throws InterruptedException {
            stopped = true;
            thread.join();
        }
    }

    @BeforeAll
    static void start() throws IOException {
        cli = new Commands(folder);
        serve(1, addresses(1));
        String join = folder.resolve("join.json").toString();
        cli.run(
                "server",
                "grow",
                "--home",
                home(1).toString(),
                "-o",
                join,
                "--cluster-port",
                Integer.toString(PORT + 2));
        RUNNING.remove(1).close();
        serve(1, List.of());
        for (int number = 2; number <= SERVERS; number++) {
            List<String> options = new ArrayList<>(addresses(number));
            options.addAll(List.of("--join", join, "--cluster-port", Integer.toString(PORT + 3 * number - 1)));
            serve(number, options);
        }
        String password = Files.readString(home(1).resolve("admin-password")).strip();
        cli.run("login", "127.0.0.1:" + PORT, "-u", "admin", "-p", password, "-y");
        system = ActorSystem.create("application");
        client = connect("alice", "billing");
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable resource : OPENED) {
            resource.close();
        }
        system.terminate();
        RUNNING.values().forEach(Commands.Background::close);
    }

    private static List<String> addresses(int number) {
        int first = PORT + 3 * (number - 1);
        return List.of("--address", "127.0.0.1:" + first, "--router-port", Integer.toString(first + 1));
    }

    private static Path home(int number) {
        return folder.resolve("server" + number);
    }

    private static void serve(int number, List<String> options) {
        RUNNING.put(number, cli.server(home(number), options.toArray(String[]::new)));
        RUNNING.get(number).serving();
    }

    private static Path enroll(String name, String role) throws IOException {
        Path token = folder.resolve(name + ".jwt");
        Path identity = folder.resolve(name + ".json");
        cli.run("invite", name, "--role", role, "-o", token.toString());
        Enrollment.withOneTimeToken(Files.readString(token)).write(identity);
        return identity;
    }

    private static ZitiSockets connect(String name, String role) throws IOException {
        ZitiSockets sockets = ZitiSockets.connect(enroll(name, role));
        OPENED.push(sockets);
        return sockets;
    }

    private static Stack.Ends expose(String service, ZitiSockets host) {
        cli.run("expose", service, "--on", "#shops", "--allow", "#billing");
        return new Stack.Ends(system, host, client, service, OPENED);
    }

    private static Stack.Call newConnections(Stack.Ends ends) throws Exception {
        Stack.await(ends.host()
                .context()
                .bind(ends.service())
                .to(Sink.foreach(connection -> connection.handleWith(Flow.create(), system)))
                .run(system));
        return text -> {
            try (Socket socket = ends.client().dial(ends.service())) {
                socket.getOutputStream().write(text.getBytes(UTF_8));
                socket.shutdownOutput();
                return new String(socket.getInputStream().readAllBytes(), UTF_8);
            }
        };
    }

    @Test
    @Order(1)
    void noStackLosesARequestOrAConnectionWhileTheServersRestartInTurn() throws Exception {
        ZitiSockets host = connect("shop", "shops");
        Map<String, Stack> stacks = Stack.all();
        stacks.put("dials", RollingRestartIT::newConnections);
        stacks.put("redis", DatabaseStacks::lettuce);
        stacks.put(
                "postgres",
                ends -> DatabaseStacks.jdbc(ends, folder.resolve("alice.json"), folder.resolve("postgres")));
        Map<String, Stack.Call> calls = new TreeMap<>();
        for (Map.Entry<String, Stack> stack : stacks.entrySet()) {
            calls.put(stack.getKey(), stack.getValue().start(expose(stack.getKey(), host)));
        }
        Queue<String> failures = new ConcurrentLinkedQueue<>();
        List<Load> loads = new ArrayList<>();
        calls.forEach((name, call) -> loads.add(new Load(name, call, failures)));
        loads.forEach(OPENED::push);

        for (int number = 1; number <= SERVERS; number++) {
            awaitProgress(loads);
            RUNNING.remove(number).close();
            awaitProgress(loads);
            serve(number, List.of());
        }
        awaitProgress(loads);

        for (Load load : loads) {
            load.close();
        }
        assertThat(failures).isEmpty();
    }

    private static void awaitProgress(List<Load> loads) {
        Map<Load, Long> before = loads.stream().collect(Collectors.toMap(load -> load, load -> load.calls.get()));
        await().atMost(TIMEOUT).until(() -> loads.stream().allMatch(load -> load.calls.get() >= before.get(load) + 10));
    }

    @Test
    @Order(2)
    void aPeerThatHasDiedIsGivenUpWithinSeconds() throws Exception {
        ActorSystem dying = ActorSystem.create("dying");
        ZitiContext host = Stack.await(ZitiContext.connect(dying, enroll("mortal", "shops"), ZitiOptions.DEFAULTS));
        ZitiSockets sockets = ZitiSockets.of(dying, host);
        try (ServerSocket _ = sockets.listen(expose("mortal", sockets).service());
                Socket socket = client.dial("mortal")) {
            socket.setSoTimeout((int) TimeUnit.SECONDS.toMillis(20));

            Materializer.matFromSystem(dying).shutdown();
            dying.terminate();

            assertThatThrownBy(() -> socket.getInputStream().read()).isInstanceOf(SocketException.class);
        }
    }
}
