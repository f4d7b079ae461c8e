package io.zitipekko.transport.retry;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.transport.retry.Backoff.Jitter;
import io.zitipekko.transport.retry.Backoff.Policy;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BackoffTest {
    private static final Policy POLICY = Policy.doubling(Duration.ofSeconds(1), Duration.ofSeconds(5));

    private static List<Long> millis(Backoff backoff, int failures) {
        return Stream.generate(backoff::next)
                .limit(failures)
                .map(Duration::toMillis)
                .toList();
    }

    /** The random bits 0 give the lowest number, and -1 the highest. */
    @ParameterizedTest
    @CsvSource({
        "NONE, -1, 1000, 2000, 4000, 5000",
        "SHORTEN, 0, 500, 1000, 2000, 2500",
        "SHORTEN, -1, 1000, 2000, 4000, 5000",
        "SPREAD, 0, 500, 1000, 2000, 2500",
        "SPREAD, -1, 1500, 3000, 6000, 7500",
        "FACTOR, 0, 1000, 1500, 2250, 3375",
        "FACTOR, -1, 1000, 2500, 5000, 5000"
    })
    void growsUpToTheMaximumWithinItsJitter(Jitter jitter, long bits, long a, long b, long c, long d) {
        assertThat(millis(new Backoff(POLICY.with(jitter), () -> bits), 4)).containsExactly(a, b, c, d);
    }

    @Test
    void aResetStartsAgainAtTheMinimum() {
        Backoff backoff = new Backoff(POLICY);
        assertThat(millis(backoff, 2_000)).endsWith(5_000L);
        assertThat(backoff.failures()).isEqualTo(2_000);

        backoff.reset();

        assertThat(backoff.failures()).isZero();
        assertThat(backoff.next()).isEqualTo(POLICY.min());
    }

    @Test
    void anotherPolicyContinuesFromTheLastDelay() {
        Backoff backoff = new Backoff(POLICY);
        millis(backoff, 10);

        assertThat(backoff.next(Policy.doubling(POLICY.min(), ChronoUnit.FOREVER.getDuration())))
                .isEqualTo(Duration.ofSeconds(10));
    }
}
