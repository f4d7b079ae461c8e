package io.zitipekko.config;

import java.util.Locale;
import java.util.Optional;

/** How a process writes its log. */
public enum LogFormat {
    TEXT,
    /** One object a line. */
    JSON;

    public static final String EXPECTED = "text or json";

    /** Also takes OpenZiti's other names of formats for people. Empty for an unknown name. */
    public static Optional<LogFormat> named(String name) {
        return switch (name.strip().toLowerCase(Locale.ROOT)) {
            case "json" -> Optional.of(JSON);
            case "text", "pretty", "pfxlog" -> Optional.of(TEXT);
            default -> Optional.empty();
        };
    }
}
