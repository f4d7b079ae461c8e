package io.zitipekko.actors.tunneler.intercept;

import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;

/**
 * Takes DNS queries off the stream of all intercepted datagrams. Otherwise a flood would wait in the kernel's buffer, and delay every
 * datagram behind it for seconds. Thread-safe.
 */
final class QueryQueue {
    static final int MAX_WAITING = 1024;

    private final Semaphore places = new Semaphore(MAX_WAITING);
    private final Executor executor;

    QueryQueue(Executor executor) {
        this.executor = executor;
    }

    /** Drops the query if too many wait. Its client asks again. */
    void offer(Runnable answer) {
        if (places.tryAcquire()) {
            executor.execute(() -> {
                places.release();
                answer.run();
            });
        }
    }
}
