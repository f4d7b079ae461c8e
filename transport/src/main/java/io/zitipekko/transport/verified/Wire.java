package io.zitipekko.transport.verified;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** A circuit before its stream has started. The ends exchange a few payloads over it. Thread-safe. */
public abstract class Wire {
    private final AtomicInteger signals = new AtomicInteger();
    private volatile @Nullable CompletableFuture<ByteString> waiting;

    /** Sends one payload, whether or not there is room. */
    protected abstract void send(ByteString payload);

    /**
     * The next payload. After null, call {@link #onReadable} when there is one.
     *
     * @throws RuntimeException with the reason if none can follow
     */
    protected abstract @Nullable ByteString poll();

    /** Closes the circuit. The peer still gets what was sent. */
    protected abstract void close(String reason);

    public final void onReadable() {
        if (signals.getAndIncrement() != 0) {
            return;
        }
        do {
            CompletableFuture<ByteString> reader = waiting;
            if (reader != null && !reader.isDone()) {
                try {
                    ByteString next = poll();
                    if (next != null) {
                        reader.complete(next);
                    }
                } catch (RuntimeException ended) {
                    reader.completeExceptionally(VerificationException.circuitClosed(ended));
                }
            }
        } while (signals.decrementAndGet() != 0);
    }

    final CompletionStage<ByteString> receive(Duration timeout) {
        CompletableFuture<ByteString> reader = new CompletableFuture<>();
        waiting = reader;
        onReadable();
        return reader.orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS);
    }
}
