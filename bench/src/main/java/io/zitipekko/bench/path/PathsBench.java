package io.zitipekko.bench.path;

import io.zitipekko.bench.Bench;
import io.zitipekko.bench.BenchException;
import io.zitipekko.bench.Setting;
import io.zitipekko.bench.process.Agent;
import io.zitipekko.bench.process.Namespaces;
import io.zitipekko.bench.process.Nodes;
import io.zitipekko.bench.process.PeerNetwork;
import io.zitipekko.bench.report.Figure;
import io.zitipekko.bench.report.Rounds;
import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A laptop far from its network: how long its connections pause when the path changes, and how fast they are beside
 * plain TCP. Starts itself again in {@link Namespaces}.
 *
 * <pre>
 *   laptop: tunnel proxy == [ Machine's line ] == two routers, or a server -- tunnel host -- Target
 * </pre>
 */
public final class PathsBench implements Bench {
    public static final String PARTS = "roam, routers, lines, server, direct";
    private static final String RESTART = "paths.server.resumed";
    private static final int SLOWEST_ECHO_MILLIS = 1000;
    private static final int MAX_ROUNDS = 3;
    private static final int CROWD_PER_CIRCUIT = 5;
    private static final int AT_ONCE = 50;

    public static boolean hasPart(String part) {
        return List.of(PARTS.split(", ")).contains(part);
    }

    private static boolean wants(Setting setting, String part) {
        return setting.parts().isEmpty() || setting.parts().contains(part);
    }

    /** The parts that have trials. Those on direct paths are the same, or all if only they are wanted. */
    private static List<String> trialParts(Setting setting, boolean direct) {
        List<String> all = List.of("roam", "routers", "lines");
        List<String> wanted = all.stream().filter(part -> wants(setting, part)).toList();
        if (!direct) {
            return wanted;
        }
        return !wants(setting, "direct") ? List.of() : wanted.isEmpty() ? all : wanted;
    }

    private static String onDirectPath(String figure) {
        return figure.replace("paths.", "paths.direct.");
    }

    private static int rounds(Setting setting) {
        return setting.sizes().quick()
                ? 1
                : Math.min(MAX_ROUNDS, setting.sizes().rounds());
    }

    @Override
    public String name() {
        return "paths";
    }

    @Override
    public String description() {
        return "new addresses, outages, restarts and bad lines; needs namespaces and TUN devices";
    }

    @Override
    public List<String> figures(Setting setting) {
        return Stream.of(
                        trialFigures(setting, false).stream(),
                        Stream.of(RESTART).filter(_ -> wants(setting, "server")),
                        trialFigures(setting, true).stream().map(PathsBench::onDirectPath))
                .flatMap(names -> names)
                .toList();
    }

    private static List<String> trialFigures(Setting setting, boolean direct) {
        List<String> parts = trialParts(setting, direct);
        List<String> names = new ArrayList<>();
        if (parts.contains("roam")) {
            Stream.concat(Stream.of("address"), Trials.outages(setting).stream().map(s -> "outage." + s + "s"))
                    .forEach(event -> names.addAll(List.of("paths." + event + ".open", "paths." + event + ".new")));
        }
        if (parts.contains("routers")) {
            names.addAll(List.of("paths.sigterm.open", "paths.sigkill.open"));
        }
        if (parts.contains("lines")) {
            for (Trials.Line line : Trials.Line.ALL) {
                Stream.of(".tcp.download", ".download", ".tcp.echo", ".echo")
                        .forEach(end -> names.add(line.name() + end));
            }
        }
        return names;
    }

    @Override
    public void run(Setting setting) throws IOException, InterruptedException {
        if (!Namespaces.isInside()) {
            Namespaces.run(name(), setting);
            return;
        }
        Machine laptop = new Machine("laptop", 1);
        Target.start();
        if (!trialParts(setting, false).isEmpty()) {
            Nodes nodes = Nodes.start(setting.launcher(), setting.folder().resolve("network"), Machine.HUB);
            Trials ours = trials(setting, laptop, nodes, Optional.empty());
            Optional<Trials> theirs = Optional.empty();
            if (setting.peer().isPresent()) {
                Path program = setting.peer().get();
                setting.progress().say("the same with %s", program);
                theirs = Optional.of(trials(
                        setting,
                        laptop,
                        PeerNetwork.start(program, nodes, setting.folder().resolve("peer")),
                        Optional.empty()));
            }
            for (String name : trialFigures(setting, false)) {
                report(setting, name, name, ours, theirs);
            }
        }
        if (wants(setting, "server")) {
            laptop.line(Machine.ROUND_TRIP, 0);
            restart(setting, laptop);
        }
        if (wants(setting, "direct")) {
            direct(setting, laptop);
        }
    }

    private static void direct(Setting setting, Machine laptop) throws InterruptedException {
        setting.progress().say("on direct paths");
        Machine host = new Machine("host", 2);
        host.line(Duration.ZERO, 0);
        List.of(laptop, host).forEach(Machine::becomeNeighbor);
        Target.start(host.open(() -> new ServerSocket(Target.DIRECT.getPort())));
        Nodes nodes = Nodes.start(setting.launcher(), setting.folder().resolve("direct"), Machine.HUB);
        Trials trials = trials(setting, laptop, nodes, Optional.of(host));
        trialFigures(setting, true)
                .forEach(name -> report(setting, name, onDirectPath(name), trials, Optional.empty()));
    }

    private static Trials trials(Setting setting, Machine laptop, Nodes nodes, Optional<Machine> neighbor)
            throws InterruptedException {
        List<String> parts = trialParts(setting, neighbor.isPresent());
        try (nodes;
                Trials trials = new Trials(setting, laptop, nodes)) {
            trials.start(neighbor);
            for (int i = 0; i < rounds(setting); i++) {
                if (parts.contains("lines")) {
                    trials.lines();
                }
                if (parts.contains("roam")) {
                    trials.roam();
                }
                if (parts.contains("routers")) {
                    trials.routers();
                }
            }
            return trials;
        }
    }

    private static void report(Setting setting, String name, String shown, Trials ours, Optional<Trials> theirs) {
        Optional<Figure> figure = ours.figure(name);
        if (figure.isEmpty()) {
            setting.report().missing(shown, ours.failure(name));
            return;
        }
        Figure own = Figure.of(shown, figure.get().unit(), figure.get().runs());
        if (name.endsWith(".echo") && own.median() > SLOWEST_ECHO_MILLIS) {
            setting.report().missing(shown, "it took " + Math.round(own.median()) + " ms (expected: under a second)");
            return;
        }
        Figure beside = ours.figure(name.replaceFirst("\\.(download|echo)$", ".tcp.$1"))
                .filter(plain -> !plain.name().equals(name))
                .map(plain -> own.withFloor(plain.median()))
                .orElse(own);
        setting.report()
                .add(theirs.flatMap(peer -> peer.figure(name))
                        .map(peer -> beside.withPeer(peer.runs()))
                        .orElse(beside));
    }

    private static void restart(Setting setting, Machine laptop) throws IOException {
        int count = CROWD_PER_CIRCUIT * setting.sizes().circuits();
        setting.progress().say("paths.server: %d connections", count);
        List<Socket> crowd = new ArrayList<>();
        try (Server server = new Server(setting.launcher(), setting.folder().resolve("server"));
                Agent echo = setting.launcher().startAgent("echo");
                Ends ends = new Ends(server.setup(), setting.launcher())) {
            int port = echo.call("echo", Agent.arguments()).path("port").asInt();
            InetSocketAddress overlay = ends.expose("echo", "host", "tcp", port, false);
            ends.startHost("host", List.of(), "#all");
            ends.startClient(laptop, "#all");
            Target.awaitNewConnection(laptop, overlay);
            while (crowd.size() < count) {
                int from = crowd.size();
                while (crowd.size() < Math.min(count, from + AT_ONCE)) {
                    crowd.add(laptop.connect(overlay, Chat.TIMEOUT));
                }
                each(crowd.subList(from, crowd.size()), Target::ask);
                each(crowd.subList(from, crowd.size()), Target::awaitEcho);
            }
            Rounds rounds = new Rounds();
            for (int i = 0; i < rounds(setting); i++) {
                server.close();
                each(crowd, Target::ask);
                server.startAgain();
                long running = System.nanoTime();
                each(crowd, Target::awaitEcho);
                rounds.add(RESTART, "s", (System.nanoTime() - running) / 1e9);
            }
            setting.report().add(rounds.figure(RESTART));
        } finally {
            for (Socket socket : crowd) {
                socket.close();
            }
        }
    }

    private static void each(List<Socket> sockets, Step step) {
        for (int i = 0; i < sockets.size(); i++) {
            try {
                step.run(sockets.get(i));
            } catch (IOException e) {
                throw new BenchException(
                        "connection " + (i + 1) + " of " + sockets.size() + " was lost: " + Cause.text(e), e);
            }
        }
    }

    private interface Step {
        void run(Socket socket) throws IOException;
    }
}
