package io.zitipekko.command.edge;

import io.zitipekko.management.ManagementClient;
import io.zitipekko.terminal.CommandFailure;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * A kind of entity, as the APIs name it.
 *
 * @param fabric whether the fabric API has the collection; otherwise the management API has it
 */
public record EntityKind(String collection, boolean fabric) {
    /** The kinds that the help names. */
    public static final String LISTED =
            "api-sessions, auth-policies, authenticators, cas, circuits, config-types, configs, controllers,"
                    + " edge-router-policies, edge-routers, enrollments, ext-jwt-signers, grants, groups, identities, links, people, posture-checks,"
                    + " request-policies, revocations, revoked-accounts, service-edge-router-policies, service-policies, services, sessions, summary,"
                    + " terminators, transit-routers";

    private static final Map<String, String> SHORT = Map.of(
            "er",
            "edge-routers",
            "erp",
            "edge-router-policies",
            "sp",
            "service-policies",
            "serp",
            "service-edge-router-policies",
            "gateway",
            "edge-routers",
            "summary",
            "summary",
            "person",
            "people",
            "people",
            "people",
            "external-jwt-signer",
            "external-jwt-signers",
            "ext-jwt-signer",
            "external-jwt-signers");

    /** The kinds of the {@code fabric} commands. */
    public static final String OF_FABRIC = "circuits, controllers, links, routers, services, terminators";

    /** The kind that the user typed: singular, plural or OpenZiti's short form. {@code fabric-} before it chooses the fabric API. */
    public static EntityKind of(String typed) {
        String collection = collection(typed);
        return collection.startsWith("fabric-")
                ? ofFabric(collection.substring("fabric-".length()))
                : new EntityKind(collection, Set.of("circuits", "links").contains(collection));
    }

    /** Like {@link #of}, for the {@code fabric} commands. */
    public static EntityKind ofFabric(String typed) {
        String collection = collection(typed);
        if (!List.of(OF_FABRIC.split(", ")).contains(collection)) {
            throw new CommandFailure("'" + typed + "' (expected: " + OF_FABRIC + "; use 'edge' for other types)");
        }
        return new EntityKind(collection, !collection.equals("controllers"));
    }

    /** This client for the API that has the collection. */
    public ManagementClient api(ManagementClient client) {
        return fabric ? client.inFabric() : client.inEdge();
    }

    /** Completes the kinds in a shell. */
    public static final class Names implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return List.of(LISTED.split(", ")).iterator();
        }
    }

    /** Completes the kinds of the {@code fabric} commands in a shell. */
    public static final class FabricNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return List.of(OF_FABRIC.split(", ")).iterator();
        }
    }

    private static String collection(String kind) {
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
