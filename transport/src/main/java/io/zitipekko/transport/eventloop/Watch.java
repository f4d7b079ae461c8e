package io.zitipekko.transport.eventloop;

import java.io.IOException;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.SelectionKey;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntConsumer;
import org.apache.pekko.Done;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A channel at its selector. Thread-safe. */
public final class Watch {
    private static final Logger LOG = LoggerFactory.getLogger(Watch.class);
    private static final int ALL =
            SelectionKey.OP_READ | SelectionKey.OP_WRITE | SelectionKey.OP_CONNECT | SelectionKey.OP_ACCEPT;

    private final SelectorLoop loop;
    private final SelectionKey key;
    private volatile IntConsumer listener = _ -> {};

    Watch(SelectorLoop loop, SelectionKey key) {
        this.loop = loop;
        this.key = key;
    }

    /**
     * @param listener gets the operations of {@link SelectionKey} that are ready. It runs on the selector's thread, so it
     *     must not block. If the selector ends, it gets all of them, and finds the channel closed
     */
    public void tell(IntConsumer listener) {
        this.listener = listener;
    }

    /** Tells the listener once when this operation is ready. */
    public void await(int operation) {
        try {
            if ((key.interestOpsOr(operation) & operation) == 0) {
                loop.wake();
            }
        } catch (CancelledKeyException closed) {
            // Whoever closed the channel has told its owner.
        }
    }

    /** Whoever uses the channel's descriptor holds this lock. */
    public synchronized void close() {
        try {
            key.channel().close();
        } catch (IOException e) {
            LOG.debug("a socket did not close cleanly", e);
        }
        loop.wake();
    }

    /** Closes the channel. Completes, on the selector's thread, when its address is free. */
    public CompletionStage<Done> release() {
        CompletableFuture<Done> free = new CompletableFuture<>();
        close();
        loop.afterSelection(() -> free.complete(Done.done()));
        return free;
    }

    void onReady() {
        int ready;
        try {
            ready = key.readyOps();
            // If the listener awaits them again before the next selection, the kernel hears of neither change.
            key.interestOpsAnd(~ready);
        } catch (CancelledKeyException closed) {
            return;
        }
        listener.accept(ready);
    }

    void abandon() {
        close();
        listener.accept(ALL);
    }
}
