package io.zitipekko.transport.xgress;

import io.zitipekko.transport.text.GoDuration;
import java.time.Duration;

/**
 * Settings of a circuit's end (protocol/04 section 3.1). Sizes are bytes of payload bodies.
 *
 * @param windowStart first send window. It is smaller than OpenZiti's, so that a first burst fits into the queues on
 *     its way
 * @param windowMin smallest send window
 * @param windowMax largest send window
 * @param peerBuffer assumed size of the peer's buffer. More bytes may be in flight only while the peer passes on all
 *     data at once and no payload was lost
 * @param receiveBuffer stored bytes above which new payloads are refused
 * @param retransmitStart retransmission time before the first measurement. It is longer than OpenZiti's, because
 *     circuits that start together wait for each other, and a payload that only waits should not be sent again (RFC
 *     6298 section 2.1)
 * @param retransmitMin shortest retransmission time
 * @param retransmitMax longest retransmission time
 * @param ackDelay longest time that an acknowledgement waits for others to join it
 * @param maxCloseWait longest time that a closing end waits for the peer to acknowledge the remaining data
 * @param circuitStartTimeout longest time that the terminating end waits for the initiator's first payload
 * @param keepsUntaken whether received data of an ended circuit stays until the local side takes it; otherwise it is
 *     dropped when the local side has taken nothing for ten times {@code maxCloseWait}
 */
public record XgressOptions(
        int windowStart,
        int windowMin,
        int windowMax,
        int peerBuffer,
        int receiveBuffer,
        Duration retransmitStart,
        Duration retransmitMin,
        Duration retransmitMax,
        Duration ackDelay,
        Duration maxCloseWait,
        Duration circuitStartTimeout,
        boolean keepsUntaken) {
    public static final XgressOptions DEFAULTS = new XgressOptions(
            256 << 10,
            16 << 10,
            8 << 20,
            4 << 20,
            4 << 20,
            Duration.ofSeconds(1),
            Duration.ofMillis(50),
            Duration.ofSeconds(10),
            Duration.ofMillis(1),
            Duration.ofSeconds(30),
            Duration.ofMinutes(3),
            false);

    /**
     * Settings for an end inside an application. Only the application's stream refers to the received data, so the data
     * may wait until the stream takes it.
     */
    public static final XgressOptions SDK = new XgressOptions(
            DEFAULTS.windowStart,
            DEFAULTS.windowMin,
            DEFAULTS.windowMax,
            DEFAULTS.peerBuffer,
            DEFAULTS.receiveBuffer,
            DEFAULTS.retransmitStart,
            DEFAULTS.retransmitMin,
            DEFAULTS.retransmitMax,
            DEFAULTS.ackDelay,
            DEFAULTS.maxCloseWait,
            DEFAULTS.circuitStartTimeout,
            true);

    public XgressOptions {
        if (windowMin < 1 || windowMin > windowStart || windowStart > windowMax) {
            throw new IllegalArgumentException("send window " + windowMin + "/" + windowStart + "/" + windowMax
                    + " (expected: 1 <= min <= start <= max)");
        }
        if (peerBuffer < 1 || peerBuffer > windowMax) {
            throw new IllegalArgumentException(
                    "peer's buffer: " + peerBuffer + " (expected: 1 to the largest window, " + windowMax + ")");
        }
        if (receiveBuffer < 1) {
            throw new IllegalArgumentException("receive buffer: " + receiveBuffer + " (expected: >= 1)");
        }
        if (retransmitMin.isNegative() || retransmitMin.isZero() || retransmitMax.compareTo(retransmitMin) < 0) {
            throw new IllegalArgumentException("retransmission time " + GoDuration.text(retransmitMin) + " to "
                    + GoDuration.text(retransmitMax) + " (expected: 0 < min <= max)");
        }
    }
}
