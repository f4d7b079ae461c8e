package io.zitipekko.sdk.edge;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TurnsTest {
    @Test
    void thousandsOfRequestsWaitForAFreeTurnAndEndWithoutNesting() {
        Turns turns = new Turns(1);
        CompletableFuture<Integer> slow = new CompletableFuture<>();
        turns.take(() -> slow);
        List<CompletableFuture<Integer>> later = IntStream.range(0, 20_000)
                .mapToObj(i ->
                        turns.take(() -> CompletableFuture.completedStage(i)).toCompletableFuture())
                .toList();
        assertThat(later).noneMatch(CompletableFuture::isDone);

        slow.completeExceptionally(new IllegalStateException("no answer"));

        assertThat(later.get(19_999)).isCompletedWithValue(19_999);
    }
}
