package io.zitipekko.command.edge.access;

import io.zitipekko.bodies.LikelyTwin;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.terminal.TerminalText;
import java.io.PrintStream;
import java.util.List;

/** Names the likely twins that {@code revoke} has left alone, each with the command that treats them alike. */
enum TwinNotice {
    REVOKED("NOT REVOKED", "revoke"),
    LOGGED_OUT("NOT LOGGED OUT", "revoke --logins"),
    UNDONE("STAYS REVOKED", "revoke --undo --dry-run"),
    LISTED("NOT LISTED", "revoke --undo --dry-run");

    private static final int MAX_COUNT = 20;

    private final String label;
    private final String command;

    TwinNotice(String label, String command) {
        this.label = label;
        this.command = command;
    }

    /** With JSON it goes to standard error, because the exit code does not tell of a guess. */
    void print(List<LikelyTwin> twins, JsonOutput json) {
        PrintStream out = json.isRequested() ? Invocation.err() : Invocation.out();
        List<LikelyTwin> shown = twins.stream()
                .filter(twin -> this == UNDONE || this == LISTED || !isRevoked(twin))
                .toList();
        shown.stream().limit(MAX_COUNT).forEach(twin -> out.println(TerminalText.line(line(twin))));
        if (shown.size() > MAX_COUNT) {
            out.println("There are " + (shown.size() - MAX_COUNT) + " more like these, which --output-json lists.");
        }
    }

    private String line(LikelyTwin twin) {
        TwinNotice notice = this == UNDONE && !isRevoked(twin) ? LISTED : this;
        return notice.label + ": " + (twin.who().startsWith("name:") ? "identity" : "person") + " '" + twin.name() + "'"
                + GrantCommand.atProvider(twin.provider()) + " may be the same person as '" + twin.of()
                + "'. If so, run: " + Launcher.typed() + " " + notice.command + " " + Launcher.quoted(twin.who());
    }

    private static boolean isRevoked(LikelyTwin twin) {
        return twin.state().equals("revoked");
    }
}
