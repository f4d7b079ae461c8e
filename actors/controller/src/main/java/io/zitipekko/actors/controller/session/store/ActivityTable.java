package io.zitipekko.actors.controller.session.store;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.type.ApiSessions;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Remembers when each API session was last used. Request threads read and write it without a lock. The leading
 * controller also hears of uses at the others ({@link SharedActivity}). A session without an entry was not used since
 * this controller started.
 */
public final class ActivityTable {
    private final ConcurrentMap<ApiSessionId, Entry> entries = new ConcurrentHashMap<>();
    private final InstantSource clock;
    private final Instant startedAt;

    public ActivityTable(InstantSource clock) {
        this.clock = clock;
        this.startedAt = clock.instant();
    }

    /**
     * The time of the last use, never earlier than {@code createdAt}. After a restart, each session gets its full
     * timeout again.
     */
    public Instant lastUsed(ApiSessionId id, Instant createdAt) {
        Entry entry = entries.get(id);
        if (entry != null) {
            return Instant.ofEpochMilli(entry.lastUsed.get());
        }
        return createdAt.isAfter(startedAt) ? createdAt : startedAt;
    }

    /** Records a use at this moment. */
    public void touch(ApiSessionId id) {
        used(id, clock.millis());
    }

    /** Records a use at a known time, in milliseconds since the epoch. */
    void used(ApiSessionId id, long atMillis) {
        entries.computeIfAbsent(id, key -> new Entry(atMillis)).lastUsed.accumulateAndGet(atMillis, Math::max);
    }

    /** The last uses at or after a time, in milliseconds since the epoch. */
    Map<ApiSessionId, Long> usedSince(long sinceMillis) {
        Map<ApiSessionId, Long> used = new LinkedHashMap<>();
        entries.forEach((id, entry) -> {
            long at = entry.lastUsed.get();
            if (at >= sinceMillis) {
                used.put(id, at);
            }
        });
        return used;
    }

    /** Marks a session as expired. Its token opens nothing from then on, even while the model cannot be written. */
    public void expire(ApiSessionId id) {
        entries.computeIfAbsent(id, key -> new Entry(clock.millis())).expired = true;
    }

    public boolean expired(ApiSessionId id) {
        Entry entry = entries.get(id);
        return entry != null && entry.expired;
    }

    /** Removes all marks of {@link #expire}, because another controller now decides which sessions have expired. */
    void expireNone() {
        entries.values().forEach(entry -> entry.expired = false);
    }

    /** Removes the entries of deleted sessions. */
    public void forgetDeleted(Model.Commit commit) {
        if (commit.gap()) {
            // It names no changes.
            entries.keySet()
                    .removeIf(id -> commit.after().get(ApiSessions.TYPE, id).isEmpty());
            return;
        }
        for (Change change : commit.changeSet().changes()) {
            if (change instanceof Change.Delete && change.type().equals(ApiSessions.TYPE)) {
                entries.remove(new ApiSessionId(change.id().value()));
            }
        }
    }

    private static final class Entry {
        private final AtomicLong lastUsed;
        private volatile boolean expired;

        Entry(long at) {
            lastUsed = new AtomicLong(at);
        }
    }
}
