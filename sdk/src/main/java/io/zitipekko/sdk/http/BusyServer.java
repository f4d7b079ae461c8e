package io.zitipekko.sdk.http;

import io.zitipekko.sdk.Internal;
import io.zitipekko.transport.retry.Backoff;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * Remembers that a server has asked to be left alone. Until that time is over, a call gets the server's last word without
 * being sent. So however many parts of a client retry, and however often, the server notices one. Thread-safe.
 */
@Internal
public final class BusyServer {
    /** A program may be waiting for the call. Those who can wait have longer pauses of their own. */
    static final Backoff.Policy HANDSHAKES = Backoff.Policy.doubling(Duration.ofMillis(500), Duration.ofSeconds(2))
            .with(Backoff.Jitter.SPREAD);

    private static final int MAX_REQUESTS = 256;

    private record Deferred(HttpAnswer answer, long until) {}

    private final LongSupplier nanos;
    private final RandomGenerator random;
    private final Backoff handshakes;

    // Guarded by this.
    private final Map<String, Deferred> deferred = new HashMap<>();
    private Optional<IOException> turnedAway = Optional.empty();
    private long turnedAwayUntil;

    public BusyServer(LongSupplier nanos, RandomGenerator random) {
        this.nanos = nanos;
        this.random = random;
        this.handshakes = new Backoff(HANDSHAKES, random);
    }

    /** Present while no new connection may be opened. */
    public synchronized Optional<IOException> refusal() {
        return turnedAway.filter(_ -> nanos.getAsLong() - turnedAwayUntil < 0);
    }

    /** The server has turned a handshake away. Attempts that were made together count once. */
    public synchronized void turnedAway(IOException failure) {
        if (refusal().isEmpty()) {
            turnedAway = Optional.of(failure);
            turnedAwayUntil = nanos.getAsLong() + handshakes.next().toNanos();
        }
    }

    /** The answer whose {@code Retry-After} has not passed yet. It concerns one kind of request, because others may work. */
    synchronized Optional<HttpAnswer> deferral(String request) {
        long now = nanos.getAsLong();
        deferred.values().removeIf(one -> now - one.until() >= 0);
        return Optional.ofNullable(deferred.get(request)).map(Deferred::answer);
    }

    /** @param request its method and path */
    public synchronized void answered(String request, HttpAnswer answer) {
        if (refusal().isEmpty()) {
            handshakes.reset();
        }
        if (deferred.size() < MAX_REQUESTS) {
            // Clients that were refused together must not return together.
            answer.retryAfter()
                    .map(pause -> (long) (pause.toNanos() * (1 + random.nextDouble() / 2)))
                    .ifPresent(pause -> deferred.put(request, new Deferred(answer, nanos.getAsLong() + pause)));
        }
    }
}
