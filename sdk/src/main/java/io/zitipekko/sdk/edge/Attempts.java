package io.zitipekko.sdk.edge;

import io.zitipekko.transport.dial.SourceAddress;
import io.zitipekko.transport.dial.TcpConnection;
import io.zitipekko.transport.retry.Backoff;
import io.zitipekko.transport.text.ConnectionFailure;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The attempts of a {@link RouterPath} that are under way, and the time for the next one. Those without a TCP connection
 * overlap, because they cost the router nothing. A handshake has the router to itself. Not thread-safe.
 */
final class Attempts {
    private static final long OVERLAP = TimeUnit.MILLISECONDS.toNanos(500);
    /** A router that takes longer than this from the TCP connection to its verdict is busy. */
    private static final long SLOW = TimeUnit.SECONDS.toNanos(2);

    private static final int MAX_COUNT = 4;

    private static final Backoff.Policy UNREACHED =
            new Backoff.Policy(Duration.ofMillis(600), Duration.ofMillis(600), 1, Backoff.Jitter.SHORTEN);
    /** Grows slowly, because a router that has just started refuses certificates until it has the data model. */
    private static final Backoff.Policy REFUSED =
            new Backoff.Policy(Duration.ofMillis(600), Duration.ofSeconds(6), 1.1, Backoff.Jitter.SHORTEN);

    /** One attempt, from its start to the router's verdict on the session. */
    static final class Running {
        final ChannelAttempt attempt;
        private @Nullable TcpConnection tcp;
        private long connectedAt;
        /** Whether the path of its TCP connection was found to be lost. */
        private boolean stranded;

        private Running(ChannelAttempt attempt) {
            this.attempt = attempt;
        }

        Optional<TcpConnection> tcp() {
            return Optional.ofNullable(tcp);
        }

        boolean isSlow(long now) {
            return tcp != null && now - connectedAt > SLOW;
        }

        /** @param failure null if the router has closed the channel without an answer */
        AttemptFailure attemptFailure(@Nullable Throwable failure, long now) {
            if (stranded) {
                return AttemptFailure.UNREACHED;
            }
            if (isSlow(now) || failure != null && ConnectionFailure.of(failure) == ConnectionFailure.BUSY) {
                return AttemptFailure.BUSY;
            }
            return tcp == null ? AttemptFailure.UNREACHED : AttemptFailure.REFUSED;
        }

        /** Whether it has a TCP connection whose path is not known to be lost. */
        private boolean isInHandshake(long now) {
            stranded = tcp != null && isSlow(now) && isStranded(tcp);
            return tcp != null && !stranded;
        }

        private static boolean isStranded(TcpConnection tcp) {
            InetSocketAddress router = tcp.remote();
            return tcp.keepalive()
                            .contact()
                            .filter(peer -> peer.unanswered() > 1)
                            .isPresent()
                    || !router.getAddress().isLoopbackAddress()
                            && !tcp.local().getAddress().equals(SourceAddress.toward(router));
        }
    }

    /** The oldest first. */
    private final List<Running> running = new ArrayList<>();
    /** Each urgency has its own pauses, because it may change during one. */
    private final Map<Urgency, Backoff> pauses = new EnumMap<>(Urgency.class);

    private final Map<Urgency, Long> notBefore = new EnumMap<>(Urgency.class);
    private AttemptFailure last = AttemptFailure.UNREACHED;
    private long startedAt;

    Attempts(RandomGenerator random) {
        for (Urgency urgency : Urgency.values()) {
            pauses.put(urgency, new Backoff(UNREACHED, random));
        }
    }

    boolean isEmpty() {
        return running.isEmpty();
    }

    boolean contains(Running attempt) {
        return running.contains(attempt);
    }

    boolean isOldest(Running attempt) {
        return running.indexOf(attempt) == 0;
    }

    /** Whether the last attempt has found the router busy. */
    boolean wereTurnedAway() {
        return last == AttemptFailure.BUSY;
    }

    /** Whether the router's machine takes TCP connections. */
    boolean reachRouter() {
        return last != AttemptFailure.UNREACHED || running.stream().anyMatch(each -> each.tcp != null);
    }

    /**
     * The time until the next attempt is due: not positive if it is, and {@link Long#MAX_VALUE} if those under way must end first.
     *
     * @param overlap whether attempts without a TCP connection may overlap
     */
    long nanosUntilNext(Urgency urgency, boolean overlap, long now) {
        if (running.isEmpty()) {
            return notBefore.getOrDefault(urgency, now) - now;
        }
        if (!overlap || running.stream().anyMatch(each -> each.isInHandshake(now))) {
            return Long.MAX_VALUE;
        }
        // A router whose queue of connections is full drops further ones.
        return startedAt + (wereTurnedAway() ? SLOW : OVERLAP) - now;
    }

    Running add(ChannelAttempt attempt, long now) {
        if (running.size() == MAX_COUNT) {
            // The oldest one keeps all of its time, for a very slow line.
            running.remove(1).attempt.cancel();
        }
        Running added = new Running(attempt);
        running.add(added);
        startedAt = now;
        return added;
    }

    /** Cancels the others that have no TCP connection. */
    void connected(Running winner, TcpConnection tcp, long now) {
        if (winner.tcp != null) {
            return;
        }
        winner.tcp = tcp;
        winner.connectedAt = now;
        if (running.contains(winner)) {
            List<Running> slower =
                    running.stream().filter(other -> other.tcp == null).toList();
            running.removeAll(slower);
            slower.forEach(other -> other.attempt.cancel());
        }
    }

    void remove(Running ended) {
        running.remove(ended);
    }

    /** Begins a pause. */
    void failed(AttemptFailure attemptFailure, long now) {
        last = attemptFailure;
        pauses.forEach((urgency, pause) -> {
            Backoff.Policy policy = switch (attemptFailure) {
                case UNREACHED -> UNREACHED;
                case REFUSED -> REFUSED;
                case BUSY -> urgency.whenBusy();
            };
            notBefore.put(urgency, now + pause.next(policy).toNanos());
        });
    }

    /** The router answers, so the next attempt is due at once. */
    void forgetFailures() {
        last = AttemptFailure.UNREACHED;
        notBefore.clear();
        pauses.values().forEach(Backoff::reset);
    }

    void cancel() {
        running.forEach(each -> each.attempt.cancel());
        running.clear();
    }
}
