package io.zitipekko.sdk.dial;

import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.auth.ApiSession;
import io.zitipekko.sdk.auth.EdgeRouterDetail;
import io.zitipekko.sdk.auth.ServiceDetail;
import io.zitipekko.sdk.device.Posture;
import io.zitipekko.sdk.dial.Connect.Dialed;
import io.zitipekko.sdk.edge.ConnId;
import io.zitipekko.sdk.edge.EdgeChannel;
import io.zitipekko.sdk.edge.EdgeChannels;
import io.zitipekko.sdk.edge.EdgeConnectionFlow;
import io.zitipekko.sdk.edge.Framing;
import io.zitipekko.sdk.edge.Urgency;
import io.zitipekko.sdk.login.LoginException;
import io.zitipekko.sdk.session.ServiceCatalog;
import io.zitipekko.sdk.session.ServiceSession;
import io.zitipekko.sdk.session.SessionKeeper;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.edge.EdgeContentType;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.resume.DialedResumes;
import io.zitipekko.transport.secret.KeyExchange;
import io.zitipekko.transport.text.RefusalCode;
import io.zitipekko.transport.thread.Background;
import io.zitipekko.transport.verified.DialingEnd;
import io.zitipekko.transport.verified.LocalEnd;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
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
    record Route(EdgeChannel channel, ApiSession apiSession, Optional<ServiceSession> session, boolean guessed) {
        /** A Connect with these further headers. */
        Message connect(ConnId id, ServiceDetail service, Headers.Builder headers) {
            headers.int32(EdgeHeader.CONN_ID, id.value())
                    .int32(EdgeHeader.SEQ, 0)
                    .string(EdgeHeader.CALLER_ID, apiSession.identityName());
            if (session.isPresent()) {
                return Message.of(
                        EdgeContentType.CONNECT, headers.build(), session.get().token());
            }
            headers.string(EdgeHeader.SERVICE_ID, service.id()).uint8(EdgeHeader.SERVICE_IDENTIFIER_TYPE, 0);
            return Message.of(EdgeContentType.CONNECT_V2, headers.build(), ByteString.emptyByteString());
        }
    }

    private final SessionKeeper keeper;
    private final ServiceCatalog catalog;
    private final EdgeChannels channels;
    private final Posture posture;
    private final DialingEnd exchanges;
    private final Redial redial;
    private final HeldDials held;
    private final DialTurns turns = new DialTurns(EdgeChannels.TIMER);

    public Dialer(
            SessionKeeper keeper, ServiceCatalog catalog, EdgeChannels channels, Posture posture, LocalEnd local) {
        this.exchanges = new DialingEnd(local);
        this.keeper = keeper;
        this.catalog = catalog;
        this.channels = channels;
        this.posture = posture;
        this.held = new HeldDials(EdgeChannels.TIMER, Background.THREADS, channels::sawRestartWithin);
        this.redial = new Redial(keeper, catalog, posture);
    }

    /** A flow that dials the service at each materialization. */
    public Flow<ByteString, ByteString, CompletionStage<OutgoingConnection>> outgoing(
            String service, DialOptions options, Framing framing) {
        return EdgeConnectionFlow.of(framing, () -> dial(service, options, HeldDials.Progress.UNWATCHED), Dialed::open)
                .mapMaterializedValue(dialed -> dialed.thenApply(Dialed::connection));
    }

    /**
     * Like {@link #outgoing}, but it {@linkplain HeldDials waits} while no server answers. Materialize it once.
     *
     * @param serviceId finds the service if it was just renamed; empty if the user has asked for this name
     */
    public Flow<ByteString, ByteString, CompletionStage<OutgoingConnection>> heldInAnOutage(
            String service, Optional<String> serviceId, DialOptions options, Framing framing) {
        HeldDials.Dial<Dialed> dial = held.of(
                List.of(service, options.instance()),
                framing,
                progress -> serviceId.isEmpty()
                        ? dial(service, options, progress)
                        : followingRename(serviceId.get(), service, name -> dial(name, options, progress)),
                late -> late.open().close("dial canceled"));
        return input(dial, framing)
                .viaMat(EdgeConnectionFlow.of(framing, dial::start, Dialed::open), Keep.right())
                .mapMaterializedValue(dialed -> dialed.thenApply(Dialed::connection));
    }

    /** The same for a tunnel to a web gateway. It begins at once. */
    public Flow<ByteString, ByteString, CompletionStage<?>> heldInAnOutage(
            HostPort app, Supplier<CompletionStage<Flow<ByteString, ByteString, NotUsed>>> tunnel) {
        HeldDials.Dial<Flow<ByteString, ByteString, NotUsed>> dial = held.of(
                app,
                Framing.BYTES,
                progress -> {
                    // No probe watches a gateway, so each attempt runs until its own short time-out.
                    progress.sending(() -> false);
                    return tunnel.get();
                },
                _ -> {});
        CompletionStage<Flow<ByteString, ByteString, NotUsed>> opened = dial.start();
        return input(dial, Framing.BYTES).via(Flow.completionStageFlow(opened)).mapMaterializedValue(_ -> opened);
    }

    private static Flow<ByteString, ByteString, NotUsed> input(HeldDials.Dial<?> dial, Framing framing) {
        // A UDP flow has its own queue, and gives up by its idle time-out.
        return Flow.fromGraph(
                new HeldInput(framing == Framing.BYTES ? dial.holding() : new CompletableFuture<>(), dial::giveUp));
    }

    /** Dials in data mode, where the router passes trace requests on. */
    public CompletionStage<RouteTrace> trace(String service, DialOptions options) {
        return dial(service, options.withOwnFlowControl(false), HeldDials.Progress.UNWATCHED)
                .thenApply(dialed -> new RouteTrace(dialed.channel(), dialed.open(), dialed.connection()));
    }

    private CompletionStage<Dialed> dial(String name, DialOptions options, HeldDials.Progress progress) {
        return turns.inTurn(name, options.timeout(), () -> {
            progress.searching();
            return dial(name, Urgency.AWAITED, true, (route, service) -> {
                progress.sending(route.channel()::isUnresponsive);
                return connect(route, service, options);
            });
        });
    }

    /** Dials once more if the name is gone because the service has a new one. */
    private <T> CompletionStage<T> followingRename(
            String serviceId, String name, Function<String, CompletionStage<T>> byName) {
        return byName.apply(name).exceptionallyCompose(failure -> {
            if (!(ZitiException.unwrapped(failure) instanceof ZitiException missing)
                    || missing.kind() != ZitiException.Kind.NO_SERVICE) {
                return CompletableFuture.failedStage(failure);
            }
            return catalog.servicesWithIds(List.of(serviceId), List.of())
                    .thenCompose(
                            found -> found.isEmpty() || found.getFirst().name().equals(name)
                                    ? CompletableFuture.failedStage(missing)
                                    : byName.apply(found.getFirst().name()));
        });
    }

    /** @param atRouter sends the Connect */
    private <T> CompletionStage<T> dial(
            String name,
            Urgency urgency,
            boolean mayRetry,
            BiFunction<Route, ServiceDetail, CompletionStage<T>> atRouter) {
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
                    .thenCompose(_ -> keeper.session())
                    .thenCompose(session -> way(service, session, urgency));
            return routed.thenCompose(route -> posture.tell(route.channel(), route.apiSession())
                            .thenCompose(_ -> atRouter.apply(route, service)))
                    .exceptionallyCompose(cause -> routed.handle((route, _) -> new Redial.Failure(
                                    service, Optional.ofNullable(route), ZitiException.unwrapped(cause), mayRetry))
                            .thenCompose(redial::decide)
                            .thenCompose(reason -> dial(name, urgency, mayRetry && !reason.usesRetry(), atRouter)));
        });
    }

    private CompletionStage<Route> way(ServiceDetail service, ApiSession session, Urgency urgency) {
        if (!session.hasAccessToken()) {
            return wayWithSession(service, urgency);
        }
        List<EdgeRouterDetail> likely = catalog.likelyRouters(service);
        boolean guess = channels.isConnectedToAny(session, likely);
        return (guess ? CompletableFuture.completedStage(likely) : catalog.edgeRouters(service))
                .thenCompose(routers -> channels.best(session, routers, urgency))
                .thenCompose(channel -> channel.connectsWithoutSession()
                        ? CompletableFuture.completedStage(new Route(channel, session, Optional.empty(), guess))
                        : wayWithSession(service, urgency));
    }

    private CompletionStage<Route> wayWithSession(ServiceDetail service, Urgency urgency) {
        return catalog.session(service, ServiceSession.Type.DIAL)
                .thenCompose(session -> channels.best(
                                session.apiSession(), catalog.edgeRouters(service, session), urgency)
                        .thenApply(channel -> new Route(channel, session.apiSession(), Optional.of(session), false)));
    }

    private CompletionStage<Dialed> connect(Route way, ServiceDetail service, DialOptions options) {
        return new Connect(
                        way,
                        service,
                        options,
                        exchanges,
                        channels.tracer(),
                        again -> new Resuming(service.id(), service.name(), again))
                .run()
                .thenApply(dialed -> {
                    catalog.recheck(service);
                    return dialed;
                });
    }

    /** Dials one connection's host again, in the way of any dial. */
    private final class Resuming implements DialedResumes.Redialer {
        private final String serviceId;
        private volatile String name;
        private final Supplier<? extends CompletionStage<?>> checkHost;

        Resuming(String serviceId, String name, Supplier<? extends CompletionStage<?>> checkHost) {
            this.serviceId = serviceId;
            this.name = name;
            this.checkHost = checkHost;
        }

        @Override
        public CompletionStage<?> dial(DialedResumes.Attempt attempt) {
            return followingRename(serviceId, name, now -> {
                name = now;
                return byName(attempt);
            });
        }

        private CompletionStage<Void> byName(DialedResumes.Attempt attempt) {
            return Dialer.this
                    .dial(
                            name,
                            Urgency.IN_USE,
                            true,
                            (route, service) -> service.id().equals(serviceId)
                                    ? checkHost.get().thenCompose(_ -> new ResumeDial(route, service, attempt).run())
                                    : CompletableFuture.failedStage(new ZitiException(
                                            ZitiException.Kind.NO_SERVICE, "service '" + name + "' was deleted")))
                    .thenAccept(refusal -> refusal.ifPresent(reason -> {
                        throw reason;
                    }));
        }

        @Override
        public boolean isOverload(Throwable failure) {
            return Outage.of(failure) == Outage.BUSY;
        }

        @Override
        public boolean isDenial(Throwable failure) {
            return failure instanceof LoginException
                    || failure instanceof ZitiException refusal
                            && (refusal.kind() == ZitiException.Kind.NO_PERMISSION
                                    || refusal.kind() == ZitiException.Kind.NO_SERVICE)
                            // A router that has just started may wait long for a controller.
                            && !RefusalCode.NO_DATA_MODEL.caused(refusal);
        }
    }
}
