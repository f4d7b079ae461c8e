package io.zitipekko.actors.controller.event.fabric;

import io.zitipekko.actors.controller.event.Event;
import io.zitipekko.actors.controller.status.CircuitSockets;
import io.zitipekko.actors.controller.status.LinkId;
import io.zitipekko.actors.model.id.RouterId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * A circuit was opened, rerouted or closed, or could not be opened. {@code eventType}: {@code created},
 * {@code pathUpdated}, {@code deleted}, {@code failed}.
 *
 * @param serviceId as requested; may have the form {@code instance@service}
 * @param terminatorId null when none was chosen
 * @param failureCause OpenZiti's text for the cause; only for {@code failed}
 * @param failureText the words of the host or router that refused, as one short line; may be empty
 * @param creationTime time that the creation took; only for {@code created} and {@code failed}
 * @param route null if none was chosen
 * @param triedAgain whether another attempt follows this failed one; the dial may still succeed
 * @param appData what the client has sent with its dial; only for {@code created} and {@code failed}
 */
public record CircuitEvent(
        Instant at,
        String eventType,
        String circuitId,
        String clientId,
        String serviceId,
        @Nullable String terminatorId,
        List<RouterId> nodes,
        List<LinkId> links,
        @Nullable String failureCause,
        @Nullable Duration creationTime,
        Map<String, String> tags,
        @Nullable Route route,
        boolean triedAgain,
        String failureText,
        ByteString appData)
        implements Event {
    /** Without app data. */
    public CircuitEvent(
            Instant at,
            String eventType,
            String circuitId,
            String clientId,
            String serviceId,
            @Nullable String terminatorId,
            List<RouterId> nodes,
            List<LinkId> links,
            @Nullable String failureCause,
            @Nullable Duration creationTime,
            Map<String, String> tags,
            @Nullable Route route,
            boolean triedAgain,
            String failureText) {
        this(
                at,
                eventType,
                circuitId,
                clientId,
                serviceId,
                terminatorId,
                nodes,
                links,
                failureCause,
                creationTime,
                tags,
                route,
                triedAgain,
                failureText,
                ByteString.emptyByteString());
    }

    /** Without a failure's text. */
    public CircuitEvent(
            Instant at,
            String eventType,
            String circuitId,
            String clientId,
            String serviceId,
            @Nullable String terminatorId,
            List<RouterId> nodes,
            List<LinkId> links,
            @Nullable String failureCause,
            @Nullable Duration creationTime,
            Map<String, String> tags,
            @Nullable Route route,
            boolean triedAgain) {
        this(
                at,
                eventType,
                circuitId,
                clientId,
                serviceId,
                terminatorId,
                nodes,
                links,
                failureCause,
                creationTime,
                tags,
                route,
                triedAgain,
                "");
    }

    /**
     * The ends of the path.
     *
     * @param ingressId address of the client's end in the fabric
     * @param egressId address of the host's end in the fabric
     * @param cost cost of the terminator and the path when they were chosen; null for {@code pathUpdated} and
     *     {@code deleted}
     * @param duration age of the circuit; only for {@code pathUpdated} and {@code deleted}
     * @param endedAgo for {@code deleted}, the time between the circuit's end and the event; null if nobody has seen when it ended
     */
    public record Route(
            String ingressId,
            String egressId,
            CircuitSockets sockets,
            @Nullable Long cost,
            @Nullable Duration duration,
            @Nullable Duration endedAgo) {
        /** Of an event that comes on time. */
        public Route(
                String ingressId,
                String egressId,
                CircuitSockets sockets,
                @Nullable Long cost,
                @Nullable Duration duration) {
            this(ingressId, egressId, sockets, cost, duration, Duration.ZERO);
        }
    }

    @Override
    public String namespace() {
        return "circuit";
    }

    public CircuitEvent withAppData(byte[] sent) {
        return new CircuitEvent(
                at,
                eventType,
                circuitId,
                clientId,
                serviceId,
                terminatorId,
                nodes,
                links,
                failureCause,
                creationTime,
                tags,
                route,
                triedAgain,
                failureText,
                ByteString.fromArrayUnsafe(sent));
    }

    @Override
    public long weight() {
        return appData.size();
    }

    /** Without the app data, which may hold an application's secrets. */
    @Override
    public String toString() {
        return "CircuitEvent[" + eventType + " " + circuitId + "]";
    }

    /** The event of this circuit's start, as far as this one tells. */
    public CircuitEvent asCreated() {
        return new CircuitEvent(
                at,
                "created",
                circuitId,
                clientId,
                serviceId,
                terminatorId,
                nodes,
                links,
                null,
                creationTime,
                tags,
                route,
                false,
                "",
                appData);
    }
}
