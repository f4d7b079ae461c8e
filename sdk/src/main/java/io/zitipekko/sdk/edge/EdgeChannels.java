package io.zitipekko.sdk.edge;

import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.ZitiOptions;
import io.zitipekko.sdk.auth.ApiSession;
import io.zitipekko.sdk.auth.EdgeRouterDetail;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.channel.Channel;
import io.zitipekko.transport.control.LimitQuestion;
import io.zitipekko.transport.dial.OwnRouters;
import io.zitipekko.transport.direct.DirectPaths;
import io.zitipekko.transport.direct.PathSearch;
import io.zitipekko.transport.direct.search.SocketSearch;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.trace.Tracer;
import io.zitipekko.transport.xgress.end.CircuitTimer;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses edge routers, and opens channels to them when needed. Each router has one {@link RouterPath} for
 * dialing and one for hosting. A channel belongs to the API session that opened it. After a new log-in, new channels
 * are opened, and old ones close when they are idle. Thread-safe.
 *
 * <p>Dialing and hosting use separate channels, because an application may dial a service that it hosts itself. In a
 * single channel the two ends could block each other: a router that stops reading one end's data would not read the
 * other end's acknowledgements either.
 */
@Internal
public final class EdgeChannels {
    private static final Logger LOG = LoggerFactory.getLogger(EdgeChannels.class);
    /** Number of routers dialed at the same time when no router is connected. */
    private static final int TRIED_AT_ONCE = 4;
    /** Time that these have before the next ones are dialed, too. A firewall may drop the packets to them. */
    private static final Duration HEAD_START = Duration.ofSeconds(1);

    /** One for the process, because a gateway has a context for each person. */
    public static final CircuitTimer TIMER = CircuitTimer.on(CircuitTimer.thread("ziti-sdk-circuit-time"));

    private enum Use {
        DIALING,
        HOSTING
    }

    private record Key(String session, String router, Use use) {}

    private final ActorSystem system;
    private final ZitiOptions options;
    private final Tracer tracer;
    private final ConcurrentHashMap<Key, RouterPath> paths = new ConcurrentHashMap<>();
    private final Peers peers = new Peers();
    private final Set<PathListener> listeners = ConcurrentHashMap.newKeySet();
    private final RouterPath.Shared shared;
    private final RouterNews news;
    /** The latest state of each API session that has received a further token, by session id. */
    private final ConcurrentHashMap<String, ApiSession> latest = new ConcurrentHashMap<>();
    /** Time of the last background connection to each router. */
    private final ConcurrentHashMap<Key, Long> triedAt = new ConcurrentHashMap<>();
    /** Time at which a dial has waited for each of these routers in vain, and taken one that was connected. */
    private final ConcurrentHashMap<Key, Long> waitedFor = new ConcurrentHashMap<>();

    private volatile boolean closed;
    private volatile BiConsumer<Set<String>, String> onControllers = (_, _) -> {};
    private volatile Function<LimitQuestion, CompletionStage<String>> limits =
            _ -> CompletableFuture.completedStage("");

    public EdgeChannels(ActorSystem system, ZitiOptions options) {
        this.system = system;
        this.options = options;
        PathSearch search = new SocketSearch(system, this::routerOf);
        this.news = new RouterNews(
                options.resumeTimeout(),
                TIMER,
                options.directPaths() ? DirectPaths.on(search, TIMER) : DirectPaths.off(TIMER));
        this.tracer = Tracer.ofApplication(system, options.openTelemetry());
        this.shared = new RouterPath.Shared(
                options,
                peers,
                event -> listeners.forEach(event),
                new PathWatch(system, this::look)::start,
                TIMER::nanoTime,
                system.dispatcher(),
                () -> ThreadLocalRandom.current().nextLong());
    }

    private Optional<SocketSearch.Router> routerOf(Channel channel) {
        return paths.values().stream()
                .filter(path -> path.channels().stream().anyMatch(edge -> edge.channel() == channel))
                .findAny()
                .map(RouterPath::dialed);
    }

    /** Records the dials over these channels, in both directions. */
    public Tracer tracer() {
        return tracer;
    }

    public RouterNews news() {
        return news;
    }

    public Peers peers() {
        return peers;
    }

    /** @param listener gets the ids of the cluster's controllers and the digest of the retirements from each router that tells them; must not block */
    public void onControllers(BiConsumer<Set<String>, String> listener) {
        onControllers = listener;
    }

    /** @param answers gives the reason, or an empty string; must not block */
    public void onLimitQuestion(Function<LimitQuestion, CompletionStage<String>> answers) {
        limits = answers;
    }

    /** @return ends the calls */
    public Runnable listen(PathListener listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /** Whether any router's channel is open and not in doubt. */
    public boolean isConnected() {
        return paths.values().stream().anyMatch(path -> path.working().isPresent());
    }

    /** Whether no router works, and one is slow although its machine answers. This machine's network works then. */
    public boolean awaitsBusyRouter() {
        return !isConnected() && paths.values().stream().anyMatch(RouterPath::isBusy);
    }

    /** Whether a connected router would tell of a change. */
    public boolean hearsOfControllers() {
        return channels().anyMatch(EdgeChannel::namesControllers);
    }

    private Stream<EdgeChannel> channels() {
        return paths.values().stream().flatMap(path -> path.channels().stream());
    }

    private PathWatch.Pace look(long now, boolean woke) {
        if (closed) {
            return PathWatch.Pace.NEVER;
        }
        paths.forEach((key, path) -> path.working().filter(EdgeChannel::drains).ifPresent(channel -> {
            if (key.use() == Use.HOSTING) {
                channel.migration().leaveIfRebound(now);
            } else if (dialsElsewhere(key.session())) {
                channel.migration().supersede();
            } else if (!channel.isIdle() && channel.migration().isSearchDue(now)) {
                listeners.forEach(PathListener::onRouterWanted);
            }
        }));
        PathWatch.Pace pace = paths.values().stream()
                .map(path -> path.look(now, woke))
                .max(Comparator.naturalOrder())
                .orElse(PathWatch.Pace.NEVER);
        // A frozen router still accepts TCP connections, so its path would keep the dials waiting for long.
        paths.forEach((key, path) -> path.silent()
                .filter(_ -> key.use() == Use.DIALING)
                .ifPresent(channel -> {
                    if (dialsElsewhere(key.session())) {
                        channel.migration().abandonRequests();
                    } else if (path.urgency() != Urgency.IDLE
                            && channel.migration().isSearchDue(now)) {
                        // The list of routers may be older than the other routers.
                        listeners.forEach(PathListener::onRouterWanted);
                    }
                }));
        return pace;
    }

    private boolean dialsElsewhere(String session) {
        return paths.entrySet().stream()
                .filter(path -> path.getKey().use() == Use.DIALING
                        && path.getKey().session().equals(session))
                .flatMap(path -> path.getValue().working().stream())
                .anyMatch(channel -> !channel.drains() && channel.liveness().hasAnswered());
    }

    /**
     * A channel for dialing: the one with the lowest latency among these routers. Connects to the others in the
     * background, because a router may have restarted. When none is connected, it dials several routers and uses the
     * first that answers. A connected router that is offline for the controllers is used if no other one answers soon:
     * it may have lost them, or they may have restarted. So is one that drains.
     */
    public CompletionStage<EdgeChannel> best(ApiSession session, List<EdgeRouterDetail> routers, Urgency urgency) {
        // A gateway keeps to its own server's router, so that no other server's failure concerns it.
        List<EdgeRouterDetail> own = OwnRouters.areWanted(system)
                ? serving(session, routers).stream()
                        .filter(this::isOfThisProcess)
                        .toList()
                : List.of();
        return choose(session, own.isEmpty() ? routers : own, urgency).thenApply(channel -> {
            channel.migration().chosen();
            return channel;
        });
    }

    /** Like {@link #best(ApiSession, List, Urgency)}, when nobody waits for it. */
    public CompletionStage<EdgeChannel> best(ApiSession session, List<EdgeRouterDetail> routers) {
        return best(session, routers, Urgency.IDLE);
    }

    private boolean isOfThisProcess(EdgeRouterDetail router) {
        return router.address()
                .flatMap(at -> OwnRouters.socket(system, new HostPort(at.host(), at.port())))
                .isPresent();
    }

    private CompletionStage<EdgeChannel> choose(ApiSession session, List<EdgeRouterDetail> routers, Urgency urgency) {
        List<EdgeRouterDetail> online = serving(session, routers);
        Optional<EdgeChannel> connected = fastest(session, online);
        Optional<EdgeChannel> any = connected.or(() -> fastest(session, routers));
        if (any.isPresent() && (connected.isPresent() || online.isEmpty())) {
            routers.forEach(router -> connectLater(session, router));
            return CompletableFuture.completedStage(any.get());
        }
        if (any.isPresent()) {
            return anotherThan(any.get(), session, online, urgency);
        }
        List<EdgeRouterDetail> candidates = routers.stream()
                .filter(router -> router.address().isPresent())
                .sorted(Comparator.comparing((EdgeRouterDetail router) -> !router.online()))
                .toList();
        if (candidates.isEmpty()) {
            return CompletableFuture.failedStage(new ZitiException(
                    ZitiException.Kind.NO_ROUTER,
                    "no edge router with a tls address among ["
                            + routers.stream().map(EdgeRouterDetail::name).collect(Collectors.joining(", ")) + "]"));
        }
        return firstOf(session, candidates, 0, urgency);
    }

    /** One of these routers, or the connected one if none of them answers soon. Only the first of several dials waits. */
    private CompletionStage<EdgeChannel> anotherThan(
            EdgeChannel connected, ApiSession session, List<EdgeRouterDetail> online, Urgency urgency) {
        CompletableFuture<EdgeChannel> other = firstOf(session, online, 0, urgency)
                .exceptionally(_ -> connected)
                .toCompletableFuture();
        List<Key> keys = online.stream()
                .map(router -> new Key(session.id(), router.name(), Use.DIALING))
                .toList();
        long now = System.nanoTime();
        if (keys.stream()
                .map(waitedFor::get)
                .allMatch(waited ->
                        waited != null && now - waited < options.retryMax().toNanos())) {
            return CompletableFuture.completedStage(other.getNow(connected));
        }
        return other.completeOnTimeout(connected, HEAD_START.toMillis(), TimeUnit.MILLISECONDS)
                .thenApply(chosen -> {
                    if (chosen == connected) {
                        keys.forEach(key -> waitedFor.put(key, System.nanoTime()));
                    }
                    return chosen;
                });
    }

    /** Whether a router can open circuits, as far as the controllers know. */
    public static boolean opensCircuits(EdgeRouterDetail router) {
        return router.online() && router.address().isPresent();
    }

    /** Whether {@link #best} has one of these routers at once, and it can open circuits. */
    public boolean isConnectedToAny(ApiSession session, List<EdgeRouterDetail> routers) {
        return fastest(session, serving(session, routers)).isPresent();
    }

    private List<EdgeRouterDetail> serving(ApiSession session, List<EdgeRouterDetail> routers) {
        return routers.stream()
                .filter(router -> opensCircuits(router)
                        && working(session, router, Use.DIALING)
                                .filter(EdgeChannel::drains)
                                .isEmpty())
                .toList();
    }

    private Optional<EdgeChannel> working(ApiSession session, EdgeRouterDetail router, Use use) {
        return Optional.ofNullable(paths.get(new Key(session.id(), router.name(), use)))
                .flatMap(RouterPath::working);
    }

    private Optional<EdgeChannel> fastest(ApiSession session, List<EdgeRouterDetail> routers) {
        return routers.stream()
                .flatMap(router -> working(session, router, Use.DIALING).stream())
                .min(Comparator.comparing(EdgeChannel::drains).thenComparingLong(EdgeChannel::latencyNanos));
    }

    /** Opens channels for dialing to some of these routers, in place of one that drains. */
    public void connectInstead(ApiSession session, List<EdgeRouterDetail> routers) {
        List<EdgeRouterDetail> others = serving(session, routers);
        if (!others.isEmpty()) {
            firstOf(session, others, 0, Urgency.IN_USE).exceptionally(EdgeChannels::unreachable);
        }
    }

    private static @Nullable EdgeChannel unreachable(Throwable failure) {
        LOG.debug("{}", Cause.text(ZitiException.unwrapped(failure)));
        return null;
    }

    private void connectLater(ApiSession session, EdgeRouterDetail router) {
        Key key = new Key(session.id(), router.name(), Use.DIALING);
        if (router.address().isEmpty() || working(session, router, Use.DIALING).isPresent()) {
            return;
        }
        long now = System.nanoTime();
        Long tried = triedAt.get(key);
        if (tried == null
                ? triedAt.putIfAbsent(key, now) != null
                : now - tried < options.retryMax().toNanos() || !triedAt.replace(key, tried, now)) {
            return;
        }
        connect(session, router, Use.DIALING, Urgency.IDLE).exceptionally(EdgeChannels::unreachable);
    }

    private CompletionStage<EdgeChannel> firstOf(
            ApiSession session, List<EdgeRouterDetail> candidates, int from, Urgency urgency) {
        int to = Math.min(candidates.size(), from + TRIED_AT_ONCE);
        boolean more = to < candidates.size();
        CompletableFuture<EdgeChannel> first = new CompletableFuture<>();
        // The later routers count as one.
        AtomicInteger open = new AtomicInteger(to - from + (more ? 1 : 0));
        AtomicBoolean waiting = new AtomicBoolean(more);
        BiConsumer<EdgeChannel, Throwable> answer = (channel, failure) -> {
            if (failure == null) {
                first.complete(channel);
            } else if (open.decrementAndGet() == 0) {
                first.completeExceptionally(ZitiException.unwrapped(failure));
            }
        };
        Runnable later = () -> {
            if (!first.isDone() && waiting.compareAndSet(true, false)) {
                firstOf(session, candidates, to, urgency).whenComplete(answer);
            }
        };
        for (EdgeRouterDetail router : candidates.subList(from, to)) {
            connect(session, router, Use.DIALING, urgency).whenComplete((channel, failure) -> {
                answer.accept(channel, failure);
                if (open.get() == 1) {
                    later.run();
                }
            });
        }
        if (more) {
            system.scheduler().scheduleOnce(HEAD_START, later, system.dispatcher());
        }
        return first;
    }

    /** A channel for hosting at this router. Opens one if necessary. */
    public CompletionStage<EdgeChannel> connect(ApiSession session, EdgeRouterDetail router) {
        return connect(session, router, Use.HOSTING, Urgency.IN_USE).thenApply(channel -> {
            if (channel.drains()) {
                throw new ZitiException(ZitiException.Kind.NO_ROUTER, "router '" + router.name() + "' is stopping");
            }
            return channel;
        });
    }

    /** Whether {@link #connect} has a channel at once. */
    public boolean hostsAt(ApiSession session, EdgeRouterDetail router) {
        return working(session, router, Use.HOSTING)
                .filter(channel -> !channel.drains())
                .isPresent();
    }

    private CompletionStage<EdgeChannel> connect(
            ApiSession session, EdgeRouterDetail router, Use use, Urgency urgency) {
        if (closed) {
            return CompletableFuture.failedStage(new ZitiException("the ziti context is closed"));
        }
        if (router.address().isEmpty()) {
            return CompletableFuture.failedStage(new ZitiException(
                    ZitiException.Kind.NO_ROUTER,
                    "router '" + router.name() + "' has no tls address (is it offline?)"));
        }
        TransportAddress address = router.address().get();
        RouterPath path = paths.computeIfAbsent(
                new Key(session.id(), router.name(), use),
                key -> new RouterPath(
                        shared,
                        latest.getOrDefault(session.id(), session),
                        router.name(),
                        address,
                        use == Use.HOSTING,
                        (own, at, known) -> new TlsAttempt(
                                system, own, at, known, options.connectTimeout(), channel -> edge(key, channel))));
        CompletionStage<EdgeChannel> channel = path.channel(address, urgency);
        if (closed) {
            path.close();
        }
        return channel;
    }

    private EdgeChannel edge(Key key, Channel channel) {
        EdgeChannel edge = new EdgeChannel(
                key.router(),
                key.session(),
                channel,
                TIMER,
                (ids, retirements) -> onControllers.accept(ids, retirements));
        edge.limits = question -> limits.apply(question);
        edge.news = news;
        news.opened(edge);
        return edge;
    }

    /** A service is hosted nowhere, so the lost routers for hosting are tried for as long as the outage lasts. */
    public void keepRecovering() {
        paths.forEach((key, path) -> {
            if (key.use() == Use.HOSTING) {
                path.keepRecovering(System.nanoTime());
            }
        });
    }

    /** Whether a router that had closed its channel has come back within this time, as one does that restarts. */
    public boolean sawRestartWithin(Duration time) {
        return paths.values().stream().anyMatch(path -> path.hasReturnedWithin(time));
    }

    /** Whether the context is closed. All operations then fail. */
    public boolean isClosed() {
        return closed;
    }

    /** The API session has a new token. Sends it to the routers. */
    public void use(ApiSession session) {
        latest.put(session.id(), session);
        paths.forEach((key, path) -> {
            if (key.session().equals(session.id())) {
                path.use(session);
                path.channels().forEach(channel -> update(channel, session));
            }
        });
    }

    /** Whether something is open in this session. */
    public boolean isUsed(ApiSession session) {
        return channels().anyMatch(channel -> channel.belongsTo(session.id()) && !channel.isIdle());
    }

    private void update(EdgeChannel channel, ApiSession session) {
        channel.use(session.routerToken(), options.probeTimeout()).exceptionally(failure -> {
            LOG.debug("{}", Cause.text(ZitiException.unwrapped(failure)));
            return null;
        });
    }

    /**
     * A new API session has started. Closes idle channels of other sessions; the rest close when their session ends.
     */
    public void retireOthersThan(ApiSession session) {
        triedAt.keySet().removeIf(key -> !key.session().equals(session.id()));
        waitedFor.keySet().removeIf(key -> !key.session().equals(session.id()));
        paths.forEach((key, path) -> {
            if (!key.session().equals(session.id()) && path.retire()) {
                paths.remove(key, path);
            }
        });
        latest.keySet()
                .removeIf(id ->
                        paths.keySet().stream().noneMatch(key -> key.session().equals(id)));
        channels()
                .filter(channel -> !channel.belongsTo(session.id()) && channel.isIdle())
                .forEach(channel -> channel.channel().close("there is a newer API session"));
        listeners.forEach(listener -> listener.onNewSession(session.identityId()));
    }

    /** Number of written bytes that the peers of circuits have not acknowledged. */
    public long undelivered() {
        return channels().mapToLong(EdgeChannel::undelivered).sum();
    }

    /**
     * Closes all channels when the peers have their data, or take none for some seconds. Idempotent.
     *
     * @return completes when all channels were told to close
     */
    public CompletionStage<Void> close() {
        closed = true;
        news.resumes().waiting().close();
        paths.values().forEach(RouterPath::close);
        CompletableFuture<?>[] channelsClosed = channels()
                .map(channel ->
                        channel.closeWhenDrained("the ziti context is closed").toCompletableFuture())
                .toArray(CompletableFuture[]::new);
        return CompletableFuture.allOf(channelsClosed)
                .whenComplete((_, _) -> news.direct().close());
    }
}
