package io.zitipekko.config;

/** A node file is unusable. The message is one line with the key's path, its value and the expected form. */
public final class ConfigException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public ConfigException(String message) {
        super(oneLine(message));
    }

    public ConfigException(String message, Throwable cause) {
        super(oneLine(message), cause);
    }

    /** Messages quote keys, values and characters of the file, and each of these may hold a line end. */
    private static String oneLine(String message) {
        return message.replaceAll("\\R", "\\\\n");
    }
}
