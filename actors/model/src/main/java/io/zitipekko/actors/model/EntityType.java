package io.zitipekko.actors.model;

import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.RoleExpression;
import io.zitipekko.actors.model.id.EntityId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Describes a type of entity: its storage name, look-ups, references and rules. Each type has one constant in a file of
 * its own and one registration in {@code EntityTypes}. The writer, the views, the storage format and the cascades know
 * nothing else about a type.
 */
public final class EntityType<E extends Entity> {
    private final String name;
    private final Class<E> type;
    private final Function<String, EntityId> idOf;
    private final List<Key<E>> uniqueKeys;
    private final List<Key<E>> keys;
    private final List<Reference<E>> references;
    private final List<Size<E>> sizes;
    private final List<OwnerLimit<E>> crowds;
    private final Rules<E> rules;
    private final @Nullable Function<FeatureRules, Rules<E>> rulesWith;
    private final Optional<Examiner<E>> examiner;

    private EntityType(Builder<E> builder) {
        this.name = builder.name;
        this.type = builder.type;
        this.idOf = builder.idOf;
        this.uniqueKeys = List.copyOf(builder.uniqueKeys);
        this.keys = List.copyOf(builder.keys);
        this.references = List.copyOf(builder.references);
        this.sizes = List.copyOf(builder.sizes);
        this.crowds = List.copyOf(builder.crowds);
        this.rules = builder.rules;
        this.rulesWith = builder.rulesWith;
        this.examiner = Optional.ofNullable(builder.examiner);
    }

    /**
     * Starts the description of an entity type.
     *
     * @param name the plural name in the store and in change sets, e.g. {@code identities}; must never change
     * @param type the record class
     * @param idOf creates an id from its text
     */
    public static <E extends Entity> Builder<E> named(String name, Class<E> type, Function<String, EntityId> idOf) {
        return new Builder<>(name, type, idOf);
    }

    public String name() {
        return name;
    }

    public Class<E> type() {
        return type;
    }

    public Function<String, EntityId> idOf() {
        return idOf;
    }

    /** Look-ups that find at most one entity per value. */
    public List<Key<E>> uniqueKeys() {
        return uniqueKeys;
    }

    /** Look-ups that find several entities per value, including the keys of {@link #references}. */
    public List<Key<E>> keys() {
        return keys;
    }

    /** References to other entities. */
    public List<Reference<E>> references() {
        return references;
    }

    /** Fields in which callers choose the number of values. The writer limits this number. */
    public List<Size<E>> sizes() {
        return sizes;
    }

    /** Look-ups by an owner under which callers may create many entities. The writer limits their number per owner. */
    public List<OwnerLimit<E>> crowds() {
        return crowds;
    }

    /** The rules of this type, including those that features add to it. */
    public Rules<E> rules(FeatureRules features) {
        return rulesWith == null ? rules : rulesWith.apply(features);
    }

    /** Checks that take too long for the single writer's turn. They run in advance. */
    public Optional<Examiner<E>> examiner() {
        return examiner;
    }

    @Override
    public String toString() {
        return name;
    }

    /**
     * A look-up.
     *
     * @param name the name of the field in error answers
     * @param of returns the values under which an entity is found; empty if there are none
     */
    public record Key<E extends Entity>(String name, Function<E, List<String>> of) {
        public boolean isName() {
            return name.equals("name");
        }

        /** People type names, so either spelling of an accent finds one. Ids and tokens are exact. */
        public boolean isTyped() {
            return isName() || name.equals("username");
        }

        /** The value as this key has it. */
        public String spelled(String value) {
            return name.equals("roleAttributes") ? RoleExpression.spelled(value) : value;
        }
    }

    /**
     * A field in which callers choose the number of values.
     *
     * @param field the name of the field in error answers
     * @param of returns the number of values in an entity
     */
    public record Size<E extends Entity>(String field, ToIntFunction<E> of) {}

    /**
     * A look-up by an owner under which callers may create many entities. Each controller keeps them in memory.
     *
     * @param most the limit for one owner
     */
    public record OwnerLimit<E extends Entity>(Key<E> byOwner, int most) {}

    /** The type and id of an entity, which need not exist. */
    public record Place(EntityType<?> type, EntityId id) {}

    /**
     * Runs checks whose duration depends on the caller's input. They run on another thread before the single writer's
     * turn, so their state may be older than the writer's. An examiner must limit its own duration.
     */
    public interface Examiner<E extends Entity> {
        /**
         * @param expected the entity that {@code entity} replaces; null if there is none
         * @return the entities on which the result depends; if one of them has changed at the writer's turn, the result
         *     is invalid
         * @throws ModelException if {@code entity} is not allowed
         */
        List<Place> examine(E entity, @Nullable E expected, Entities entities);
    }

    /**
     * The single writer's checks besides existence, unique keys and references. They must be fast, because other
     * proposals wait.
     */
    public interface Rules<E extends Entity> {
        /**
         * @param before the stored entity; null if {@code entity} is new
         * @throws ModelException if {@code entity} is not allowed in this state
         */
        void check(E entity, @Nullable E before, Entities entities);

        /**
         * Checks whether a proposal may change or delete {@code entity}. The writer does not ask this for changes that
         * follow from other changes, such as cascades.
         *
         * @param after the new version; null if {@code entity} is to be deleted
         * @throws ModelException if the change is not allowed
         */
        default void checkAllowed(E entity, @Nullable E after, Entities entities) {
            if (entity.meta().system()) {
                throw new ModelException(
                        ModelException.Kind.PROTECTED,
                        "'" + entity.id() + "' is a system entity: it cannot be "
                                + (after == null ? "deleted" : "changed"),
                        "id",
                        entity.id().value());
            }
        }

        /**
         * Checks whether a proposal may create {@code entity}.
         *
         * @throws ModelException if this is not allowed
         */
        default void checkCreation(E entity, Entities entities) {}

        /** The entity to store for a proposed one, with the parts that follow from other entities. */
        default E completed(E entity, Entities entities) {
            return entity;
        }

        /** The changes that must follow after {@code entity} is stored. {@code entities} already contains it. */
        default List<Change> onPut(E entity, @Nullable E before, Entities entities) {
            return List.of();
        }

        /** The changes that must precede the deletion of {@code entity}, besides the effects of references to it. */
        default List<Change> onDelete(E entity, Entities entities) {
            return List.of();
        }

        /**
         * The changes that must follow a whole proposal, for a rule that may be broken between two of its changes. The
         * writer asks each type once for every proposal.
         *
         * @param outcomes of any type. {@code entities} already contains them
         */
        default List<Change> afterProposal(List<Change> outcomes, Entities entities) {
            return List.of();
        }

        /**
         * Checks a rule that may be broken between two changes of a proposal. A draft does not ask this.
         *
         * @param outcomes of any type
         * @throws ModelException if the proposal is not allowed
         */
        default void checkProposal(List<Change> outcomes, Entities before, Entities after) {}
    }

    /** Builds the description of an entity type. */
    public static final class Builder<E extends Entity> {
        private final String name;
        private final Class<E> type;
        private final Function<String, EntityId> idOf;
        private final List<Key<E>> uniqueKeys = new ArrayList<>();
        private final Set<Key<E>> keys = new LinkedHashSet<>();
        private final List<Reference<E>> references = new ArrayList<>();
        private final List<Size<E>> sizes = new ArrayList<>();
        private final List<OwnerLimit<E>> crowds = new ArrayList<>();
        private Rules<E> rules = (_, _, _) -> {};
        private @Nullable Function<FeatureRules, Rules<E>> rulesWith;
        private @Nullable Examiner<E> examiner;

        private Builder(String name, Class<E> type, Function<String, EntityId> idOf) {
            this.name = Objects.requireNonNull(name, "name");
            this.type = Objects.requireNonNull(type, "type");
            this.idOf = Objects.requireNonNull(idOf, "idOf");
        }

        public Builder<E> unique(Key<E> key) {
            uniqueKeys.add(key);
            return this;
        }

        public Builder<E> key(Key<E> key) {
            keys.add(key);
            return this;
        }

        /** Adds a reference. Its key becomes a look-up. */
        public Builder<E> reference(Reference<E> reference) {
            references.add(reference);
            keys.add(reference.key());
            return this;
        }

        /** Declares that callers choose the number of values in a field. The writer then limits this number. */
        public Builder<E> sized(String field, ToIntFunction<E> of) {
            sizes.add(new Size<>(field, of));
            return this;
        }

        /** Declares that callers may create many entities under one owner. The writer then limits their number. */
        public Builder<E> crowded(Key<E> byOwner, int most) {
            crowds.add(new OwnerLimit<>(byOwner, most));
            return this;
        }

        public Builder<E> rules(Rules<E> kindRules) {
            this.rules = Objects.requireNonNull(kindRules, "rules");
            return this;
        }

        /** Replaces {@link #rules} for a base type to which features add rules. */
        public Builder<E> rulesWith(Function<FeatureRules, Rules<E>> kindRules) {
            this.rulesWith = Objects.requireNonNull(kindRules, "rules");
            return this;
        }

        public Builder<E> examined(Examiner<E> kindExaminer) {
            this.examiner = Objects.requireNonNull(kindExaminer, "examiner");
            return this;
        }

        public EntityType<E> build() {
            return new EntityType<>(this);
        }
    }
}
