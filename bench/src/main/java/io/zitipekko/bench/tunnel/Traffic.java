package io.zitipekko.bench.tunnel;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.bench.BenchException;
import io.zitipekko.bench.Sizes;
import io.zitipekko.bench.process.Agent;
import io.zitipekko.bench.report.Figure;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.thread.Background;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Fixed amounts of work through two tunnelers, so that a faster network gets no more of it than a slower one. */
public record Traffic(Sizes sizes, Servers servers, Route route) {
    private static final int TRIP_BYTES = 64;
    /** With fewer, a router's CPU time would be lost in the kernel's ticks of 10 ms. */
    private static final long MIN_BYTES = 8_000_000;

    private static final int TIMEOUT_SECONDS = 120;

    /** Does each kind of work once. */
    public void round() {
        dials();
        bulk();
        roundTrips();
    }

    /** Dials, several at once. Returns their number. */
    public int dials() {
        int count = Math.max(1, sizes.writes() / 2);
        Echo.each(count, _ -> dial());
        return count;
    }

    /** Dials one at a time. Returns the dials per second. */
    public double dialFor(Duration time) {
        long began = System.nanoTime();
        int count = 0;
        do {
            dial();
            count++;
        } while (System.nanoTime() - began < time.toNanos());
        return count * 1e9 / (System.nanoTime() - began);
    }

    /** A tunneler accepts a connection before it has dialed, so only an answer proves the circuit. */
    private void dial() {
        Echo.close(Echo.connect(route.echo().getHostString(), route.echo().getPort()));
    }

    /**
     * Opens circuits, several at once, and runs {@code meanwhile} when all are open. Each must still work afterwards.
     *
     * @return the circuits opened per second
     */
    public double hold(int count, Runnable meanwhile) {
        Queue<Socket> open = new ConcurrentLinkedQueue<>();
        try {
            long began = System.nanoTime();
            Echo.each(
                    count,
                    _ -> open.add(Echo.connect(
                            route.echo().getHostString(), route.echo().getPort())));
            double rate = count * 1e9 / (System.nanoTime() - began);
            meanwhile.run();
            for (Socket socket : open) {
                Echo.exchange(socket);
            }
            return rate;
        } catch (IOException e) {
            throw new BenchException("one of " + count + " open circuits was lost: " + e, e);
        } finally {
            open.forEach(Echo::close);
        }
    }

    /** What {@link #bulk} sends. */
    public double megabytes() {
        return bytes() / 1e6;
    }

    private long bytes() {
        return Math.max(MIN_BYTES, sizes.bytes() / 4);
    }

    /** Sends to the server over one circuit, until it confirms the last byte. Returns MB/s. */
    public double bulk() {
        return megabytes()
                / call("floor-bulk", Agent.arguments().put("bytes", bytes()))
                        .path("seconds")
                        .asDouble();
    }

    /** Round trips over one circuit. Returns their median in milliseconds. */
    public double roundTrips() {
        JsonNode trips =
                call("floor-trips", Agent.arguments().put("bytes", TRIP_BYTES).put("count", sizes.writes()));
        return Figure.quantile(Agent.millis(trips), 0.5);
    }

    private JsonNode call(String task, ObjectNode arguments) {
        arguments
                .put("host", route.requests().getHostString())
                .put("port", route.requests().getPort());
        try {
            // The task's sockets have no timeout, and a circuit may stall.
            return CompletableFuture.supplyAsync(() -> servers.agent.call(task, arguments), Background.THREADS)
                    .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .join();
        } catch (CompletionException e) {
            throw new BenchException(
                    "a transfer through '" + route.name() + "' failed: "
                            + (e.getCause() instanceof TimeoutException
                                    ? "it did not end in " + TIMEOUT_SECONDS + " s"
                                    : Explanation.of(Cause.of(e))),
                    e);
        }
    }
}
