package io.zitipekko.command.up;

import io.zitipekko.actors.tunneler.allow.PortUsers;
import io.zitipekko.command.autostart.Autostart;
import io.zitipekko.command.local.LocalTunneler;
import io.zitipekko.command.local.StatusText;
import io.zitipekko.command.local.UpFolder;
import io.zitipekko.pki.PkiFolder;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.terminal.TerminalText;
import io.zitipekko.transport.text.SavedText;
import io.zitipekko.tunneler.protocol.Request;
import io.zitipekko.tunneler.protocol.Response;
import io.zitipekko.tunneler.service.KeptForwards;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import picocli.CommandLine.Model.OptionSpec;

/** {@code up --service} without root: the system starts this user's tunneler at each login. Blocks. */
record UserService(UpHome home) {
    static final String AUTOSTARTED = "--autostarted";
    /** The file with the values of {@link #KEPT}. A home without it has had no such service. */
    static final String PORTS = KeptForwards.FILE;

    static final List<String> KEPT = List.of("--forward", "--port", PortUsers.OPTION);

    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    /** The reason comes before the directions for the proxy, which take about ten. */
    private static final int LOG_LINES = 24;

    /** Enrolls or logs in, and stores the limits. */
    interface Setup {
        void run() throws IOException;
    }

    private Autostart autostart() {
        return Autostart.of(home.folder(), home.folder().equals(UpFolder.usual().path()));
    }

    private Path portsFile() {
        return home.folder().resolve(PORTS);
    }

    /**
     * If it does not start, a service that ran before runs again. It gets no port back that its user has taken away.
     *
     * @param waits whether to fail unless the tunneler connects
     */
    void install(List<OptionSpec> given, boolean waits, Setup setup) throws IOException {
        autostart().requireSameAccess();
        FirstConnection connection = FirstConnection.of(this::problems);
        List<String> before = ports();
        List<String> now = merged(before, given);
        boolean ran = disable();
        if (home.exists()) {
            home.stop();
        }
        boolean done = false;
        try {
            setup.run();
            start(now);
            done = true;
        } finally {
            if (!done) {
                autostart().remove();
                if (ran) {
                    start(shared(before, now));
                    Invocation.err()
                            .println(
                                    "the change has failed, so the tunneler runs again. It keeps the limits that you gave, and"
                                            + " those of its earlier ports that you have not taken away");
                }
            }
        }
        if (waits) {
            try {
                connection.await(autostart().connectionAdvice());
            } catch (CommandFailure e) {
                printEndOfLog();
                throw e;
            }
        }
        Invocation.out()
                .println(
                        "The tunneler is running, and starts at each login. Programs reach services through its proxy and its local ports.");
        Invocation.out().println("  log     " + autostart().log());
        Invocation.out().println("  status  " + Launcher.typed() + " status");
    }

    private List<String> ports() throws IOException {
        return Files.exists(portsFile())
                ? SavedText.read(portsFile(), 1 << 16)
                        .lines()
                        .map(String::strip)
                        .filter(line -> KEPT.contains(line.split("=", 2)[0]))
                        .toList()
                : List.of();
    }

    /** An option that is given replaces its earlier values. */
    private static List<String> merged(List<String> before, List<OptionSpec> given) {
        List<String> all = new ArrayList<>(before);
        for (OptionSpec option : given.stream().distinct().toList()) {
            String prefix = option.longestName() + "=";
            if (KEPT.contains(option.longestName())) {
                all.removeIf(word -> word.startsWith(prefix));
                option.originalStringValues().forEach(value -> all.add(prefix + value));
            }
        }
        return all;
    }

    /** The proxy's port is no limit, so it is the former one. */
    static List<String> shared(List<String> before, List<String> now) {
        return before.stream()
                .filter(word -> word.startsWith("--port=") || now.contains(word))
                .toList();
    }

    private void start(List<String> ports) throws IOException {
        PkiFolder.write(portsFile(), String.join("\n", ports) + "\n", "rw-------");
        autostart()
                .install(Stream.concat(
                                Stream.of("up", AUTOSTARTED, "--home=" + home.folder()),
                                // The tunneler reads these from the file, where 'forward' changes them.
                                ports.stream().filter(word -> !word.startsWith(KeptForwards.PREFIX)))
                        .toList());
        long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        while (!responds()) {
            if (System.nanoTime() - deadline > 0) {
                printEndOfLog();
                throw new CommandFailure(
                        "the tunneler has not started. " + autostart().startAdvice());
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(250));
        }
    }

    /** Until its first login, a tunneler tells only its log what has failed. */
    private void printEndOfLog() throws IOException {
        List<String> lines = autostart().lastLines(LOG_LINES);
        if (!lines.isEmpty()) {
            Invocation.err().println("The tunneler's log ends with:");
            lines.forEach(line -> Invocation.err().println("  " + TerminalText.line(line)));
        }
    }

    /** Another tunneler may respond in its place, such as the machine's. */
    private boolean responds() {
        return LocalTunneler.askAtHome(home.folder(), new Request.About()).isPresent();
    }

    private Map<String, String> problems() {
        return LocalTunneler.askAtHome(home.folder(), new Request.Status())
                .map(Response.Status::status)
                .map(StatusText::problemsOfIdentities)
                .orElse(Map.of());
    }

    /** Ends the start at login, and returns whether there was one. Its ports are kept. */
    boolean disable() throws IOException {
        return Files.exists(portsFile()) && autostart().remove();
    }
}
