package io.zitipekko.config.section;

import io.zitipekko.transport.channel.ChannelOptions;
import java.time.Duration;
import java.util.Optional;

/**
 * Reads the channel options of a config file. All kinds of channels have the same ones (protocol/07 sections 11 to
 * 13).
 */
public final class ChannelSection {
    private ChannelSection() {}

    /** @param d default values */
    public static ChannelOptions read(Optional<Section> section, ChannelOptions d) {
        if (section.isEmpty()) {
            return d;
        }
        Section o = section.get();
        Optional<Duration> named = connectTimeout(o);
        if (named.isEmpty()) {
            return d;
        }
        Duration timeout = named.get();
        if (timeout.compareTo(Duration.ofMillis(30)) < 0 || timeout.compareTo(Duration.ofSeconds(60)) > 0) {
            String key = o.has("connectTimeout") ? "connectTimeout" : "connectTimeoutMs";
            throw o.wrong(key, o.text(key).orElse(""), key.endsWith("Ms") ? "30 to 60000" : "30ms to 60s");
        }
        return d.withHelloTimeout(timeout);
    }

    /** A controller's {@code ctrl.options}. Zero means the default. */
    public static ChannelOptions ofController(Optional<Section> options) {
        return options.flatMap(ChannelSection::connectTimeout)
                .filter(timeout -> timeout.compareTo(Duration.ZERO) > 0)
                .map(ChannelOptions.CONTROL::withHelloTimeout)
                .orElse(ChannelOptions.CONTROL.forListener());
    }

    private static Optional<Duration> connectTimeout(Section options) {
        return options.duration("connectTimeout")
                .or(() -> options.integer("connectTimeoutMs", 0, Integer.MAX_VALUE)
                        .map(Duration::ofMillis));
    }
}
