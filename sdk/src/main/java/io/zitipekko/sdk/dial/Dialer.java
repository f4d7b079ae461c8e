package io.zitipekko.sdk.dial;

import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.auth.ApiException;
import io.zitipekko.sdk.auth.ApiSession;
import io.zitipekko.sdk.auth.EdgeRouterDetail;
import io.zitipekko.sdk.auth.ServiceDetail;
import io.zitipekko.sdk.device.Posture;
import io.zitipekko.sdk.edge.CircuitConnection;
import io.zitipekko.sdk.edge.ConnId;
import io.zitipekko.sdk.edge.DataConnection;
import io.zitipekko.sdk.edge.EdgeChannel;
import io.zitipekko.sdk.edge.EdgeChannels;
import io.zitipekko.sdk.edge.EdgeConnection;
import io.zitipekko.sdk.edge.EdgeConnectionFlow;
import io.zitipekko.sdk.edge.Framing;
import io.zitipekko.sdk.edge.OpenConnection;
import io.zitipekko.sdk.edge.Refusals;
import io.zitipekko.sdk.session.ServiceCatalog;
import io.zitipekko.sdk.session.ServiceSession;
import io.zitipekko.sdk.session.SessionRefresher;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.edge.EdgeContentType;
import io.zitipekko.transport.edge.EdgeErrorCode;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.edge.RetryHint;
import io.zitipekko.transport.secret.KeyExchange;
import io.zitipekko.transport.trace.Span;
import io.zitipekko.transport.trace.TraceHeader;
import io.zitipekko.transport.xgress.CircuitId;
import io.zitipekko.transport.xgress.end.CircuitEnd;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Dials services (protocol/02 sections 8.2 and 8.4). Sends the answers to posture checks, chooses the best router,
 * sends the Connect and agrees on keys. Requests a service session first, unless the API session has an access token
 * and the router needs no service session. When a new service session or later data at the router may help, repeats a
 * refused dial once. Thread-safe.
 */
@Internal
public final class Dialer {
    private static final SecureRandom RANDOM = new SecureRandom();
    /** Routers receive new policies and posture data with a short delay. */
    private static final Executor A_MOMENT_LATER = CompletableFuture.delayedExecutor(500, TimeUnit.MILLISECONDS);

    private record Dialed(OutgoingConnection connection, OpenConnection open, EdgeChannel channel) {}

    /**
     * @param session permission to dial; empty when the router checks the permission itself
     * @param guessed whether it is unknown if the service allows the router
     */
    private record Route(
            EdgeChannel channel, ApiSession apiSession, Optional<ServiceSession> session, boolean guessed) {}

    private final SessionRefresher keeper;
    private final ServiceCatalog catalog;
    private final EdgeChannels channels;
    private final Posture posture;

    /** Creates a dialer that answers no posture checks. */
    public Dialer(SessionRefresher keeper, ServiceCatalog catalog, EdgeChannels channels) {
        this(keeper, catalog, channels, Posture.SILENT);
    }

    public Dialer(SessionRefresher keeper, ServiceCatalog catalog, EdgeChannels channels, Posture posture) {
        this.keeper = keeper;
        this.catalog = catalog;
        this.channels = channels;
        this.posture = posture;
    }

    /** A flow that dials the service at each materialization. */
    public Flow<ByteString, ByteString, CompletionStage<OutgoingConnection>> outgoingConnection(
            String service, DialOptions options) {
        return outgoing(service, options, Framing.BYTES);
    }

    /** Like {@link #outgoingConnection}, but each element is one payload. */
    public Flow<ByteString, ByteString, CompletionStage<OutgoingConnection>> outgoingDatagrams(
            String service, DialOptions options) {
        return outgoing(service, options, Framing.DATAGRAMS);
    }

    private Flow<ByteString, ByteString, CompletionStage<OutgoingConnection>> outgoing(
            String service, DialOptions options, Framing framing) {
        return EdgeConnectionFlow.of(framing, () -> dial(service, options, true), Dialed::open)
                .mapMaterializedValue(dialed -> dialed.thenApply(Dialed::connection));
    }

    /** Dials in data mode, where the router passes trace requests on. */
    public CompletionStage<RouteTrace> trace(String service, DialOptions options) {
        return dial(service, options.withOwnFlowControl(false), true)
                .thenApply(dialed -> new RouteTrace(dialed.channel(), dialed.open(), dialed.connection()));
    }

    private CompletionStage<Dialed> dial(String name, DialOptions options, boolean mayRetry) {
        return catalog.knownService(name).thenCompose(service -> {
            if (!service.mayDial()) {
                // A policy may allow it later, so ask again at the next dial.
                catalog.forget(name);
                return CompletableFuture.failedStage(new ZitiException(
                        ZitiException.Kind.NO_PERMISSION,
                        "service '" + name + "': no policy lets this identity dial it"));
            }
            if (service.encryptionRequired()) {
                KeyExchange.prepare();
            }
            return posture.prepare(service)
                    .thenCompose(ready -> keeper.session())
                    .thenCompose(session -> way(service, session, catalog.likelyRouters(service)))
                    .handle((way, failure) -> {
                        if (failure == null) {
                            return dialOver(way, service, options, mayRetry);
                        }
                        posture.forget();
                        // The known routers may have been offline when the controller listed them, so ask again at
                        // the next dial.
                        catalog.forget(service, ServiceSession.Type.DIAL);
                        // The service may have been deleted and created again with the same name.
                        return isRefusedByController(failure)
                                ? again(service, options, mayRetry, failure)
                                : CompletableFuture.<Dialed>failedStage(ZitiException.unwrapped(failure));
                    })
                    .thenCompose(stage -> stage);
        });
    }

    /** Dials again if this was the first attempt, or if the application has just supplied a new one-time password. */
    private CompletionStage<Dialed> again(
            ServiceDetail service, DialOptions options, boolean mayRetry, Throwable refusal) {
        return posture.refused(service, refusal)
                .thenCompose(given -> given || mayRetry
                        ? dial(service.name(), options, false)
                        : CompletableFuture.failedStage(ZitiException.unwrapped(refusal)));
    }

    private CompletionStage<Route> way(ServiceDetail service, ApiSession session, List<EdgeRouterDetail> likely) {
        if (!session.hasAccessToken()) {
            return wayWithSession(service);
        }
        boolean guess = channels.isConnectedToAny(session, likely);
        return (guess ? CompletableFuture.completedStage(likely) : catalog.edgeRouters(service))
                .thenCompose(routers -> channels.best(session, routers))
                .thenCompose(channel -> channel.connectsWithoutSession()
                        ? CompletableFuture.completedStage(new Route(channel, session, Optional.empty(), guess))
                        : wayWithSession(service));
    }

    private CompletionStage<Route> wayWithSession(ServiceDetail service) {
        return catalog.session(service, ServiceSession.Type.DIAL)
                .thenCompose(session -> channels.best(session.apiSession(), catalog.edgeRouters(service, session))
                        .thenApply(channel -> new Route(channel, session.apiSession(), Optional.of(session), false)));
    }

    private static boolean isRefusedByController(Throwable failure) {
        return ZitiException.unwrapped(failure).getCause() instanceof ApiException refusal && refusal.status() < 429;
    }

    private CompletionStage<Dialed> dialOver(Route way, ServiceDetail service, DialOptions options, boolean mayRetry) {
        return posture.tell(way.channel(), way.apiSession())
                .thenCompose(told -> connect(way, service, options))
                .exceptionallyCompose(failure -> way.guessed()
                        ? afterGuess(way, service, options, mayRetry, failure)
                        : afterRefusal(way, service, options, mayRetry, failure));
    }

    /** Dials through one of the service's own routers if the guess was wrong. */
    private CompletionStage<Dialed> afterGuess(
            Route way, ServiceDetail service, DialOptions options, boolean mayRetry, Throwable failure) {
        return catalog.edgeRouters(service)
                .handle((allowed, unknown) -> {
                    if (unknown != null
                            && ZitiException.unwrapped(unknown) instanceof ZitiException none
                            && none.kind() == ZitiException.Kind.NO_ROUTER) {
                        return CompletableFuture.<Dialed>failedStage(none);
                    }
                    boolean wrong = unknown == null
                            && allowed.stream().noneMatch(router -> router.name()
                                    .equals(way.channel().router()));
                    if (wrong) {
                        catalog.guessedWrongly();
                    }
                    return wrong
                            ? way(service, way.apiSession(), List.of())
                                    .thenCompose(right -> dialOver(right, service, options, mayRetry))
                            : afterRefusal(way, service, options, mayRetry, failure);
                })
                .thenCompose(stage -> stage);
    }

    private CompletionStage<Dialed> afterRefusal(
            Route way, ServiceDetail service, DialOptions options, boolean mayRetry, Throwable failure) {
        Throwable cause = ZitiException.unwrapped(failure);
        catalog.forget(service, ServiceSession.Type.DIAL);
        if (!mayRetry) {
            return again(service, options, false, cause);
        }
        if (!(cause instanceof ZitiException refusal)) {
            return unlessMadeAnew(service, options, cause);
        }
        if (isTooEarly(refusal)) {
            return posture.refused(service, refusal)
                    .thenRunAsync(posture::forget, A_MOMENT_LATER)
                    .thenCompose(later -> dial(service.name(), options, false));
        }
        if (isCurable(refusal)) {
            if (refusal.code().filter(EdgeErrorCode.INVALID_API_SESSION::equals).isPresent()) {
                keeper.invalidate(way.apiSession());
            }
            return dial(service.name(), options, false);
        }
        if (refusal.kind() == ZitiException.Kind.NO_HOST) {
            return unlessMadeAnew(service, options, cause);
        }
        return isOffline(way, service)
                .thenCompose(offline ->
                        offline ? dial(service.name(), options, false) : unlessMadeAnew(service, options, cause));
    }

    /**
     * Whether the controllers have lost the router that refused a dial. Such a router keeps its connections to
     * applications, but can open no circuit. Another router may be able to.
     */
    private CompletionStage<Boolean> isOffline(Route way, ServiceDetail service) {
        CompletionStage<List<EdgeRouterDetail>> now = way.session().isEmpty()
                ? catalog.edgeRouters(service)
                : catalog.session(service, ServiceSession.Type.DIAL)
                        .thenApply(session -> catalog.edgeRouters(service, session));
        return now.handle((routers, failure) -> failure == null
                && routers.stream().anyMatch(EdgeChannels::opensCircuits)
                && routers.stream().filter(EdgeChannels::opensCircuits).noneMatch(router -> router.name()
                        .equals(way.channel().router())));
    }

    /**
     * Whether a router refused the dial for a missing permission or for the posture. The controllers' data may not have
     * reached the router yet.
     */
    private static boolean isTooEarly(ZitiException refusal) {
        return refusal.code()
                .filter(code -> code == EdgeErrorCode.ACCESS_DENIED || code == EdgeErrorCode.POSTURE_CHECK_FAILED)
                .isPresent();
    }

    /** Dials again if another service has the same name. Routers do not always report that a service was deleted. */
    private CompletionStage<Dialed> unlessMadeAnew(ServiceDetail dialed, DialOptions options, Throwable cause) {
        return catalog.knownService(dialed.name())
                .handle((now, missing) -> now != null && !now.id().equals(dialed.id())
                        ? dial(dialed.name(), options, false)
                        : CompletableFuture.<Dialed>failedStage(cause))
                .thenCompose(stage -> stage);
    }

    private static boolean isCurable(ZitiException refusal) {
        return refusal.hint() == RetryHint.START_OVER
                || refusal.code()
                        .filter(code -> code == EdgeErrorCode.INVALID_API_SESSION
                                || code == EdgeErrorCode.INVALID_SESSION
                                || code == EdgeErrorCode.INVALID_SERVICE)
                        .isPresent();
    }

    private CompletionStage<Dialed> connect(Route way, ServiceDetail service, DialOptions options) {
        EdgeChannel channel = way.channel();
        String what = "dial of service '" + service.name() + "' through router '" + channel.router() + "'";
        KeyExchange keys = service.encryptionRequired() ? KeyExchange.generate() : null;
        DataConnection connection = channel.register(id -> new DataConnection(
                channel,
                id,
                "connection to service '" + service.name() + "' through router '" + channel.router() + "'"));
        Span span = channels.tracer()
                .start("dial", SpanKind.CLIENT, SpanContext.getInvalid())
                .with("ziti.service", service.name());
        Message connect = connectMessage(connection.id(), way, service, options, keys, span);
        return channel.request(connect, options.timeout()).handle((reply, failure) -> {
            span.end(
                    failure != null
                            ? String.valueOf(failure.getMessage())
                            : reply.contentType() == EdgeContentType.STATE_CONNECTED ? null : reply.bodyText());
            try {
                if (failure != null) {
                    Throwable cause = ZitiException.unwrapped(failure);
                    connection.close("dial canceled");
                    if (channel.isClosed()) {
                        // The channel was lost, perhaps before this dial, so another channel may work. A router also
                        // closes the channel without a message when it does not know the API session
                        // (protocol/02 section 4.3).
                        throw ZitiException.refused(
                                what + " failed, the router closed the connection: " + cause.getMessage(),
                                null,
                                RetryHint.START_OVER);
                    }
                    throw new ZitiException(what + " failed: " + cause.getMessage(), cause);
                }
                return established(connection, channel, service, reply, what, keys);
            } finally {
                if (keys != null) {
                    keys.close();
                }
            }
        });
    }

    private static Dialed established(
            DataConnection dialed,
            EdgeChannel channel,
            ServiceDetail service,
            Message reply,
            String what,
            @Nullable KeyExchange keys) {
        if (reply.contentType() != EdgeContentType.STATE_CONNECTED) {
            channel.unregister(dialed.id());
            if (reply.contentType() == EdgeContentType.STATE_CLOSED) {
                throw Refusals.of(what, reply);
            }
            throw new ZitiException(what + ": response of type " + reply.contentType() + " (expected: StateConnected)");
        }
        Headers headers = reply.headers();
        EdgeConnection connection = connection(dialed, channel, headers, what);
        OutgoingConnection info = new OutgoingConnection(
                service.name(),
                channel.router(),
                headers.string(EdgeHeader.CIRCUIT_ID).orElse(""),
                keys != null,
                connection instanceof CircuitConnection);
        if (keys == null) {
            return new Dialed(info, new OpenConnection(connection, null), channel);
        }
        byte[] hostKey = headers.bytes(EdgeHeader.PUBLIC_KEY).orElse(null);
        if (hostKey == null) {
            // Never continue in plain text (protocol/02 section 15.5).
            connection.close("no public key from the host");
            throw ZitiException.refused(
                    what + ": the service requires encryption, but its host sent no public key",
                    EdgeErrorCode.ENCRYPTION_DATA_MISSING,
                    RetryHint.DEFAULT);
        }
        try {
            return new Dialed(info, new OpenConnection(connection, keys.asDialer(hostKey)), channel);
        } catch (RuntimeException e) {
            connection.close("the host's public key was refused");
            throw e;
        }
    }

    /**
     * The connection of the kind that the router has chosen. It is the end of a circuit if the dial asked for this and
     * the router supports it. Otherwise it uses data mode.
     */
    private static EdgeConnection connection(
            DataConnection dialed, EdgeChannel channel, Headers connected, String what) {
        if (!connected.bool(EdgeHeader.USE_XGRESS_TO_SDK)) {
            return dialed;
        }
        CircuitConnection circuit;
        try {
            CircuitId id = new CircuitId(connected.string(EdgeHeader.CIRCUIT_ID).orElse(""));
            circuit = new CircuitConnection(channel, dialed.id(), dialed.name(), id, CircuitEnd.Side.INITIATOR);
        } catch (IllegalArgumentException e) {
            dialed.close("no circuit id");
            throw new ZitiException(what + ": " + e.getMessage(), e);
        }
        if (!dialed.yieldTo(circuit)) {
            // The connection has already ended. Its stream gets the reason.
            return dialed;
        }
        circuit.start();
        return circuit;
    }

    private static Message connectMessage(
            ConnId id, Route way, ServiceDetail service, DialOptions options, @Nullable KeyExchange keys, Span span) {
        Headers.Builder headers = Headers.builder()
                .int32(EdgeHeader.CONN_ID, id.value())
                .int32(EdgeHeader.SEQ, 0)
                .string(EdgeHeader.CALLER_ID, way.apiSession().identityName())
                .string(EdgeHeader.CONNECTION_MARKER, marker())
                .bool(EdgeHeader.USE_XGRESS_TO_SDK, options.ownFlowControl());
        TraceHeader.below(span, headers);
        if (keys != null) {
            headers.bytes(EdgeHeader.PUBLIC_KEY, keys.publicKey());
        }
        options.instance().ifPresent(instance -> headers.string(EdgeHeader.TERMINATOR_IDENTITY, instance));
        if (!options.appData().isEmpty()) {
            headers.bytes(EdgeHeader.APP_DATA, options.appData().toArray());
        }
        if (way.session().isPresent()) {
            return Message.of(
                    EdgeContentType.CONNECT,
                    headers.build(),
                    way.session().get().token());
        }
        headers.string(EdgeHeader.SERVICE_ID, service.id()).uint8(EdgeHeader.SERVICE_IDENTIFIER_TYPE, 0);
        return Message.of(EdgeContentType.CONNECT_V2, headers.build(), ByteString.emptyByteString());
    }

    private static String marker() {
        byte[] random = new byte[6];
        RANDOM.nextBytes(random);
        return Base64.getUrlEncoder().encodeToString(random);
    }
}
