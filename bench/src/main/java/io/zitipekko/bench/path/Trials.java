package io.zitipekko.bench.path;

import io.zitipekko.bench.BenchException;
import io.zitipekko.bench.Setting;
import io.zitipekko.bench.process.Nodes;
import io.zitipekko.bench.process.RunningProcess;
import io.zitipekko.bench.report.Figure;
import io.zitipekko.bench.report.Rounds;
import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The trials of {@link PathsBench} with one product's controller, two routers and tunnelers. */
final class Trials implements AutoCloseable {
    private static final Duration STALLED = Duration.ofSeconds(20);
    private static final double ROUNDS_PER_DOWNLOAD = 7.5;
    /** More than a search and its handshake send. */
    private static final int DIRECT_PACKETS = 100;

    /** @param loss in percent, in each direction */
    record Line(int millis, int loss, int downloads) {
        static final List<Line> ALL =
                List.of(new Line(50, 0, 1), new Line(200, 0, 1), new Line(50, 1, 1), new Line(50, 1, 8));

        String name() {
            return "paths." + millis + "ms.loss" + loss + (downloads > 1 ? ".x" + downloads : "");
        }
    }

    private interface Trial {
        void run() throws IOException, InterruptedException;
    }

    private final Rounds rounds = new Rounds();
    /** Why a trial has failed, by its name. */
    private final Map<String, String> failures = new HashMap<>();

    private final Setting setting;
    private final Machine laptop;
    private final Nodes nodes;
    private final Ends ends;
    private final InetSocketAddress overlay;
    private boolean direct;

    Trials(Setting setting, Machine laptop, Nodes nodes) {
        this.setting = setting;
        this.laptop = laptop;
        this.nodes = nodes;
        ends = new Ends(nodes.setup(), nodes.launcher());
        overlay = ends.expose("target", "host", "tcp", Target.DIRECT.getPort(), false);
    }

    static List<Integer> outages(Setting setting) {
        return setting.sizes().quick() ? List.of(5) : List.of(5, 20, 90);
    }

    /** @param neighbor the host's machine, if connections must take a direct path */
    void start(Optional<Machine> neighbor) {
        direct = neighbor.isPresent();
        if (direct) {
            nodes.setup().turnDirectPaths(true);
        }
        ends.startHost("host", neighbor.map(Machine::within).orElse(List.of()), "#all");
        ends.startClient(laptop, "#all");
        Target.awaitNewConnection(laptop, overlay);
    }

    private void attempt(String name, Trial trial) throws InterruptedException {
        attempt(name, Machine.ROUND_TRIP, trial);
    }

    private void attempt(String name, Duration roundTrip, Trial trial) throws InterruptedException {
        setting.progress().say("%s", name);
        laptop.line(roundTrip, 0);
        Target.awaitNewConnection(laptop, overlay);
        rest();
        try {
            trial.run();
        } catch (IOException | BenchException e) {
            String why = Cause.text(e);
            setting.progress().say("%s: FAILED: %s", name, why);
            failures.put(name, why);
        }
    }

    private void rest() throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(setting.sizes().warmup().toNanos());
    }

    private Socket open(InetSocketAddress address) throws IOException {
        Socket socket = laptop.connect(address, Chat.TIMEOUT);
        Target.echo(socket);
        long enough = Machine.forwardedPackets() + DIRECT_PACKETS;
        long began = System.nanoTime();
        while (direct && address.equals(overlay) && Machine.forwardedPackets() < enough) {
            if (System.nanoTime() - began > Chat.TIMEOUT.toNanos()) {
                socket.close();
                throw new IOException("the connection has found no direct path");
            }
            Target.echo(socket);
        }
        return socket;
    }

    private static Chat chat(Socket socket) {
        return new Chat("the open connection", () -> Target.echo(socket));
    }

    void roam() throws InterruptedException {
        roam("paths.address", laptop::changeAddress);
        for (int seconds : outages(setting)) {
            roam("paths.outage." + seconds + "s", () -> laptop.outage(seconds));
        }
    }

    private void roam(String name, Trial event) throws InterruptedException {
        attempt(name, () -> {
            try (Socket socket = open(overlay)) {
                Chat chat = chat(socket);
                event.run();
                long over = System.nanoTime();
                Target.awaitNewConnection(laptop, overlay);
                rounds.add(name + ".new", "s", (System.nanoTime() - over) / 1e9);
                rounds.add(name + ".open", "s", chat.longestPause(over));
            }
        });
    }

    void routers() throws InterruptedException {
        routers("paths.sigterm", RunningProcess::close);
        routers("paths.sigkill", RunningProcess::kill);
    }

    /** Both in turn, because the connection may use either. */
    private void routers(String name, Consumer<RunningProcess> end) throws InterruptedException {
        attempt(name, () -> {
            try (Socket socket = open(overlay)) {
                double longest = 0;
                for (int i = 0; i < Nodes.ROUTERS; i++) {
                    long began = System.nanoTime();
                    Chat chat = chat(socket);
                    end.accept(nodes.router(i));
                    try {
                        longest = Math.max(longest, chat.longestPause(began));
                    } finally {
                        nodes.startAgain(i);
                    }
                    rest();
                    rest();
                }
                rounds.add(name + ".open", "s", longest);
            }
        });
    }

    void lines() throws InterruptedException {
        attempt("paths.warm-up", () -> download(Line.ALL.getFirst(), "paths.warm-up", overlay));
        for (Line line : Line.ALL) {
            // The line stays between the two, because BBR remembers a shorter round trip for ten seconds.
            Duration roundTrip = Duration.ofMillis(line.millis());
            attempt(line.name() + ".tcp", roundTrip, () -> download(line, line.name() + ".tcp", Target.DIRECT));
            attempt(line.name(), roundTrip, () -> download(line, line.name(), overlay));
        }
    }

    private void download(Line line, String name, InetSocketAddress address) throws IOException, InterruptedException {
        laptop.line(Duration.ofMillis(line.millis()), line.loss() / 100.0);
        try (Socket small = open(address)) {
            long began = System.nanoTime();
            long until = began + (long) (setting.sizes().round().toNanos() * ROUNDS_PER_DOWNLOAD);
            Chat chat = chat(small);
            List<FutureTask<Double>> downloads = Stream.generate(() -> new FutureTask<>(() -> download(address, until)))
                    .limit(line.downloads())
                    .toList();
            downloads.forEach(download -> Machine.daemon("download", download).start());
            double rate = 0;
            for (FutureTask<Double> download : downloads) {
                rate += download.get();
            }
            rounds.add(name + ".download", "MB/s", rate);
            rounds.add(name + ".echo", "ms", Figure.quantile(chat.finish(began), 0.5) * 1e3);
        } catch (ExecutionException e) {
            throw new IOException("a download failed or stalled: " + e.getCause(), e);
        }
    }

    private double download(InetSocketAddress address, long until) throws IOException {
        try (Socket socket = laptop.connect(address, STALLED)) {
            socket.getOutputStream().write(Target.DOWNLOAD);
            byte[] buffer = new byte[256 << 10];
            long began = System.nanoTime();
            long bytes = 0;
            do {
                int count = socket.getInputStream().read(buffer);
                if (count < 0) {
                    throw new IOException("it ended early");
                }
                bytes += count;
            } while (System.nanoTime() < until);
            return bytes * 1e3 / (System.nanoTime() - began);
        }
    }

    /** Empty if its trial has failed in any round. A new connection counts also when the open one was lost. */
    Optional<Figure> figure(String name) {
        return rounds.figures().stream()
                .filter(figure -> figure.name().equals(name))
                .filter(_ -> name.endsWith(".new") || !failures.containsKey(trialOf(name)))
                .findFirst();
    }

    String failure(String figure) {
        return failures.getOrDefault(trialOf(figure), "it was not measured");
    }

    private static String trialOf(String figure) {
        return figure.substring(0, figure.lastIndexOf('.'));
    }

    @Override
    public void close() {
        ends.close();
    }
}
