package io.zitipekko.bench.path;

import io.zitipekko.bench.Bench;
import io.zitipekko.bench.Setting;
import io.zitipekko.bench.process.Namespaces;
import io.zitipekko.bench.process.Nodes;
import io.zitipekko.bench.process.RunningProcess;
import io.zitipekko.bench.report.Figure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Real {@link Sessions} go through each event that a connection must survive. Each figure is their longest pause, with
 * the event's own duration. Starts itself again in {@link Namespaces}.
 *
 * <pre>
 *   laptop: ssh, psql -- tunnel run == router-a ==== router-b == tunnel host -- sshd, postgres :host
 * </pre>
 */
public final class SessionsBench implements Bench {
    private static final int OUTAGE_SECONDS = 30;
    /** Near the five minutes that a connection waits. */
    private static final int SLEEP_SECONDS = 240;

    private static final List<String> ENDS = List.of("laptop", "host");
    private static final List<String> EVENTS = List.of("address", "outage", "sleep", "router-restart", "router-loss");

    private interface Event {
        void run() throws IOException, InterruptedException;
    }

    @Override
    public String name() {
        return "sessions";
    }

    @Override
    public String description() {
        return "ssh and psql sessions outlive their paths; needs root, nft, OpenSSH and PostgreSQL";
    }

    @Override
    public List<String> figures(Setting setting) {
        return Stream.concat(
                        ENDS.stream().flatMap(end -> EVENTS.stream().map(event -> end + "." + event)),
                        Stream.of("server-restart"))
                .map(event -> "sessions." + event)
                .toList();
    }

    @Override
    public void run(Setting setting) throws IOException, InterruptedException {
        if (!Namespaces.isInside()) {
            Namespaces.run(name(), setting);
            return;
        }
        Machine laptop = new Machine(ENDS.get(0), 1);
        Machine host = new Machine(ENDS.get(1), 2);
        try (Sessions sessions = new Sessions(setting.launcher().logs(), host)) {
            try (Nodes nodes = Nodes.start(setting.launcher(), setting.folder().resolve("network"), Machine.HUB);
                    Ends ends = Ends.intercepting(nodes.setup(), setting.launcher())) {
                sessions.open(ends, laptop, "#a", host, "#b");
                paths(setting, sessions, nodes, ends, List.of(laptop, host));
            }
            try (Server server = new Server(setting.launcher(), setting.folder().resolve("server"));
                    Ends ends = Ends.intercepting(server.setup(), setting.launcher())) {
                sessions.open(ends, laptop, "#all", host, "#all");
                survive(setting, sessions, "server-restart", () -> {
                    server.close();
                    server.startAgain();
                });
            }
        }
    }

    /** @param machines each uses only the router with its index, until that is lost */
    private static void paths(Setting setting, Sessions sessions, Nodes nodes, Ends ends, List<Machine> machines)
            throws IOException, InterruptedException {
        boolean quick = setting.sizes().quick();
        for (Machine machine : machines) {
            String end = machine.name();
            int router = machines.indexOf(machine);
            List<RunningProcess> programs = new ArrayList<>(router == 0 ? sessions.clients() : List.of());
            programs.add(ends.tunneler(end));
            survive(setting, sessions, end + ".address", machine::changeAddress);
            survive(setting, sessions, end + ".outage", () -> machine.outage(OUTAGE_SECONDS));
            int sleep = quick ? OUTAGE_SECONDS : SLEEP_SECONDS;
            survive(setting, sessions, end + ".sleep", () -> machine.sleep(sleep, programs));
            survive(setting, sessions, end + ".router-restart", () -> {
                nodes.router(router).close();
                nodes.startAgain(router);
            });
        }
        // The third router is allowed only after the loss, so that the sessions do use the lost one.
        nodes.growTo(Nodes.ROUTERS + 1);
        for (Machine machine : machines) {
            survive(setting, sessions, machine.name() + ".router-loss", () -> {
                nodes.router(machines.indexOf(machine)).kill();
                ends.mayUse(machine.name(), "#c");
            });
        }
    }

    private static void survive(Setting setting, Sessions sessions, String name, Event event)
            throws IOException, InterruptedException {
        setting.progress().say("sessions.%s", name);
        long began = System.nanoTime();
        List<Chat> chats = sessions.chat();
        event.run();
        double longest = 0;
        for (Chat chat : chats) {
            longest = Math.max(longest, chat.longestPause(began));
        }
        setting.report().add(Figure.of("sessions." + name, "s", longest));
    }
}
