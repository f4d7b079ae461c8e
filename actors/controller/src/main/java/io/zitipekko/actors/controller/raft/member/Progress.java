package io.zitipekko.actors.controller.raft.member;

import io.zitipekko.transport.retry.LogOnce;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures how long a member has lacked changes that the leader has applied. One thread updates it, others read it. */
final class Progress {
    private static final Logger LOG = LoggerFactory.getLogger(Progress.class);
    /** A member that is this long behind is worth a line in the log. */
    private static final Duration LONG = Duration.ofSeconds(10);

    private final String member;
    private final LongSupplier clock;
    /** The leader's index that the member has yet to reach, and the time at which the leader had it. */
    private long target = -1;

    private long since;
    private final LogOnce lagging = new LogOnce();
    private volatile Duration behind = Duration.ZERO;

    /**
     * @param member name of the member in the log
     * @param clock the time in nanoseconds
     */
    Progress(String member, LongSupplier clock) {
        this.member = member;
        this.clock = clock;
    }

    Duration behind() {
        return behind;
    }

    /** Measures anew. A member that was away is not slow. */
    void restart() {
        target = -1;
    }

    /** @param tell whether this controller logs it when the member is behind for long */
    void compare(long index, long leaderIndex, boolean tell) {
        if (index >= target) {
            target = leaderIndex;
            since = clock.getAsLong();
        }
        behind = index >= leaderIndex ? Duration.ZERO : Duration.ofNanos(clock.getAsLong() - since);
        if (tell && behind.compareTo(LONG) >= 0 && lagging.isDue()) {
            LOG.warn(
                    "{} has lagged behind the leader for {} s: it is at index {} of {}. Check its load,"
                            + " disk and network",
                    member,
                    behind.toSeconds(),
                    index,
                    leaderIndex);
        } else if (behind.isZero() && lagging.clear()) {
            LOG.info("{} has caught up with the leader", member);
        }
    }
}
