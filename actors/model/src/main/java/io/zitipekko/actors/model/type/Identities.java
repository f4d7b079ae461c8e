package io.zitipekko.actors.model.type;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.EntityType.Key;
import io.zitipekko.actors.model.FeatureRules;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.ModelException.Kind;
import io.zitipekko.actors.model.Reference;
import io.zitipekko.actors.model.entity.ApiSession;
import io.zitipekko.actors.model.entity.Config;
import io.zitipekko.actors.model.entity.ConfigType;
import io.zitipekko.actors.model.entity.Entity.Meta;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.IdentityBuilder;
import io.zitipekko.actors.model.entity.Logout;
import io.zitipekko.actors.model.entity.Revocation;
import io.zitipekko.actors.model.id.ConfigId;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.transport.text.TypedText;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The entity type of identities (protocol/06 section 6.1). */
public final class Identities {
    /** The type of all identities that {@code POST} creates, even if the request names another type. */
    public static final String TYPE_DEFAULT = "Default";
    /** The type of a router's identity. It exists only while the router has a tunneler. */
    public static final String TYPE_ROUTER = "Router";

    public static final Key<Identity> BY_NAME = new Key<>("name", identity -> FieldRules.optional(identity.name()));
    /** Finds the identities whose names have capitals by their names in lower case. */
    public static final Key<Identity> BY_FOLDED_NAME = new Key<>(
            "foldedName",
            identity -> FieldRules.optional(identity.name()).stream()
                    .map(TypedText::folded)
                    .filter(folded -> !folded.equals(identity.name()))
                    .toList());

    public static final Key<Identity> BY_EXTERNAL_ID =
            new Key<>("externalId", identity -> FieldRules.optional(identity.externalId()));
    public static final Key<Identity> BY_AUTH_POLICY = new Key<>(
            "authPolicyId", identity -> List.of(identity.authPolicyId().value()));
    /** Finds identities by the services for which they have hosting defaults or replaced configs. */
    public static final Key<Identity> BY_SERVICE = new Key<>("serviceHostingCosts", Identities::servicesNamed);
    /** Finds identities by the configs that they use instead of a service's own. */
    public static final Key<Identity> BY_OVERRIDING_CONFIG = new Key<>("serviceConfigs", Identities::configsNamed);

    public static final Key<Identity> BY_ROLE_ATTRIBUTE =
            new Key<>("roleAttributes", identity -> List.copyOf(identity.roleAttributes()));

    /** Finds all ephemeral identities under the value {@link Ephemeral#TAG}. */
    public static final Key<Identity> EPHEMERAL = new Key<>(
            "tags", identity -> identity.meta().tags().containsKey(Ephemeral.TAG) ? List.of(Ephemeral.TAG) : List.of());

    public static final EntityType<Identity> TYPE = EntityType.named("identities", Identity.class, IdentityId::new)
            .unique(BY_NAME)
            .unique(BY_EXTERNAL_ID)
            .key(BY_FOLDED_NAME)
            .key(BY_ROLE_ATTRIBUTE)
            .key(EPHEMERAL)
            .reference(Reference.restrict(BY_AUTH_POLICY, () -> AuthPolicies.TYPE))
            .reference(Reference.clean(BY_SERVICE, () -> Services.TYPE, Identities::withoutService))
            .reference(Reference.restrict(BY_OVERRIDING_CONFIG, () -> Configs.TYPE))
            .sized("roleAttributes", identity -> identity.roleAttributes().size())
            .sized(
                    "serviceHostingCosts",
                    identity -> identity.serviceHostingCosts().size())
            .sized(
                    "serviceHostingPrecedences",
                    identity -> identity.serviceHostingPrecedences().size())
            .sized(
                    "serviceConfigs",
                    identity -> identity.serviceConfigs().values().stream()
                            .mapToInt(Map::size)
                            .sum())
            .rulesWith(features -> new IdentityRules(features))
            .build();

    private static final Set<String> TYPES = Set.of(TYPE_DEFAULT, TYPE_ROUTER);
    private static final SecureRandom RANDOM = new SecureRandom();

    private Identities() {}

    /**
     * An identity with default settings, not an administrator.
     *
     * @param externalId null if there is none
     */
    public static Identity unconfigured(
            IdentityId id,
            Meta meta,
            String name,
            String type,
            Set<String> roleAttributes,
            @Nullable String externalId) {
        return unconfigured(id, meta, name, type, roleAttributes, externalId, false);
    }

    /** The administrator that the setup of a controller creates. It cannot be deleted. */
    public static Identity defaultAdministrator(IdentityId id, Meta meta, String name) {
        return unconfigured(id, meta, name, TYPE_DEFAULT, Set.of(), null, true);
    }

    private static Identity unconfigured(
            IdentityId id,
            Meta meta,
            String name,
            String type,
            Set<String> roleAttributes,
            @Nullable String externalId,
            boolean defaultAdministrator) {
        return IdentityBuilder.builder()
                .id(id)
                .meta(meta)
                .name(name)
                .type(type)
                .admin(defaultAdministrator)
                .defaultAdmin(defaultAdministrator)
                .roleAttributes(roleAttributes)
                .externalId(externalId)
                .authPolicyId(AuthPolicies.DEFAULT)
                .build();
    }

    /**
     * A name for a machine that enrolls by itself. Commands, network files and addressable terminators select identities
     * by name, also ones that are yet to be created. So a machine chooses neither the start nor the end of its name.
     *
     * @param host the name that the machine claims; may be empty
     */
    public static String generatedName(String start, String host) {
        String label = HostLabel.of(host);
        return start + (label.isEmpty() ? "" : "-" + label) + "-"
                + HexFormat.of().toHexDigits(RANDOM.nextInt());
    }

    private static List<String> servicesNamed(Identity identity) {
        Set<String> named = new TreeSet<>(identity.serviceHostingCosts().keySet());
        named.addAll(identity.serviceHostingPrecedences().keySet());
        named.addAll(identity.serviceConfigs().keySet());
        return List.copyOf(named);
    }

    private static List<String> configsNamed(Identity identity) {
        Set<String> named = new TreeSet<>();
        identity.serviceConfigs().values().forEach(overrides -> named.addAll(overrides.values()));
        return List.copyOf(named);
    }

    private static Identity withoutService(Identity identity, EntityId service) {
        return identity.with()
                .serviceHostingCosts(without(identity.serviceHostingCosts(), service))
                .serviceHostingPrecedences(without(identity.serviceHostingPrecedences(), service))
                .serviceConfigs(without(identity.serviceConfigs(), service))
                .build();
    }

    private static <V> Map<String, V> without(Map<String, V> map, EntityId key) {
        Map<String, V> rest = new TreeMap<>(map);
        rest.remove(key.value());
        return rest;
    }

    /**
     * The deletion of very many sessions takes a moment after the identity is disabled. They have no rights in the
     * meantime and must not get them back.
     */
    public static void checkEndedBeforeEnabled(Identity identity, Identity after, Entities entities) {
        Instant disabledAt = identity.disabledAt();
        if (disabledAt != null
                && after.disabledAt() == null
                && sessions(identity, entities)
                        .anyMatch(session -> !session.meta().createdAt().isAfter(disabledAt))) {
            throw new ModelException(
                    Kind.CONFLICT,
                    "cannot re-enable identity '" + identity.id()
                            + "' yet: its sessions are still being revoked; retry shortly",
                    "disabledAt",
                    disabledAt);
        }
    }

    private static Stream<ApiSession> sessions(Identity identity, Entities entities) {
        return entities
                .findAll(
                        ApiSessions.TYPE, ApiSessions.BY_IDENTITY, identity.id().value())
                .stream();
    }

    private record IdentityRules(FeatureRules features) implements EntityType.Rules<Identity> {
        @Override
        public void check(Identity identity, @Nullable Identity before, Entities entities) {
            FieldRules.name(identity.name());
            FieldRules.oneOf("type", identity.type(), TYPES);
            FieldRules.attributes("roleAttributes", identity.roleAttributes());
            FieldRules.cost("defaultHostingCost", identity.defaultHostingCost());
            identity.serviceHostingCosts().values().forEach(cost -> FieldRules.cost("serviceHostingCosts", cost));
            identity.serviceConfigs()
                    .forEach((_, overrides) ->
                            overrides.forEach((configType, config) -> checkOverride(configType, config, entities)));
        }

        @Override
        public Identity completed(Identity identity, Entities entities) {
            return features.completed(identity, entities);
        }

        private static void checkOverride(String configTypeId, String configId, Entities entities) {
            Config config = entities.get(Configs.TYPE, new ConfigId(configId)).orElseThrow(AssertionError::new);
            ConfigType type =
                    entities.get(ConfigTypes.TYPE, config.configTypeId()).orElseThrow(AssertionError::new);
            if (!type.id().value().equals(configTypeId)) {
                throw FieldRules.invalid("serviceConfigs", configId, "is not of config type '" + configTypeId + "'");
            }
            if (!"service".equals(type.target())) {
                throw FieldRules.invalid(
                        "serviceConfigs", configId, "its type '" + type.name() + "' is not for services");
            }
        }

        /**
         * Access tokens are not stored. So a revocation ends them if the identity is disabled, loses its external id or
         * gets a stricter authentication policy.
         */
        @Override
        public List<Change> onPut(Identity identity, @Nullable Identity before, Entities entities) {
            if (before == null) {
                return List.of();
            }
            Instant disabledAt = identity.disabledAt();
            if (disabledAt != null && !disabledAt.equals(before.disabledAt())) {
                List<Change> changes =
                        new ArrayList<>(Logouts.of(identity, Logout.Reason.DISABLED, disabledAt, entities));
                changes.addAll(features.onIdentityDisabled(identity, before, entities));
                return changes;
            }
            if ((before.externalId() != null && !before.externalId().equals(identity.externalId()))
                    || stricterPolicy(before, identity, entities)) {
                return Revocations.ofIdentity(identity, identity.meta().updatedAt(), entities);
            }
            // The former policy became stricter a moment ago. Its revocation does not reach this identity any more.
            return before.authPolicyId().equals(identity.authPolicyId())
                    ? List.of()
                    : Revocations.pending(entities, before.authPolicyId())
                            .map(Revocation::issuedBefore)
                            .map(until -> Revocations.ofIdentity(identity, until, entities))
                            .orElse(List.of());
        }

        @Override
        public List<Change> onDelete(Identity identity, Entities entities) {
            return features.onIdentityDelete(identity, entities);
        }

        private static boolean stricterPolicy(Identity before, Identity now, Entities entities) {
            return !before.authPolicyId().equals(now.authPolicyId())
                    && entities.get(AuthPolicies.TYPE, before.authPolicyId())
                            .flatMap(was -> entities.get(AuthPolicies.TYPE, now.authPolicyId())
                                    .filter(is -> AuthPolicies.stricter(was, is)))
                            .isPresent();
        }

        @Override
        public void checkCreation(Identity identity, Entities entities) {
            if (identity.type().equals(TYPE_ROUTER)) {
                throw FieldRules.invalid(
                        "type", identity.type(), "router identities are created by enabling the router's tunneler");
            }
        }

        @Override
        public void checkAllowed(Identity identity, @Nullable Identity after, Entities entities) {
            if (after == null) {
                checkDeletable(identity, entities);
                return;
            }
            if (!identity.type().equals(after.type())) {
                throw FieldRules.invalid("type", after.type(), "cannot be changed, it is '" + identity.type() + "'");
            }
            if (identity.type().equals(TYPE_ROUTER) && !identity.name().equals(after.name())) {
                throw FieldRules.invalid("name", after.name(), "a router's identity is renamed by renaming the router");
            }
            if (identity.defaultAdmin() && !(after.admin() && after.defaultAdmin())) {
                throw FieldRules.invalid(
                        "isAdmin", after.admin(), "the default administrator must remain an administrator");
            }
            features.checkIdentityChange(identity, after, entities);
            checkEndedBeforeEnabled(identity, after, entities);
            checkEndedBeforeNamed(identity, after, entities);
        }

        /**
         * The same check for sessions that were opened by an external id, if the identity loses this id and gets it
         * back.
         */
        private static void checkEndedBeforeNamed(Identity identity, Identity after, Entities entities) {
            String externalId = after.externalId();
            if (externalId != null
                    && !externalId.equals(identity.externalId())
                    && sessions(identity, entities).anyMatch(session -> openedBy(session, externalId))) {
                throw new ModelException(
                        Kind.CONFLICT,
                        "cannot restore this external id of identity '" + identity.id()
                                + "' yet: the sessions that used it are still being revoked; retry shortly",
                        "externalId",
                        externalId);
            }
        }

        private static boolean openedBy(ApiSession session, String externalId) {
            return session.claimed() != null && session.claimed().externalId().equals(externalId)
                    || session.signerLogin() != null
                            && session.signerLogin().claim().equals(externalId);
        }

        private static void checkDeletable(Identity identity, Entities entities) {
            if (identity.defaultAdmin()) {
                throw new ModelException(
                        Kind.PROTECTED,
                        "the default administrator cannot be deleted",
                        "id",
                        identity.id().value());
            }
            boolean hasRouter = entities.get(EdgeRouters.TYPE, identity.id()).isPresent();
            if (identity.type().equals(TYPE_ROUTER) && hasRouter) {
                throw new ModelException(
                        Kind.PROTECTED,
                        "a router's identity is deleted by deleting the router or disabling its tunneler",
                        "id",
                        identity.id().value());
            }
        }
    }
}
