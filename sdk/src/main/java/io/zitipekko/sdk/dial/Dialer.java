package io.zitipekko.sdk.dial;

import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.auth.ApiException;
import io.zitipekko.sdk.auth.ApiSession;
import io.zitipekko.sdk.auth.EdgeRouterDetail;
import io.zitipekko.sdk.auth.ServiceDetail;
import io.zitipekko.sdk.device.Posture;
import io.zitipekko.sdk.dial.Connect.Dialed;
import io.zitipekko.sdk.edge.EdgeChannel;
import io.zitipekko.sdk.edge.EdgeChannels;
import io.zitipekko.sdk.edge.EdgeConnectionFlow;
import io.zitipekko.sdk.edge.Framing;
import io.zitipekko.sdk.session.ServiceCatalog;
import io.zitipekko.sdk.session.ServiceSession;
import io.zitipekko.sdk.session.SessionRefresher;
import io.zitipekko.transport.edge.EdgeErrorCode;
import io.zitipekko.transport.edge.RetryHint;
import io.zitipekko.transport.secret.KeyExchange;
import io.zitipekko.transport.verified.DialingEnd;
import io.zitipekko.transport.verified.LocalEnd;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.util.ByteString;

/**
 * Dials services (protocol/02 sections 8.2 and 8.4). Sends the answers to posture checks, chooses the best router,
 * sends the Connect and agrees on keys. Requests a service session first, unless the API session has an access token
 * and the router needs no service session. When a new service session or later data at the router may help, repeats a
 * refused dial once. Thread-safe.
 */
@Internal
public final class Dialer {
    /** Routers receive new policies and posture data with a short delay. */
    private static final Executor A_MOMENT_LATER = CompletableFuture.delayedExecutor(500, TimeUnit.MILLISECONDS);

    /**
     * @param session permission to dial; empty when the router checks the permission itself
     * @param guessed whether it is unknown if the service allows the router
     */
    record Route(EdgeChannel channel, ApiSession apiSession, Optional<ServiceSession> session, boolean guessed) {}

    private final SessionRefresher keeper;
    private final ServiceCatalog catalog;
    private final EdgeChannels channels;
    private final Posture posture;
    private final DialingEnd exchanges;

    public Dialer(
            SessionRefresher keeper, ServiceCatalog catalog, EdgeChannels channels, Posture posture, LocalEnd local) {
        this.exchanges = new DialingEnd(local);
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
        return new Connect(way, service, options, exchanges, channels.tracer())
                .run()
                .thenApply(dialed -> {
                    if (!service.requiresVerification()) {
                        catalog.recheck(service);
                    }
                    return dialed;
                });
    }
}
