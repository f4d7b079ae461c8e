package io.zitipekko.actors.controller.raft;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * Decides when a controller whose log has failed must start anew: when the others go on without it, because it would admit
 * users by an old model, and when its disk has space again. If nobody leads, its model is as good as any other, so it goes on
 * serving dials until then. For one thread.
 */
final class RestartDecision {
    /** A leader that needs this controller for its majority stops calling within this time. */
    private static final Duration LEAD_ENDS = Duration.ofSeconds(10);
    /** If all disks were full, the controllers start one after the other, so that some serve meanwhile. */
    private static final Duration BETWEEN_STARTS = Duration.ofSeconds(30);

    private final LongSupplier clock;
    private final long failedAt;
    private boolean lackedSpace;
    private OptionalLong spaceSince = OptionalLong.empty();

    /** @param clock the time in nanoseconds */
    RestartDecision(LongSupplier clock) {
        this.clock = clock;
        this.failedAt = clock.getAsLong();
    }

    /** Notes that the disk lacks space. */
    void lacksSpace() {
        lackedSpace = true;
        spaceSince = OptionalLong.empty();
    }

    /**
     * The reason for a new start; empty when it would be of no use yet.
     *
     * @param called time at which a leader last called this controller's log; empty when none did
     * @param space whether the disk has enough space
     * @param before number of controllers that start before this one
     */
    Optional<String> reason(OptionalLong called, boolean space, int before) {
        if (called.isPresent() && called.getAsLong() - failedAt > LEAD_ENDS.toNanos()) {
            return Optional.of("the rest of the cluster is making progress without it");
        }
        if (!lackedSpace || !space) {
            return Optional.empty();
        }
        long now = clock.getAsLong();
        if (spaceSince.isEmpty()) {
            spaceSince = OptionalLong.of(now);
        }
        return now - spaceSince.getAsLong() >= before * BETWEEN_STARTS.toNanos()
                ? Optional.of("its disk has free space again")
                : Optional.empty();
    }
}
