package io.zitipekko.actors.controller.raft.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class ProgressTest {
    private long now;
    private final Progress progress = new Progress("this controller", () -> now);

    private Duration after(int seconds, long index, long leaderIndex) {
        now += Duration.ofSeconds(seconds).toNanos();
        progress.compare(index, leaderIndex, true);
        return progress.behind();
    }

    @Test
    void aMemberThatFollowsABusyLeaderIsNeverFarBehind() {
        for (int second = 1; second < 30; second++) {
            assertThat(after(1, second * 100 - 5, second * 100)).isLessThanOrEqualTo(Duration.ofSeconds(1));
        }
    }

    @Test
    void aMemberThatStandsStillFallsBehindUntilItHasCaughtUp() {
        after(1, 100, 100);
        after(1, 100, 101);

        assertThat(after(12, 100, 500)).isEqualTo(Duration.ofSeconds(12));
        assertThat(after(1, 500, 500)).isZero();
    }

    @Test
    void aMemberThatWasAwayGetsItsTimeToCatchUp() {
        after(1, 100, 100);
        after(1, 100, 101);
        after(60, 100, 900);

        progress.restart();

        assertThat(after(1, 100, 900)).isZero();
        assertThat(after(2, 300, 950)).isEqualTo(Duration.ofSeconds(2));
    }
}
