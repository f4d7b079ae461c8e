package io.zitipekko.transport.verified;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ReplayWindowTest {
    private final ReplayWindow window = new ReplayWindow();

    @Test
    void eachNumberIsTakenOnceInAnyOrder() {
        Random random = new Random(1);
        Set<Long> taken = new HashSet<>();
        for (long front = ReplayWindow.SIZE; front < 10 * ReplayWindow.SIZE; front++) {
            long number = front - random.nextInt(ReplayWindow.SIZE);

            assertThat(window.take(number)).as("number %d", number).isEqualTo(taken.add(number));
        }
    }

    @Test
    void aReleasedNumberIsTakenAgainUnlessItIsTooOld() {
        window.take(1);
        window.release(1);
        assertThat(window.take(1)).isTrue();

        window.take(1 + ReplayWindow.SIZE);
        window.release(1);

        assertThat(window.take(1)).isFalse();
        assertThat(window.take(1 + ReplayWindow.SIZE)).isFalse();
    }

    @Test
    void aNumberIsTooOldOnceItHasLeftTheWindow() {
        assertThat(window.take(0)).isFalse();
        window.take(10 + ReplayWindow.SIZE);

        assertThat(window.take(9)).isFalse();
        assertThat(window.take(11)).isTrue();
    }

    @Test
    void theOldestNumberInTheWindowStaysTakenAlsoAfterAMillionDials() {
        window.take(1_000_001);
        window.take(1_000_000 + ReplayWindow.SIZE);

        assertThat(window.take(1_000_001)).isFalse();
    }
}
