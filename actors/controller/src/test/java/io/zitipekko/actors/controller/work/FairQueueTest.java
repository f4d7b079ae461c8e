package io.zitipekko.actors.controller.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class FairQueueTest {
    private final List<String> started = new ArrayList<>();
    private final CompletableFuture<String> first = new CompletableFuture<>();

    /** Its one place is taken until {@link #first} completes. */
    private FairQueue<Character> busy(int waiting, Duration patience) {
        FairQueue<Character> queue = new FairQueue<>(new FairQueue.Limits(1, waiting, patience), "work", Runnable::run);
        queue.run('x', () -> first);
        return queue;
    }

    /** The first letter of a task is its caller. */
    private List<CompletableFuture<Boolean>> run(FairQueue<Character> queue, String... tasks) {
        return Stream.of(tasks)
                .map(task -> queue.run(task.charAt(0), () -> CompletableFuture.completedStage(started.add(task)))
                        .toCompletableFuture())
                .toList();
    }

    @Test
    void callersTakeTurns() {
        run(busy(10, Duration.ofHours(1)), "a1", "a2", "a3", "b1", "c1", "b2");
        assertThat(started).isEmpty();

        first.complete("");

        assertThat(started).containsExactly("a1", "b1", "c1", "a2", "b2", "a3");
    }

    @Test
    void aFullQueueRefusesTheNewestTaskOfTheBusiestCaller() {
        List<CompletableFuture<Boolean>> results =
                run(busy(3, Duration.ofHours(1)), "a1", "a2", "a3", "b1", "c1", "d1");

        assertThat(results)
                .map(CompletableFuture::isCompletedExceptionally)
                .containsExactly(false, true, true, false, false, true);
        first.complete("");
        assertThat(started).containsExactly("a1", "b1", "c1");
    }

    @Test
    void aTaskThatWaitsTooLongNeverStartsAndTakesNoPlace() {
        FairQueue<Character> queue = busy(1, Duration.ZERO);

        assertThatThrownBy(run(queue, "a1").get(0)::join).hasCauseInstanceOf(BoundedWork.Overloaded.class);
        first.complete("");
        run(queue, "a2");

        assertThat(started).containsExactly("a2");
    }

    @Test
    void aTaskThatFailsOrThrowsFreesItsPlace() {
        FairQueue<Character> queue = busy(10, Duration.ofHours(1));
        queue.run('a', () -> {
            throw new IllegalStateException("broken");
        });
        run(queue, "b1");

        first.completeExceptionally(new IllegalStateException("failed"));

        assertThat(started).containsExactly("b1");
    }
}
