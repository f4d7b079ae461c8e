package io.zitipekko.command;

import io.zitipekko.bodies.GrantBody;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.TerminalText;
import java.io.Console;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** Warns of a grant that lifts verification before it is given, and at a terminal asks for a yes. */
public final class LiftingConsent {
    @Option(
            names = {"-y", "--yes"},
            description =
                    "Do not ask before a grant lets an untrusted router pose as its holder. Only a terminal is asked.")
    boolean yes;

    /**
     * @param preview of a grant or a request
     * @throws CommandFailure if the user declines
     */
    public void obtain(GrantBody.Preview preview) {
        obtain(preview, Optional.ofNullable(Invocation.console()).map(console -> () -> answer(console)));
    }

    private static String answer(Console console) {
        return Objects.toString(console.readLine("Continue? [y/N] "), "");
    }

    void obtain(GrantBody.Preview preview, Optional<Supplier<String>> terminal) {
        if (!preview.liftsVerification()) {
            return;
        }
        Invocation.err().println(TerminalText.line(preview.warning().orElse("")));
        if (!yes && terminal.isPresent() && !terminal.get().get().strip().matches("(?i)y|yes")) {
            throw new CommandFailure("nothing was changed");
        }
    }
}
