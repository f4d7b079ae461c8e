package io.zitipekko.command.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.TerminalText;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** What {@code ops cluster remove} and {@code agent cluster remove} share. */
final class Removal {

    static final String DESCRIPTION =
            "Remove a controller from the cluster. It hands its history over to another one first.";

    @Parameters(paramLabel = "ID", description = "Id of the controller to remove.")
    String member = "";

    @Option(
            names = "--without-history",
            description = "Skip the handover, and lose the connections and logins that it has recorded.")
    boolean withoutHistory;

    @Option(
            names = {"-y", "--yes"},
            description =
                    "Accept that records are lost, if the controller cannot hand them over. Without a terminal, the command fails otherwise.")
    boolean yes;

    private boolean warned;

    /** Says what will be lost, and needs a confirmation. Does that once, however often it is called. */
    void confirm(JsonNode members) {
        String loss = "";
        for (JsonNode listed : members) {
            if (listed.path("id").asText().equals(member)) {
                loss = listed.path("removalLoses").asText();
            }
        }
        if (loss.isEmpty() || warned) {
            return;
        }
        warned = true;
        Invocation.err()
                .println(TerminalText.line("warning: removing controller '" + member + "' loses " + loss + "."));
        Confirmation.require(yes || withoutHistory);
    }
}
