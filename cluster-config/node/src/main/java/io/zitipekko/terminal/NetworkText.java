package io.zitipekko.terminal;

import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.auth.ApiException;
import io.zitipekko.transport.refusal.ShellCommands;
import io.zitipekko.transport.text.Explanation;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A finding or a reason from a controller, a router or a peer. A device shows it among its own advice, so it must not pass for that. */
public final class NetworkText {
    /** Blanks could push the rest to the start of the terminal's next row. */
    private static final Pattern BLANKS = Pattern.compile("[\\s\\p{Z}]+");

    private static final int MAX_CAUSES = 20;

    private NetworkText() {}

    /** Explains a failure. The SDK's part of it repeats what the network has said, and the rest is the command's own. */
    public static String explain(Throwable failure) {
        String text = Explanation.of(failure);
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .filter(cause -> cause instanceof ZitiException || cause instanceof ApiException)
                .findFirst()
                .map(Explanation::of)
                .map(told -> text.replace(told, of(told)))
                .orElse(text);
    }

    public static boolean hasCommand(String text) {
        return ShellCommands.isForRoot(text);
    }

    /** The text as one line, up to any command. */
    public static String of(String text) {
        String line = BLANKS.matcher(text).replaceAll(" ").strip();
        return TerminalText.line(ShellCommands.cut(line));
    }
}
