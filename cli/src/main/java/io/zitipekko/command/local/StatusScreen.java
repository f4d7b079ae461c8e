package io.zitipekko.command.local;

import io.zitipekko.node.agent.TunnelerClient;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.tunneler.protocol.TunnelerStatus;
import io.zitipekko.version.ProductVersion;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;

/**
 * The request for a tunneler's status as finished text, which saves {@code status} the start of a JSON parser. It tells nothing that
 * {@code Request.Status} does not. Only a tunneler of the same build answers it, so the text is the command's own.
 *
 * <pre>
 * request    SCREEN, a space, the version, a line feed, the program's name as typed
 * response   the exit code, a line feed, the text
 * </pre>
 */
public final class StatusScreen {
    private static final String REQUEST = "SCREEN " + ProductVersion.OWN + "\n";

    private StatusScreen() {}

    /** Prints the text, and returns the exit code. Returns nothing, and prints nothing, if no tunneler has one. */
    public static OptionalInt print() {
        List<String> responses = TunnelerClient.askAll(REQUEST + Launcher.typed());
        StringBuilder text = new StringBuilder();
        int code = 0;
        for (String response : responses) {
            if (!response.startsWith("0\n") && !response.startsWith("1\n")) {
                return OptionalInt.empty();
            }
            text.append(text.isEmpty() ? "" : System.lineSeparator()).append(response, 2, response.length());
            code = Math.max(code, response.charAt(0) - '0');
        }
        Invocation.out().print(text);
        return responses.isEmpty() ? OptionalInt.empty() : OptionalInt.of(code);
    }

    /** The tunneler's end. Empty for another request. */
    public static Optional<String> answer(String request, Supplier<TunnelerStatus> status) {
        if (!request.startsWith(REQUEST)) {
            return Optional.empty();
        }
        TunnelerStatus now = status.get();
        // Without an identity, the command tells how to log in.
        if (now.engine().identities().isEmpty()) {
            return Optional.empty();
        }
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        new StatusText(now, StatusText.ROWS, new PrintStream(text, true, StandardCharsets.UTF_8))
                .print(request.substring(REQUEST.length()));
        return Optional.of((StatusText.isHealthy(now) ? "0\n" : "1\n") + text.toString(StandardCharsets.UTF_8));
    }
}
