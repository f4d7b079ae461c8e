package io.zitipekko.actors.tunneler.config;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * The part {@code dialOptions} of a service's {@code intercept.v1}. Ports use it too.
 *
 * @param instance template of the instance id to dial; empty for any host
 * @param timeout time for the dial; empty for the overlay's own
 */
public record DialOptions(String instance, Optional<Duration> timeout) {
    public static final DialOptions NONE = new DialOptions("", Optional.empty());

    /**
     * @param configs the service's configs by the name of their type
     * @throws IllegalArgumentException when the config cannot be read
     */
    public static DialOptions read(Map<String, String> configs) {
        String text = configs.get(Intercept.INTERCEPT);
        if (text == null) {
            return NONE;
        }
        JsonNode options = Intercept.json(Intercept.INTERCEPT, text).path("dialOptions");
        return new DialOptions(
                options.path("identity").asText(""),
                Optional.of(options.path("connectTimeoutSeconds").asInt(0))
                        .filter(seconds -> seconds > 0)
                        .map(Duration::ofSeconds));
    }
}
