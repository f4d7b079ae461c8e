package io.zitipekko.actors.model.type;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.EntityType.Key;
import io.zitipekko.actors.model.Reference;
import io.zitipekko.actors.model.entity.Config;
import io.zitipekko.actors.model.entity.ConfigType;
import io.zitipekko.actors.model.id.ConfigId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The entity type of configs (protocol/06 section 6.7). */
public final class Configs {
    public static final Key<Config> BY_NAME = new Key<>("name", config -> FieldRules.optional(config.name()));
    public static final Key<Config> BY_TYPE =
            new Key<>("type", config -> List.of(config.configTypeId().value()));

    public static final EntityType<Config> TYPE = EntityType.named("configs", Config.class, ConfigId::new)
            .unique(BY_NAME)
            .reference(Reference.restrict(BY_TYPE, () -> ConfigTypes.TYPE).missingIsInvalid())
            .rules(Configs::check)
            .examined(Configs::examine)
            .build();

    private Configs() {}

    /**
     * A part of a config as plans and events may show it. A health check has no field for headers, so people put secrets into the
     * user and the query of its URL.
     */
    public static JsonNode withoutSecrets(JsonNode data) {
        JsonNode copy = data.deepCopy();
        for (JsonNode holder : copy.findParents("url")) {
            if (holder.get("url").isTextual()) {
                ((ObjectNode) holder)
                        .put("url", withoutSecrets(holder.get("url").textValue()));
            }
        }
        return copy;
    }

    /** If an {@code @} follows a {@code ?} or a {@code #}, either may be part of a password, so nothing is shown. */
    private static String withoutSecrets(String url) {
        String[] parts = url.split("[?#]", 2);
        if (parts.length == 2 && parts[1].contains("@")) {
            return "***";
        }
        return parts[0].replaceFirst("(?s)^([^/]*//)?.*@", "$1***@") + (parts.length == 2 ? "?***" : "");
    }

    private static void check(Config config, @Nullable Config before, Entities entities) {
        FieldRules.name(config.name());
        if (before != null && !before.configTypeId().equals(config.configTypeId())) {
            throw FieldRules.invalid(
                    "configTypeId", config.configTypeId(), "cannot be changed, it is '" + before.configTypeId() + "'");
        }
    }

    /** This check can take long, because callers write both the schema and the data. */
    private static List<EntityType.Place> examine(Config config, @Nullable Config expected, Entities entities) {
        if (config.data() == null || !config.data().isObject()) {
            throw FieldRules.invalid("data", config.data(), "expected a JSON object");
        }
        entities.get(ConfigTypes.TYPE, config.configTypeId())
                .map(ConfigType::schema)
                .filter(schema -> !schema.isNull())
                .ifPresent(schema -> ConfigSchemas.compile(schema).check(config.data()));
        if (config.configTypeId().value().equals(LinkHeartbeats.CONFIG_TYPE)) {
            LinkHeartbeats.check(config.data());
        }
        return List.of(new EntityType.Place(ConfigTypes.TYPE, config.configTypeId()));
    }

    /**
     * Checks whether {@code configs}, which must exist, may be attached to an entity.
     *
     * @param target the required target of their types: {@code service} or {@code router}
     */
    static void checkAttached(List<ConfigId> configs, String target, Entities entities) {
        Map<String, ConfigId> byType = new HashMap<>();
        for (ConfigId id : configs) {
            Config config = entities.get(TYPE, id).orElseThrow(AssertionError::new);
            ConfigType type =
                    entities.get(ConfigTypes.TYPE, config.configTypeId()).orElseThrow(AssertionError::new);
            if (!target.equals(type.target())) {
                throw FieldRules.invalid(
                        "configs",
                        id,
                        "its type '" + type.name() + "' is for target '" + type.target() + "', not '" + target + "'");
            }
            ConfigId other = byType.put(type.id().value(), id);
            if (other != null) {
                throw FieldRules.invalid(
                        "configs",
                        id,
                        "only one config of type '" + type.name() + "' is allowed, and '" + other + "' is already one");
            }
        }
    }
}
