package io.zitipekko.actors.controller.event;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.Config;
import io.zitipekko.actors.model.entity.ConfigType;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.type.registry.EntityTypes;
import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An audit record of the configured model: an entity was created, updated or deleted. An event {@code committed}
 * without an entity ends the changes of a transaction. Secrets are removed when events are written.
 *
 * @param entityType storage name of the kind; empty for {@code committed}
 * @param modelIndex identifies the transaction
 * @param before null for a created entity
 * @param after null for a deleted entity
 * @param kinds storage names of all kinds that the transaction has changed, if this is its {@code committed}; otherwise
 *     only {@code entityType}
 * @param origin the controller that reports the change
 */
public record EntityChangeEvent(
        Instant at,
        String eventType,
        String entityType,
        String entityId,
        long modelIndex,
        Proposal.Author author,
        @Nullable Entity before,
        @Nullable Entity after,
        Set<String> kinds,
        Origin origin)
        implements Event {
    /** About the bytes of one name in a list, or of one value in JSON. */
    private static final long VALUE = 64;

    public EntityChangeEvent {
        kinds = Set.copyOf(kinds);
    }

    /**
     * The controller that reports a change. Each member of a cluster sees all changes.
     *
     * @param version version of the controller
     * @param leads whether it leads, or knows no leader. Most subscriptions want only these reports, so that the files of
     *     all controllers together have each change once
     */
    public record Origin(String version, boolean leads) {}

    /** Counts both states, because the model soon forgets them when the entity changes again. */
    @Override
    public long weight() {
        return EntityTypes.named(entityType)
                .map(type -> weight(type, before) + weight(type, after))
                .orElse(0L);
    }

    private static <E extends Entity> long weight(EntityType<E> type, @Nullable Entity state) {
        if (state == null) {
            return 0;
        }
        E entity = type.type().cast(state);
        long weight = 0;
        for (EntityType.Size<E> size : type.sizes()) {
            weight += size.of().applyAsInt(entity) * VALUE;
        }
        if (state instanceof Config config) {
            weight += weight(config.data());
        } else if (state instanceof ConfigType configType) {
            weight += weight(configType.schema());
        }
        return weight;
    }

    private static long weight(@Nullable JsonNode json) {
        if (json == null) {
            return 0;
        }
        long weight = VALUE + (json.isTextual() ? json.textValue().length() : 0);
        for (JsonNode child : json) {
            weight += weight(child);
        }
        return weight;
    }

    @Override
    public String namespace() {
        return "entityChange";
    }
}
