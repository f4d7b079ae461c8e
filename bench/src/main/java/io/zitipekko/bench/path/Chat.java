package io.zitipekko.bench.path;

import io.zitipekko.bench.BenchException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Asks and awaits an answer five times a second, from its creation on, and keeps the times. */
final class Chat {
    static final Duration TIMEOUT = Duration.ofSeconds(150);
    private static final long PAUSE_MILLIS = 200;

    interface Exchange {
        void run() throws IOException;
    }

    private record Wait(long asked, long answered) {}

    private final String name;
    private final FutureTask<List<Wait>> waits;
    private volatile boolean over;

    Chat(String name, Exchange exchange) {
        this.name = name;
        waits = new FutureTask<>(() -> chat(exchange));
        Machine.daemon("chat", waits).start();
    }

    private List<Wait> chat(Exchange exchange) throws IOException, InterruptedException {
        List<Wait> all = new ArrayList<>();
        boolean last;
        do {
            Thread.sleep(PAUSE_MILLIS);
            last = over;
            long asked = System.nanoTime();
            exchange.run();
            all.add(new Wait(asked, System.nanoTime()));
        } while (!last);
        return all;
    }

    /**
     * Ends with one more exchange.
     *
     * @param from waiting before this monotonic time does not count
     * @return the waits in seconds
     * @throws BenchException when the connection was lost
     */
    double[] finish(long from) throws InterruptedException {
        over = true;
        try {
            return waits.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS).stream()
                    .filter(wait -> wait.answered() > from)
                    .mapToDouble(wait -> (wait.answered() - Math.max(from, wait.asked())) / 1e9)
                    .toArray();
        } catch (ExecutionException e) {
            throw new BenchException(name + " was lost: " + e.getCause(), e);
        } catch (TimeoutException e) {
            throw new BenchException(name + " has not answered for " + TIMEOUT.toSeconds() + " s", e);
        }
    }

    /** Like {@link #finish}, but returns only the longest wait. */
    double longestPause(long from) throws InterruptedException {
        return Arrays.stream(finish(from)).max().orElseThrow();
    }
}
