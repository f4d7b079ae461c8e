package io.zitipekko.bench.path;

import io.zitipekko.bench.Bench;
import io.zitipekko.bench.BenchException;
import io.zitipekko.bench.Setting;
import io.zitipekko.bench.process.CpuMeter;
import io.zitipekko.bench.process.Namespaces;
import io.zitipekko.bench.process.RunningProcess;
import io.zitipekko.bench.report.Rounds;
import io.zitipekko.local.LocalNetwork;
import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What a new connection between two {@code up} costs when their {@code server} is far away, in round trips to it. */
public final class DistanceBench implements Bench {
    private static final Duration ROUND_TRIP = Duration.ofMillis(200);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    /** A laptop intercepts a service before it has reached its router. */
    private static final Duration SETTLING = Duration.ofSeconds(15);
    /** Longer than an end uses a controller's answer about its peer. */
    private static final Duration PAUSE = Duration.ofSeconds(75);

    private static final InetSocketAddress SERVICE =
            new InetSocketAddress(Machine.INTERCEPTED, Target.DIRECT.getPort());

    /** As many as PostgreSQL needs for TLS, a password and one query. */
    private static final int LOGIN_EXCHANGES = 7;

    private static final int PAGE_CONNECTIONS = 6;

    private static final String BREAK = "distance.neighbor.break";

    @Override
    public String name() {
        return "distance";
    }

    @Override
    public String description() {
        return "new connections while the server is 100 ms away; needs namespaces, TUN devices and nft";
    }

    @Override
    public List<String> figures(Setting setting) {
        Stream<String> ofBoth = Stream.of("neighbor", "routed")
                .flatMap(laptop -> Stream.of("first", "echo", "login", "page", "pause")
                        .map(row -> "distance." + laptop + "." + row));
        return Stream.concat(ofBoth, Stream.of(BREAK)).toList();
    }

    @Override
    public void run(Setting setting) throws IOException, InterruptedException {
        if (!Namespaces.isInside()) {
            Namespaces.run(name(), setting);
            return;
        }
        Machine host = new Machine("host", 1);
        Machine neighbor = new Machine("neighbor", 2);
        Machine routed = new Machine("routed", 3);
        List<Machine> laptops = List.of(neighbor, routed);
        Stream.of(host, neighbor, routed).forEach(machine -> machine.line(ROUND_TRIP, 0));
        host.shareLan(neighbor);
        Target.start(host.open(() -> new ServerSocket(SERVICE.getPort())));
        try (Server server = new Server(setting.launcher(), setting.folder().resolve("server"));
                RunningProcess ofHost = server.join(host.name());
                RunningProcess ofNeighbor = server.join(neighbor.name());
                RunningProcess ofRouted = server.join(routed.name(), "--no-direct")) {
            String expose = "expose work --on host --to 127.0.0.1:%s --name %s --allow neighbor --allow routed";
            server.admin()
                    .start(
                            "cli",
                            expose.formatted(SERVICE.getPort(), Machine.INTERCEPTED)
                                    .split(" "))
                    .awaitSuccess();
            // A trial connection would be the first one.
            LocalNetwork.awaitUntil(
                    "the host has a terminator",
                    () -> server.says("edge", "list", "terminators").contains("work"));
            for (Machine laptop : laptops) {
                LocalNetwork.awaitUntil(
                        laptop.name() + " intercepts the service",
                        () -> SystemCommand.run(laptop.within(), "nft", "list", "ruleset")
                                .contains(Machine.INTERCEPTED));
            }
            TimeUnit.SECONDS.sleep(SETTLING.toSeconds());
            CpuMeter.awaitIdle(List.of(ofHost, ofNeighbor, ofRouted, server.process()));
            measure(setting, laptops);
        }
    }

    private static void measure(Setting setting, List<Machine> laptops) throws InterruptedException {
        Rounds rounds = new Rounds();
        for (Machine laptop : laptops) {
            time(rounds, laptop, "first", () -> exchange(laptop, 1));
            // This connection lasts long enough to find a direct path.
            exchange(laptop, 3 * LOGIN_EXCHANGES);
            for (int round = 0; round < setting.sizes().rounds(); round++) {
                time(rounds, laptop, "echo", () -> exchange(laptop, 1));
                time(rounds, laptop, "login", () -> exchange(laptop, LOGIN_EXCHANGES));
                time(rounds, laptop, "page", () -> page(laptop));
            }
        }
        setting.progress().say("distance: a pause of %s s", PAUSE.toSeconds());
        TimeUnit.SECONDS.sleep(PAUSE.toSeconds());
        laptops.forEach(laptop -> time(rounds, laptop, "pause", () -> exchange(laptop, 1)));
        rounds.add(BREAK, "ms", millisOfBreak(laptops.getFirst()));
        rounds.figures().forEach(setting.report()::add);
    }

    /** Drops what arrives by the cable, and tells neither end. */
    private static double millisOfBreak(Machine neighbor) {
        try (Socket socket = neighbor.connect(SERVICE, TIMEOUT)) {
            long began = System.nanoTime();
            while (nanosOfEcho(socket) >= ROUND_TRIP.toNanos()) {
                if (System.nanoTime() - began > TIMEOUT.toNanos()) {
                    throw new BenchException("the neighbor has no direct path that could break");
                }
            }
            SystemCommand.run(
                    neighbor.within(),
                    "nft",
                    "table inet cable { chain in { type filter hook input priority 0; iifname lan drop; }; }");
            return nanosOfEcho(socket) / 1e6;
        } catch (IOException e) {
            throw new BenchException("a connection has ended with its direct path: " + Cause.text(e), e);
        }
    }

    private static long nanosOfEcho(Socket socket) throws IOException {
        long began = System.nanoTime();
        Target.echo(socket);
        return System.nanoTime() - began;
    }

    private static void time(Rounds rounds, Machine laptop, String row, Runnable work) {
        long began = System.nanoTime();
        work.run();
        rounds.add(
                "distance." + laptop.name() + "." + row,
                "trips",
                (System.nanoTime() - began) / (double) ROUND_TRIP.toNanos());
    }

    /** As a browser with HTTP/1.1: TLS and the page, and then TLS and three resources on each of six connections. */
    private static void page(Machine laptop) {
        exchange(laptop, 2);
        IntStream.range(0, PAGE_CONNECTIONS)
                .mapToObj(_ -> CompletableFuture.runAsync(
                        () -> exchange(laptop, 4),
                        work -> Machine.daemon("browser", work).start()))
                .toList()
                .forEach(CompletableFuture::join);
    }

    /** Opens a connection for so many echoes. */
    private static void exchange(Machine laptop, int echoes) {
        try (Socket socket = laptop.connect(SERVICE, TIMEOUT)) {
            for (int i = 0; i < echoes; i++) {
                Target.echo(socket);
            }
        } catch (IOException e) {
            throw new BenchException("a connection of '" + laptop.name() + "' has failed: " + Cause.text(e), e);
        }
    }
}
