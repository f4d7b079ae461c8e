package io.zitipekko.command.cluster;

import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import java.io.Console;

/** The question before a step that cannot be undone. */
final class Confirmation {
    private Confirmation() {}

    /** @param given whether an option has answered it. Without a terminal, nothing else can */
    static void require(boolean given) {
        if (given) {
            return;
        }
        Console console = Invocation.console();
        if (console == null || !"yes".equals(console.readLine("Continue? Type 'yes': "))) {
            throw new CommandFailure(
                    "aborted, nothing changed" + (console == null ? " (without a terminal, confirm with --yes)" : ""));
        }
    }
}
