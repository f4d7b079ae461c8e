package io.zitipekko.actors.model;

import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.id.EntityId;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A reference from entities of one type to entities of another type. The target must exist. A reference also defines
 * the effect when its target is deleted (protocol/06 section 5.4).
 *
 * @param key finds the referring entities by the target's id; its name is the field in refusals
 * @param target supplies the target's type; it is a supplier because types refer to each other
 * @param missing the kind of refusal if a target does not exist
 * @param onTargetDeleted the effect on the referring entity when its target is deleted
 * @param without for {@link OnTargetDeleted#CLEAN}: returns the entity without its reference to the target
 */
public record Reference<E extends Entity>(
        EntityType.Key<E> key,
        Supplier<EntityType<?>> target,
        ModelException.Kind missing,
        OnTargetDeleted onTargetDeleted,
        @Nullable BiFunction<E, EntityId, E> without) {

    /** The effect on a referring entity when its target is deleted. */
    public enum OnTargetDeleted {
        /** The entity is deleted, too. */
        CASCADE,
        /**
         * The entity is deleted, too. If there are many, they are deleted in small batches. The remains already count
         * as deleted ({@code Orphans}).
         */
        CASCADE_GRADUALLY,
        /** The target cannot be deleted while the entity refers to it. */
        RESTRICT,
        /** The entity stays and loses the reference. */
        CLEAN
    }

    public Reference {
        if ((onTargetDeleted == OnTargetDeleted.CLEAN) != (without != null)) {
            throw new IllegalArgumentException(
                    "reference '" + key.name() + "': 'without' is required for CLEAN, and only allowed there");
        }
    }

    public static <E extends Entity> Reference<E> cascade(EntityType.Key<E> key, Supplier<EntityType<?>> target) {
        return new Reference<>(key, target, ModelException.Kind.REFERENCE_NOT_FOUND, OnTargetDeleted.CASCADE, null);
    }

    /** Like {@link #cascade}, for types with possibly thousands of entities per target. */
    public static <E extends Entity> Reference<E> cascadeGradually(
            EntityType.Key<E> key, Supplier<EntityType<?>> target) {
        return new Reference<>(
                key, target, ModelException.Kind.REFERENCE_NOT_FOUND, OnTargetDeleted.CASCADE_GRADUALLY, null);
    }

    public static <E extends Entity> Reference<E> restrict(EntityType.Key<E> key, Supplier<EntityType<?>> target) {
        return new Reference<>(key, target, ModelException.Kind.REFERENCE_NOT_FOUND, OnTargetDeleted.RESTRICT, null);
    }

    public static <E extends Entity> Reference<E> clean(
            EntityType.Key<E> key, Supplier<EntityType<?>> target, BiFunction<E, EntityId, E> without) {
        return new Reference<>(key, target, ModelException.Kind.REFERENCE_NOT_FOUND, OnTargetDeleted.CLEAN, without);
    }

    /** The same reference, but a missing target counts as an invalid value of the field. */
    public Reference<E> missingIsInvalid() {
        return new Reference<>(key, target, ModelException.Kind.INVALID, onTargetDeleted, without);
    }

    /** Returns {@code entity} without its reference to {@code targetId}. */
    public E cleaned(E entity, EntityId targetId) {
        return Objects.requireNonNull(without, "without").apply(entity, targetId);
    }
}
