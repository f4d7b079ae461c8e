package io.zitipekko.command.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.actors.model.ModelException;
import io.zitipekko.management.ManagementException;
import io.zitipekko.node.NodeException;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.transport.retry.Backoff;
import java.io.EOFException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SetupStepsTest {
    private static final RuntimeException NO_LEADER =
            new CommandFailure("no leader", new ModelException(ModelException.Kind.NO_LEADER, "no leader"));
    private static final RuntimeException DUPLICATE = new ManagementException("duplicate name", 400);

    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final SetupSteps steps = new SetupSteps(ended, Backoff.Policy.doubling(Duration.ZERO, Duration.ZERO));

    static Stream<RuntimeException> temporaryFailures() {
        return Stream.of(
                NO_LEADER,
                new NodeException("enrollment refused", new ManagementException("no leader", 503)),
                new ManagementException("late", new SocketTimeoutException()),
                new ManagementException("closed", new EOFException()));
    }

    @ParameterizedTest
    @MethodSource("temporaryFailures")
    void aStepIsRetriedWhileTheControllerIsSlow(RuntimeException failure) {
        assertThat(runAfter(Collections.nCopies(6, failure))).isTrue();
    }

    @Test
    void aConflictWithAnUnconfirmedWriteIsRetried() {
        assertThat(runAfter(List.of(NO_LEADER, DUPLICATE))).isTrue();
    }

    @Test
    void aRefusalEndsTheSetup() {
        assertThatThrownBy(() -> runAfter(List.of(DUPLICATE))).isSameAs(DUPLICATE);
        assertThatThrownBy(() -> runAfter(List.of(NO_LEADER, DUPLICATE, DUPLICATE, DUPLICATE, DUPLICATE)))
                .isSameAs(DUPLICATE);
    }

    @Test
    void theEndOfTheControllerEndsTheRetries() {
        ended.complete(null);

        assertThat(runAfter(List.of(NO_LEADER))).isFalse();
    }

    @Test
    void anInterruptEndsTheRetries() {
        Thread.currentThread().interrupt();

        boolean done = runAfter(List.of(NO_LEADER));

        assertThat(Thread.interrupted()).isTrue();
        assertThat(done).isFalse();
    }

    /** Runs a step that succeeds after these failures. */
    private boolean runAfter(List<RuntimeException> failures) {
        Queue<RuntimeException> left = new ArrayDeque<>(failures);
        boolean done = steps.run("write", () -> {
            if (!left.isEmpty()) {
                throw left.remove();
            }
        });
        assertThat(left).isEmpty();
        return done;
    }
}
