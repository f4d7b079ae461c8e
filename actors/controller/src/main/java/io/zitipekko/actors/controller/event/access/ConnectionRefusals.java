package io.zitipekko.actors.controller.event.access;

import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.transport.address.AddressText;
import io.zitipekko.transport.refusal.RefusalLog;
import io.zitipekko.transport.refusal.RefusalSink;
import io.zitipekko.transport.tls.listener.SharedTlsListener;
import java.time.InstantSource;
import org.slf4j.LoggerFactory;

/**
 * Reports connections that a controller's listener refuses before any protocol starts, as events and as log lines.
 * Limits the number of both.
 */
public final class ConnectionRefusals {
    private ConnectionRefusals() {}

    /** @param listener address of the listener, {@code host:port} */
    public static RefusalSink at(String listener, EventBus events, InstantSource clock) {
        return RefusalLog.to(
                LoggerFactory.getLogger(SharedTlsListener.class),
                (peer, what, reason) -> events.publish(new AccessRefused(
                        clock.instant(),
                        AccessRefused.RequestKind.CONNECTION,
                        "unknown peer",
                        AddressText.of(peer),
                        what + " at " + listener,
                        reason)));
    }
}
