package io.zitipekko.actors.model.type;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.transport.text.GoDuration;
import java.time.Duration;

/** Checks the timings of a {@code router.link.v1} config, which its schema cannot. OpenZiti's routers apply them. Pure. */
final class LinkHeartbeats {
    static final String CONFIG_TYPE = "router.link.v1";

    private static final Duration MIN_TIMEOUT = Duration.ofSeconds(10);

    private LinkHeartbeats() {}

    static void check(JsonNode config) {
        Duration gap = read(config, "sendInterval", "10s").plus(read(config, "checkInterval", "1s"));
        Duration timeout = read(config, "closeUnresponsiveTimeout", "1m");
        if (timeout.compareTo(MIN_TIMEOUT) < 0 || timeout.compareTo(gap) <= 0) {
            throw FieldRules.invalid(
                    "data.heartbeats.closeUnresponsiveTimeout",
                    GoDuration.text(timeout),
                    "expected 10s or more, and more than sendInterval and checkInterval together, or healthy links would close");
        }
    }

    private static Duration read(JsonNode config, String key, String usual) {
        String text = config.path("heartbeats").path(key).asText(usual);
        String field = "data.heartbeats." + key;
        Duration duration;
        try {
            duration = GoDuration.parse(text);
        } catch (IllegalArgumentException tooLong) {
            throw FieldRules.invalid(field, text, "expected a duration such as " + usual);
        }
        if (!duration.isPositive()) {
            throw FieldRules.invalid(field, text, "expected more than 0s");
        }
        return duration;
    }
}
