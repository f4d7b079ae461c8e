package io.zitipekko.actors.router.edge;

import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Precedence;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.router.edge.host.HostChannel;
import io.zitipekko.actors.router.edge.host.HostedServices;
import io.zitipekko.actors.router.edge.host.HostedTerminator;
import io.zitipekko.actors.router.edge.session.EdgeSession;
import io.zitipekko.actors.router.edge.session.Grant;
import io.zitipekko.actors.router.edge.session.Refusals;
import io.zitipekko.actors.token.InvalidTokenException;
import io.zitipekko.actors.token.ServiceSessionClaims;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.edge.EdgeErrorCode;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.edge.RetryHint;
import io.zitipekko.transport.resume.ResumeTarget;
import io.zitipekko.transport.text.RefusalCode;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Checks an SDK's Bind, Unbind, UpdateBind and HealthEvent. {@link HostedServices} does the rest (protocol/02 section
 * 9).
 */
final class BindHandler {
    private static final int MAX_TOKEN = 16 * 1024;
    /** Limit on the headers of a Bind. The router keeps them as long as the listener is open. */
    private static final int MAX_HEADERS = 8 * 1024;

    private final HostChannel connection;
    private final BiConsumer<Message, Message> audit;
    private final EdgeServices services;

    /** The highest connection id of a Bind so far, unsigned; -1 before the first. */
    private final AtomicLong highestId = new AtomicLong(-1);

    /** @param audit receives each request with its answer, to report refusals */
    BindHandler(HostChannel connection, EdgeServices services, BiConsumer<Message, Message> audit) {
        this.audit = audit;
        this.connection = connection;
        this.services = services;
    }

    /** Whether a listener may have this id. Most SDKs confirm the close of each connection, and that need not wake an actor. */
    boolean mayListen(int connId) {
        return Integer.toUnsignedLong(connId) <= highestId.get();
    }

    boolean hasBound() {
        return highestId.get() >= 0;
    }

    void bind(EdgeSession owner, Message request) {
        OptionalInt id = request.headers().int32(EdgeHeader.CONN_ID);
        if (id.isEmpty()) {
            return;
        }
        int connId = id.getAsInt();
        highestId.accumulateAndGet(Integer.toUnsignedLong(connId), Math::max);
        if (request.headers().encodedLength() > MAX_HEADERS) {
            reply(
                    request,
                    Refusals.refused(
                            connId,
                            "headers of " + request.headers().encodedLength() + " bytes (expected: at most "
                                    + MAX_HEADERS + ")"));
            return;
        }
        Optional<Grant> checked = check(owner, request, connId);
        if (checked.isEmpty()) {
            return;
        }
        Grant grant = checked.get();
        if (grant.type() != PolicyType.BIND) {
            reply(request, Refusals.refused(connId, "rejecting bind, invalid session type. expected Bind, got Dial"));
            return;
        }
        Headers headers = request.headers();
        int precedence = headers.uint8(EdgeHeader.PRECEDENCE).orElse(0);
        if (precedence >= Precedence.values().length) {
            reply(
                    request,
                    Refusals.refused(
                            connId,
                            EdgeErrorCode.INVALID_PRECEDENCE,
                            RetryHint.NOT_RETRIABLE,
                            "invalid precedence " + precedence + " (expected: 0 to 2)"));
            return;
        }
        // Before any refusal that describes the service, because a bind may name any id.
        if (!grant.judge(services.access(), owner)) {
            reply(request, Refusals.denied(connId, services.access().of(owner, grant.service(), PolicyType.BIND)));
            return;
        }
        // OpenZiti's C SDK sends its key only with each accepted dial. The controller refuses a circuit that gets none.
        Optional<byte[]> key = headers.bytes(EdgeHeader.PUBLIC_KEY);
        if (services.parts().controllers().connected().isEmpty()) {
            reply(request, Refusals.refused(connId, RefusalCode.NO_CONTROLLER.phrase() + ", cannot create terminator"));
            return;
        }
        String instance = headers.string(EdgeHeader.TERMINATOR_IDENTITY).orElse("");
        services.hosted()
                .tell(new HostedServices.Bind(
                        new HostedTerminator(
                                UUID.randomUUID().toString(),
                                connection,
                                owner,
                                connId,
                                bytes(headers.bytes(EdgeHeader.LISTENER_ID)),
                                grant,
                                request.body(),
                                bytes(key),
                                headers.uint16(EdgeHeader.COST).orElse(0),
                                Precedence.values()[precedence],
                                instance,
                                instance.isEmpty()
                                        ? ByteString.emptyByteString()
                                        : headers.bytes(EdgeHeader.TERMINATOR_IDENTITY_SECRET)
                                                .map(ByteString::fromArray)
                                                .orElse(ByteString.emptyByteString()),
                                headers.bool(EdgeHeader.ROUTER_PROVIDED_CONN_ID),
                                headers.bool(EdgeHeader.SUPPORTS_BIND_SUCCESS),
                                headers.bool(EdgeHeader.READY_FOR_BIND_SUCCESS),
                                headers.bool(EdgeHeader.SUPPORTS_INSPECT),
                                headers.bool(EdgeHeader.USE_XGRESS_TO_SDK),
                                headers.string(EdgeHeader.RESUME_MARK)
                                        .filter(ResumeTarget.MARK.asMatchPredicate())
                                        .orElse("")),
                        request));
    }

    void unbind(EdgeSession owner, Message request) {
        request.headers().int32(EdgeHeader.CONN_ID).ifPresent(connId -> {
            if (check(owner, request, connId).isPresent()) {
                services.hosted().tell(new HostedServices.ListenerClosed(connection, connId));
            }
        });
    }

    void updateBind(EdgeSession owner, Message request) {
        request.headers().int32(EdgeHeader.CONN_ID).ifPresent(connId -> {
            if (check(owner, request, connId).isEmpty()) {
                return;
            }
            OptionalInt precedence = request.headers().uint8(EdgeHeader.PRECEDENCE);
            if (precedence.isPresent() && precedence.getAsInt() >= Precedence.values().length) {
                reply(
                        request,
                        Refusals.refused(
                                connId,
                                EdgeErrorCode.INVALID_PRECEDENCE,
                                RetryHint.NOT_RETRIABLE,
                                "invalid precedence " + precedence.getAsInt() + " (expected: 0 to 2)"));
                return;
            }
            services.hosted()
                    .tell(new HostedServices.UpdateBind(
                            connection,
                            connId,
                            request.headers().uint16(EdgeHeader.COST),
                            precedence.isPresent()
                                    ? Optional.of(Precedence.values()[precedence.getAsInt()])
                                    : Optional.empty()));
        });
    }

    /** Checks the token. OpenZiti's routers ignore the rest, and so does this one. */
    void healthEvent(EdgeSession owner, Message request) {
        request.headers().int32(EdgeHeader.CONN_ID).ifPresent(connId -> check(owner, request, connId));
    }

    /**
     * The right that the request claims: by the token in its body, or by the service that it names (protocol/02 section
     * 9.7). Empty if a refusal was sent.
     */
    private Optional<Grant> check(EdgeSession owner, Message request, int connId) {
        Optional<String> named = request.headers().string(EdgeHeader.SERVICE_ID).filter(EntityId::isPossible);
        // Only with an access token does the router check policies and posture itself.
        if (named.isPresent() && request.body().isEmpty() && owner.kind() == EdgeSession.Kind.OIDC) {
            return Optional.of(Grant.byPolicies(PolicyType.BIND, new ServiceId(named.get())));
        }
        String token = request.body().size() > MAX_TOKEN ? "" : request.bodyText();
        if (token.chars().filter(c -> c == '.').count() != 2) {
            reply(
                    request,
                    Refusals.refused(connId, "token is malformed: token contains an invalid number of segments"));
            return Optional.empty();
        }
        try {
            ServiceSessionClaims claims = services.tokens().verify(token, owner);
            if (services.removedSessions().contains(claims.sessionId(), token)) {
                reply(request, Refusals.refused(connId, "invalid session"));
                return Optional.empty();
            }
            return Optional.of(new Grant(claims.type(), claims.serviceId(), claims.sessionId(), token));
        } catch (InvalidTokenException e) {
            reply(request, Refusals.refused(connId, e.getMessage()));
            return Optional.empty();
        }
    }

    private void reply(Message request, Message answer) {
        audit.accept(request, answer);
        connection.channel().reply(Lane.HIGH, request, answer);
    }

    private static @Nullable ByteString bytes(Optional<byte[]> value) {
        return value.map(ByteString::fromArray).orElse(null);
    }
}
