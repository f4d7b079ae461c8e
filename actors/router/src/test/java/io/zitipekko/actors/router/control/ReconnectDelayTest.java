package io.zitipekko.actors.router.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class ReconnectDelayTest {
    private final ReconnectDelay delay = new ReconnectDelay(() -> 0.5);
    private long now = 1;

    private Duration failing(Duration forSoLong) {
        long end = now + forSoLong.toNanos();
        Duration last = Duration.ZERO;
        while (now < end) {
            last = delay.afterFailure(now);
            now += last.toNanos();
        }
        return last;
    }

    @Test
    void findsARestartedControllerWithinAQuarterOfASecond() {
        delay.opened(now);
        now += Duration.ofHours(1).toNanos();

        assertThat(delay.afterLoss(now)).isEqualTo(Duration.ofMillis(50));
        assertThat(failing(Duration.ofSeconds(5))).isEqualTo(Duration.ofMillis(250));
        assertThat(failing(Duration.ofSeconds(20))).isEqualTo(Duration.ofMillis(250));
    }

    @Test
    void triesAnAbsentControllerLessAndLessOften() {
        assertThat(failing(Duration.ofSeconds(40))).isBetween(Duration.ofMillis(500), Duration.ofSeconds(10));
        assertThat(failing(Duration.ofMinutes(5))).isEqualTo(Duration.ofSeconds(30));
    }

    @Test
    void aControllerThatReturnsAfterHoursHasItsRoutersWithinThreeQuartersOfAMinute() {
        ReconnectDelay slowest = new ReconnectDelay(() -> 0.999);
        for (int failure = 0; failure < 200; failure++) {
            Duration pause = slowest.afterFailure(now);
            assertThat(pause).isLessThanOrEqualTo(Duration.ofSeconds(45));
            now += pause.toNanos();
        }
        assertThat(Duration.ofNanos(now)).isGreaterThan(Duration.ofHours(1).dividedBy(2));
    }

    @Test
    void waitsBeforeRetryingAControllerThatClosesAtOnce() {
        delay.opened(now);
        now += Duration.ofMillis(100).toNanos();

        assertThat(delay.afterLoss(now)).isEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void anOpenedChannelResetsTheDelay() {
        failing(Duration.ofHours(1));
        delay.opened(now);

        assertThat(delay.afterFailure(now)).isEqualTo(Duration.ofMillis(50));
    }

    @Test
    void routersReconnectAtDifferentMoments() {
        assertThat(new ReconnectDelay(() -> 0).afterFailure(now)).isEqualTo(Duration.ofMillis(25));
        assertThat(new ReconnectDelay(() -> 0.999).afterFailure(now)).isGreaterThan(Duration.ofMillis(74));
    }
}
