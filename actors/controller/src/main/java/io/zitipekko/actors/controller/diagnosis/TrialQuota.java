package io.zitipekko.actors.controller.diagnosis;

import io.zitipekko.actors.model.id.IdentityId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/** Limits costly work for each caller, such as trial connections, which reach other people's servers. Thread-safe. */
final class TrialQuota {

    static final int BURST = 30;
    static final Duration INTERVAL = Duration.ofSeconds(1);
    static final int MOST_AT_ONCE = 256;

    private final InstantSource clock;

    /** The time at which each caller has its whole burst again, the least recent caller first. */
    private final Map<IdentityId, Instant> restored = new LinkedHashMap<>();

    private int running;

    TrialQuota(InstantSource clock) {
        this.clock = clock;
    }

    /** After true, call {@link #finished}. */
    synchronized boolean take(IdentityId caller) {
        Instant now = clock.instant();
        Iterator<Instant> oldest = restored.values().iterator();
        while (oldest.hasNext() && !oldest.next().isAfter(now)) {
            oldest.remove();
        }
        Instant before = restored.getOrDefault(caller, now);
        Instant after = (before.isAfter(now) ? before : now).plus(INTERVAL);
        if (running >= MOST_AT_ONCE || after.isAfter(now.plus(INTERVAL.multipliedBy(BURST)))) {
            return false;
        }
        restored.remove(caller);
        restored.put(caller, after);
        running++;
        return true;
    }

    synchronized void finished() {
        running--;
    }
}
