package io.zitipekko.actors.dial;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DialRetryTest {
    /** The time at which a dial is refused that meets {@code reason} from {@code since} on. */
    private static Duration refusedAt(DialRetry reason, Duration since) {
        return reason.delay(since)
                .map(delay -> refusedAt(reason, since.plus(delay)))
                .orElse(since);
    }

    @ParameterizedTest
    @CsvSource({
        "NO_CONTROLLER, 3000",
        "SESSION_NOT_REPLICATED, 2000",
        "CONTROLLER_SYNCING, 5000",
        "ANOTHER_CONTROLLER_MAY_KNOW, 2000",
        "TERMINATOR_NOT_REPLICATED, 500"
    })
    void aDialIsRetriedEvery100MillisecondsUpToTheLimitOfItsReason(DialRetry reason, long limit) {
        assertThat(reason.delay(Duration.ZERO)).contains(Duration.ofMillis(100));
        assertThat(refusedAt(reason, Duration.ZERO)).hasMillis(limit);
    }

    @Test
    void noMixOfReasonsDelaysADialBeyondTheDeadline() {
        for (DialRetry first : DialRetry.values()) {
            for (DialRetry second : DialRetry.values()) {
                assertThat(refusedAt(second, refusedAt(first, Duration.ofMillis(37))))
                        .as("%s, then %s", first, second)
                        .isLessThanOrEqualTo(DialRetry.DEADLINE);
            }
        }
    }

    @Test
    void aDialThatHasWaitedForItsSessionGetsTheRestOfTheTimeForItsTerminator() {
        assertThat(refusedAt(DialRetry.CONTROLLER_SYNCING, Duration.ofMillis(1_950)))
                .isEqualTo(DialRetry.DEADLINE);
    }

    @Test
    void aDialThatIsAlreadyLateIsRefusedAtOnce() {
        assertThat(DialRetry.CONTROLLER_SYNCING.delay(Duration.ofSeconds(10))).isEmpty();
    }
}
