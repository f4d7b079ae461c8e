package io.zitipekko.bench.tunnel;

import io.zitipekko.bench.Setting;
import io.zitipekko.bench.control.ApiConnection;
import io.zitipekko.bench.control.ControlPlane;
import io.zitipekko.bench.control.Load;
import io.zitipekko.bench.process.RunningProcess;
import io.zitipekko.bench.report.Figure;
import io.zitipekko.bench.report.Rounds;
import io.zitipekko.local.LocalNetwork;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;

/** Tunnelers with thousands of services, each with a name of its own: their start, one more service, and look-ups. */
final class ManyServices {
    private static final String HOST = "tunnel.services.host";
    private static final String RUN = "tunnel.services.run";
    private static final String ONE_MORE = "tunnel.services.one-more";
    private static final String LOOK_UP = "tunnel.look-up";
    private static final int CREATORS = 16;

    static final List<String> FIGURES =
            List.of(HOST, HOST + ".cpu", RUN, RUN + ".cpu", ONE_MORE, LOOK_UP + ".p50", LOOK_UP + ".p99");

    private ManyServices() {}

    static void measure(Setting setting, Tunnelers tunnelers) throws IOException {
        int count = 2 * setting.sizes().writes();
        setting.progress().say("tunnel: %d services", count);
        tunnelers.stop();
        ControlPlane control = new ControlPlane(setting, tunnelers.nodes());
        try (Load load = new Load(CREATORS, control::admin)) {
            load.times(count, (admin, i) -> create(tunnelers, admin, i));
        }
        Rounds rounds = new Rounds();

        tunnelers.nodes().settle();
        long began = System.nanoTime();
        tunnelers.startHost();
        tunnelers.awaitHosted(count);
        started(rounds, HOST, began, tunnelers.host());

        tunnelers.nodes().settle();
        began = System.nanoTime();
        RunningProcess client = tunnelers.startRun();
        Tunnelers.awaitEcho(client, hostName(count - 1), Tunnelers.PORT);
        for (int i = 0; i < count; i++) {
            String name = hostName(i);
            LocalNetwork.awaitUntil(name + " resolves", () -> resolves(name));
        }
        started(rounds, RUN, began, client);
        // Each must work at the first attempt. That is not timed, because it would measure the rate of dials.
        Echo.each(count, i -> Echo.close(Echo.connect(hostName(i), Tunnelers.PORT)));

        for (int round = 0; round < setting.sizes().rounds(); round++) {
            tunnelers.nodes().settle();
            try (ApiConnection admin = control.admin()) {
                create(tunnelers, admin, count + round);
            }
            began = System.nanoTime();
            Tunnelers.awaitEcho(client, hostName(count + round), Tunnelers.PORT);
            rounds.add(ONE_MORE, "s", (System.nanoTime() - began) / 1e9);
            lookUp(rounds, count);
        }
        rounds.figures().forEach(figure -> setting.report().add(figure.above(0.005, "a system call takes longer")));
    }

    private static void started(Rounds rounds, String name, long began, RunningProcess process) {
        rounds.add(name, "s", (System.nanoTime() - began) / 1e9);
        rounds.addCpu(name + ".cpu", "s", Map.of(process.role(), process.cpuMillis()), 1_000);
    }

    private static void create(Tunnelers tunnelers, ApiConnection admin, int i) {
        String intercept = admin.post(
                        ApiConnection.MANAGEMENT + "configs",
                        tunnelers.intercept("s" + i, "tcp").toString())
                .path("id")
                .asText();
        admin.post(
                ApiConnection.MANAGEMENT + "services",
                tunnelers.echoService("s" + i, intercept).toString());
    }

    private static String hostName(int i) {
        return Tunnelers.hostName("s" + i);
    }

    private static boolean resolves(String name) {
        try {
            return InetAddress.getAllByName(name).length > 0;
        } catch (UnknownHostException notYet) {
            return false;
        }
    }

    /** As programs do it: {@code getaddrinfo}, which asks for A and AAAA. */
    private static void lookUp(Rounds rounds, int count) throws UnknownHostException {
        double[] millis = new double[count];
        for (int i = 0; i < count; i++) {
            long began = System.nanoTime();
            InetAddress.getAllByName(hostName(i));
            millis[i] = (System.nanoTime() - began) / 1e6;
        }
        rounds.add(LOOK_UP + ".p50", "ms", Figure.quantile(millis, 0.5));
        rounds.add(LOOK_UP + ".p99", "ms", Figure.quantile(millis, 0.99));
    }
}
