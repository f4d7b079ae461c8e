package io.zitipekko.api.fabric.ws;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.re2j.Pattern;
import io.zitipekko.actors.controller.event.output.EventSubscription;
import io.zitipekko.actors.model.pattern.LinearPattern;
import io.zitipekko.api.http.Json;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A client's wish for events (protocol/08 section 3).
 *
 * @param subscriptions without {@code entityCount}
 * @param countsEvery interval of the events {@code entityCount}; empty if the client does not want them
 */
record EventRequest(List<EventSubscription> subscriptions, Optional<Duration> countsEvery) {
    private static final String COUNTS = "entityCount";
    private static final Duration DEFAULT_INTERVAL = Duration.ofMinutes(5);
    /** Timers allow no more than some 248 days. */
    private static final Duration MAX_INTERVAL = Duration.ofDays(100);

    private static final int MAX_COUNT = 100;
    private static final int MAX_PATTERN_LENGTH = 256;

    /** Types that this controller does not publish are allowed and select nothing. @throws IllegalArgumentException names the wrong value */
    static EventRequest read(byte[] body) {
        JsonNode json = Json.read(body);
        String format = json.path("format").asText("");
        if (!format.equals("json")) {
            throw new IllegalArgumentException("invalid format ['" + format + "'] (expected: json)");
        }
        JsonNode wanted = json.path("subscriptions");
        if (wanted.size() > MAX_COUNT) {
            throw new IllegalArgumentException(wanted.size() + " subscriptions (expected: at most " + MAX_COUNT + ")");
        }
        List<EventSubscription> subscriptions = new ArrayList<>();
        Optional<Duration> countsEvery = Optional.empty();
        for (JsonNode entry : wanted) {
            String type = entry.path("type").asText("");
            JsonNode options = entry.path("options");
            if (type.equals(COUNTS) || type.equals("edge.entityCounts")) {
                countsEvery = Optional.of(interval(options.path("interval")));
            } else {
                EventSubscription subscription = new EventSubscription(
                        type,
                        include(options.path("include")),
                        version(options.path("version")),
                        pattern("sourceFilter", options),
                        pattern("metricFilter", options),
                        // A client hears only this controller, whichever leads.
                        true,
                        EventSubscription.DEFAULT_INTERVAL);
                subscription.unknownEntity().ifPresent(kind -> {
                    throw new IllegalArgumentException("include '" + kind + "' (expected: "
                            + String.join(", ", EventSubscription.entities()) + ")");
                });
                subscriptions.add(subscription);
            }
        }
        return new EventRequest(subscriptions, countsEvery);
    }

    private static int version(JsonNode value) {
        int version = value.asInt(EventSubscription.USAGE_BY_DIRECTION);
        if (version != EventSubscription.USAGE_BY_DIRECTION && version != EventSubscription.USAGE_BY_CIRCUIT) {
            throw new IllegalArgumentException("version " + value + " (expected: 2 or 3)");
        }
        return version;
    }

    private static Optional<Pattern> pattern(String name, JsonNode options) {
        String text = options.path(name).asText("");
        if (text.length() > MAX_PATTERN_LENGTH) {
            throw new IllegalArgumentException(
                    name + " has " + text.length() + " characters (expected: at most " + MAX_PATTERN_LENGTH + ")");
        }
        try {
            // The first call refuses short texts that would become huge patterns.
            return text.isEmpty()
                    ? Optional.empty()
                    : Optional.of(Pattern.compile(LinearPattern.compile(text).toString()));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(name + " '" + text + "': " + e.getMessage(), e);
        }
    }

    private static Set<String> include(JsonNode names) {
        Set<String> include = new LinkedHashSet<>();
        if (names.isTextual()) {
            include.add(names.asText());
        }
        names.forEach(name -> include.add(name.asText()));
        return include;
    }

    /** The command line writes {@code 1m30s}. */
    private static Duration interval(JsonNode value) {
        if (value.isMissingNode()) {
            return DEFAULT_INTERVAL;
        }
        try {
            Duration interval = Duration.parse("PT" + value.asText());
            if (interval.compareTo(Duration.ofSeconds(1)) >= 0 && interval.compareTo(MAX_INTERVAL) <= 0) {
                return interval;
            }
        } catch (DateTimeParseException _) {
            // The same message as for a duration that is too short or too long.
        }
        throw new IllegalArgumentException(
                "interval '" + value.asText() + "' (expected: a duration from 1s to 2400h, such as 30s or 5m)");
    }
}
