package io.zitipekko.command.edge;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.DurationOption;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that a service has in both APIs, for create and update. */
public final class RoutingFields {
    @Option(
            names = "--terminator-strategy",
            description =
                    "How to choose among terminators: smartrouting, weighted, random or sticky (default: smartrouting).")
    @Nullable
    String strategy;

    @Option(
            names = "--max-idle-time",
            paramLabel = "DURATION",
            description = "Close circuits that are idle for this long, e.g. 30m (default: 0, never).")
    @Nullable
    String maxIdleTime;

    /** Adds the options that the user gave. */
    public Given addTo(ObjectNode body) {
        if (maxIdleTime != null) {
            body.put(
                    "maxIdleTimeMillis",
                    DurationOption.read("--max-idle-time", maxIdleTime).toMillis());
        }
        return new Given(body).put("terminatorStrategy", strategy);
    }
}
