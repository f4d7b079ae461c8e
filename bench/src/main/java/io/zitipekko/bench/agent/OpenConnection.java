package io.zitipekko.bench.agent;

import io.zitipekko.bench.circuit.CircuitTask;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.dial.DialOptions;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.stream.BoundedSourceQueue;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** An idle connection to a host that echoes. Not thread-safe. */
final class OpenConnection {
    private static final int MAX_UNSENT = 1_024;

    private final Semaphore echoed = new Semaphore(0);
    private final BoundedSourceQueue<ByteString> sent;
    private final CompletableFuture<Long> closedAt;
    private int unanswered;

    OpenConnection(ActorSystem<?> system, ZitiContext ziti, String service) {
        var run = Source.<ByteString>queue(MAX_UNSENT)
                .via(ziti.outgoingConnection(service, DialOptions.DEFAULTS.withAppData(CircuitTask.ECHO.appData())))
                .toMat(Sink.foreach(bytes -> echoed.release(bytes.size())), Keep.both())
                .run(system);
        this.sent = run.first();
        this.closedAt = run.second().handle((_, _) -> System.nanoTime()).toCompletableFuture();
    }

    /** Whether a byte comes back in time, after all that were sent before it. */
    boolean echoes(Duration patience) throws InterruptedException {
        if (closedAt.isDone() || !sent.offer(ByteString.fromString("x")).isEnqueued()) {
            return false;
        }
        unanswered++;
        if (echoed.tryAcquire(unanswered, patience.toMillis(), TimeUnit.MILLISECONDS)) {
            unanswered = 0;
        }
        return unanswered == 0;
    }

    /** By the machine's monotonic clock, which all its processes share. */
    CompletableFuture<Long> closedAt() {
        return closedAt;
    }
}
