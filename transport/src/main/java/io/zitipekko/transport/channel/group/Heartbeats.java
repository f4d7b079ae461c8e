package io.zitipekko.transport.channel.group;

import io.zitipekko.transport.channel.message.ChannelHeaders;
import io.zitipekko.transport.channel.message.Headers;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The heartbeats of one channel (headers 5 and 6, protocol/01 section 9). Tells which heartbeat headers the next
 * outgoing message must carry, and when the peer last answered. When no message is due, the channel sends an empty one
 * for them.
 */
final class Heartbeats {
    private static final Duration MAX_INTERVAL = Duration.ofSeconds(10);
    static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
    private static final Duration MIN_INTERVAL = Duration.ofMillis(250);

    /** A peer in doubt has this many checks to send anything. They are counted, so that a pause of this process takes none of them. */
    static final int CHECKS_IN_DOUBT = 5;

    private static final int NO_DOUBT = -1;

    private final long sendIntervalNanos;
    private final long closeAfterNanos;
    private final AtomicLong nextSend;
    private volatile long lastSend;
    private final AtomicReference<@Nullable Long> unanswered = new AtomicReference<>();
    private volatile long lastResponse;
    private volatile long lastPromptAnswer;
    private final AtomicInteger silentChecks = new AtomicInteger(NO_DOUBT);

    /**
     * @param closeAfter the peer counts as gone after this time without an answer; 0 means never. Three heartbeats fit
     *     into it, so that a short time does not end a healthy channel.
     * @param grace extra time for the first answer
     */
    Heartbeats(Duration closeAfter, Duration grace) {
        this.closeAfterNanos = Math.max(0, closeAfter.toNanos());
        this.sendIntervalNanos =
                closeAfterNanos == 0 ? MAX_INTERVAL.toNanos() : Math.min(MAX_INTERVAL.toNanos(), closeAfterNanos / 3);
        long now = System.nanoTime();
        this.nextSend = new AtomicLong(now);
        this.lastSend = now - sendIntervalNanos;
        this.lastPromptAnswer = now - MIN_INTERVAL.toNanos();
        this.lastResponse = now + grace.toNanos();
    }

    /** Starts the peer's time anew, because a first underlay is up again. */
    void restart(Duration grace) {
        lastResponse = System.nanoTime() + grace.toNanos();
    }

    /** The headers to add to the next outgoing message, or {@code null}. Returned headers count as sent. */
    @Nullable
    Headers takeDue() {
        long now = System.nanoTime();
        long due = nextSend.get();
        boolean beat = now - due >= 0 && nextSend.compareAndSet(due, now + sendIntervalNanos);
        Long answer = unanswered.get() == null ? null : unanswered.getAndSet(null);
        if (!beat && answer == null) {
            return null;
        }
        Headers.Builder headers = Headers.builder();
        if (beat) {
            lastSend = now;
            // Peers only send the value back. The wall clock may be corrected meanwhile.
            headers.uint64(ChannelHeaders.HEARTBEAT, System.nanoTime());
        }
        if (answer != null) {
            headers.uint64(ChannelHeaders.HEARTBEAT_RESPONSE, answer);
        }
        return headers.build();
    }

    /** Makes the next heartbeat due, so that the next message contains it. Has no effect soon after the last one. */
    void hurry() {
        long soon = lastSend + MIN_INTERVAL.toNanos();
        nextSend.updateAndGet(due -> due - soon > 0 ? soon : due);
    }

    /** Asks the peer for a sign of life, unless this channel is never to close for silence. */
    void doubt() {
        if (closeAfterNanos > 0 && silentChecks.compareAndSet(NO_DOUBT, 0)) {
            hurry();
        }
    }

    void endDoubt() {
        if (silentChecks.get() != NO_DOUBT) {
            silentChecks.set(NO_DOUBT);
        }
    }

    /** Counts one check. Returns whether a peer in doubt has used them up. */
    boolean confirmsDoubt() {
        return silentChecks.updateAndGet(checks -> checks == NO_DOUBT ? NO_DOUBT : checks + 1) >= CHECKS_IN_DOUBT;
    }

    /** Whether a heartbeat waits for its answer. True at most a few times a second, so that a flood gets few answers. */
    boolean claimsPromptAnswer() {
        if (unanswered.get() == null || System.nanoTime() - lastPromptAnswer < MIN_INTERVAL.toNanos() / 2) {
            return false;
        }
        lastPromptAnswer = System.nanoTime();
        return true;
    }

    /** Whether {@link #takeDue} would return something. */
    boolean isDue() {
        return unanswered.get() != null || System.nanoTime() - nextSend.get() >= 0;
    }

    /**
     * Reads the heartbeat headers of a received message. Returns the round-trip time if the message answers a
     * heartbeat.
     */
    @Nullable
    Duration received(Headers headers) {
        endDoubt();
        if (headers.has(ChannelHeaders.HEARTBEAT)) {
            OptionalLong sent = headers.uint64(ChannelHeaders.HEARTBEAT);
            if (sent.isPresent()) {
                // Only the newest is kept, so a peer that sends many heartbeats gets one answer.
                unanswered.set(sent.getAsLong());
            }
        }
        if (headers.has(ChannelHeaders.HEARTBEAT_RESPONSE)) {
            OptionalLong echoed = headers.uint64(ChannelHeaders.HEARTBEAT_RESPONSE);
            if (echoed.isPresent()) {
                lastResponse = System.nanoTime();
                return Duration.ofNanos(Math.max(0, System.nanoTime() - echoed.getAsLong()));
            }
        }
        return null;
    }

    boolean isUnresponsive() {
        return closeAfterNanos > 0 && System.nanoTime() - lastResponse > closeAfterNanos;
    }
}
