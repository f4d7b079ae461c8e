package io.zitipekko.command;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.Console;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** Warns of a grant that lifts verification before it is given, and at a terminal asks for a yes. */
public final class LiftingConsent {
    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask before a grant lifts 'verified: auto'. Only a terminal is asked.")
    boolean yes;

    /**
     * @param preview a request or the preview of a grant; a missing node says nothing
     * @throws CommandFailure if the user declines
     */
    public void obtain(JsonNode preview) {
        obtain(preview, Optional.ofNullable(Invocation.console()).map(console -> () -> answer(console)));
    }

    private static String answer(Console console) {
        return Objects.toString(console.readLine("Continue? [y/N] "), "");
    }

    void obtain(JsonNode preview, Optional<Supplier<String>> terminal) {
        if (!preview.path("liftsVerification").asBoolean()) {
            return;
        }
        Invocation.err().println(TerminalText.line(preview.path("warning").asText()));
        if (!yes && terminal.isPresent() && !terminal.get().get().strip().matches("(?i)y|yes")) {
            throw new CommandFailure("nothing was changed");
        }
    }
}
