package io.zitipekko.config;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A node file is unusable. The message is one line with the key's path, its value and the expected form. */
public final class ConfigException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final @Nullable String key;

    public ConfigException(String message) {
        this(null, message, null);
    }

    public ConfigException(String message, Throwable cause) {
        this(null, message, cause);
    }

    private ConfigException(@Nullable String key, String message, @Nullable Throwable cause) {
        super(oneLine(message), cause);
        this.key = key;
    }

    /** @param key the path of the key whose line the user should look at */
    public static ConfigException about(String key, String message) {
        return new ConfigException(key, message, null);
    }

    public static ConfigException about(String key, String message, Throwable cause) {
        return new ConfigException(key, message, cause);
    }

    Optional<String> key() {
        return Optional.ofNullable(key);
    }

    /** Messages quote keys, values and characters of the file, and each of these may hold a line end. */
    private static String oneLine(String message) {
        return message.replaceAll("\\R", "\\\\n");
    }
}
