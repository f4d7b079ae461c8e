package io.zitipekko.bench.footprint;

import io.zitipekko.bench.Setting;
import io.zitipekko.bench.process.Nodes;
import io.zitipekko.bench.process.RunningProcess;
import io.zitipekko.bench.report.Rounds;
import io.zitipekko.bench.tunnel.Route;
import io.zitipekko.bench.tunnel.Servers;
import io.zitipekko.bench.tunnel.Traffic;
import io.zitipekko.bench.tunnel.Tunnelers;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** The resident memory of processes that have just started: idle, after traffic, and at its peak. */
public final class Footprint {
    /** The processes of {@link #throughProxy}. */
    public static final List<String> ROLES = List.of("controller", "router", "proxy", "host");

    static final List<String> RUN = List.of("run");

    private Footprint() {}

    public static List<String> figures(List<String> roles) {
        return roles.stream()
                .flatMap(role -> Stream.of("idle", "after", "peak").map(when -> name(role, when)))
                .toList();
    }

    private static String name(String role, String when) {
        return "footprint." + role + "." + when;
    }

    /** Starts {@code tunnel proxy}, and measures it with the nodes and the host. */
    public static void throughProxy(Setting setting, Servers servers, Tunnelers tunnelers, Rounds rounds)
            throws InterruptedException {
        Route route = tunnelers.proxy("proxy");
        Nodes nodes = tunnelers.nodes();
        List<Role> roles = List.of(
                new Role("controller", nodes.controller()),
                new Role("router", nodes.router(0), nodes.router(1)),
                new Role("proxy", route.client()),
                new Role("host", tunnelers.host()));
        measure(setting, new Traffic(setting.sizes(), servers, route), roles, rounds);
    }

    /** Starts {@code tunnel run}, and measures it alone, and then the commands that ask it. */
    static void throughRun(Setting setting, Servers servers, Tunnelers tunnelers, Rounds rounds)
            throws IOException, InterruptedException {
        Route route = tunnelers.run();
        measure(
                setting,
                new Traffic(setting.sizes(), servers, route),
                List.of(new Role("run", route.client())),
                rounds);
        Commands commands = new Commands(tunnelers.nodes(), "user");
        commands.roundBeside(route.client(), route.echo(), new Rounds());
        for (int i = 0; i < setting.sizes().rounds(); i++) {
            commands.roundBeside(route.client(), route.echo(), rounds);
        }
    }

    private static void measure(Setting setting, Traffic traffic, List<Role> roles, Rounds rounds)
            throws InterruptedException {
        Duration rest = setting.sizes().warmup().dividedBy(2);
        setting.progress()
                .say(
                        "footprint: through 'tunnel %s'; 'idle' is read %.1f s after its first answer, 'after' as long after the traffic",
                        traffic.route().name(), rest.toMillis() / 1e3);
        TimeUnit.NANOSECONDS.sleep(rest.toNanos());
        List<Double> idle = roles.stream()
                .map(role -> role.mib(RunningProcess::residentKib))
                .toList();
        for (int i = 0; i < setting.sizes().rounds(); i++) {
            traffic.round();
        }
        TimeUnit.NANOSECONDS.sleep(rest.toNanos());
        for (int i = 0; i < roles.size(); i++) {
            Role role = roles.get(i);
            rounds.add(name(role.name(), "idle"), "MiB", idle.get(i));
            rounds.add(name(role.name(), "after"), "MiB", role.mib(RunningProcess::residentKib));
            rounds.add(name(role.name(), "peak"), "MiB", role.mib(RunningProcess::peakResidentKib));
        }
    }

    private record Role(String name, List<RunningProcess> processes) {
        Role(String name, RunningProcess... processes) {
            this(name, List.of(processes));
        }

        /** Of its largest process. */
        double mib(ToLongFunction<RunningProcess> kib) {
            return processes.stream().mapToLong(kib).max().orElseThrow() / 1024.0;
        }
    }
}
