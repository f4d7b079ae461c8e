package io.zitipekko.command.credentials;

import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** Opens a login page in the user's browser: the program in {@code $BROWSER}, or else the system's default. */
public final class SystemBrowser {
    /** The line before the page's URL. */
    public static final String PROMPT = "log in with your browser at:";

    /** An opener that runs longer may be the browser itself. */
    private static final int FAILS_WITHIN_SECONDS = 5;

    private SystemBrowser() {}

    /** Prints the URL, too, for machines without a browser. */
    static void show(URI page) {
        Invocation.err().println(PROMPT + "\n  " + page);
        open(page.toString());
    }

    public static void open(String page) {
        List<String> command =
                command(page, System.getenv(), System.getProperty("os.name", ""), System.getProperty("user.name", ""));
        if (isOfUserUnit(System.getenv(), ProcessHandle.current().parent().map(ProcessHandle::pid))) {
            openOnDesktop(command);
            return;
        }
        PrintStream err = Invocation.err();
        try {
            CompletionStage<Process> opener = start(command).onExit();
            opener.thenAccept(ended -> {
                if (ended.exitValue() != 0) {
                    err.println("(could not open a browser: open the URL yourself)");
                }
            });
        } catch (IOException _) {
            err.println("(could not open a browser: " + command.getFirst() + " is not available)");
        }
    }

    private static Process start(List<String> command) throws IOException {
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    /** A terminal that the user's systemd has started passes the variable on, but is then the parent itself. */
    static boolean isOfUserUnit(Map<String, String> environment, Optional<Long> parent) {
        return parent.filter(pid -> pid.toString().equals(environment.get("MANAGERPID")))
                .isPresent();
    }

    /**
     * A user unit starts before the desktop, and may outlive it, so it has no display or an old one. A new unit gets the
     * variables of the present desktop. Nobody reads a unit's output, so without a browser the login fails at once.
     */
    private static void openOnDesktop(List<String> command) {
        List<String> words = new ArrayList<>(
                List.of("systemd-run", "--user", "--quiet", "--collect", "--wait", "--description=ziti-pekko login"));
        // xdg-open may end before the browser that it has started.
        words.addAll(List.of("--property=KillMode=process", "--"));
        command.forEach(word -> words.add(word.replace("$", "$$")));
        try {
            Process opener = start(words);
            if (opener.waitFor(FAILS_WITHIN_SECONDS, TimeUnit.SECONDS) && opener.exitValue() != 0) {
                throw new CommandFailure(
                        command.getFirst() + " has opened no browser: install one, and let your desktop run"
                                + " 'systemctl --user import-environment DISPLAY WAYLAND_DISPLAY'");
            }
        } catch (IOException e) {
            throw new CommandFailure("cannot open a browser: " + Explanation.of(e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure("interrupted", e);
        }
    }

    static List<String> command(String page, Map<String, String> environment, String system, String user) {
        String chosen = environment.getOrDefault("BROWSER", "").replaceFirst(":(?![\\\\/]).*", "");
        if (system.startsWith("Windows")) {
            return chosen.isEmpty() ? List.of("rundll32", "url.dll,FileProtocolHandler", page) : List.of(chosen, page);
        }
        String program = !chosen.isEmpty() ? chosen : system.startsWith("Mac") ? "open" : "xdg-open";
        String caller = environment.getOrDefault("SUDO_UID", "0");
        if (!user.equals("root") || !caller.matches("[1-9]\\d*")) {
            return List.of(program, page);
        }
        // Browsers refuse to run as root, and the user's own has the session at the provider. Sudo drops these
        // variables.
        String runtime = "/run/user/" + caller;
        return List.of(
                "sudo",
                "-H",
                "-u",
                "#" + caller,
                "env",
                "XDG_RUNTIME_DIR=" + runtime,
                "DBUS_SESSION_BUS_ADDRESS=unix:path=" + runtime + "/bus",
                program,
                page);
    }
}
