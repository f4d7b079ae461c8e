package io.zitipekko.sdk.dial;

import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.ZitiException;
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
import io.zitipekko.transport.secret.KeyExchange;
import io.zitipekko.transport.verified.DialingEnd;
import io.zitipekko.transport.verified.LocalEnd;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.util.ByteString;

/**
 * Dials services (protocol/02 sections 8.2 and 8.4). Sends the answers to posture checks, chooses the best router,
 * sends the Connect and agrees on keys. Requests a service session first, unless the API session has an access token
 * and the router needs no service session. {@link Redial} decides whether a failed attempt gets another.
 * Thread-safe.
 */
@Internal
public final class Dialer {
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
    private final Redial redial;

    public Dialer(
            SessionRefresher keeper, ServiceCatalog catalog, EdgeChannels channels, Posture posture, LocalEnd local) {
        this.exchanges = new DialingEnd(local);
        this.keeper = keeper;
        this.catalog = catalog;
        this.channels = channels;
        this.posture = posture;
        this.redial = new Redial(keeper, catalog, posture);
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
            CompletionStage<Route> routed = posture.prepare(service)
                    .thenCompose(ready -> keeper.session())
                    .thenCompose(session -> way(service, session));
            return routed.thenCompose(route -> connect(route, service, options))
                    .exceptionallyCompose(cause -> routed.handle((route, none) -> new Redial.Failure(
                                    service, Optional.ofNullable(route), ZitiException.unwrapped(cause), mayRetry))
                            .thenCompose(redial::decide)
                            .thenCompose(reason -> dial(name, options, mayRetry && !reason.usesRetry())));
        });
    }

    private CompletionStage<Route> way(ServiceDetail service, ApiSession session) {
        if (!session.hasAccessToken()) {
            return wayWithSession(service);
        }
        List<EdgeRouterDetail> likely = catalog.likelyRouters(service);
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

    private CompletionStage<Dialed> connect(Route way, ServiceDetail service, DialOptions options) {
        return posture.tell(way.channel(), way.apiSession())
                .thenCompose(told -> new Connect(way, service, options, exchanges, channels.tracer()).run())
                .thenApply(dialed -> {
                    if (!service.requiresVerification()) {
                        catalog.recheck(service);
                    }
                    return dialed;
                });
    }
}
