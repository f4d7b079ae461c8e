package io.zitipekko.actors.tunneler.health;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;

/** Notices a server in a crash loop, which looks healthy between its outages. Not thread-safe. */
final class Relapses {
    private static final int MIN_OUTAGES = 3;
    private static final Duration WINDOW = Duration.ofMinutes(10);

    /** After this time without a failure, the outage message says that the service is back. */
    private static final Duration RECOVERY = Duration.ofMinutes(3);

    /** When the latest outages began. */
    private final Deque<Instant> outages = new ArrayDeque<>();

    private boolean failing;
    private Instant unsteadyUntil = Instant.MIN;

    /** @return whether the server keeps failing, as of this result */
    boolean add(boolean failed, Instant now) {
        if (failed && !failing) {
            outages.addLast(now);
            if (outages.size() > MIN_OUTAGES) {
                outages.removeFirst();
            }
        }
        failing = failed;
        if (failed && outages.size() == MIN_OUTAGES && outages.getFirst().isAfter(now.minus(WINDOW))) {
            unsteadyUntil = now.plus(RECOVERY);
        }
        return now.isBefore(unsteadyUntil);
    }
}
