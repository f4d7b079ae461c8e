package io.zitipekko.actors.model.type;

import java.util.Locale;

/** Shortens host names. Commands use this class, so it must not load an entity type. */
public final class HostLabel {
    private static final int MAX_HOST_LENGTH = 63;

    private HostLabel() {}

    /** The first label of a claimed host name, with only the characters that a generated name may have. */
    public static String of(String host) {
        return host.substring(0, Math.min(host.length(), MAX_HOST_LENGTH))
                .toLowerCase(Locale.ROOT)
                .replaceFirst("(?s)\\..*", "")
                .replaceAll("[^a-z0-9-]", "");
    }
}
