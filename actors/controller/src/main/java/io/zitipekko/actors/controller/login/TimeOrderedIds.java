package io.zitipekko.actors.controller.login;

import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/**
 * Creates ids that sort by time. Routers compare ids to find entries that are older than a snapshot (protocol/03
 * section 11). An id consists of {@code c}, nine characters of time, four of a counter and eleven random ones, all in
 * base 36. Ids are no secrets and prove nothing.
 */
public final class TimeOrderedIds {
    private static final int COUNTER_MODULUS = 36 * 36 * 36 * 36;
    private static final Pattern FORM = Pattern.compile("c[0-9a-z]{24}");

    private final RandomGenerator random;
    private final AtomicLong lastMillis = new AtomicLong();
    private final AtomicLong counter = new AtomicLong();
    private final InstantSource clock;

    public TimeOrderedIds(InstantSource clock) {
        this(clock, new SecureRandom());
    }

    TimeOrderedIds(InstantSource clock, RandomGenerator random) {
        this.clock = clock;
        this.random = random;
    }

    /** The next id. It sorts after all earlier ids of this process. */
    public String next() {
        long count = counter.getAndIncrement();
        // The counter restarts after 1.7 million ids. The time must then be later than the last one, if necessary by
        // adding 1 ms.
        long millis = lastMillis.updateAndGet(
                last -> Math.max(clock.millis(), count != 0 && count % COUNTER_MODULUS == 0 ? last + 1 : last));
        return "c" + padded(millis, 9) + padded(count % COUNTER_MODULUS, 4)
                + padded(random.nextLong() & Long.MAX_VALUE, 13).substring(2);
    }

    /** The time at which an id was made. Empty for ids of another origin. */
    public static Optional<Instant> madeAt(String id) {
        if (!FORM.matcher(id).matches()) {
            return Optional.empty();
        }
        return Optional.of(Instant.ofEpochMilli(Long.parseLong(id.substring(1, 10), 36)));
    }

    private static String padded(long value, int width) {
        String digits = Long.toString(value, 36);
        return "0".repeat(Math.max(0, width - digits.length())) + digits;
    }
}
