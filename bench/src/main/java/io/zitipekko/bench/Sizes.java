package io.zitipekko.bench;

import io.zitipekko.transport.text.GoDuration;
import java.time.Duration;

/**
 * Durations and amounts of a run.
 *
 * @param rounds counted rounds of each figure
 * @param warmup a warm-up ends when nothing has become faster for this long; later figures of a bench use a fifth of it
 * @param round length of a round that counts operations
 * @param bytes bytes moved in a round by all circuits together
 * @param services number of services in the model, for lists
 * @param identities number of identities in the model, for lists
 * @param writes entities that a round creates or binds
 * @param circuits circuits that are open during other measurements
 * @param victims number of measurements for each kind of revocation
 * @param faults number of faults among several controllers
 * @param soak duration of the soak test
 * @param quick whether to leave out what is long by nature
 */
public record Sizes(
        int rounds,
        Duration warmup,
        Duration round,
        long bytes,
        int services,
        int identities,
        int writes,
        int circuits,
        int victims,
        int faults,
        Duration soak,
        boolean quick) {
    /** Sizes for meaningful figures. */
    public static final Sizes FULL = new Sizes(
            5,
            Duration.ofSeconds(10),
            Duration.ofSeconds(2),
            256_000_000,
            10_000,
            10_000,
            1_000,
            1_000,
            40,
            30,
            Duration.ofMinutes(10),
            false);

    /** Sizes for a quick check that every figure can be measured. */
    public static final Sizes QUICK = new Sizes(
            2,
            Duration.ofMillis(200),
            Duration.ofMillis(300),
            8_000_000,
            1_000,
            500,
            50,
            20,
            2,
            6,
            Duration.ofMinutes(1),
            true);

    public Sizes {
        if (services < 1_000 || identities < 200 || writes < 1 || circuits < 1 || victims < 1 || faults < 1) {
            throw new IllegalArgumentException("sizes: " + services + " services, " + identities + " identities, "
                    + writes + " writes, " + circuits + " circuits, " + victims + " victims, " + faults
                    + " faults (expected: at least 1000 services, 200 identities and 1 of the others)");
        }
        if (rounds < 1 || bytes < 1 || round.isNegative() || round.isZero() || warmup.isNegative()) {
            throw new IllegalArgumentException("sizes: " + rounds + " rounds of " + GoDuration.text(round) + " or "
                    + bytes + " bytes after " + GoDuration.text(warmup) + " (expected: all above 0)");
        }
    }

    public Duration laterWarmup() {
        return warmup.dividedBy(5);
    }
}
