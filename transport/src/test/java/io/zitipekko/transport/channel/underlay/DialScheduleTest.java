package io.zitipekko.transport.channel.underlay;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The table of protocol/01 section 10. */
class DialScheduleTest {
    private static final long SECOND = 1_000_000_000L;

    @Test
    void doublesUpToAMinute() {
        DialSchedule schedule = new DialSchedule(Duration.ofSeconds(30), Duration.ZERO);
        long[] expected = {2, 4, 8, 16, 32, 60, 60, 60};

        assertThat(schedule.delay(0)).isZero();
        for (long seconds : expected) {
            schedule.failed();
            assertThat(schedule.delay(SECOND)).isEqualTo(Duration.ofSeconds(seconds));
        }
    }

    @Test
    void aShortLivedUnderlayCountsAsAFailure() {
        DialSchedule schedule = new DialSchedule(Duration.ofSeconds(30), Duration.ZERO);

        schedule.lost(0, 29 * SECOND);
        assertThat(schedule.delay(29 * SECOND)).isEqualTo(Duration.ofSeconds(2));
        schedule.lost(0, 30 * SECOND);
        assertThat(schedule.delay(30 * SECOND)).isZero();
    }

    @Test
    void aLastingSuccessResetsTheFailures() {
        DialSchedule schedule = new DialSchedule(Duration.ofSeconds(30), Duration.ZERO);
        schedule.failed();
        schedule.failed();
        schedule.succeeded(SECOND);

        assertThat(schedule.delay(2 * SECOND)).isEqualTo(Duration.ofSeconds(4));
        assertThat(schedule.delay(32 * SECOND)).isZero();
    }

    @Test
    void controlUnderlaysNeverCountAsShortLived() {
        DialSchedule schedule = new DialSchedule(Duration.ZERO, Duration.ofSeconds(1));
        schedule.failed();
        schedule.lost(0, SECOND);

        assertThat(schedule.delay(SECOND)).isZero();
    }

    @Test
    void keepsTheGapBetweenTwoDials() {
        DialSchedule schedule = new DialSchedule(Duration.ZERO, Duration.ofSeconds(1));

        assertThat(schedule.delay(5 * SECOND)).isZero();
        schedule.dialing(5 * SECOND);
        assertThat(schedule.delay(5 * SECOND + SECOND / 4)).isEqualTo(Duration.ofMillis(750));
        assertThat(schedule.delay(7 * SECOND)).isZero();
    }
}
