package io.zitipekko.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeapTrimmerTest {
    private long heapMib = 24;
    private long neededMib = 24;
    private Duration pause = Duration.ZERO;
    private Duration now = Duration.ZERO;
    private final List<Long> collectedAt = new ArrayList<>();
    private final HeapTrimmer trimmer = new HeapTrimmer(() -> heapMib << 20, this::collect, () -> now.toNanos());

    private void collect() {
        collectedAt.add(now.toSeconds());
        heapMib = neededMib;
        now = now.plus(pause);
    }

    private void run(int seconds, int growthPerSecond) {
        for (int i = 0; i < seconds; i++) {
            now = now.plusSeconds(1);
            heapMib += growthPerSecond;
            trimmer.check();
        }
    }

    @Test
    void anIdleNodeIsNeverPaused() {
        run(10_000, 0);

        assertThat(collectedAt).isEmpty();
    }

    @Test
    void garbageDoesNotGrowTheHeap() {
        run(12, 2);

        assertThat(collectedAt).containsExactly(4L, 8L, 12L);
    }

    @Test
    void aHeapThatStaysLargeIsCollectedMoreAndMoreRarelyUntilItsLoadHasEnded() {
        heapMib = neededMib = 200;
        run(200, 0);
        neededMib = 24;
        run(10_000, 0);

        assertThat(collectedAt).containsExactly(1L, 6L, 26L, 106L, 426L);
        assertThat(heapMib).isEqualTo(24);
    }

    @Test
    void longPausesAreFarApart() {
        pause = Duration.ofSeconds(1);
        run(100, 10);

        assertThat(collectedAt).containsExactly(1L, 52L);
    }
}
