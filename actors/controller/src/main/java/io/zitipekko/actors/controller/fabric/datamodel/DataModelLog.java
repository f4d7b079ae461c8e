package io.zitipekko.actors.controller.fabric.datamodel;

import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The last changes, for routers that are slightly behind. Others get a snapshot. The total size is limited, because a
 * single change may contain all identities. The newest change is always kept. Not thread-safe.
 */
final class DataModelLog {
    private final long longest;
    private final TreeMap<Long, DataModelChange> changes = new TreeMap<>();
    private long bytes;

    /** @param longest maximum size of all changes together, in bytes */
    DataModelLog(long longest) {
        this.longest = longest;
    }

    /** @param change the successor of the last change */
    void add(DataModelChange change) {
        changes.put(change.index(), change);
        bytes += change.bytes();
        while (bytes > longest && changes.size() > 1) {
            bytes -= changes.pollFirstEntry().getValue().bytes();
        }
    }

    void clear() {
        changes.clear();
        bytes = 0;
    }

    /** The change that leads to this index; null if the log does not have it. */
    @Nullable
    DataModelChange leadingTo(long index) {
        return changes.get(index);
    }

    /** Total size of all changes after this index. */
    long bytesAfter(long index) {
        return changes.tailMap(index, false).values().stream()
                .mapToLong(DataModelChange::bytes)
                .sum();
    }

    long bytes() {
        return bytes;
    }
}
