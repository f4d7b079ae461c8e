package io.zitipekko.command.credentials;

import io.zitipekko.command.Invocation;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** Opens a login page in the user's browser: the program in {@code $BROWSER}, or else the system's default. */
public final class SystemBrowser {
    /** The line before the page's URL. */
    public static final String PROMPT = "log in with your browser at:";

    private SystemBrowser() {}

    /** Prints the URL, too, for machines without a browser. */
    static void show(URI page) {
        Invocation.err().println(PROMPT + "\n  " + page);
        open(page.toString());
    }

    public static void open(String page) {
        List<String> command =
                command(page, System.getenv(), System.getProperty("os.name", ""), System.getProperty("user.name", ""));
        PrintStream err = Invocation.err();
        try {
            CompletionStage<Process> opener = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .onExit();
            opener.thenAccept(ended -> {
                if (ended.exitValue() != 0) {
                    err.println("(could not open a browser: open the URL yourself)");
                }
            });
        } catch (IOException e) {
            err.println("(could not open a browser: " + command.get(0) + " is not available)");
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
