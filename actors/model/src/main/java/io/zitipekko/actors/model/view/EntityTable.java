package io.zitipekko.actors.model.view;

import io.vavr.Tuple;
import io.vavr.Tuple2;
import io.vavr.collection.HashMap;
import io.zitipekko.actors.model.Difference;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.EntityType.Key;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.transport.text.TypedText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * All entities of one type with their look-ups. Immutable. A change creates a new table that shares all unchanged data.
 * So writing is cheap, and so is keeping old tables.
 */
final class EntityTable<E extends Entity> {
    private final EntityType<E> type;
    private final TextTree<E> byId;
    /** In the order of {@code type.uniqueKeys()}: key text to id. */
    private final List<HashMap<String, String>> unique;
    /** In the order of {@code type.keys()}: key text to ids. */
    private final List<HashMap<String, TextTree<String>>> multiple;
    /** The result of {@link #all}; null until the first call. */
    private volatile @Nullable List<E> inOrder;

    private EntityTable(
            EntityType<E> type,
            TextTree<E> byId,
            List<HashMap<String, String>> unique,
            List<HashMap<String, TextTree<String>>> multiple) {
        this.type = type;
        this.byId = byId;
        this.unique = unique;
        this.multiple = multiple;
    }

    static <E extends Entity> EntityTable<E> empty(EntityType<E> type) {
        List<HashMap<String, String>> unique = new ArrayList<>();
        type.uniqueKeys().forEach(_ -> unique.add(HashMap.empty()));
        List<HashMap<String, TextTree<String>>> multiple = new ArrayList<>();
        type.keys().forEach(_ -> multiple.add(HashMap.empty()));
        return new EntityTable<>(type, TextTree.empty(), unique, multiple);
    }

    /**
     * The table of these entities. This takes much less time than to put them one after the other, and uses all processors.
     *
     * @throws IllegalArgumentException when two have the same id
     */
    static <E extends Entity> EntityTable<E> of(EntityType<E> type, List<E> entities) {
        List<E> sorted = new ArrayList<>(entities);
        sorted.sort(Comparator.comparing(entity -> entity.id().value()));
        List<String> ids = new ArrayList<>(sorted.size());
        for (E entity : sorted) {
            String id = entity.id().value();
            if (!ids.isEmpty() && id.equals(ids.getLast())) {
                throw new IllegalArgumentException("two " + type + " have the id '" + id + "'");
            }
            ids.add(id);
        }
        return new EntityTable<>(
                type,
                TextTree.ofSorted(ids, sorted),
                type.uniqueKeys().stream().map(key -> uniqueIndex(key, sorted)).toList(),
                type.keys().parallelStream().map(key -> index(key, sorted)).toList());
    }

    private static <E extends Entity> HashMap<String, String> uniqueIndex(Key<E> key, List<E> sorted) {
        List<Tuple2<String, String>> entries = new ArrayList<>(sorted.size());
        for (E entity : sorted) {
            for (String value : key.of().apply(entity)) {
                entries.add(Tuple.of(value, entity.id().value()));
            }
        }
        return HashMap.ofEntries(entries);
    }

    private static <E extends Entity> HashMap<String, TextTree<String>> index(Key<E> key, List<E> sorted) {
        Map<String, List<String>> idsByValue = new LinkedHashMap<>();
        for (E entity : sorted) {
            String id = entity.id().value();
            for (String value : key.of().apply(entity)) {
                List<String> ids = idsByValue.computeIfAbsent(value, _ -> new ArrayList<>());
                if (ids.isEmpty() || !id.equals(ids.getLast())) {
                    ids.add(id);
                }
            }
        }
        List<Tuple2<String, TextTree<String>>> entries = new ArrayList<>(idsByValue.size());
        idsByValue.forEach((value, ids) -> entries.add(Tuple.of(value, TextTree.ofSorted(ids, ids))));
        return HashMap.ofEntries(entries);
    }

    @Nullable
    E get(String id) {
        return byId.get(id);
    }

    int size() {
        return byId.size();
    }

    /**
     * All entities, sorted by id. The first call copies them out of the tree, because lists are read far more often
     * than they change.
     */
    Collection<E> all() {
        List<E> known = inOrder;
        if (known == null) {
            List<E> copy = new ArrayList<>(byId.size());
            byId.forEach(copy::add);
            known = Collections.unmodifiableList(copy);
            inOrder = known;
        }
        return known;
    }

    Optional<E> find(Key<E> key, String value) {
        int at = type.uniqueKeys().indexOf(key);
        if (at < 0) {
            throw new IllegalArgumentException("'" + key.name() + "' is not a unique key of " + type);
        }
        Function<String, Optional<E>> exactly =
                text -> unique.get(at).get(text).map(this::get).toJavaOptional();
        return key.isTyped() ? TypedText.find(value, exactly) : exactly.apply(value);
    }

    List<E> findAll(Key<E> key, String value) {
        int at = type.keys().indexOf(key);
        if (at < 0) {
            return find(key, value).map(List::of).orElse(List.of());
        }
        TextTree<String> ids = multiple.get(at).getOrElse(key.spelled(value), TextTree.empty());
        List<E> found = new ArrayList<>(ids.size());
        ids.forEach(id -> found.add(Objects.requireNonNull(get(id))));
        return found;
    }

    int count(Key<?> key, String value) {
        return ids(key, value).size();
    }

    List<E> findBoth(Key<E> key, String value, Key<E> otherKey, String otherValue) {
        TextTree<String> ids = ids(key, value);
        TextTree<String> others = ids(otherKey, otherValue);
        boolean fewer = ids.size() < others.size();
        TextTree<String> few = fewer ? ids : others;
        TextTree<String> many = fewer ? others : ids;
        List<E> found = new ArrayList<>();
        few.forEach(id -> {
            if (many.contains(id)) {
                found.add(Objects.requireNonNull(get(id)));
            }
        });
        return found;
    }

    private TextTree<String> ids(Key<?> key, String value) {
        int at = type.keys().indexOf(key);
        if (at < 0) {
            throw new IllegalArgumentException("'" + key.name() + "' is not a non-unique key of " + type);
        }
        return multiple.get(at).getOrElse(key.spelled(value), TextTree.empty());
    }

    /** The table with {@code entity}, which replaces any entity with the same id. */
    EntityTable<E> put(E entity) {
        String id = entity.id().value();
        E before = get(id);
        return new EntityTable<>(
                type, byId.put(id, entity), reindexUnique(id, before, entity), reindex(id, before, entity));
    }

    /** The table without the entity with this id. */
    EntityTable<E> remove(String id) {
        E before = get(id);
        if (before == null) {
            return this;
        }
        return new EntityTable<>(type, byId.remove(id), reindexUnique(id, before, null), reindex(id, before, null));
    }

    private List<HashMap<String, String>> reindexUnique(String id, @Nullable E before, @Nullable E after) {
        List<HashMap<String, String>> result = unique;
        for (int at = 0; at < unique.size(); at++) {
            Key<E> key = type.uniqueKeys().get(at);
            List<String> old = before == null ? List.of() : key.of().apply(before);
            List<String> now = after == null ? List.of() : key.of().apply(after);
            if (old.equals(now)) {
                continue;
            }
            HashMap<String, String> index = unique.get(at);
            for (String value : old) {
                if (id.equals(index.getOrElse(value, null))) {
                    index = index.remove(value);
                }
            }
            for (String value : now) {
                index = index.put(value, id);
            }
            result = replaced(result, unique, at, index);
        }
        return result;
    }

    private List<HashMap<String, TextTree<String>>> reindex(String id, @Nullable E before, @Nullable E after) {
        List<HashMap<String, TextTree<String>>> result = multiple;
        for (int at = 0; at < multiple.size(); at++) {
            Key<E> key = type.keys().get(at);
            List<String> old = before == null ? List.of() : key.of().apply(before);
            List<String> now = after == null ? List.of() : key.of().apply(after);
            if (old.equals(now)) {
                continue;
            }
            HashMap<String, TextTree<String>> index = multiple.get(at);
            for (String value : Difference.of(old, now)) {
                TextTree<String> rest = index.getOrElse(value, TextTree.empty()).remove(id);
                index = rest.size() == 0 ? index.remove(value) : index.put(value, rest);
            }
            for (String value : Difference.of(now, old)) {
                index = index.put(
                        value, index.getOrElse(value, TextTree.empty()).put(id, id));
            }
            result = replaced(result, multiple, at, index);
        }
        return result;
    }

    /** Returns {@code result} with one changed element. The first change makes a copy of {@code original}. */
    private static <T> List<T> replaced(List<T> result, List<T> original, int at, T value) {
        List<T> copy = result == original ? new ArrayList<>(original) : result;
        copy.set(at, value);
        return copy;
    }
}
