package io.zitipekko.transport.logging;

/** What a log line can be about. The keys are OpenZiti's, and operators query them, so they never change. */
public enum LogField {
    CIRCUIT("circuit"),
    IDENTITY("identity"),
    SERVICE("service"),
    ROUTER("router"),
    LINK("link");

    private final String idKey;
    private final String nameKey;

    LogField(String prefix) {
        idKey = prefix + "Id";
        nameKey = prefix + "Name";
    }

    public String idKey() {
        return idKey;
    }

    /** Circuits and links have no names, so no line has this key for them. */
    public String nameKey() {
        return nameKey;
    }
}
