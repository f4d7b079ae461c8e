package io.zitipekko.node.controller;

import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Entity;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a restore takes from the newer data, which the manual calls the former data, for one type of entity. Whatever a rule does not name needs a confirmation.
 *
 * @param deleted for an entity that only the backup has
 * @param created for one that only the newer data has
 * @param fields by their names; {@code tags} stands for all tags
 */
record CarryRule<E extends Entity>(
        EntityType<E> type, Decision<E> deleted, Decision<E> created, Map<String, Merge<E>> fields) {
    static final String TAGS = "tags";

    /** @param current the backup with what has been carried over so far */
    record Models(ModelView backup, ModelView newer, ModelView current) {}

    enum Outcome {
        /** The restored network follows the newer data. */
        CARRY_OVER,
        /** The backup's state gives nobody more access. */
        HARMLESS,
        CONFIRM
    }

    interface Decision<E> {
        Outcome of(E entity, Models models);
    }

    /** The value that a field gets. It allows nothing that the newer value does not. */
    interface Merge<E> {
        @Nullable
        Object of(Values<E> values);
    }

    /** One field of one entity, on both sides. */
    record Values<E>(
            @Nullable Object backupValue, @Nullable Object newerValue, E backupEntity, E newerEntity, Models models) {}

    static <E extends Entity> CarryRule<E> of(EntityType<E> type) {
        return new CarryRule<>(type, (_, _) -> Outcome.CONFIRM, (_, _) -> Outcome.CONFIRM, Map.of());
    }

    CarryRule<E> ifDeleted(Outcome outcome) {
        return ifDeleted((_, _) -> outcome);
    }

    CarryRule<E> ifDeleted(Decision<E> decision) {
        return new CarryRule<>(type, decision, created, fields);
    }

    CarryRule<E> ifCreated(Outcome outcome) {
        return ifCreated((_, _) -> outcome);
    }

    CarryRule<E> ifCreated(Decision<E> decision) {
        return new CarryRule<>(type, deleted, decision, fields);
    }

    CarryRule<E> merging(Merge<E> merge, String... names) {
        Map<String, Merge<E>> more = new HashMap<>(fields);
        Stream.of(names).forEach(name -> more.put(name, merge));
        return new CarryRule<>(type, deleted, created, Map.copyOf(more));
    }

    /** These fields decide no access. */
    CarryRule<E> fromBackup(String... names) {
        return merging(Values::backupValue, names);
    }

    /** A new value of these fields ends the old one, as a new password does. */
    CarryRule<E> fromNewer(String... names) {
        return merging(Values::newerValue, names);
    }

    /** These fields allow more if they are true, larger, later or have more elements. */
    CarryRule<E> stricterOf(String... names) {
        return merging(values -> stricterOf(values.backupValue(), values.newerValue()), names);
    }

    /** These fields end access if they are true or set. */
    CarryRule<E> setIfEither(String... names) {
        return merging(
                values -> values.backupValue() == null || values.backupValue().equals(false)
                        ? values.newerValue()
                        : values.backupValue(),
                names);
    }

    /** Null stands for no limit. */
    private static @Nullable Object stricterOf(@Nullable Object one, @Nullable Object other) {
        if (one == null || other == null) {
            return one == null ? other : one;
        }
        return switch (one) {
            case Boolean allows -> allows && (Boolean) other;
            case Number number -> number.longValue() <= ((Number) other).longValue() ? one : other;
            case Instant end -> end.isAfter((Instant) other) ? other : one;
            case Set<?> set -> set.stream().filter(((Set<?>) other)::contains).collect(Collectors.toSet());
            default -> throw new IllegalArgumentException(one.getClass() + " has no order");
        };
    }

    /** Whether there is a merge for this field, as {@link StoreComparison} names it. */
    boolean covers(String field) {
        return fields.containsKey(field.startsWith(TAGS + ".") ? TAGS : field);
    }

    /** The entity with all merged fields, and the time of the newer one's last change. */
    E merged(E entity, E newer, Models models) {
        RecordComponent[] components = type.type().getRecordComponents();
        @Nullable Object[] values = new Object[components.length];
        try {
            for (int i = 0; i < components.length; i++) {
                Method read = components[i].getAccessor();
                values[i] = components[i].getType() == Entity.Meta.class
                        ? merged(
                                entity.meta(),
                                newer.meta(),
                                new Values<>(entity.meta().tags(), newer.meta().tags(), entity, newer, models))
                        : merged(
                                components[i].getName(),
                                new Values<>(read.invoke(entity), read.invoke(newer), entity, newer, models));
            }
            return type.type()
                    .getConstructor(
                            Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new))
                    .newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot merge '" + entity.id() + "' of " + type, e);
        }
    }

    private Entity.Meta merged(Entity.Meta meta, Entity.Meta newer, Values<E> tags) {
        return meta.updated(newer.updatedAt(), newer.tags().equals(merged(TAGS, tags)) ? newer.tags() : meta.tags());
    }

    private @Nullable Object merged(String field, Values<E> values) {
        return fields.getOrDefault(field, Values::backupValue).of(values);
    }
}
