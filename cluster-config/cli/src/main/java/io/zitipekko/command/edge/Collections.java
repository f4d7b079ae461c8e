package io.zitipekko.command.edge;

import java.util.Locale;
import java.util.Map;

/** Finds the collection of the management API for a kind of entity that the user typed: singular, plural or OpenZiti's short form. */
final class Collections {
    /** The kinds that the help names. */
    static final String LISTED = "api-sessions, auth-policies, authenticators, cas, config-types, configs, controllers,"
            + " edge-router-policies, edge-routers, enrollments, ext-jwt-signers, identities, posture-checks,"
            + " revocations, service-edge-router-policies, service-policies, services, sessions, summary,"
            + " terminators, transit-routers";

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
