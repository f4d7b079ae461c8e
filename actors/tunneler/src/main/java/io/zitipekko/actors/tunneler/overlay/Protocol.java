package io.zitipekko.actors.tunneler.overlay;

import java.util.Locale;

/** What a circuit carries: a stream of bytes, or one datagram in each payload. */
public enum Protocol {
    TCP,
    UDP;

    /** @throws IllegalArgumentException for any other protocol */
    public static Protocol of(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "tcp" -> TCP;
            case "udp" -> UDP;
            default -> throw new IllegalArgumentException("protocol '" + text + "' (expected: tcp or udp)");
        };
    }

    /** The spelling of configs and app data. */
    public String text() {
        return this == TCP ? "tcp" : "udp";
    }
}
