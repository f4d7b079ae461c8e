package io.zitipekko.actors.tunneler.intercept;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class QueryQueueTest {
    @Test
    void aFloodLeavesAShortQueueAfterWhichQueriesAreAnsweredAgain() {
        List<Runnable> waiting = new ArrayList<>();
        QueryQueue queue = new QueryQueue(waiting::add);
        AtomicInteger answered = new AtomicInteger();

        for (int i = 0; i < 20_000; i++) {
            queue.offer(answered::incrementAndGet);
        }
        waiting.forEach(Runnable::run);
        assertThat(answered).hasValue(QueryQueue.MAX_WAITING);

        queue.offer(answered::incrementAndGet);
        waiting.getLast().run();
        assertThat(waiting).hasSize(QueryQueue.MAX_WAITING + 1);
    }
}
