package io.zitipekko.bench.path;

import io.zitipekko.bench.Bench;
import io.zitipekko.bench.BenchException;
import io.zitipekko.bench.Setting;
import io.zitipekko.bench.path.Office.AtServer;
import io.zitipekko.bench.path.Office.Way;
import io.zitipekko.bench.process.CpuMeter;
import io.zitipekko.bench.process.Namespaces;
import io.zitipekko.bench.process.RunningProcess;
import io.zitipekko.bench.report.Figure;
import io.zitipekko.bench.report.Rounds;
import io.zitipekko.bench.tunnel.Iperf;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** TCP streams, an echo and new connections between two machines of an {@link Office}: by {@code up}, by WireGuard and by HAProxy, in turns. */
public final class OfficeBench implements Bench {
    private static final String SERVICE = "10.213.2.1";
    private static final int ECHO_BYTES = 64;
    private static final int MANY_STREAMS = 8;
    private static final int MAX_CONNECTIONS = 2000;
    private static final Duration FIRST_SECONDS = Duration.ofSeconds(4);
    private static final Duration ECHO_TIME = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @Override
    public String name() {
        return "office";
    }

    @Override
    public String description() {
        return "two machines of one LAN, beside WireGuard and HAProxy; needs namespaces, wireguard-go, wg, haproxy and openssl";
    }

    @Override
    public List<String> figures(Setting setting) {
        Stream<String> ofWays = Stream.of("routed", "direct", "wireguard", "haproxy")
                .flatMap(way -> Stream.of(".rate", ".cpu", ".eight", ".echo", ".new", ".new.cpu", ".resident")
                        .map(way::concat));
        return Stream.concat(
                        Stream.of(
                                "plain.rate",
                                "plain.eight",
                                "plain.echo",
                                "plain.new",
                                "first.new",
                                "first.new.cpu",
                                "server.peak"),
                        ofWays)
                .map("office."::concat)
                .toList();
    }

    @Override
    public void run(Setting setting) throws IOException, InterruptedException {
        if (!Namespaces.isInside()) {
            Namespaces.run(name(), setting);
            return;
        }
        setting.progress()
                .say(
                        "%s",
                        SystemCommand.run(
                                        List.of(),
                                        "sh",
                                        "-ec",
                                        "wireguard-go --version | head -n 1; haproxy -v | head -n 1")
                                .strip());
        try (Office office = new Office(setting.launcher(), setting.folder());
                Server server = new Server(setting.launcher(), setting.folder().resolve("server"));
                ServerSocket listener = Machine.openOn(Office.HOST, () -> new ServerSocket(Office.ECHO_PORT))) {
            Machine.daemon("echo", () -> answer(listener)).start();
            RunningProcess host = office.join(server, Office.HOST);
            RunningProcess laptop = office.join(server, Office.LAPTOP);
            RunningProcess routed = office.join(server, Office.ROUTED, "--no-direct");
            String expose = "expose work --on host --to 127.0.0.1:%s,%s --name %s --allow laptop --allow routed";
            server.admin()
                    .start(
                            "cli",
                            expose.formatted(Office.IPERF_PORT, Office.ECHO_PORT, SERVICE)
                                    .split(" "))
                    .awaitSuccess();
            List<Way> ways = List.of(
                    new Way("plain", Office.LAPTOP, Office.address(Office.HOST, 0), List.of()),
                    new Way("routed", Office.ROUTED, SERVICE, List.of(routed, server.process(), host)),
                    new Way("direct", Office.LAPTOP, SERVICE, List.of(laptop, server.process(), host)),
                    office.wireguard(),
                    office.haproxy());
            Rounds rounds = new Rounds();
            reach(ways.get(2));
            CpuMeter.awaitIdle(List.of(host, laptop, routed, server.process()));
            connections(ways.get(2), "office.first", FIRST_SECONDS, rounds);
            for (Way way : ways) {
                warmUp(
                        setting,
                        way,
                        way.address().equals(SERVICE) ? setting.sizes().warmup().multipliedBy(4) : Duration.ZERO);
            }
            for (int round = 0; round < setting.sizes().rounds(); round++) {
                for (Way way : ways) {
                    CpuMeter.awaitIdle(List.of(host, laptop, routed, server.process()));
                    turn(way, setting.sizes().round(), round % 2 == 1, rounds, true);
                }
            }
            for (Way way : ways.subList(1, ways.size())) {
                // The server has a figure of its own.
                long kib = Math.max(
                        way.processes().get(0).residentKib(),
                        way.processes().getLast().residentKib());
                rounds.add("office." + way.name() + ".resident", "MiB", kib / 1024.0);
            }
            rounds.add("office.server.peak", "MiB", server.process().peakResidentKib() / 1024.0);
            for (Figure figure : rounds.figures()) {
                String theirs = figure.name().replaceFirst("routed|direct", "wireguard");
                setting.report()
                        .add(
                                theirs.equals(figure.name())
                                        ? figure
                                        : figure.withFloor(rounds.figure(theirs).median()));
            }
        }
    }

    private static void reach(Way way) throws InterruptedException {
        for (long until = System.nanoTime() + TIMEOUT.toNanos(); ; TimeUnit.MILLISECONDS.sleep(200)) {
            way.processes().forEach(RunningProcess::requireAlive);
            try (Socket socket = connect(way)) {
                exchange(socket, Duration.ZERO);
                break;
            } catch (IOException | BenchException notYet) {
                if (System.nanoTime() > until) {
                    throw new BenchException("'" + way.name() + "' does not reach the host: " + notYet, notYet);
                }
            }
        }
    }

    private static void warmUp(Setting setting, Way way, Duration time) throws IOException, InterruptedException {
        setting.progress().say("office.%s: warm-up", way.name());
        reach(way);
        long until = System.nanoTime() + time.toNanos();
        for (int turn = 0; turn == 0 || System.nanoTime() < until; turn++) {
            turn(way, setting.sizes().round(), turn % 2 == 1, new Rounds(), false);
        }
    }

    /** @param judged whether the path must be the named one */
    private static void turn(Way way, Duration time, boolean download, Rounds rounds, boolean judged)
            throws IOException {
        String name = "office." + way.name();
        CpuMeter cpu = CpuMeter.start(way.processes());
        long before = AtServer.now().bytes();
        Iperf stream = streams(way, time, download, 1);
        double ofStream = (AtServer.now().bytes() - before) / (stream.megabytes() * 1e6);
        rounds.add(name + ".rate", "MB/s", stream.rate());
        if (!way.processes().isEmpty()) {
            rounds.addCpu(name + ".cpu", "ms/MB", cpu.spentMillis(), stream.megabytes());
        }
        rounds.add(
                name + ".eight",
                "MB/s",
                streams(way, time, download, MANY_STREAMS).rate());
        connections(way, name, time, rounds);
        try (Socket socket = connect(way)) {
            // The first echoes wait for the dial.
            exchange(socket, ECHO_TIME);
            before = AtServer.now().packets();
            double[] millis = exchange(socket, ECHO_TIME);
            double ofEchoes = (AtServer.now().packets() - before) / (2.0 * millis.length);
            rounds.add(name + ".echo", "ms", Figure.quantile(millis, 0.5));
            if (judged
                    && (way.name().equals("routed")
                            ? Math.min(ofStream, ofEchoes) < 0.9
                            : ofStream > 0.2 || ofEchoes > 0.5)) {
                throw new BenchException(String.format(
                        Locale.ROOT,
                        "'%s' took another path: the server received %.0f%% of the stream's bytes, and %.0f%% of the echoes' packets",
                        way.name(),
                        100 * ofStream,
                        100 * ofEchoes));
            }
        }
    }

    private static Iperf streams(Way way, Duration time, boolean download, int count) {
        InetSocketAddress server = new InetSocketAddress(way.address(), Office.IPERF_PORT);
        return Iperf.between(Office.on(way.from()), Office.on(Office.HOST), server, time, download, count);
    }

    /** Opens one connection after another, each for one echo. */
    private static void connections(Way way, String name, Duration time, Rounds rounds) {
        CpuMeter cpu = CpuMeter.start(way.processes());
        double[] millis = Machine.openOn(way.from(), () -> {
            DoubleStream.Builder times = DoubleStream.builder();
            long until = System.nanoTime() + time.toNanos();
            // Closed connections keep their ports for a minute.
            for (int left = MAX_CONNECTIONS; left > 0 && System.nanoTime() < until; left--) {
                long began = System.nanoTime();
                try (Socket socket = new Socket(way.address(), Office.ECHO_PORT)) {
                    socket.setSoTimeout((int) TIMEOUT.toMillis());
                    exchange(socket, Duration.ZERO);
                }
                times.add((System.nanoTime() - began) / 1e6);
            }
            return times.build().toArray();
        });
        rounds.add(name + ".new", "ms", Figure.quantile(millis, 0.5));
        if (!way.processes().isEmpty()) {
            rounds.addCpu(name + ".new.cpu", "ms", cpu.spentMillis(), millis.length);
        }
    }

    private static Socket connect(Way way) throws IOException {
        Socket socket = Machine.openOn(way.from(), () -> new Socket(way.address(), Office.ECHO_PORT));
        socket.setSoTimeout((int) TIMEOUT.toMillis());
        return socket;
    }

    /** Returns the milliseconds of each round trip. */
    private static double[] exchange(Socket socket, Duration time) throws IOException {
        DoubleStream.Builder millis = DoubleStream.builder();
        byte[] bytes = new byte[ECHO_BYTES];
        long until = System.nanoTime() + time.toNanos();
        do {
            long began = System.nanoTime();
            socket.getOutputStream().write(bytes);
            if (socket.getInputStream().readNBytes(bytes, 0, ECHO_BYTES) < ECHO_BYTES) {
                throw new IOException("the echo has ended");
            }
            millis.add((System.nanoTime() - began) / 1e6);
        } while (System.nanoTime() < until);
        return millis.build().toArray();
    }

    private static void answer(ServerSocket listener) {
        while (!listener.isClosed()) {
            try (Socket client = listener.accept()) {
                client.getInputStream().transferTo(client.getOutputStream());
            } catch (IOException clientOrBenchHasEnded) {
                // A client that misses its answer fails by itself.
            }
        }
    }
}
