package io.zitipekko.command.edge;

import java.util.Locale;
import java.util.Map;

/** Finds the collection of the management API for a kind of entity that the user typed: singular, plural or OpenZiti's short form. */
final class Collections {
    private static final Map<String, String> SHORT = Map.of(
            "er", "edge-routers",
            "erp", "edge-router-policies",
            "sp", "service-policies",
            "serp", "service-edge-router-policies",
            "gateway", "edge-routers",
            "summary", "summary",
            "external-jwt-signer", "external-jwt-signers",
            "ext-jwt-signer", "external-jwt-signers");

    private Collections() {}

    static String of(String kind) {
        String k = kind.toLowerCase(Locale.ROOT);
        String one = k.endsWith("s") ? k.substring(0, k.length() - 1) : k;
        if (SHORT.containsKey(one)) {
            return SHORT.get(one);
        }
        if (k.endsWith("ies") || k.endsWith("s") && !k.endsWith("ss")) {
            return k;
        }
        return k.endsWith("y") ? k.substring(0, k.length() - 1) + "ies" : k + "s";
    }
}
