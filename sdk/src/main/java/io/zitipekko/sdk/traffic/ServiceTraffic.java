package io.zitipekko.sdk.traffic;

import io.zitipekko.sdk.Internal;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/**
 * The counters of one service, on one side of its connections. Bytes are the application's, before encryption.
 *
 * @param hosted whether this application is the host. Otherwise it dials
 */
@Internal
public record ServiceTraffic(
        String service,
        boolean hosted,
        LongAdder opened,
        LongAdder failed,
        AtomicLong open,
        LongAdder sent,
        LongAdder received) {
    ServiceTraffic(String service, boolean hosted) {
        this(service, hosted, new LongAdder(), new LongAdder(), new AtomicLong(), new LongAdder(), new LongAdder());
    }

    void onOpen(CompletionStage<?> closed) {
        opened.increment();
        open.incrementAndGet();
        closed.thenRun(open::decrementAndGet);
    }
}
