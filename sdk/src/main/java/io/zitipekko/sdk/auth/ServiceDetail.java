package io.zitipekko.sdk.auth;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.sdk.posture.PostureQuery;
import io.zitipekko.transport.verified.Verification;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A service that this identity may use (protocol/05 section 8.3).
 *
 * @param encryptionRequired whether connections to the service are encrypted from end to end
 * @param permissions {@code Dial}, {@code Bind} or both
 * @param config the service's configs by the name of their config type
 * @param postureQueries the service's posture checks
 * @param verifiable whether the controller can tell the ends of a connection who the other is
 * @param autoVerified whether this end refuses a peer without proof, unless a controller says that it needs none
 */
public record ServiceDetail(
        String id,
        String name,
        boolean encryptionRequired,
        Set<String> permissions,
        Map<String, JsonNode> config,
        List<PostureQuery> postureQueries,
        boolean verifiable,
        boolean autoVerified) {
    public ServiceDetail {
        permissions = Set.copyOf(permissions);
        config = Map.copyOf(config);
        postureQueries = List.copyOf(postureQueries);
    }

    /** A service that does not have {@code verified: auto}. */
    public ServiceDetail(
            String id,
            String name,
            boolean encryptionRequired,
            Set<String> permissions,
            Map<String, JsonNode> config,
            List<PostureQuery> postureQueries,
            boolean verifiable) {
        this(id, name, encryptionRequired, permissions, config, postureQueries, verifiable, false);
    }

    /** A service of a controller that knows no verified connections. */
    public ServiceDetail(
            String id,
            String name,
            boolean encryptionRequired,
            Set<String> permissions,
            Map<String, JsonNode> config,
            List<PostureQuery> postureQueries) {
        this(id, name, encryptionRequired, permissions, config, postureQueries, false);
    }

    /** A service without posture checks. */
    public ServiceDetail(
            String id, String name, boolean encryptionRequired, Set<String> permissions, Map<String, JsonNode> config) {
        this(id, name, encryptionRequired, permissions, config, List.of());
    }

    /** @param canVerify whether this end can prove itself. If it cannot, it relies on trusted routers as OpenZiti's SDKs do */
    static ServiceDetail of(JsonNode data, boolean canVerify) {
        Set<String> permissions = new HashSet<>();
        data.path("permissions").forEach(p -> permissions.add(p.asText()));
        Map<String, JsonNode> config = new HashMap<>();
        data.path("config").fields().forEachRemaining(e -> config.put(e.getKey(), e.getValue()));
        // When the controller does not send this field, encryption is required. An omission must not switch it off.
        return new ServiceDetail(
                data.path("id").asText(),
                data.path("name").asText(),
                data.path("encryptionRequired").asBoolean(true),
                permissions,
                config,
                PostureQuery.listOf(data.path("postureQueries")),
                data.path("verifiable").asBoolean(false),
                data.path("autoVerified").asBoolean(false)
                        || canVerify && data.path("vouching").asBoolean(false));
    }

    /** Whether both ends of each connection must prove their identity: the service has a config {@code verified.v1}. */
    public boolean requiresVerification() {
        return config.containsKey(Verification.CONFIG_TYPE);
    }

    /** Whether a policy allows this identity to dial the service. */
    public boolean mayDial() {
        return permissions.contains("Dial");
    }

    /** Whether a policy allows this identity to host the service. */
    public boolean mayBind() {
        return permissions.contains("Bind");
    }
}
