package io.zitipekko.terminal;

import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets the main thread of a command wait: for the result of asynchronous work, or for the signal that stops a node. */
public final class Foreground {
    private static final Logger LOG = LoggerFactory.getLogger(Foreground.class);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(9);
    private static final Duration MAX_WAIT = Duration.ofSeconds(30);

    private Foreground() {}

    /**
     * Waits for a result.
     *
     * @throws CommandFailure when the work failed, with the cause in one line
     */
    public static <T> T await(CompletionStage<T> work) {
        try {
            return work.toCompletableFuture().join();
        } catch (CompletionException e) {
            Throwable cause = Cause.of(e);
            throw new CommandFailure(Explanation.of(cause), cause);
        }
    }

    /** Waits up to 30 s for the stop of a node. A disk that hangs can delay it without end. */
    public static boolean hasStopped(CompletionStage<?> stop) {
        try {
            stop.toCompletableFuture().get(MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        } catch (TimeoutException _) {
            LOG.warn("shutdown timed out after {} s", MAX_WAIT.toSeconds());
            return false;
        } catch (ExecutionException e) {
            LOG.warn("unclean shutdown: {}", Explanation.of(e));
            return false;
        }
    }

    /** Blocks until SIGTERM, SIGINT or an interrupt. Then calls {@code stop} and waits up to 9 s for it. Returns the exit code. */
    public static int untilStopped(Supplier<? extends CompletionStage<?>> stop) {
        return untilStopped(stop, new CompletableFuture<Void>());
    }

    /** As {@link #untilStopped(Supplier)}, but also returns when {@code ended} completes. The exit code is 1 then, because the node failed. */
    public static int untilStopped(Supplier<? extends CompletionStage<?>> stop, CompletionStage<?> ended) {
        CountDownLatch over = new CountDownLatch(1);
        Runnable stopping = () -> {
            try {
                stop.get().toCompletableFuture().get(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            } catch (TimeoutException _) {
                Invocation.err()
                        .println("ziti-pekko: shutdown timed out after " + STOP_TIMEOUT.toSeconds()
                                + " s; exiting anyway");
            } catch (Exception e) {
                Invocation.err().println("ziti-pekko: unclean shutdown: " + Explanation.of(e));
            } finally {
                over.countDown();
            }
        };
        Thread hook = new Thread(stopping, "stop");
        Runtime.getRuntime().addShutdownHook(hook);
        ended.whenComplete((_, _) -> over.countDown());
        try {
            over.await();
        } catch (InterruptedException _) {
            // The process goes on, so the hook would come too late.
            Runtime.getRuntime().removeShutdownHook(hook);
            stopping.run();
            Thread.currentThread().interrupt();
        }
        return ended.toCompletableFuture().isDone() ? 1 : 0;
    }
}
