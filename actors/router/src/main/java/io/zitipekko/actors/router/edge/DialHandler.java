package io.zitipekko.actors.router.edge;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.opentelemetry.api.trace.SpanKind;
import io.zitipekko.actors.dial.DialRetry;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.router.ControllerPreference;
import io.zitipekko.actors.router.NoControllerException;
import io.zitipekko.actors.router.RefusalReporter;
import io.zitipekko.actors.router.circuit.CircuitEnds;
import io.zitipekko.actors.router.circuit.SdkConnection;
import io.zitipekko.actors.router.circuit.SdkEnd;
import io.zitipekko.actors.router.circuit.SdkRelay;
import io.zitipekko.actors.router.datamodel.RouterDataModel;
import io.zitipekko.actors.router.edge.session.EdgeSession;
import io.zitipekko.actors.router.edge.session.Grant;
import io.zitipekko.actors.router.edge.session.Refusals;
import io.zitipekko.actors.router.edge.session.SessionTokens;
import io.zitipekko.actors.token.InvalidTokenException;
import io.zitipekko.actors.token.ServiceSessionClaims;
import io.zitipekko.transport.channel.ChannelClosedException;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.ControlHeader;
import io.zitipekko.transport.control.CreateCircuitResponse;
import io.zitipekko.transport.control.CreateCircuitV2Request;
import io.zitipekko.transport.control.CreateCircuitV3Request;
import io.zitipekko.transport.control.EdgeError;
import io.zitipekko.transport.control.PeerData;
import io.zitipekko.transport.edge.EdgeContentType;
import io.zitipekko.transport.edge.EdgeErrorCode;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.edge.RetryHint;
import io.zitipekko.transport.edge.StructuredError;
import io.zitipekko.transport.logging.LogLine;
import io.zitipekko.transport.resume.ResumeRequest;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.RefusalCode;
import io.zitipekko.transport.trace.Span;
import io.zitipekko.transport.trace.TraceHeader;
import io.zitipekko.transport.xgress.CircuitId;
import io.zitipekko.transport.xgress.XgressAddress;
import io.zitipekko.transport.xgress.end.CircuitEnd;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles an SDK's Connect, from the checks to the open connection (protocol/02 section 8). */
final class DialHandler {
    private static final Logger LOG = LoggerFactory.getLogger(DialHandler.class);
    /** Maximum length of a Connect's body. Longer ones are not read. */
    private static final int MAX_TOKEN = 16 * 1024;

    /** The service in a ConnectV2 is given by name. Otherwise it is an id. */
    private static final int BY_NAME = 1;

    private static final String TRACE_TYPE = "xgress/edge";
    /** Headers of our StateConnected that the far side cannot set. */
    private static final Set<Integer> OWN_HEADERS = Set.of(
            EdgeHeader.CONN_ID,
            EdgeHeader.SEQ,
            EdgeHeader.CIRCUIT_ID,
            EdgeHeader.ROUTER_PROVIDED_CONN_ID,
            EdgeHeader.USE_XGRESS_TO_SDK,
            EdgeHeader.XGRESS_CTRL_ID,
            EdgeHeader.XGRESS_ADDRESS,
            EdgeHeader.ERROR_CODE,
            EdgeHeader.STRUCTURED_ERROR);

    private final EdgeConnection connection;
    private final EdgeServices services;

    DialHandler(EdgeConnection connection, EdgeServices services) {
        this.connection = connection;
        this.services = services;
    }

    /** Handles a Connect. Its body is the token of a service session. */
    void connect(EdgeSession owner, Message request) {
        OptionalInt id = request.headers().int32(EdgeHeader.CONN_ID);
        if (id.isEmpty()) {
            reply(request, Refusals.refused(null, "connId not set, required"));
            return;
        }
        int connId = id.getAsInt();
        String token = request.body().size() > MAX_TOKEN ? "" : request.bodyText();
        ServiceSessionClaims claims;
        try {
            claims = services.tokens().verify(token, owner);
        } catch (InvalidTokenException e) {
            // Refuse a service's id like any other wrong token. Routers of OpenZiti look the id up and then fail.
            refuse(
                    request,
                    connId,
                    SessionTokens.looksLikeServiceSession(token)
                            ? StructuredError.of(
                                    EdgeErrorCode.INVALID_SESSION,
                                    RetryHint.DEFAULT,
                                    "failed to create service token from JWT: " + e.getMessage())
                            : StructuredError.of(
                                    EdgeErrorCode.INVALID_SERVICE,
                                    RetryHint.DEFAULT,
                                    "service not found: unable to get service token either by JWT parsing or id lookup"),
                    "");
            return;
        }
        Grant grant = new Grant(PolicyType.DIAL, claims.serviceId(), claims.sessionId(), token);
        if (!refusedWithoutAccess(owner, request, connId, grant)) {
            dial(begun(owner, request, connId, grant));
        }
    }

    /** Refuses the dial if its service session or its right has ended. Returns whether it did. */
    private boolean refusedWithoutAccess(EdgeSession owner, Message request, int connId, Grant grant) {
        if (isOfRemovedSession(grant)) {
            refuse(
                    request,
                    connId,
                    StructuredError.of(EdgeErrorCode.INVALID_SESSION, RetryHint.START_OVER, "invalid session"),
                    "");
            return true;
        }
        if (!grant.judge(services.access(), owner)) {
            reply(request, Refusals.denied(connId, services.access().of(owner, grant.service(), PolicyType.DIAL)));
            return true;
        }
        return false;
    }

    private boolean isOfRemovedSession(Grant grant) {
        return grant.isOfSession() && services.removedSessions().contains(grant.session(), grant.token());
    }

    private Dial begun(EdgeSession owner, Message request, int connId, Grant grant) {
        Span span = services.parts()
                .tracer()
                .start("connect", SpanKind.SERVER, TraceHeader.of(request.headers()))
                .with("ziti.identity", owner.identityId().value())
                .with("ziti.service.id", grant.service().value());
        return new Dial(owner, request, connId, grant, span, System.nanoTime());
    }

    /**
     * Handles a dial without a service session. Only sessions that the router itself can check may use it (protocol/02
     * section 8.4).
     */
    void connectV2(EdgeSession owner, Message request) {
        OptionalInt id = request.headers().int32(EdgeHeader.CONN_ID);
        if (id.isEmpty()) {
            reply(request, Refusals.refused(null, "connId not set, required"));
            return;
        }
        int connId = id.getAsInt();
        if (owner.kind() != EdgeSession.Kind.OIDC) {
            reply(request, Refusals.refused(connId, "connect-v2 requires an OIDC API session"));
            return;
        }
        Optional<String> named = request.headers().string(EdgeHeader.SERVICE_ID).filter(EntityId::isPossible);
        if (named.isEmpty()) {
            reply(request, Refusals.refused(connId, "service header not set, required"));
            return;
        }
        boolean byName =
                request.headers().uint8(EdgeHeader.SERVICE_IDENTIFIER_TYPE).orElse(0) == BY_NAME;
        Optional<ServiceId> service = byName
                ? services.parts().model().serviceByName(named.get()).map(RouterDataModel.ServiceEntry::id)
                : Optional.of(new ServiceId(named.get()));
        if (service.isEmpty()) {
            reply(
                    request,
                    Refusals.refused(connId, EdgeErrorCode.INVALID_SERVICE, RetryHint.DEFAULT, "service not found"));
            return;
        }
        Grant grant = Grant.byPolicies(PolicyType.DIAL, service.get());
        if (!refusedWithoutAccess(owner, request, connId, grant)) {
            dial(begun(owner, request, connId, grant));
        }
    }

    private void dial(Dial dial) {
        PendingConnection pending = new PendingConnection(connection, dial.connId, text -> revoked(dial, text));
        if (!connection.reserve(dial.connId, pending, dial.grant)) {
            dial.span.end("connection id in use");
            reply(
                    dial.request,
                    Refusals.refused(
                            dial.connId, "sink id " + Integer.toUnsignedString(dial.connId) + " already in use"));
            return;
        }
        Message circuitRequest;
        try {
            circuitRequest = circuitRequest(dial);
        } catch (IllegalArgumentException e) {
            refuse(dial, pending, internal(e.getMessage()), "");
            return;
        }
        EdgeParts parts = services.parts();
        ask(dial, dial.owner.preference(parts.controllers().connected()), circuitRequest)
                .whenComplete((answer, failure) -> answered(dial, pending, answer, failure));
    }

    /** A waiting dial gets the refusal of a later one, because SDKs retry by its code and not by the text. */
    private void revoked(Dial dial, String text) {
        if (!refusedWithoutAccess(dial.owner, dial.request, dial.connId, dial.grant)) {
            reply(dial.request, Refusals.refused(dial.connId, text));
        }
    }

    /**
     * If the controller disconnects meanwhile, another one may know the session, too. The last one may be back in a
     * moment.
     */
    private CompletionStage<Message> ask(Dial dial, ControllerPreference preference, Message circuitRequest) {
        EdgeParts parts = services.parts();
        return parts.controllers()
                .request(
                        preference,
                        Lane.HIGH,
                        circuitRequest,
                        parts.circuitTimeout(),
                        late -> parts.executor().execute(() -> removeUnused(dial, late)))
                .exceptionallyCompose(failure -> {
                    Throwable cause = Cause.of(failure);
                    Optional<Duration> delay = cause instanceof ChannelClosedException
                                    || cause instanceof NoControllerException
                            ? DialRetry.NO_CONTROLLER.delay(Duration.ofNanos(System.nanoTime() - dial.arrivedNanos))
                            : Optional.empty();
                    if (delay.isEmpty()) {
                        return CompletableFuture.failedFuture(failure);
                    }
                    // Asking does not block, so the timer's own thread does it.
                    Executor later = parts.timers().inlineAfter(delay.get());
                    return CompletableFuture.supplyAsync(
                                    () -> ask(dial, ControllerPreference.MAX_RESPONSIVE, circuitRequest), later)
                            .thenCompose(Function.identity());
                });
    }

    /** Ends the circuit of a controller that answered after another one. */
    private void removeUnused(Dial dial, Message answer) {
        if (answer.contentType() == ControlContentType.CREATE_CIRCUIT_V2_RESPONSE
                || answer.contentType() == ControlContentType.CREATE_CIRCUIT_V3_RESPONSE) {
            CreateCircuitResponse unused = CreateCircuitResponse.from(answer);
            ownEnd(dial, new CircuitId(unused.circuitId()), new XgressAddress(unused.address()))
                    .ifPresent(Opened::discard);
        }
    }

    private Message circuitRequest(Dial dial) {
        Headers asked = dial.request.headers();
        Map<Integer, byte[]> values = new HashMap<>();
        for (int id : new int[] {
            EdgeHeader.PUBLIC_KEY, EdgeHeader.CALLER_ID, EdgeHeader.APP_DATA, EdgeHeader.CONNECTION_MARKER
        }) {
            asked.bytes(id).ifPresent(value -> values.put(id, value));
        }
        if (asked.bool(EdgeHeader.USE_XGRESS_TO_SDK)) {
            asked.bytes(EdgeHeader.RESUME).ifPresent(value -> values.put(EdgeHeader.RESUME, value));
            asked.bytes(EdgeHeader.DIRECT_PROCESS).ifPresent(value -> values.put(EdgeHeader.DIRECT_PROCESS, value));
        }
        asked.bytes(EdgeHeader.STICKINESS_TOKEN).ifPresent(value -> values.put(ControlHeader.STICKINESS_TOKEN, value));
        values.put(
                ControlHeader.DIALER_IDENTITY_ID,
                dial.owner.identityId().value().getBytes(UTF_8));
        services.parts()
                .model()
                .identity(dial.owner.identityId())
                .ifPresent(identity -> values.put(
                        ControlHeader.DIALER_IDENTITY_NAME, identity.name().getBytes(UTF_8)));
        PeerData peerData = TraceHeader.below(dial.span, PeerData.ofBytes(values));
        List<String> fingerprints = List.of(dial.owner.fingerprint().hex());
        String instance = asked.string(EdgeHeader.TERMINATOR_IDENTITY).orElse("");
        if (!dial.grant.isOfSession()) {
            return new CreateCircuitV3Request(
                            dial.owner.identityId().value(),
                            dial.grant.service().value(),
                            dial.owner.token(),
                            fingerprints,
                            instance,
                            "",
                            peerData)
                    .toMessage();
        }
        return new CreateCircuitV2Request(dial.grant.token(), dial.owner.token(), fingerprints, instance, peerData)
                .toMessage();
    }

    private void answered(Dial dial, PendingConnection pending, @Nullable Message answer, @Nullable Throwable failure) {
        if (failure != null || answer == null) {
            refuse(dial, pending, unreachable(failure), "");
        } else if (answer.contentType() == ControlContentType.CREATE_CIRCUIT_V2_RESPONSE
                || answer.contentType() == ControlContentType.CREATE_CIRCUIT_V3_RESPONSE) {
            try {
                connected(dial, pending, CreateCircuitResponse.from(answer));
            } catch (IllegalArgumentException e) {
                refuse(dial, pending, internal("controller response: " + e.getMessage()), "");
            }
        } else if (answer.contentType() == ControlContentType.ERROR) {
            EdgeError error = EdgeError.from(answer);
            refuse(dial, pending, StructuredError.of(error.code(), error.retryHint(), error.text()), error.circuitId());
        } else {
            refuse(dial, pending, internal("controller responded with type " + answer.contentType()), "");
        }
    }

    private static StructuredError internal(@Nullable String text) {
        return StructuredError.of(EdgeErrorCode.INTERNAL, RetryHint.DEFAULT, String.valueOf(text));
    }

    private static @Nullable StructuredError unreachable(@Nullable Throwable failure) {
        Throwable cause = failure == null ? null : Cause.of(failure);
        return cause instanceof NoControllerException
                ? null
                : internal("no response from the controller: " + (cause == null ? "none" : Explanation.of(cause)));
    }

    /** @param error null if there is no controller at all */
    private void refuse(Dial dial, PendingConnection pending, @Nullable StructuredError error, String circuitId) {
        dial.span.end(error == null ? "no controller" : error.message());
        if (!connection.release(dial.connId, pending)) {
            return;
        }
        if (error == null) {
            reply(
                    dial.request,
                    Refusals.refused(dial.connId, RefusalCode.NO_CONTROLLER.phrase() + ", cannot create circuit"));
        } else {
            refuse(dial.request, dial.connId, error, circuitId);
        }
    }

    private void refuse(Message request, int connId, StructuredError error, String circuitId) {
        String reason = error.message().isEmpty() ? "circuit creation failed" : error.message();
        connection.tellRefusal(RefusalReporter.RequestKind.DIAL, request, reason, circuitId);
        connection.channel().reply(Lane.DEFAULT, request, Refusals.ofDial(connId, error, reason, circuitId));
    }

    private void connected(Dial dial, PendingConnection pending, CreateCircuitResponse response) {
        CircuitId circuit = new CircuitId(response.circuitId());
        XgressAddress address = new XgressAddress(response.address());
        boolean relayed = dial.request.headers().bool(EdgeHeader.USE_XGRESS_TO_SDK);
        Optional<Opened> opened = relayed ? relay(dial, circuit, address) : ownEnd(dial, circuit, address);
        if (opened.isEmpty()) {
            refuse(dial, pending, internal("the circuit was removed before it was used"), circuit.value());
            return;
        }
        SdkEnd end = opened.get().sdkEnd;
        if (end instanceof SdkRelay relay
                && response.peerData().has(EdgeHeader.RESUME_TARGET)
                && response.peerData().has(EdgeHeader.RESUME)) {
            relay.markResumable();
            dial.request
                    .headers()
                    .string(EdgeHeader.CONNECTION_MARKER)
                    .flatMap(ResumeRequest::parse)
                    .ifPresent(request -> services.parts().refusals().resumes().resumed(request.reason()));
        }
        if (end instanceof SdkRelay relay && response.peerData().allowsDirectPath()) {
            Map<String, String> tags = services.parts().ends().forwarder().tags(circuit);
            relay.allowDirect(tags);
            if (response.peerData().has(EdgeHeader.FIRST_LEASE)) {
                relay.firstLease(tags);
            }
        }
        if (!connection.occupy(dial.connId, pending, end, dial.grant)) {
            // The SDK has given up or disconnected, so nobody needs the circuit.
            dial.span.end("the SDK disconnected");
            opened.get().discard();
            return;
        }
        // A right that was lost while the host was asked. The connection itself loses one that ends from here on.
        boolean sessionRemoved = isOfRemovedSession(dial.grant);
        boolean allowed = dial.grant.judge(services.access(), dial.owner);
        reply(dial.request, stateConnected(dial, response, relayed));
        dial.span.with("ziti.circuit", circuit.value()).end();
        opened.get().begin();
        if (sessionRemoved) {
            end.revoke("session closed");
        } else if (!allowed) {
            end.revoke("dial access lost");
        }
        LogLine.debug(LOG)
                .circuit(circuit)
                .about(connection)
                .service(dial.grant.service())
                .log("circuit {} dialed by {}", circuit, connection);
    }

    private Optional<Opened> ownEnd(Dial dial, CircuitId circuit, XgressAddress address) {
        SdkConnection local =
                new SdkConnection(dial.connId, connection.channel(), gone -> connection.release(dial.connId, gone));
        return services.parts()
                .ends()
                .ingress(circuit, address, connection.settings().xgress(), TRACE_TYPE, local)
                .map(end -> new Opened(local, end));
    }

    private Optional<Opened> relay(Dial dial, CircuitId circuit, XgressAddress address) {
        CircuitEnds ends = services.parts().ends();
        SdkRelay relay = new SdkRelay(
                dial.connId,
                circuit,
                address,
                true,
                connection.channel(),
                ends,
                connection.transit(),
                gone -> connection.release(dial.connId, gone));
        return ends.forwarder().attachIngress(circuit, address, relay)
                ? Optional.of(new Opened(relay, null))
                : Optional.empty();
    }

    private Message stateConnected(Dial dial, CreateCircuitResponse response, boolean relayed) {
        Headers.Builder headers = Headers.builder();
        response.peerData().toBytes().forEach((id, value) -> {
            int shown = id == ControlHeader.STICKINESS_TOKEN ? EdgeHeader.STICKINESS_TOKEN : id;
            if (shown >= EdgeHeader.CONN_ID && !OWN_HEADERS.contains(shown)) {
                headers.bytes(shown, value);
            }
        });
        headers.int32(EdgeHeader.CONN_ID, dial.connId).string(EdgeHeader.CIRCUIT_ID, response.circuitId());
        dial.request
                .headers()
                .bytes(EdgeHeader.ROUTER_PROVIDED_CONN_ID)
                .ifPresent(value -> headers.bytes(EdgeHeader.ROUTER_PROVIDED_CONN_ID, value));
        if (relayed) {
            headers.bool(EdgeHeader.USE_XGRESS_TO_SDK, true)
                    .string(EdgeHeader.XGRESS_CTRL_ID, ownerOf(new CircuitId(response.circuitId())))
                    .string(EdgeHeader.XGRESS_ADDRESS, response.address());
        }
        return Message.of(EdgeContentType.STATE_CONNECTED, headers.build(), ByteString.emptyByteString());
    }

    private String ownerOf(CircuitId circuit) {
        return services.parts()
                .ends()
                .forwarder()
                .owner(circuit)
                .map(owner -> owner.value())
                .orElse("");
    }

    /** Sends answers on the lane of the data, so that data can never overtake them. */
    private void reply(Message request, Message answer) {
        connection.tellRefusal(RefusalReporter.RequestKind.DIAL, request, answer);
        connection.channel().reply(Lane.DEFAULT, request, answer);
    }

    private record Dial(EdgeSession owner, Message request, int connId, Grant grant, Span span, long arrivedNanos) {}

    /** @param circuitEnd null if the SDK itself is the end */
    private record Opened(SdkEnd sdkEnd, @Nullable CircuitEnd circuitEnd) {
        void begin() {
            if (circuitEnd != null) {
                circuitEnd.start();
            }
        }

        /** Ends the circuit. The SDK is not told, because it may use the connection id for another circuit. */
        void discard() {
            sdkEnd.onChannelClosed();
            if (circuitEnd != null) {
                circuitEnd.close("the circuit is no longer needed");
            }
        }
    }
}
