package io.zitipekko.actors.controller.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RestartDecisionTest {
    private final AtomicLong now = new AtomicLong();
    private final RestartDecision start = new RestartDecision(now::get);

    private void pass(int seconds) {
        now.addAndGet(Duration.ofSeconds(seconds).toNanos());
    }

    @Test
    void startsAnewWhenALeaderGoesOnWithoutThisController() {
        pass(3);
        OptionalLong early = OptionalLong.of(now.get());
        pass(60);
        assertThat(start.reason(early, true, 0))
                .as("the leader needed this controller, and has stopped")
                .isEmpty();

        assertThat(start.reason(OptionalLong.of(now.get()), false, 2))
                .contains("the rest of the cluster is making progress without it");
    }

    @Test
    void startsAnewOneAfterTheOtherWhenTheDiskHasSpaceAgain() {
        start.lacksSpace();
        assertThat(start.reason(OptionalLong.empty(), false, 0)).isEmpty();
        assertThat(start.reason(OptionalLong.empty(), true, 1)).isEmpty();
        pass(29);
        assertThat(start.reason(OptionalLong.empty(), true, 1)).isEmpty();
        pass(1);
        assertThat(start.reason(OptionalLong.empty(), true, 1)).contains("its disk has free space again");
    }

    @Test
    void aBrokenDiskWithSpaceIsNoReason() {
        pass(3_600);
        assertThat(start.reason(OptionalLong.empty(), true, 0)).isEmpty();
    }
}
