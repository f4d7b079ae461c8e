package io.zitipekko.transport.websocket;

import io.zitipekko.transport.text.GoDuration;
import java.time.Duration;

/**
 * Times of a listener's websockets.
 *
 * @param handshakeTimeout from the end of the outer TLS handshake to the end of the inner one
 * @param pingInterval time between two pings
 * @param pongTimeout the websocket fails if nothing arrives for this time
 */
public record WebSocketOptions(Duration handshakeTimeout, Duration pingInterval, Duration pongTimeout) {
    public static final WebSocketOptions DEFAULT =
            new WebSocketOptions(Duration.ofSeconds(10), Duration.ofSeconds(54), Duration.ofSeconds(60));

    /** @throws IllegalArgumentException if a ping could not be answered in time */
    public WebSocketOptions {
        if (handshakeTimeout.compareTo(Duration.ZERO) <= 0 || pingInterval.compareTo(Duration.ZERO) <= 0) {
            throw new IllegalArgumentException("websocket timeouts must be greater than 0");
        }
        if (pongTimeout.compareTo(pingInterval) <= 0) {
            throw new IllegalArgumentException("pongTimeout " + GoDuration.text(pongTimeout)
                    + " (expected: more than the pingInterval, " + GoDuration.text(pingInterval) + ")");
        }
    }
}
