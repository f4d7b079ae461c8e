package io.zitipekko.actors.controller.raft.artery;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class RequestLimitsTest {
    private static final Duration USUAL = Duration.ofSeconds(3);
    private static final int LARGE = 4 << 20;

    private final RequestLimits limits = new RequestLimits(USUAL);

    @Test
    void aLargeRequestOverASlowLineGetsMoreTimeUntilItArrives() {
        assertThat(limits.of("n2", LARGE)).isEqualTo(USUAL);

        limits.exceeded("n2", LARGE, USUAL);
        assertThat(limits.of("n2", LARGE)).isEqualTo(Duration.ofSeconds(6));
        assertThat(limits.of("n2", 1000)).as("a beat").isEqualTo(USUAL);
        assertThat(limits.of("n3", LARGE)).as("another member").isEqualTo(USUAL);
        for (int i = 0; i < 10; i++) {
            limits.exceeded("n2", LARGE, limits.of("n2", LARGE));
        }
        assertThat(limits.of("n2", LARGE)).isEqualTo(Duration.ofSeconds(3 + 64));

        limits.answered("n2", LARGE, Duration.ofSeconds(40));
        assertThat(limits.of("n2", LARGE)).isGreaterThan(USUAL);
        limits.answered("n2", LARGE, Duration.ofSeconds(1));
        assertThat(limits.of("n2", LARGE)).isEqualTo(USUAL);
    }
}
