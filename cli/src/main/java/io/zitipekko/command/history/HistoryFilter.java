package io.zitipekko.command.history;

import io.zitipekko.command.DurationOption;
import io.zitipekko.command.TimeText;
import io.zitipekko.terminal.CommandFailure;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that select records. */
final class HistoryFilter {
    @Option(
            names = "--service",
            paramLabel = "NAME",
            description = "Only this service. A former name works too, as does id:ID.")
    @Nullable
    String service;

    @Option(
            names = "--person",
            paramLabel = "NAME",
            description = "Only this person, on any device, and changes by or about them.")
    @Nullable
    String person;

    @Option(names = "--device", paramLabel = "NAME", description = "Only this device, or any other identity.")
    @Nullable
    String device;

    @Option(
            names = "--destination",
            paramLabel = "ADDRESS",
            description = "Only dials to this address: 10.0.0.5, 10.0.0.5:443, 10.0.0.0/24, nas.lan or *.corp.example.")
    @Nullable
    String destination;

    @Option(
            names = "--kind",
            paramLabel = "KIND",
            description = "connection, login, request, grant or change. Separate several with commas.")
    @Nullable
    String kind;

    @Option(
            names = "--result",
            paramLabel = "RESULT",
            description =
                    "ok, refused, or failed for a permitted dial that reached no host. Separate several with commas.")
    @Nullable
    String result;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "Only what was open then, or started later: 2h, 7d, 1w, 2026-12-24 or 2026-12-24T18:00."
                    + " Add Z for UTC, or an offset.")
    @Nullable
    String since;

    @Option(names = "--until", paramLabel = "TIME", description = "Only what started before then.")
    @Nullable
    String until;

    /** The parameters of a request, each followed by {@code &}. */
    String query(Clock clock) {
        Instant from = since == null ? null : time("--since", since, clock);
        Instant to = until == null ? null : time("--until", until, clock);
        if (from != null && to != null && !from.isBefore(to)) {
            throw new CommandFailure("--since " + since + " is not before --until " + until + ": swap them");
        }
        return parameter("service", service)
                + parameter("person", person)
                + parameter("device", device)
                + parameter("destination", destination)
                + parameter("kind", kind)
                + parameter("result", result)
                + parameter("since", from)
                + parameter("until", to);
    }

    private static String parameter(String name, @Nullable Object value) {
        return value == null ? "" : name + "=" + encoded(value.toString()) + "&";
    }

    static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    static Instant time(String option, String text, Clock clock) {
        try {
            if (!text.contains("-")) {
                return clock.instant().minus(DurationOption.read(option, text));
            }
            return text.contains(":")
                    ? TimeText.parse(text, clock.getZone())
                    : LocalDate.parse(text.strip())
                            .atStartOfDay(clock.getZone())
                            .toInstant();
        } catch (DateTimeParseException | CommandFailure _) {
            throw new CommandFailure(option + " '" + text
                    + "' is no time (expected, for example: 2h, 7d, 1w, 2026-12-24 or 2026-12-24T18:00+01:00)");
        }
    }
}
