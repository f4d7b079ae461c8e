package io.zitipekko.actors.model.policy.index;

import io.zitipekko.actors.model.id.EntityId;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.PeekableIntIterator;
import org.roaringbitmap.RoaringBitmap;

/** Shows a bitmap of ordinals as a set of ids, without a copy. */
public final class MemberSet<I extends EntityId> extends AbstractSet<I> {
    private final Members members;
    private final RoaringBitmap ordinals;
    private final Class<I> idType;

    MemberSet(Members members, RoaringBitmap ordinals, Class<I> idType) {
        this.members = members;
        this.ordinals = ordinals;
        this.idType = idType;
    }

    /**
     * The ids of {@code some} that {@code others} lacks. Sets of two states of one model are compared as bitmaps. So
     * the cost depends on the number of changed entities, not on the number of selected ones.
     *
     * @param changed all entities that were created, changed or deleted between the two states
     */
    public static <I extends EntityId> Set<I> difference(Set<I> some, Set<I> others, Set<I> changed) {
        if (others.isEmpty()) {
            return some;
        }
        if (some instanceof MemberSet<I> these && others instanceof MemberSet<I> those) {
            return these.without(those, changed);
        }
        Set<I> rest = new LinkedHashSet<>(some);
        rest.removeIf(others::contains);
        return rest;
    }

    /** Whether both are the same selection of the same state. May say no for equal sets, and costs little. */
    public static boolean isSame(Set<? extends EntityId> one, Set<? extends EntityId> other) {
        return one == other
                || one instanceof MemberSet<?> these
                        && other instanceof MemberSet<?> those
                        && these.members == those.members
                        && these.ordinals.equals(those.ordinals);
    }

    private Set<I> without(MemberSet<I> others, Set<I> changed) {
        RoaringBitmap rest = RoaringBitmap.andNot(ordinals, others.ordinals);
        if (members != others.members) {
            // A new entity may have the ordinal of a deleted one.
            for (I id : changed) {
                Members.Member member = members.get(id.value());
                if (member != null && ordinals.contains(member.ordinal()) && !others.contains(id)) {
                    rest.add(member.ordinal());
                }
            }
        }
        return new MemberSet<>(members, rest, idType);
    }

    @Override
    public boolean contains(@Nullable Object other) {
        if (!idType.isInstance(other)) {
            return false;
        }
        Members.Member member = members.get(idType.cast(other).value());
        return member != null && ordinals.contains(member.ordinal());
    }

    @Override
    public Iterator<I> iterator() {
        PeekableIntIterator each = ordinals.getIntIterator();
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return each.hasNext();
            }

            @Override
            public I next() {
                return idType.cast(members.known(each.next()).id());
            }
        };
    }

    @Override
    public int size() {
        return ordinals.getCardinality();
    }
}
