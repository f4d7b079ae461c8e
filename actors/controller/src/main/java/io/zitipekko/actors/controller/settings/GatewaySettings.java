package io.zitipekko.actors.controller.settings;

import io.zitipekko.actors.model.type.web.WebDomain;
import java.time.Duration;

/**
 * The settings of a controller's web gateway.
 *
 * @param maxConnections of browsers that are logged in
 * @param maxPeople who have such a connection at the same time
 * @param idleTimeout ends a request or a WebSocket on which neither side sends anything
 * @param httpPort leads {@code http://} links to HTTPS; 0 for none
 */
public record GatewaySettings(
        WebDomain domain, int maxConnections, int maxPeople, Duration idleTimeout, int httpPort, boolean http2) {
    private static final int HEAP_OF_CONNECTION = 128 << 10;
    private static final int HEAP_OF_PERSON = 512 << 10;
    private static final int MIN_STRANGERS = 64;
    private static final int HTTP_PORT = 80;
    private static final int MAX_COUNT = 10_000;

    /** Connections that have shown no session yet. */
    public int maxStrangers() {
        return Math.max(maxConnections / 2, MIN_STRANGERS);
    }

    /** With the limits that leave the controller most of this JVM's heap. */
    public static GatewaySettings of(WebDomain domain) {
        long heap = Runtime.getRuntime().maxMemory();
        return new GatewaySettings(
                domain,
                (int) Math.min(MAX_COUNT, heap / HEAP_OF_CONNECTION),
                (int) Math.min(MAX_COUNT, heap / HEAP_OF_PERSON),
                Duration.ofHours(1),
                domain.port() == PublicName.HTTPS_PORT ? HTTP_PORT : 0,
                true);
    }
}
