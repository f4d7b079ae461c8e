package io.zitipekko.command;

import io.zitipekko.command.local.ConnectCommand;
import io.zitipekko.command.local.StatusScreen;
import io.zitipekko.command.systemd.Rollback;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.transport.system.InstalledFiles;
import io.zitipekko.transport.text.Explanation;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;

/**
 * Runs the plain forms of the commands that only print a text or talk to the tunneler, without picocli. Unless they fail, they load no
 * library and open no jar. {@code choose_role} in {@code packaging/jvm-options.sh} gives them a small class archive.
 */
final class QuickCommands {
    private static final String SELECTORS = "java.nio.channels.spi.SelectorProvider";
    private static final String SELECTORS_OF_LINUX = "sun.nio.ch.EPollSelectorProvider";

    private QuickCommands() {}

    /** Returns the exit code. Returns nothing, and has printed nothing, if the full command must run. */
    static OptionalInt run(String... words) {
        try {
            return switch (words.length == 0 ? "" : words[0]) {
                case "--help", "-h" -> words.length == 1 ? print(Overview.text()) : OptionalInt.empty();
                case "--version", "-V", "version" ->
                    words.length == 1 ? print(VersionCommand.line() + System.lineSeparator()) : OptionalInt.empty();
                case "connect" -> words.length == 3 ? connect(words[1], words[2]) : OptionalInt.empty();
                case "status" -> words.length == 1 && isForTunnelerAlone() ? status() : OptionalInt.empty();
                default -> OptionalInt.empty();
            };
        } catch (RuntimeException e) {
            Invocation.err().println(Main.errorLine(e));
            Explanation.traceIfWanted(e);
            return OptionalInt.of(1);
        }
    }

    private static OptionalInt print(String text) {
        Invocation.out().print(text);
        return OptionalInt.of(0);
    }

    private static OptionalInt connect(String host, String portText) {
        int port = ConnectCommand.plainPort(portText);
        if (port == 0 || host.startsWith("-")) {
            return OptionalInt.empty();
        }
        nameSelectors();
        // Before its first lookup of a name, the JDK would open every jar in search of another resolver.
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(ClassLoader.getPlatformClassLoader());
        try {
            return OptionalInt.of(new ConnectCommand(host, port).call());
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private static OptionalInt status() {
        nameSelectors();
        OptionalInt code = StatusScreen.print();
        code.ifPresent(_ -> Rollback.warn());
        return code;
    }

    /** Before its first channel, the JDK would open every jar in search of another implementation than its own. */
    static void nameSelectors() {
        if (Class.forName(Object.class.getModule(), SELECTORS_OF_LINUX) != null) {
            System.getProperties().putIfAbsent(SELECTORS, SELECTORS_OF_LINUX);
        }
    }

    static boolean isForTunnelerAlone() {
        return !hasProxy() && !mayAdminister();
    }

    /** Whether there is a trace of a saved login, or of the server whose login root has. The full command knows for certain. */
    private static boolean mayAdminister() {
        String[] files = Invocation.logins().toFile().list();
        for (String file : files == null ? new String[0] : files) {
            if (file.startsWith("ziti-pekko") && (file.endsWith(".json") || file.endsWith(".current"))) {
                return true;
            }
        }
        return mayWrite("/etc/systemd/system/ziti-pekko-server.service") || mayWrite("/var/lib/ziti-pekko-server");
    }

    private static boolean mayWrite(String place) {
        return InstalledFiles.locate(Path.of(place)).toFile().canWrite();
    }

    /** The status then depends on these variables. The tunneler must not get them, because they may hold passwords. */
    private static boolean hasProxy() {
        for (String name :
                List.of("http_proxy", "https_proxy", "all_proxy", "HTTP_PROXY", "HTTPS_PROXY", "ALL_PROXY")) {
            String value = System.getenv(name);
            if (value != null && !value.isEmpty()) {
                return true;
            }
        }
        return false;
    }
}
