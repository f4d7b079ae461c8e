package io.zitipekko.actors.model;

import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.id.EntityId;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** The entities of one immutable state, with the look-ups that their types declare. */
public interface Entities {
    <E extends Entity> Optional<E> get(EntityType<E> type, EntityId id);

    /** All entities of a type, sorted by id. */
    <E extends Entity> Collection<E> all(EntityType<E> type);

    int count(EntityType<?> type);

    /** Finds an entity by a unique key of its type. */
    <E extends Entity> Optional<E> find(EntityType<E> type, EntityType.Key<E> key, String value);

    /** Finds all entities with this value of a key, sorted by id. */
    <E extends Entity> List<E> findAll(EntityType<E> type, EntityType.Key<E> key, String value);

    /** Finds all entities that refer to another one by this key, sorted by id. */
    default <E extends Entity> List<E> findAll(EntityType<E> type, EntityType.Key<E> key, EntityId id) {
        return findAll(type, key, id.value());
    }

    /** The number of entities that {@link #findAll} would return. Does not read the entities. */
    int count(EntityType<?> type, EntityType.Key<?> key, String value);

    /** Finds the entities that match both keys, sorted by id. Scans only the smaller of the two matches. */
    <E extends Entity> List<E> findBoth(
            EntityType<E> type, EntityType.Key<E> key, String value, EntityType.Key<E> otherKey, String otherValue);
}
