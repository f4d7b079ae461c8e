package io.zitipekko.actors.controller.history.store;

import io.zitipekko.actors.controller.history.HistoryPage.Cause;
import io.zitipekko.actors.controller.history.HistoryPage.Gap;
import io.zitipekko.actors.controller.history.Named;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The entries that wait for the writer. The second half of its room is only for accounts with few entries in it, so one
 * account cannot crowd out the others. Thread-safe, and never waits for the disk.
 */
final class Backlog {
    static final int CAPACITY = 40_000;
    private static final int FEW = 50;

    private final InstantSource clock;
    private List<Entry> entries = new ArrayList<>();
    private Map<String, Integer> weights = new HashMap<>();
    private int weight;
    private @Nullable Gap dropped;

    /** @param dropped what found no room since the batch before */
    record Batch(List<Entry> entries, Optional<Gap> dropped) {}

    Backlog(InstantSource clock) {
        this.clock = clock;
    }

    /** @return whether it is the first entry of a batch */
    synchronized boolean offer(Entry entry) {
        // However long one entry is, it leaves room for others.
        int own = Math.min(entry.weight(), CAPACITY / 10);
        if (weight >= CAPACITY || (weight >= CAPACITY / 2 && weights.getOrDefault(entry.account(), 0) >= FEW)) {
            Instant now = clock.instant();
            dropped = dropped == null
                    ? new Gap(now, now, Cause.OVERLOAD, Named.NONE, 1)
                    : new Gap(dropped.from(), now, Cause.OVERLOAD, Named.NONE, dropped.lost() + 1);
            return false;
        }
        weight += own;
        weights.merge(entry.account(), own, Integer::sum);
        entries.add(entry);
        return entries.size() == 1;
    }

    /** When the oldest entry that waits was published. */
    synchronized Optional<Instant> waitingSince() {
        return entries.stream().findFirst().map(Entry::at);
    }

    synchronized Batch take() {
        Batch batch = new Batch(entries, Optional.ofNullable(dropped));
        entries = new ArrayList<>();
        weights = new HashMap<>();
        weight = 0;
        dropped = null;
        return batch;
    }
}
