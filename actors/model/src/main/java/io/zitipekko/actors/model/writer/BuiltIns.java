package io.zitipekko.actors.model.writer;

import static io.zitipekko.bodies.json.SharedMapper.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.AuthPolicyBuilder;
import io.zitipekko.actors.model.entity.ConfigType;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.id.ConfigTypeId;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.ConfigTypes;
import io.zitipekko.actors.model.type.web.WebApps;
import io.zitipekko.bodies.destination.ExceptedTargets;
import io.zitipekko.transport.ssh.SshNames;
import io.zitipekko.transport.verified.Verification;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The content of a new store (protocol/06 section 11): the default authentication policy and the config types of
 * tunnelers.
 */
public final class BuiltIns {
    /** The ids never change, because scripts contain them. */
    private static final List<BuiltInConfigType> CONFIG_TYPES = List.of(
            new BuiltInConfigType("f2dd2df0-9c04-4b84-a91e-71437ac229f1", "ziti-tunneler-client.v1", "service"),
            new BuiltInConfigType("cea49285-6c07-42cf-9f52-09a9b115c783", "ziti-tunneler-server.v1", "service"),
            new BuiltInConfigType("g7cIWbcGg", "intercept.v1", "service"),
            new BuiltInConfigType("NH5p4FpGR", "host.v1", "service"),
            new BuiltInConfigType("host.v2", "host.v2", "service"),
            new BuiltInConfigType("interfaces.v1", "interfaces.v1", "service"),
            new BuiltInConfigType("proxy.v1", "proxy.v1", "service"),
            new BuiltInConfigType(Verification.CONFIG_TYPE, Verification.CONFIG_TYPE, "service"),
            new BuiltInConfigType(WebApps.CONFIG_TYPE, WebApps.CONFIG_TYPE, "service"),
            new BuiltInConfigType(SshNames.CONFIG_TYPE, SshNames.CONFIG_TYPE, "service"),
            new BuiltInConfigType(ExceptedTargets.CONFIG_TYPE, ExceptedTargets.CONFIG_TYPE, "service"),
            new BuiltInConfigType("router.link.v1", "router.link.v1", "router"));

    private BuiltIns() {}

    private record BuiltInConfigType(String id, String name, String target) {
        ConfigType entity(Entity.Meta meta) {
            return new ConfigType(new ConfigTypeId(id), meta, name, target, BuiltIns.schema(name));
        }
    }

    /** The first proposal of every history. */
    public static Proposal proposal() {
        Instant now = Instant.now();
        Entity.Meta system = new Entity.Meta(now, now, Map.of(), true);
        List<Change> changes = new ArrayList<>();
        changes.add(new Change.Put<>(
                AuthPolicies.TYPE,
                AuthPolicyBuilder.builder()
                        .id(AuthPolicies.DEFAULT)
                        .meta(system)
                        .name("Default")
                        .certAllowed(true)
                        .updbAllowed(true)
                        .updbMinPasswordLength(AuthPolicies.DEFAULT_PASSWORD_LENGTH)
                        .build(),
                null));
        for (BuiltInConfigType type : CONFIG_TYPES) {
            changes.add(new Change.Put<>(ConfigTypes.TYPE, type.entity(system), null));
        }
        changes.add(SafeDefaults.done(now));
        return new Proposal(changes, Proposal.Author.CONTROLLER);
    }

    /**
     * Updates the built-in config types in a store of an older release to the schemas of this release, and adds
     * those that it lacks. Also migrates its auth policies. Returns no changes if the store is current.
     */
    public static List<Change> renewal(Entities entities) {
        List<Change> changes = new ArrayList<>(SafeDefaults.migration(entities, Instant.now()));
        for (BuiltInConfigType type : CONFIG_TYPES) {
            if (Set.of(Verification.CONFIG_TYPE, WebApps.CONFIG_TYPE, SshNames.CONFIG_TYPE, ExceptedTargets.CONFIG_TYPE)
                            .contains(type.name())
                    && entities.get(ConfigTypes.TYPE, new ConfigTypeId(type.id()))
                            .isEmpty()
                    && entities.find(ConfigTypes.TYPE, ConfigTypes.BY_NAME, type.name())
                            .isEmpty()) {
                Instant now = Instant.now();
                changes.add(new Change.Put<>(
                        ConfigTypes.TYPE, type.entity(new Entity.Meta(now, now, Map.of(), true)), null));
            }
            entities.get(ConfigTypes.TYPE, new ConfigTypeId(type.id()))
                    .filter(stored -> stored.meta().system())
                    .ifPresent(stored -> {
                        ConfigType current = type.entity(stored.meta().touched(Instant.now()));
                        if (!Objects.equals(current.schema(), stored.schema())) {
                            changes.add(new Change.Put<>(ConfigTypes.TYPE, current, null));
                        }
                    });
        }
        return changes;
    }

    private static JsonNode schema(String name) {
        String resource = "config-types/" + name + ".json";
        try (InputStream in = BuiltIns.class.getResourceAsStream(resource)) {
            if (in == null) {
                throw new IllegalStateException("resource " + resource + " is missing from the distribution");
            }
            return JSON.readTree(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
