package io.zitipekko.actors.model.entity;

import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.id.EntityId;
import java.time.Instant;
import java.util.Map;

/**
 * An entity of the configured model, as an immutable record. Its {@link EntityType} defines the storage name,
 * validation, references and look-ups.
 */
public interface Entity {
    EntityId id();

    Meta meta();

    /**
     * The fields that all entities have.
     *
     * @param createdAt the time of creation
     * @param updatedAt the time of the last change
     * @param tags the operator's labels; values are scalars
     * @param system whether the entity is built in; then it cannot be deleted
     */
    record Meta(Instant createdAt, Instant updatedAt, Map<String, Object> tags, boolean system) {
        public Meta {
            tags = Immutable.map(tags);
            // Most entities of a large model never change. They keep one Instant instead of two, to save memory.
            updatedAt = createdAt != null && createdAt.equals(updatedAt) ? createdAt : updatedAt;
        }

        /** The fields of a new entity. */
        public static Meta created(Instant now, Map<String, Object> tags) {
            return new Meta(now, now, tags, false);
        }

        public Meta updated(Instant now, Map<String, Object> newTags) {
            return new Meta(createdAt, now, newTags, system);
        }

        public Meta touched(Instant now) {
            return new Meta(createdAt, now, tags, system);
        }
    }
}
