package io.zitipekko.command.edge;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of a terminator, for create and update. */
public final class TerminatorFields {
    @Option(
            names = "--binding",
            description =
                    "Xgress binding that dials the server: transport, or edge_transport for a service with end-to-end encryption (default: transport under 'edge', otherwise edge_transport).")
    @Nullable
    String binding;

    @Option(
            names = {"-c", "--cost"},
            description = "Terminator cost, 0 to 65535. Dials prefer a lower cost.")
    @Nullable
    Integer cost;

    @Option(
            names = {"-p", "--precedence"},
            converter = Choice.Precedence.class,
            description =
                    "Precedence: default, required or failed. Dials try required terminators first and failed ones last.")
    @Nullable
    String precedence;

    /** Adds the options that the user gave. */
    public Given addTo(ObjectNode body) {
        return new Given(body).put("binding", binding).put("cost", cost).put("precedence", precedence);
    }
}
