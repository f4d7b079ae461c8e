package io.zitipekko.actors.controller.event.output;

import io.zitipekko.transport.retry.Backoff;
import java.time.Duration;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * The messages of one webhook, and when each is due. If the receiver is unavailable, all of them wait and keep their
 * order. If it refuses one, only that one waits, so that it cannot hold up the others. Times are monotonic, from any
 * origin. Not thread-safe.
 */
final class WebhookQueue {
    /** A receiver must not be able to switch its webhook off for good by accident. */
    private static final Duration MAX_PAUSE = Duration.ofHours(1);

    /**
     * @param lifetime a message is dropped instead of a retry after this age
     * @param unavailable the pauses of the whole queue
     * @param refused the delays of one message
     */
    record Limits(int messages, long bytes, Duration lifetime, Backoff.Policy unavailable, Backoff.Policy refused) {
        static final Limits DEFAULT = new Limits(
                10_000,
                Math.min(16 << 20, Runtime.getRuntime().maxMemory() / 32),
                Duration.ofDays(1),
                Backoff.Policy.doubling(Duration.ofSeconds(1), Duration.ofMinutes(5))
                        .with(Backoff.Jitter.SHORTEN),
                new Backoff.Policy(Duration.ofSeconds(5), Duration.ofHours(1), 4, Backoff.Jitter.SHORTEN));
    }

    /** Keeps its id in all attempts. */
    static final class Message {
        final String id;
        final byte[] body;
        private final long number;
        private final Duration queuedAt;
        private final Backoff backoff;
        private Duration due;

        private Message(String id, byte[] body, long number, Duration queuedAt, Backoff backoff) {
            this.id = id;
            this.body = body;
            this.number = number;
            this.queuedAt = queuedAt;
            this.due = queuedAt;
            this.backoff = backoff;
        }
    }

    private final Limits limits;
    private final Consumer<String> removed;
    private final Backoff pauses;
    private final NavigableSet<Message> messages =
            new TreeSet<>(Comparator.<Message, Duration>comparing(message -> message.due)
                    .thenComparingLong(message -> message.number));

    private long bytes;
    private long numbers;
    private Duration pausedUntil;

    /** @param removed gets the id of each message that leaves the queue */
    WebhookQueue(Limits limits, Duration now, Consumer<String> removed) {
        this.removed = removed;
        this.limits = limits;
        this.pauses = new Backoff(limits.unavailable());
        this.pausedUntil = now;
    }

    /** Returns false if there is no room. */
    boolean offer(String id, byte[] body, Duration queuedAt) {
        if (messages.size() >= limits.messages() || bytes + body.length > limits.bytes()) {
            return false;
        }
        bytes += body.length;
        return messages.add(new Message(id, body, numbers++, queuedAt, new Backoff(limits.refused())));
    }

    int size() {
        return messages.size();
    }

    /** The time until {@link #first} is due, which may be negative. Empty without messages. */
    Optional<Duration> untilDue(Duration now) {
        return messages.isEmpty()
                ? Optional.empty()
                : Optional.of(later(first().due, pausedUntil).minus(now));
    }

    /** The next one to send. It counts as queued until it is delivered. */
    Message first() {
        return messages.first();
    }

    /** The receiver has taken it, or never will. */
    void remove(Message message) {
        pauses.reset();
        messages.remove(message);
        release(message);
    }

    void refused(Message message, Duration now) {
        pauses.reset();
        messages.remove(message);
        message.due = now.plus(message.backoff.next());
        messages.add(message);
    }

    /** @param retryAfter the pause that the receiver has asked for; zero for none */
    void unavailable(Duration retryAfter, Duration now) {
        Duration asked = retryAfter.compareTo(MAX_PAUSE) > 0 ? MAX_PAUSE : retryAfter;
        pausedUntil = now.plus(later(asked, pauses.next()));
    }

    /** Drops the messages that are past their lifetime, and returns their number. */
    int dropExpired(Duration now) {
        int before = messages.size();
        for (var each = messages.iterator(); each.hasNext(); ) {
            Message message = each.next();
            if (now.minus(message.queuedAt).compareTo(limits.lifetime()) >= 0) {
                each.remove();
                release(message);
            }
        }
        return before - messages.size();
    }

    /** Drops all messages, and returns their number. */
    int clear() {
        int count = messages.size();
        messages.forEach(this::release);
        messages.clear();
        return count;
    }

    private void release(Message message) {
        bytes -= message.body.length;
        removed.accept(message.id);
    }

    private static Duration later(Duration one, Duration other) {
        return one.compareTo(other) > 0 ? one : other;
    }
}
