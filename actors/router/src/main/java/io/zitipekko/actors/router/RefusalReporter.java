package io.zitipekko.actors.router;

import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.ControlHeader;
import io.zitipekko.transport.control.proto.Alert;
import io.zitipekko.transport.control.proto.Alerts;
import io.zitipekko.transport.logging.LogLine;
import io.zitipekko.transport.logging.LogSubject;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.refusal.RefusalLimiter;
import io.zitipekko.transport.resume.Lost;
import io.zitipekko.transport.resume.WaitingConnections;
import io.zitipekko.transport.text.RefusalText;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The audit of this router's refusals. Logs each refusal and reports it to a controller, which publishes an event
 * (message 1054). The {@link RefusalLimiter} limits lines and messages: it counts repeated refusals from the same host
 * for the same reason for a minute. Thread-safe; never blocks.
 */
public final class RefusalReporter {
    private static final Logger LOG = LoggerFactory.getLogger(RefusalReporter.class);

    /** The kinds of refused requests. */
    public enum RequestKind {
        /** A connection whose TLS handshake failed. */
        CONNECTION,
        /** Another router's link. */
        LINK,
        /** An SDK's channel. */
        EDGE,
        /** A circuit of an SDK. */
        DIAL,
        /** An SDK's request to host a service. */
        BIND
    }

    private final ControllerClient controllers;
    private final InstantSource clock;
    private final Map<RequestKind, Long> counts = new ConcurrentHashMap<>();
    private final RefusalLimiter limiter;
    private final ResumeReports resumes = new ResumeReports();

    public RefusalReporter(ControllerClient controllers, InstantSource clock) {
        this(controllers, clock, RefusalLimiter.everyMinute());
    }

    RefusalReporter(ControllerClient controllers, InstantSource clock, RefusalLimiter limiter) {
        this.controllers = controllers;
        this.clock = clock;
        this.limiter = limiter;
    }

    /** Records the refusal of a peer that is not known. */
    public void refused(RequestKind door, String who, String from, String what, String reason) {
        refused(door, LogSubject.NONE, who, from, what, reason);
    }

    /** Records a refusal that is not about a service. */
    public void refused(RequestKind door, LogSubject about, String who, String from, String what, String reason) {
        refused(door, about, Map.of(), who, from, what, reason);
    }

    /**
     * Records a refusal.
     *
     * @param about the fields of the log line
     * @param related the ids of the {@code identity} and the {@code service}, if both are known
     * @param who the subject, as far as it is proved or claimed, e.g. {@code identity x}
     * @param from the peer's address, {@code host:port}
     * @param what the refused request
     * @param reason must not contain a secret
     */
    public void refused(
            RequestKind door,
            LogSubject about,
            Map<String, String> related,
            String who,
            String from,
            String what,
            String reason) {
        counts.merge(door, 1L, Long::sum);
        Instant now = clock.instant();
        String name = door.name().toLowerCase(Locale.ROOT);
        limiter.tell(host(from), PlainText.of(name + " of " + what + " refused: " + reason), others -> {
            LogLine.warn(LOG)
                    .about(about)
                    .log(
                            "{} refused: {} from {} asked for {}: {}{}",
                            name,
                            PlainText.of(who),
                            from,
                            PlainText.of(what),
                            PlainText.of(reason),
                            others);
            Alert alert = Alert.newBuilder()
                    .setSourceType("self")
                    .setTimestamp(now.toEpochMilli())
                    .setSeverity("warning")
                    .setMessage(RefusalText.alert(name, PlainText.of(reason) + others))
                    .putAllRelatedEntities(related)
                    .addDetails("who: " + PlainText.of(who))
                    .addDetails("from: " + from)
                    .addDetails("what: " + PlainText.of(what))
                    .build();
            send(alert);
        });
    }

    /** Also records what becomes of the connections whose end is this router. */
    void follow(RouterId self, WaitingConnections own) {
        own.onLoss(loss -> lost("router " + self, loss.parties().serviceId(), loss.circuit(), loss.reason()));
        own.onDialedAgain(resumes::resumed);
    }

    public ResumeReports resumes() {
        return resumes;
    }

    /**
     * Records that a resumable connection has failed, as one of its ends says.
     *
     * @param who that end
     * @param circuit the connection's first
     */
    public void lost(String who, String service, String circuit, Lost reason) {
        resumes.lost(reason);
        limiter.tell(
                who,
                "lost " + service + " " + reason,
                others -> send(Alert.newBuilder()
                        .setSourceType("self")
                        .setTimestamp(clock.millis())
                        .setSeverity("warning")
                        .setMessage("connection lost: " + reason.label() + others)
                        .addDetails("who: " + PlainText.of(who))
                        .addDetails("service: " + PlainText.of(service))
                        .addDetails("circuit: " + PlainText.of(circuit))
                        .build()));
    }

    /** A host has accepted a dial for its handshake, and has then refused it. Only the circuit's owner acts on this. */
    public static void refusedByHost(ControllerClient controllers, String circuit, String reason) {
        controllers.broadcast(
                Lane.DEFAULT,
                Message.of(
                        ControlContentType.HOST_REFUSED,
                        Headers.builder()
                                .string(ControlHeader.REFUSED_CIRCUIT, circuit)
                                .build(),
                        PlainText.of(reason)));
    }

    private void send(Alert alert) {
        controllers.send(
                ControllerPreference.MAX_RESPONSIVE,
                Lane.LOW,
                Message.of(
                        ControlContentType.ALERTS,
                        Headers.EMPTY,
                        Alerts.newBuilder().addAlerts(alert).build().toByteArray()));
    }

    /** Number of refusals since the start. */
    public long count(RequestKind door) {
        return counts.getOrDefault(door, 0L);
    }

    private static String host(String address) {
        return HostPort.tryParse(address).map(HostPort::host).orElse(address);
    }
}
