package io.zitipekko.sdk.host;

import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.ZitiOptions;
import io.zitipekko.sdk.auth.EdgeRouterDetail;
import io.zitipekko.sdk.auth.ServiceDetail;
import io.zitipekko.sdk.device.Posture;
import io.zitipekko.sdk.edge.EdgeChannel;
import io.zitipekko.sdk.edge.EdgeChannels;
import io.zitipekko.sdk.edge.PathListener;
import io.zitipekko.sdk.session.ServiceCatalog;
import io.zitipekko.sdk.session.ServiceSession;
import io.zitipekko.sdk.session.SessionRefresher;
import io.zitipekko.transport.edge.EdgeErrorCode;
import io.zitipekko.transport.logging.LogLine;
import io.zitipekko.transport.retry.Backoff;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.secret.KeyExchange;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Cancellable;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a service bound to up to {@link BindOptions#maxRouters} routers. Binds again after a loss, with growing pauses.
 * Each attempt asks the controller again, because the service may have been recreated with the same name, and routers
 * and permissions may have changed. When only the path has changed, it binds first and asks afterwards. Thread-safe.
 */
final class Hosting implements LiveBinding {
    private static final Logger LOG = LoggerFactory.getLogger(Hosting.class);

    private static final Duration REVIEW = Duration.ofMinutes(5);
    /** Time in which new policies reach the routers. */
    private static final Duration A_MOMENT = Duration.ofMillis(500);

    /** Services that are bound within this time share one list of routers. */
    private static final Duration TOGETHER = Duration.ofMillis(250);

    private final ActorSystem system;
    private final SessionRefresher keeper;
    private final ServiceCatalog catalog;
    private final EdgeChannels channels;
    private final Posture posture;
    private final String service;
    private volatile BindOptions bindOptions;
    private final HostKeys keys = new HostKeys(KeyExchange::generate);
    private final Consumer<DialRequest> onDial;
    // Stays the same for all routers and repeated binds, so that a router recognizes a new bind as the successor of an
    // old one.
    private final byte[] listenerId = UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8);
    private final Backoff backoff;
    /** The pauses between reviews while there are too few routers. Most routers that restart return soon. */
    private final Backoff search =
            new Backoff(Backoff.Policy.doubling(Duration.ofSeconds(1), REVIEW).with(Backoff.Jitter.SHORTEN));

    private final LogOnce retrying = new LogOnce();
    private final CompletableFuture<ServiceBinding> firstBound = new CompletableFuture<>();
    private final CompletableFuture<Done> unbound = new CompletableFuture<>();

    /** Whether the application had no one-time password since the last successful bind. */
    private volatile boolean withoutCode;

    /** Whether a bind without a service session was refused for a reason that a session may cure. */
    private volatile boolean needsSession;

    /** The service as a controller has last described it. */
    private volatile @Nullable ServiceDetail latest;

    // Guarded by this.
    private final List<RouterBinding> bound = new ArrayList<>();
    /** Outdated listeners, which serve until there is another one. */
    private final List<RouterBinding> leaving = new ArrayList<>();

    private final Set<String> binding = new HashSet<>();
    /** The number of each router's last failure. Routers that have not failed come first, then the oldest failures. */
    private final Map<String, Integer> failedLast = new HashMap<>();

    private int failures;
    private int failuresBeforeRound;
    private boolean stopped;
    private boolean retryScheduled;
    private boolean refused;
    /** Whether the next attempt is scheduled because the first refusal may have come too early. */
    private boolean tooEarly;

    private @Nullable Cancellable review;
    /** What the last successful bind used; null after a refusal. */
    private @Nullable Terms proven;
    /** Whether that was used again, so that a controller must confirm it. */
    private boolean unconfirmed;

    private record Terms(ServiceDetail detail, ServiceSession session) {}

    Hosting(
            ActorSystem system,
            ZitiOptions options,
            SessionRefresher keeper,
            ServiceCatalog catalog,
            EdgeChannels channels,
            Posture posture,
            String service,
            BindOptions bindOptions,
            Consumer<DialRequest> onDial) {
        this.system = system;
        this.keeper = keeper;
        this.catalog = catalog;
        this.channels = channels;
        this.posture = posture;
        this.service = service;
        this.bindOptions = bindOptions;
        this.onDial = onDial;
        this.backoff = new Backoff(
                Backoff.Policy.doubling(options.retryMin(), options.retryMax()).with(Backoff.Jitter.SHORTEN));
    }

    /**
     * Starts hosting. Completes when the first router is bound. Fails when the first attempt fails at all routers and
     * no further attempt is wanted.
     */
    CompletionStage<ServiceBinding> start() {
        Runnable deaf = channels.listen(new PathListener() {
            @Override
            public void onHostingAgain(String router) {
                rebind();
            }
        });
        var unused = unbound.whenComplete((done, failure) -> deaf.run());
        round(TOGETHER);
        return firstBound;
    }

    /**
     * Binds to further routers until there are enough.
     *
     * @param age of the oldest list of the identity's routers that is good enough
     */
    private void round(Duration age) {
        synchronized (this) {
            failuresBeforeRound = failures;
        }
        catalog.knownService(service)
                .thenCompose(detail -> {
                    latest = detail;
                    if (!detail.mayBind()) {
                        throw new ZitiException(
                                ZitiException.Kind.NO_PERMISSION,
                                "service '" + service + "': no policy lets this identity bind it");
                    }
                    if (detail.encryptionRequired()) {
                        KeyExchange.prepare();
                    }
                    return posture.prepare(detail)
                            .thenCompose(ready -> needsSession
                                    ? catalog.session(detail, ServiceSession.Type.BIND)
                                    : catalog.bindSessionIfNeeded(detail, age))
                            .handle((session, failure) -> {
                                if (failure == null) {
                                    bindMissing(detail, session);
                                } else {
                                    catalog.forget(service);
                                    failedAt(detail, ZitiException.unwrapped(failure));
                                }
                                return null;
                            });
                })
                .whenComplete((done, failure) -> {
                    if (failure != null) {
                        catalog.forget(service);
                        failed(ZitiException.unwrapped(failure));
                    }
                });
    }

    /** Binds at once, without a pause and without a controller, to connected routers first. */
    private void rebind() {
        Terms last;
        synchronized (this) {
            last = proven;
        }
        if (last == null || keeper.refusal().isPresent()) {
            return;
        }
        keeper.session().thenAccept(now -> {
            if (!now.id().equals(last.session().apiSession().id())) {
                round(TOGETHER);
                return;
            }
            ServiceSession session = last.session().with(now);
            List<EdgeRouterDetail> wanted;
            synchronized (this) {
                failuresBeforeRound = failures;
                wanted = wanted(
                        session, Integer.MAX_VALUE, Comparator.comparing(router -> !channels.hostsAt(now, router)));
                unconfirmed |= !wanted.isEmpty();
            }
            wanted.forEach(router -> bind(last.detail(), session, router));
        });
    }

    private void move(RouterBinding listener) {
        synchronized (this) {
            if (!bound.remove(listener)) {
                return;
            }
            leaving.add(listener);
            failedLast.put(listener.router(), ++failures);
        }
        unbindLeaving();
        search.reset();
        scheduleReview();
        rebind();
    }

    private void unbindLeaving() {
        List<RouterBinding> replaced;
        synchronized (this) {
            replaced = bound.isEmpty() && !stopped ? List.of() : List.copyOf(leaving);
            leaving.removeAll(replaced);
        }
        replaced.forEach(RouterBinding::unbind);
    }

    /** A round that the application did not ask for. */
    private void nextRound(Duration pause) {
        keeper.refusal().ifPresentOrElse(this::failed, () -> round(pause.dividedBy(4)));
    }

    private void bindMissing(ServiceDetail detail, ServiceSession session) {
        takeBackOthersThan(detail);
        if (detail.encryptionRequired()) {
            keys.get(); // fails at once on a machine without libsodium
        }
        List<EdgeRouterDetail> wanted = wanted(session, Integer.MAX_VALUE);
        if (wanted.isEmpty() && routers().isEmpty()) {
            catalog.forget(detail, ServiceSession.Type.BIND);
            failed(new ZitiException(
                    ZitiException.Kind.NO_ROUTER,
                    "service '" + service + "': no edge router with a tls address to bind to"));
        }
        wanted.forEach(router -> bind(detail, session, router));
    }

    /** Removes listeners of an earlier service that had the same name, and of this service with other encryption. */
    private void takeBackOthersThan(ServiceDetail detail) {
        List<RouterBinding> outdated;
        synchronized (this) {
            outdated =
                    bound.stream().filter(listener -> !listener.serves(detail)).toList();
            bound.removeAll(outdated);
        }
        outdated.forEach(RouterBinding::unbind);
    }

    /**
     * Looks for changes that are not announced, such as a recreated service, or a router that is new or has returned.
     * Begins with the first router, because failures lead to further attempts until then.
     */
    private synchronized void scheduleReview() {
        if (review != null) {
            review.cancel();
        }
        if (stopped) {
            return;
        }
        Duration pause = bound.size() < bindOptions.maxRouters()
                ? search.next()
                : REVIEW.plusMillis(ThreadLocalRandom.current().nextLong(REVIEW.toMillis() / 5));
        review = system.scheduler().scheduleOnce(pause, () -> review(pause), system.dispatcher());
    }

    private void review(Duration pause) {
        if (isSettled()) {
            mayHaveMoreRouters(pause.dividedBy(4)).thenAccept(more -> {
                if (more) {
                    // A new session comes with a new list of routers.
                    catalog.forgetSessions(service);
                }
                catalog.forgetUnlessFollowed(service);
                if (isSettled()) {
                    nextRound(pause);
                }
            });
        }
        scheduleReview();
    }

    private synchronized boolean isSettled() {
        return !stopped && !retryScheduled && binding.isEmpty();
    }

    /** Whether too few routers are bound, and the identity has another. All hosted services share that list. */
    private CompletionStage<Boolean> mayHaveMoreRouters(Duration age) {
        List<String> present = routers();
        if (present.size() >= bindOptions.maxRouters() || keeper.refusal().isPresent()) {
            return CompletableFuture.completedStage(false);
        }
        return catalog.edgeRoutersYoungerThan(age)
                .handle((listed, failure) -> failure != null
                        || listed.stream()
                                .anyMatch(router -> router.address().isPresent() && !present.contains(router.name())));
    }

    /**
     * Takes the next routers to bind to.
     *
     * @param lastFailure leaves out routers that have failed after this one
     */
    private List<EdgeRouterDetail> wanted(ServiceSession session, int lastFailure) {
        return wanted(session, lastFailure, (one, other) -> 0);
    }

    private synchronized List<EdgeRouterDetail> wanted(
            ServiceSession session, int lastFailure, Comparator<EdgeRouterDetail> first) {
        if (stopped) {
            return List.of();
        }
        Set<String> taken = new HashSet<>(binding);
        bound.forEach(b -> taken.add(b.router()));
        List<EdgeRouterDetail> wanted = session.edgeRouters().stream()
                .filter(router -> router.address().isPresent() && !taken.contains(router.name()))
                .filter(router -> failedLast(router) <= lastFailure)
                .sorted(first.thenComparing(router -> !router.online()).thenComparing(this::failedLast))
                .limit(Math.max(0, bindOptions.maxRouters() - taken.size()))
                .toList();
        wanted.forEach(router -> binding.add(router.name()));
        return wanted;
    }

    private int failedLast(EdgeRouterDetail router) {
        return failedLast.getOrDefault(router.name(), 0);
    }

    /** The routers that take the place of one that has failed. Each is tried once in a round. */
    private synchronized List<EdgeRouterDetail> insteadOf(
            EdgeRouterDetail router, ServiceSession session, Throwable failure) {
        binding.remove(router.name());
        failedLast.put(router.name(), ++failures);
        // A refusal with a code is about the service or this identity, so the others would refuse as well.
        boolean general =
                failure instanceof ZitiException refusal && refusal.code().isPresent();
        return general ? List.of() : wanted(session, failuresBeforeRound);
    }

    private void bind(ServiceDetail detail, ServiceSession session, EdgeRouterDetail router) {
        BindOptions asked = bindOptions;
        channels.connect(session.apiSession(), router)
                .thenCompose(
                        channel -> posture.tell(channel, session.apiSession()).thenApply(told -> channel))
                .thenCompose(channel -> sessionFor(channel, detail, session).thenCompose(shown -> {
                    RouterBinding listener =
                            channel.register(id -> new RouterBinding(channel, id, detail, () -> latest, shown, onDial));
                    return listener.bind(asked, listenerId, keys).thenApply(nothing -> listener);
                }))
                .whenComplete((listener, failure) -> {
                    if (failure != null) {
                        Throwable cause = ZitiException.unwrapped(failure);
                        List<EdgeRouterDetail> others = insteadOf(router, session, cause);
                        if (others.isEmpty()) {
                            refused(detail, session, cause);
                        } else {
                            LogLine.debug(LOG).serviceName(service).log("{}; trying another router", Cause.text(cause));
                            others.forEach(other -> bind(detail, session, other));
                        }
                    } else {
                        established(detail, session, router, listener, asked);
                    }
                });
    }

    /** OpenZiti's routers and those of earlier releases need a service session. */
    private CompletionStage<ServiceSession> sessionFor(
            EdgeChannel channel, ServiceDetail detail, ServiceSession known) {
        return known.isIssued()
                        || (channel.bindsWithoutSession() && known.apiSession().hasAccessToken())
                ? CompletableFuture.completedStage(known)
                : catalog.session(detail, ServiceSession.Type.BIND);
    }

    private void established(
            ServiceDetail detail,
            ServiceSession session,
            EdgeRouterDetail router,
            RouterBinding listener,
            BindOptions asked) {
        boolean late;
        boolean confirm;
        synchronized (this) {
            binding.remove(router.name());
            failedLast.remove(router.name());
            late = stopped;
            proven = new Terms(detail, session);
            confirm = unconfirmed;
            unconfirmed = false;
            if (!late) {
                bound.add(listener);
                if (!asked.equals(bindOptions)) {
                    listener.update(bindOptions);
                }
            }
        }
        if (late) {
            listener.unbind();
            return;
        }
        unbindLeaving();
        backoff.reset();
        withoutCode = false;
        LogLine.debug(LOG)
                .serviceName(service)
                .routerName(router.name())
                .log("service {} is bound at router {}", service, router.name());
        if (retrying.clear()) {
            LogLine.info(LOG)
                    .serviceName(service)
                    .routerName(router.name())
                    .log("service '{}' is hosted through router '{}'", service, router.name());
        }
        if (firstBound.complete(this)) {
            scheduleReview();
        }
        if (confirm) {
            catalog.forgetUnlessFollowed(service);
            nextRound(TOGETHER);
        }
        listener.outdated().thenRunAsync(() -> move(listener), system.dispatcher());
        listener.ended().whenComplete((reason, never) -> {
            boolean lost;
            synchronized (this) {
                leaving.remove(listener);
                lost = bound.remove(listener) && !stopped;
            }
            if (lost) {
                LogLine.debug(LOG).serviceName(service).log("{}; rebinding", reason.getMessage());
                search.reset();
                scheduleReview();
                refused(detail, session, reason);
            }
        });
    }

    private void refused(ServiceDetail detail, ServiceSession session, Throwable failure) {
        if (failure instanceof ZitiException refusal && refusal.code().isPresent()) {
            synchronized (this) {
                proven = null;
            }
        }
        // The router may return under another address, and the session may be gone. So ask the controller again.
        catalog.forget(detail, ServiceSession.Type.BIND);
        posture.forget();
        if (has(failure, EdgeErrorCode.INVALID_API_SESSION)) {
            keeper.invalidate(session.apiSession());
        }
        if (!session.isIssued()
                && (has(failure, EdgeErrorCode.INVALID_SESSION)
                        || has(failure, EdgeErrorCode.INVALID_EDGE_ROUTER_FOR_SESSION))) {
            // A controller is of an earlier release, or the service no longer allows all routers.
            needsSession = true;
            nextRound(Duration.ZERO);
        } else {
            failedAt(detail, failure);
        }
    }

    private static boolean has(Throwable failure, EdgeErrorCode code) {
        return failure instanceof ZitiException refusal && refusal.code().equals(Optional.of(code));
    }

    /** Asks the application for a one-time password if the service wants one, but not again when it has none. */
    private void failedAt(ServiceDetail detail, Throwable failure) {
        if (withoutCode) {
            failed(failure);
            return;
        }
        posture.refused(detail, failure).whenComplete((given, missing) -> {
            if (missing != null) {
                withoutCode = true;
                failed(ZitiException.unwrapped(missing));
            } else if (given) {
                round(TOGETHER);
            } else if (isTooEarly(failure) && isFirstRefusal()) {
                retryAfter(A_MOMENT);
            } else {
                failed(failure);
            }
        });
    }

    /** Whether a router refused for a missing right. The controllers' data may not have reached it yet. */
    private static boolean isTooEarly(Throwable failure) {
        return has(failure, EdgeErrorCode.ACCESS_DENIED);
    }

    private synchronized boolean isFirstRefusal() {
        boolean first = !refused && !stopped && !retryScheduled;
        refused = true;
        retryScheduled |= first;
        tooEarly |= first;
        return first;
    }

    private void failed(Throwable failure) {
        if (channels.isClosed()) {
            stop(null);
            return;
        }
        boolean alone;
        synchronized (this) {
            alone = bound.isEmpty() && binding.isEmpty() && !tooEarly;
        }
        if (alone && !firstBound.isDone() && !bindOptions.keepsTrying()) {
            stop(failure);
            return;
        }
        synchronized (this) {
            if (stopped || retryScheduled) {
                return;
            }
            retryScheduled = true;
        }
        if (alone) {
            channels.keepRecovering();
            retrying.log(
                    LogLine.warn(LOG).serviceName(service)::log,
                    "service '" + service + "' is not hosted, retrying: " + Explanation.of(failure));
        }
        retryAfter(backoff.next());
    }

    private void retryAfter(Duration pause) {
        system.scheduler()
                .scheduleOnce(
                        pause,
                        () -> {
                            synchronized (this) {
                                retryScheduled = false;
                                tooEarly = false;
                            }
                            nextRound(pause);
                        },
                        system.dispatcher());
    }

    private void stop(@Nullable Throwable failure) {
        List<RouterBinding> open;
        synchronized (this) {
            if (stopped) {
                return;
            }
            stopped = true;
            if (review != null) {
                review.cancel();
            }
            open = List.copyOf(bound);
            bound.clear();
        }
        open.forEach(RouterBinding::unbind);
        unbindLeaving();
        if (failure != null) {
            keys.close();
        }
        if (failure == null) {
            firstBound.completeExceptionally(new ZitiException("service '" + service + "': no longer hosted"));
            unbound.complete(Done.getInstance());
        } else {
            firstBound.completeExceptionally(failure);
            unbound.completeExceptionally(failure);
        }
    }

    /** The keys for services that require encryption. */
    HostKeys keys() {
        return keys;
    }

    @Override
    public String service() {
        return service;
    }

    @Override
    public synchronized List<String> routers() {
        return bound.stream().map(RouterBinding::router).toList();
    }

    @Override
    public synchronized void update(int cost, BindOptions.Precedence precedence) {
        BindOptions wanted = bindOptions.withCost(cost).withPrecedence(precedence);
        if (!wanted.equals(bindOptions)) {
            bindOptions = wanted;
            List.copyOf(bound).forEach(listener -> listener.update(wanted));
        }
    }

    @Override
    public synchronized void reportHealth(boolean passed) {
        List.copyOf(bound).forEach(listener -> listener.reportHealth(passed));
    }

    @Override
    public CompletionStage<Done> unbind() {
        stop(null);
        return unbound;
    }

    @Override
    public CompletionStage<ServiceBinding> whenBound() {
        return firstBound;
    }

    @Override
    public CompletionStage<Done> whenUnbound() {
        return unbound;
    }

    @Override
    public String toString() {
        return "ServiceBinding[" + service + " at " + routers() + "]";
    }
}
