package io.zitipekko.api.query;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.pattern.TooSlowException;
import java.time.Duration;
import java.util.Comparator;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Ends a search that takes too long. A caller can cause one with a filter of many terms, or with a sort order of costly fields over many records.
 * Only a few searches may be slow at a time, so that other requests always find a thread. A further one ends after its first half second.
 */
final class SearchTime implements AutoCloseable {
    /** A quarter of the threads of {@code ziti.api.dispatcher}. */
    static final int MAX_SLOW = 4;

    private static final Semaphore SLOW = new Semaphore(MAX_SLOW);
    private static final Duration QUICK = Duration.ofMillis(500);

    private final Duration time;
    private final Semaphore slow;
    private final long end;
    private final long quickUntil;
    private boolean isSlow;

    SearchTime(Duration time) {
        this(time, QUICK, SLOW);
    }

    /**
     * @param quick time after which a search counts as slow
     * @param slow has a permit for each slow search
     */
    SearchTime(Duration time, Duration quick, Semaphore slow) {
        this.time = time;
        this.slow = slow;
        long now = System.nanoTime();
        this.end = now + time.toNanos();
        this.quickUntil = now + quick.toNanos();
    }

    <E> Query.@Nullable Filter<E> limited(Query.@Nullable Filter<E> filter) {
        if (filter == null) {
            return null;
        }
        return (record, view) -> test(filter, record, view);
    }

    private <E> boolean test(Query.Filter<E> filter, E record, ModelView view) {
        look();
        return filter.test(record, view);
    }

    <E> Comparator<E> limited(Comparator<E> order) {
        return (a, b) -> {
            look();
            return order.compare(a, b);
        };
    }

    private void look() {
        long now = System.nanoTime();
        if (now - end >= 0) {
            throw new TooSlowException("the query took more than " + time.toSeconds()
                    + " s: use a filter with fewer terms, or sort by fewer fields");
        }
        if (!isSlow && now - quickUntil >= 0) {
            if (!slow.tryAcquire()) {
                throw new TooSlowException("too many slow queries at once: use a filter with fewer terms, sort by fewer"
                        + " fields, or try again later");
            }
            isSlow = true;
        }
    }

    /** Ends the search. Another one may then be slow. */
    @Override
    public void close() {
        if (isSlow) {
            isSlow = false;
            slow.release();
        }
    }
}
