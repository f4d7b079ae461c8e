package io.zitipekko.actors.router.forwarder;

import io.zitipekko.transport.xgress.CircuitId;
import io.zitipekko.transport.xgress.XgressAddress;
import java.util.Map;

/** Receives the traffic of the circuits since the last reading (see {@link Forwarder#readTraffic}). */
public interface TrafficReader {
    /**
     * The place where payloads enter or leave this router.
     *
     * @param address the id of a link, or the address of a circuit's end
     */
    record Place(Forward.Kind kind, XgressAddress address) {}

    /**
     * One direction of a circuit had traffic.
     *
     * @param sample size of one of the payloads
     */
    void moved(
            CircuitId circuit, Map<String, String> tags, Place from, Place to, long payloads, long bytes, int sample);

    /** An SDK at this router has reported these bytes of a direct path. */
    void movedDirectly(CircuitId circuit, Map<String, String> tags, boolean initiator, long sent, long received);

    /** A circuit that starts at this router, or has direct bytes here, has ended, and its traffic so far has been passed on. */
    void ended(CircuitId circuit);
}
