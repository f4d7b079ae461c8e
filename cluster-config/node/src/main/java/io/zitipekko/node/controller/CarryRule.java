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
 * What a restore takes from the former data for one type of entity. Whatever a rule does not name needs a confirmation.
 *
 * @param deleted for an entity that only the backup has
 * @param created for one that only the former data has
 * @param fields by their names; {@code tags} stands for all tags
 */
record CarryRule<E extends Entity>(
        EntityType<E> type, Decision<E> deleted, Decision<E> created, Map<String, Merge<E>> fields) {
    static final String TAGS = "tags";

    /** @param current the backup with what has been carried over so far */
    record Models(ModelView backup, ModelView former, ModelView current) {}

    enum Outcome {
        /** The restored network follows the former data. */
        CARRY_OVER,
        /** The backup's state gives nobody more access. */
        HARMLESS,
        CONFIRM
    }

    interface Decision<E> {
        Outcome of(E entity, Models models);
    }

    /** The value that a field gets. It allows nothing that the former value does not. */
    interface Merge<E> {
        @Nullable
        Object of(Values<E> values);
    }

    /** @param restored the field's value in {@code entity}, and {@code former} that in {@code formerEntity} */
    record Values<E>(@Nullable Object restored, @Nullable Object former, E entity, E formerEntity, Models models) {}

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
        return merging(Values::restored, names);
    }

    /** A new value of these fields ends the old one, as a new password does. */
    CarryRule<E> fromFormer(String... names) {
        return merging(Values::former, names);
    }

    /** These fields allow more if they are true, larger, later or have more elements. */
    CarryRule<E> stricterOf(String... names) {
        return merging(values -> stricterOf(values.restored(), values.former()), names);
    }

    /** These fields end access if they are true or set. */
    CarryRule<E> setIfEither(String... names) {
        return merging(
                values -> values.restored() == null || values.restored().equals(false)
                        ? values.former()
                        : values.restored(),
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

    /** The entity with all merged fields, and the time of the former one's last change. */
    E merged(E entity, E former, Models models) {
        RecordComponent[] components = type.type().getRecordComponents();
        @Nullable Object[] values = new Object[components.length];
        try {
            for (int i = 0; i < components.length; i++) {
                Method read = components[i].getAccessor();
                values[i] = components[i].getType() == Entity.Meta.class
                        ? merged(
                                entity.meta(),
                                former.meta(),
                                new Values<>(entity.meta().tags(), former.meta().tags(), entity, former, models))
                        : merged(
                                components[i].getName(),
                                new Values<>(read.invoke(entity), read.invoke(former), entity, former, models));
            }
            return type.type()
                    .getConstructor(
                            Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new))
                    .newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot merge '" + entity.id() + "' of " + type, e);
        }
    }

    private Entity.Meta merged(Entity.Meta meta, Entity.Meta former, Values<E> tags) {
        return meta.updated(former.updatedAt(), former.tags().equals(merged(TAGS, tags)) ? former.tags() : meta.tags());
    }

    private @Nullable Object merged(String field, Values<E> values) {
        return fields.getOrDefault(field, Values::restored).of(values);
    }
}
