package io.zitipekko.actors.router.datamodel;

import io.zitipekko.actors.model.id.EntityId;
import java.util.AbstractSet;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.RoaringBitmap;

/**
 * A set of ids, stored as the numbers of two successive rosters. It stays small even with very many ids.
 * {@link AffectedEntities} fills it; afterwards it does not change.
 */
final class NumberedIds<I extends EntityId> extends AbstractSet<I> {
    private final Roster<?> before;
    private final Roster<?> after;
    private final Class<I> type;
    private final Function<String, I> typed;
    private final RoaringBitmap numbers = new RoaringBitmap();
    /** Ids that have no number. */
    private final Set<I> strangers = new HashSet<>();

    NumberedIds(Roster<?> before, Roster<?> after, Class<I> type, Function<String, I> typed) {
        this.before = before;
        this.after = after;
        this.type = type;
        this.typed = typed;
    }

    /** Ignores an impossible id, because no entity can have it. */
    void include(String id) {
        Roster.Entry<?> entry = entry(id);
        if (entry != null) {
            numbers.add(entry.number());
        } else if (EntityId.isPossible(id)) {
            strangers.add(typed.apply(id));
        }
    }

    /** @param more numbers from either roster */
    void include(RoaringBitmap more) {
        numbers.or(more);
        for (int number : after.removed()) {
            Roster.Entry<?> gone = before.at(number);
            if (gone != null && more.contains(number) && entry(gone.id()) != gone) {
                // The entity was removed and added again, with another number.
                numbers.remove(number);
                include(gone.id());
            }
        }
    }

    private Roster.@Nullable Entry<?> entry(String id) {
        Roster.Entry<?> now = after.entry(id);
        return now == null ? before.entry(id) : now;
    }

    private I at(int number) {
        Roster.Entry<?> now = after.at(number);
        return typed.apply(
                Objects.requireNonNull(now == null ? before.at(number) : now).id());
    }

    @Override
    public boolean contains(@Nullable Object other) {
        if (!type.isInstance(other)) {
            return false;
        }
        Roster.Entry<?> entry = entry(type.cast(other).value());
        return entry == null ? strangers.contains(other) : numbers.contains(entry.number());
    }

    @Override
    public Iterator<I> iterator() {
        return Stream.concat(numbers.stream().mapToObj(this::at), strangers.stream())
                .iterator();
    }

    @Override
    public int size() {
        return numbers.getCardinality() + strangers.size();
    }
}
