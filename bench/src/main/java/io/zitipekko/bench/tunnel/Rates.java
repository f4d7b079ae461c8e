package io.zitipekko.bench.tunnel;

import io.zitipekko.bench.Setting;
import io.zitipekko.bench.process.CpuMeter;
import io.zitipekko.bench.report.Figure;
import io.zitipekko.bench.report.Rounds;
import java.io.IOException;
import java.nio.channels.DatagramChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The rates of TCP and UDP. The routes take turns in each round, so a change of the machine's speed hits them alike. */
final class Rates {
    static final String PEER = "peer";

    private static final int MAX_ROUNDS = 3;

    private final Setting setting;
    private final DatagramCounter counter;
    private final List<Route> ours;
    private final @Nullable Route peer;
    private final List<Route> all;
    private final Rounds rounds = new Rounds();

    Rates(Setting setting, Servers servers, List<Route> ours, @Nullable Route peer) {
        this.setting = setting;
        this.counter = servers.counter;
        this.ours = ours;
        this.peer = peer;
        this.all = new ArrayList<>(ours);
        if (peer != null) {
            all.add(peer);
        }
    }

    static List<String> figures(List<String> ours, boolean withPeer) {
        List<String> names = new ArrayList<>();
        for (String protocol : List.of("tcp", "udp")) {
            for (String route : ours) {
                names.addAll(List.of(name(protocol, route), name(protocol, route) + ".cpu"));
                if (withPeer) {
                    names.add(name(protocol, route) + ".ratio");
                }
            }
            if (withPeer && !ours.isEmpty()) {
                names.addAll(List.of(name(protocol, PEER), name(protocol, PEER) + ".cpu"));
            }
        }
        return names;
    }

    private static String name(String protocol, String route) {
        return "tunnel." + protocol + "." + route;
    }

    void measure() throws IOException {
        tcp();
        udp();
    }

    private void tcp() {
        warmUp(
                "tcp",
                "MB/s",
                route -> Iperf.through(route.tcp(), setting.sizes().round()).rate());
        for (int i = 0; i < rounds(); i++) {
            for (Route route : all) {
                // The other network must not still be working off its turn.
                all.forEach(any -> CpuMeter.awaitIdle(any.processes()));
                CpuMeter cpu = CpuMeter.start(route.processes());
                Iperf stream = Iperf.through(route.tcp(), setting.sizes().round());
                rounds.addCpu(name("tcp", route.name()) + ".cpu", "ms/MB", cpu.spentMillis(), stream.megabytes());
                rounds.add(name("tcp", route.name()), "MB/s", stream.rate());
            }
        }
        report("tcp");
    }

    private void udp() throws IOException {
        List<Sender> senders = new ArrayList<>();
        try {
            for (Route route : all) {
                senders.add(new Sender(route));
            }
            warmUp("udp", "/s", route -> senders.get(all.indexOf(route)).approach());
            for (int i = 0; i < rounds(); i++) {
                senders.forEach(Sender::round);
            }
        } finally {
            for (Sender sender : senders) {
                sender.socket.close();
            }
        }
        report("udp");
    }

    private int rounds() {
        return Math.min(MAX_ROUNDS, setting.sizes().rounds());
    }

    private void warmUp(String protocol, String unit, ToDoubleFunction<Route> sample) {
        setting.warmUp(
                "tunnel." + protocol,
                unit,
                () -> ours.stream().mapToDouble(sample).average().orElseThrow());
        Route theirs = peer;
        if (theirs != null) {
            setting.warmUpAgain(unit, () -> sample.applyAsDouble(theirs));
        }
    }

    private void report(String protocol) {
        for (Route route : all) {
            String name = name(protocol, route.name());
            Figure rate = rounds.figure(name);
            setting.report().add(rate);
            setting.report().add(rounds.figure(name + ".cpu").above(0, "forwarding takes CPU time"));
            if (peer != null && !route.equals(peer)) {
                List<Double> theirs = rounds.figure(name(protocol, PEER)).runs();
                List<Double> ratios = IntStream.range(0, theirs.size())
                        .mapToObj(i -> rate.runs().get(i) / theirs.get(i))
                        .toList();
                setting.report().add(Figure.of(name + ".ratio", "times", ratios));
            }
        }
    }

    /** One UDP flow, which lasts through all trials. */
    private final class Sender {
        final DatagramChannel socket;
        private final Route route;
        private final RateSearch search = new RateSearch();
        private final Duration time = setting.sizes().round().dividedBy(2);
        // Of the last trial.
        private double arrivedPerSecond;
        // Of the last trial that passed.
        private DatagramCounter.Trial best = new DatagramCounter.Trial(0, 0, 0);
        private Map<String, Double> cpuMillis = Map.of();

        Sender(Route route) throws IOException {
            this.route = route;
            this.socket = DatagramChannel.open().connect(route.udp());
        }

        double approach() {
            search.approach(this::passes);
            return arrivedPerSecond;
        }

        void round() {
            search.find(this::passes);
            rounds.add(name("udp", route.name()), "/s", best.sent());
            rounds.addCpu(name("udp", route.name()) + ".cpu", "us", cpuMillis, best.arrived() / 1e3);
        }

        private boolean passes(double rate) {
            CpuMeter cpu = CpuMeter.start(route.processes());
            DatagramCounter.Trial trial = counter.send(socket, rate, time);
            arrivedPerSecond = trial.sent() * trial.arrived() / trial.offered();
            if (trial.passed()) {
                best = trial;
                cpuMillis = cpu.spentMillis();
            }
            return trial.passed();
        }
    }
}
