package io.zitipekko.actors.model.view;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ChangeSet;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Grant;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.GrantId;
import io.zitipekko.actors.model.policy.PolicyIndex;
import io.zitipekko.actors.model.policy.index.IncrementalPolicyIndex;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The implementation of {@link ModelView}: the entities, the rights from policies, and the position in the history. */
public final class ModelState implements ModelView {
    /** The state before a history begins. */
    public static final ModelState EMPTY =
            new ModelState("", 0, EntityTables.EMPTY, IncrementalPolicyIndex.EMPTY, Map.of());

    private final String timelineId;
    private final long index;
    private final EntityTables entities;
    private final IncrementalPolicyIndex policies;
    private final Map<GrantId, Grant> expired;

    private ModelState(
            String timelineId,
            long index,
            EntityTables entities,
            IncrementalPolicyIndex policies,
            Map<GrantId, Grant> expired) {
        this.timelineId = timelineId;
        this.index = index;
        this.entities = entities;
        this.policies = policies;
        this.expired = expired;
    }

    /** The empty state at the start of the history {@code timelineId}. */
    public static ModelState begin(String timelineId) {
        return new ModelState(
                Objects.requireNonNull(timelineId, "timelineId"),
                0,
                EntityTables.EMPTY,
                IncrementalPolicyIndex.EMPTY,
                Map.of());
    }

    /** The state of this history at index {@code newIndex}, with exactly the entities of a snapshot. */
    public ModelState restored(long newIndex, Iterable<Change> facts) {
        EntityTables restored = EntityTables.of(facts);
        return new ModelState(timelineId, newIndex, restored, IncrementalPolicyIndex.of(restored), Map.of());
    }

    /** @throws IllegalArgumentException if {@code changeSet} does not follow this state */
    public ModelState with(ChangeSet changeSet) {
        if (changeSet.baseIndex() != index) {
            throw new IllegalArgumentException(
                    "change set with base index " + changeSet.baseIndex() + " (expected: " + index + ")");
        }
        return applied(changeSet.index(), changeSet.changes());
    }

    private ModelState applied(long newIndex, Iterable<Change> changes) {
        EntityTables tables = entities;
        IncrementalPolicyIndex allowed = policies;
        for (Change change : changes) {
            allowed = allowed.with(change);
            tables = tables.with(change);
        }
        return new ModelState(timelineId, newIndex, tables, allowed, expired);
    }

    /** Like {@link #with}, for a caller that already has the entities with these changes. */
    public ModelState decided(List<Change> changes, EntityTables result) {
        IncrementalPolicyIndex allowed = policies;
        for (Change change : changes) {
            allowed = allowed.with(change);
        }
        return new ModelState(timelineId, index + 1, result, allowed, expired);
    }

    /** The entities, for the writer. */
    public EntityTables entities() {
        return entities;
    }

    @Override
    public long index() {
        return index;
    }

    @Override
    public String timelineId() {
        return timelineId;
    }

    @Override
    public <E extends Entity> Optional<E> get(EntityType<E> type, EntityId id) {
        return entities.get(type, id);
    }

    @Override
    public <E extends Entity> Collection<E> all(EntityType<E> type) {
        return entities.all(type);
    }

    @Override
    public int count(EntityType<?> type) {
        return entities.count(type);
    }

    @Override
    public <E extends Entity> Optional<E> find(EntityType<E> type, EntityType.Key<E> key, String value) {
        return entities.find(type, key, value);
    }

    @Override
    public <E extends Entity> List<E> findAll(EntityType<E> type, EntityType.Key<E> key, String value) {
        return entities.findAll(type, key, value);
    }

    @Override
    public int count(EntityType<?> type, EntityType.Key<?> key, String value) {
        return entities.count(type, key, value);
    }

    @Override
    public <E extends Entity> List<E> findBoth(
            EntityType<E> type, EntityType.Key<E> key, String value, EntityType.Key<E> otherKey, String otherValue) {
        return entities.findBoth(type, key, value, otherKey, otherValue);
    }

    @Override
    public PolicyIndex policies() {
        return policies;
    }

    @Override
    public Map<GrantId, Grant> expiredGrants() {
        return expired;
    }

    @Override
    public ModelView withExpired(Map<GrantId, Grant> grants) {
        return grants.isEmpty() && expired.isEmpty()
                ? this
                : new ModelState(timelineId, index, entities, policies.without(grants::containsKey), grants);
    }

    @Override
    public String toString() {
        return "ModelState[timeline " + timelineId + ", index " + index + "]";
    }
}
