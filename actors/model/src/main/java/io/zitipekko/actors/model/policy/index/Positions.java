package io.zitipekko.actors.model.policy.index;

import io.zitipekko.actors.model.id.EntityId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.PeekableIntIterator;
import org.roaringbitmap.RoaringBitmap;
import org.roaringbitmap.RoaringBitmapWriter;

/** Numbers the members without gaps. Ordinals, in contrast, have gaps after entities are deleted. */
final class Positions<I extends EntityId> {
    private final List<I> ids;
    /** From ordinals to positions; null if they are equal. */
    private final int @Nullable [] places;

    Positions(Members members, Class<I> type) {
        RoaringBitmap live = members.live();
        int count = live.getCardinality();
        ids = new ArrayList<>(count);
        places = count == 0 || live.last() == count - 1 ? null : new int[live.last() + 1];
        for (PeekableIntIterator each = live.getIntIterator(); each.hasNext(); ) {
            int ordinal = each.next();
            if (places != null) {
                places[ordinal] = ids.size();
            }
            ids.add(type.cast(members.known(ordinal).id()));
        }
    }

    List<I> ids() {
        return ids;
    }

    RoaringBitmap of(RoaringBitmap ordinals) {
        if (places == null) {
            return ordinals;
        }
        RoaringBitmapWriter<RoaringBitmap> moved = RoaringBitmapWriter.writer().get();
        for (PeekableIntIterator each = ordinals.getIntIterator(); each.hasNext(); ) {
            moved.add(places[each.next()]);
        }
        return moved.get();
    }
}
