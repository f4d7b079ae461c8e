package io.zitipekko.junit;

import io.zitipekko.sdk.ZitiException;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** Two bounded queues, one for each direction. An end reads what has arrived before it learns that the connection has ended. Thread-safe. */
final class MemoryConnection {
    /** A writer waits while this many bytes are unread. */
    private static final int MAX_UNREAD = 256 << 10;

    final End dialer = new End();
    final End host = new End();

    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    // Guarded by this, like the fields of the ends.
    private boolean over;
    private @Nullable ZitiException failure;

    /** What an end has read. */
    sealed interface Arrival {
        record Data(ByteString bytes) implements Arrival {}

        /** The peer sends no more, but may still read. */
        record Finished() implements Arrival {}

        record Closed(@Nullable ZitiException failure) implements Arrival {}
    }

    final class End {
        private final ArrayDeque<Arrival> unread = new ArrayDeque<>();
        private long unreadBytes;
        private boolean discarding;
        private volatile Runnable watcher = () -> {};

        private End peer() {
            return this == dialer ? host : dialer;
        }

        /** Calls this function after each change at the peer. */
        void watch(Runnable changed) {
            watcher = changed;
        }

        boolean hasRoom() {
            synchronized (MemoryConnection.this) {
                return !over && peer().unreadBytes < MAX_UNREAD;
            }
        }

        void send(Arrival arrival) {
            synchronized (MemoryConnection.this) {
                End peer = peer();
                if (over || (peer.discarding && arrival instanceof Arrival.Data)) {
                    return;
                }
                peer.unread.add(arrival);
                peer.unreadBytes += size(arrival);
            }
            peer().watcher.run();
        }

        /** Null if nothing has arrived. */
        @Nullable
        Arrival poll() {
            Arrival next;
            synchronized (MemoryConnection.this) {
                next = unread.poll();
                if (next == null) {
                    return over ? new Arrival.Closed(failure) : null;
                }
                unreadBytes -= size(next);
            }
            peer().watcher.run();
            return next;
        }

        /** Drops the peer's data from now on. */
        void discard() {
            synchronized (MemoryConnection.this) {
                discarding = true;
                unread.clear();
                unreadBytes = 0;
            }
            peer().watcher.run();
        }

        void close(@Nullable ZitiException reason) {
            MemoryConnection.this.close(reason);
        }
    }

    private static int size(Arrival arrival) {
        return arrival instanceof Arrival.Data(ByteString bytes) ? bytes.size() : 0;
    }

    /** Only the first call counts. */
    void close(@Nullable ZitiException reason) {
        synchronized (this) {
            if (over) {
                return;
            }
            over = true;
            failure = reason;
        }
        closed.complete(null);
        dialer.watcher.run();
        host.watcher.run();
    }

    CompletionStage<Void> whenClosed() {
        return closed;
    }
}
