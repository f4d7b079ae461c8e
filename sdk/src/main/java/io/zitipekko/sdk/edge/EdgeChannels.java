package io.zitipekko.sdk.edge;

import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.ZitiOptions;
import io.zitipekko.sdk.auth.ApiSession;
import io.zitipekko.sdk.auth.EdgeRouterDetail;
import io.zitipekko.transport.channel.ChannelDial;
import io.zitipekko.transport.channel.ChannelDialer;
import io.zitipekko.transport.channel.ChannelKind;
import io.zitipekko.transport.channel.ChannelOptions;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.control.LimitQuestion;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.logging.LogLine;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.trace.Tracer;
import io.zitipekko.transport.xgress.end.CircuitTimer;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Cancellable;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens channels to edge routers when needed and keeps them until they are lost. Each router has one channel for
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

    private enum Use {
        DIALING,
        HOSTING
    }

    private record Key(String session, String router, Use use) {}

    private final ActorSystem system;
    private final ZitiOptions options;
    private final Tracer tracer;
    private final ConcurrentHashMap<Key, CompletableFuture<EdgeChannel>> channels = new ConcurrentHashMap<>();
    private final Peers peers = new Peers();
    private final Cancellable probes;
    private final ScheduledExecutorService circuitTime = CircuitTimer.thread("ziti-sdk-circuit-time");
    private final CircuitTimer timer = CircuitTimer.on(circuitTime);
    /** The latest state of each API session that has received a further token, by session id. */
    private final ConcurrentHashMap<String, ApiSession> latest = new ConcurrentHashMap<>();
    /** Time of the last background connection to each router. */
    private final ConcurrentHashMap<Key, Long> triedAt = new ConcurrentHashMap<>();
    /** Time at which a dial has waited for each of these routers in vain, and taken one that was connected. */
    private final ConcurrentHashMap<Key, Long> waitedFor = new ConcurrentHashMap<>();

    private volatile boolean closed;
    private volatile BiConsumer<Set<String>, String> onControllers = (ids, retirements) -> {};
    private volatile Function<LimitQuestion, CompletionStage<String>> limits =
            any -> CompletableFuture.completedStage("");

    public EdgeChannels(ActorSystem system, ZitiOptions options) {
        this.system = system;
        this.options = options;
        this.tracer = Tracer.ofApplication(system, options.openTelemetry());
        this.probes = system.scheduler()
                .scheduleWithFixedDelay(
                        options.probeInterval(), options.probeInterval(), this::probeAll, system.dispatcher());
    }

    /** Records the dials over these channels, in both directions. */
    public Tracer tracer() {
        return tracer;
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

    /** Whether a connected router would tell of a change. */
    public boolean hearsOfControllers() {
        return channels.values().stream()
                .map(EdgeChannels::connected)
                .anyMatch(channel -> channel != null && channel.namesControllers());
    }

    private void probeAll() {
        channels.forEach((key, future) -> {
            EdgeChannel channel = connected(future);
            if (channel != null) {
                channel.probe(options.probeTimeout());
            }
        });
    }

    private static @Nullable EdgeChannel connected(CompletableFuture<EdgeChannel> future) {
        if (!future.isDone() || future.isCompletedExceptionally()) {
            return null;
        }
        EdgeChannel channel = future.join();
        return channel.isClosed() ? null : channel;
    }

    /**
     * A channel for dialing: the one with the lowest latency among these routers. Connects to the others in the
     * background, because a router may have restarted. When none is connected, it dials several routers and uses the
     * first that answers. A connected router that is offline for the controllers is used if no other one answers soon:
     * it may have lost them, or they may have restarted.
     */
    public CompletionStage<EdgeChannel> best(ApiSession session, List<EdgeRouterDetail> routers) {
        List<EdgeRouterDetail> online =
                routers.stream().filter(EdgeChannels::opensCircuits).toList();
        Optional<EdgeChannel> connected = fastest(session, online);
        Optional<EdgeChannel> any = connected.or(() -> fastest(session, routers));
        any.ifPresent(channel -> channel.probeIfSilent(options.probeTimeout()));
        if (any.isPresent() && (connected.isPresent() || online.isEmpty())) {
            routers.forEach(router -> connectLater(session, router));
            return CompletableFuture.completedStage(any.get());
        }
        if (any.isPresent()) {
            return anotherThan(any.get(), session, online);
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
        return firstOf(session, candidates, 0);
    }

    /** One of these routers, or the connected one if none of them answers soon. Only the first of several dials waits. */
    private CompletionStage<EdgeChannel> anotherThan(
            EdgeChannel connected, ApiSession session, List<EdgeRouterDetail> online) {
        CompletableFuture<EdgeChannel> other =
                firstOf(session, online, 0).exceptionally(failure -> connected).toCompletableFuture();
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
        return fastest(
                        session,
                        routers.stream().filter(EdgeChannels::opensCircuits).toList())
                .isPresent();
    }

    private Optional<EdgeChannel> fastest(ApiSession session, List<EdgeRouterDetail> routers) {
        return routers.stream()
                .map(router -> channels.get(new Key(session.id(), router.name(), Use.DIALING)))
                .filter(future -> future != null)
                .map(EdgeChannels::connected)
                .filter(channel -> channel != null)
                .min(Comparator.comparingLong(EdgeChannel::latencyNanos));
    }

    private void connectLater(ApiSession session, EdgeRouterDetail router) {
        Key key = new Key(session.id(), router.name(), Use.DIALING);
        if (router.address().isEmpty() || isUsable(channels.get(key))) {
            return;
        }
        long now = System.nanoTime();
        Long tried = triedAt.get(key);
        if (tried == null
                ? triedAt.putIfAbsent(key, now) != null
                : now - tried < options.retryMax().toNanos() || !triedAt.replace(key, tried, now)) {
            return;
        }
        connect(session, router, Use.DIALING).exceptionally(failure -> {
            LOG.debug("{}", ZitiException.unwrapped(failure).getMessage());
            return null;
        });
    }

    /** Whether a channel is open or on its way. */
    private static boolean isUsable(@Nullable CompletableFuture<EdgeChannel> future) {
        return future != null && !future.isCompletedExceptionally() && (!future.isDone() || connected(future) != null);
    }

    private CompletionStage<EdgeChannel> firstOf(ApiSession session, List<EdgeRouterDetail> candidates, int from) {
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
                firstOf(session, candidates, to).whenComplete(answer);
            }
        };
        for (EdgeRouterDetail router : candidates.subList(from, to)) {
            connect(session, router, Use.DIALING).whenComplete((channel, failure) -> {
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
        return connect(session, router, Use.HOSTING);
    }

    private CompletionStage<EdgeChannel> connect(ApiSession session, EdgeRouterDetail router, Use use) {
        if (closed) {
            return CompletableFuture.failedStage(new ZitiException("the ziti context is closed"));
        }
        if (router.address().isEmpty()) {
            return CompletableFuture.failedStage(new ZitiException(
                    ZitiException.Kind.NO_ROUTER,
                    "router '" + router.name() + "' has no tls address (is it offline?)"));
        }
        Key key = new Key(session.id(), router.name(), use);
        CompletableFuture<EdgeChannel> fresh = new CompletableFuture<>();
        CompletableFuture<EdgeChannel> known = channels.compute(key, (k, old) -> isUsable(old) ? old : fresh);
        EdgeChannel open = connected(known);
        if (known == fresh) {
            open(key, session, router, fresh);
        } else if (open != null) {
            open.probeIfSilent(options.probeTimeout());
        }
        return known;
    }

    private void open(Key key, ApiSession session, EdgeRouterDetail router, CompletableFuture<EdgeChannel> fresh) {
        ChannelOptions defaults = ChannelOptions.EDGE;
        ChannelDial dial = new ChannelDial(
                ChannelKind.EDGE,
                router.address().orElseThrow(),
                session::routerIdentity,
                List.of(ChannelKind.EDGE.alpn()),
                session.identityId(),
                Headers.builder()
                        .string(EdgeHeader.SESSION_TOKEN, session.routerToken())
                        .bool(EdgeHeader.WANTS_CONTROLLERS, true)
                        .build(),
                new ChannelOptions(
                        options.connectTimeout(),
                        defaults.maxMessageBytes(),
                        defaults.laneBytes(),
                        defaults.closeUnresponsive(),
                        defaults.firstResponseGrace(),
                        defaults.startupDelay()),
                false,
                Map.of());
        peers.connecting(dial.address());
        EdgeChannel[] made = new EdgeChannel[1];
        ChannelDialer.dial(system, dial, channel -> {
                    made[0] = new EdgeChannel(
                            router.name(),
                            session.id(),
                            channel,
                            timer,
                            (ids, retirements) -> onControllers.accept(ids, retirements));
                    made[0].limits = question -> limits.apply(question);
                    return made[0];
                })
                .whenComplete((channel, failure) -> {
                    if (failure != null) {
                        channels.remove(key, fresh);
                        peers.disconnected(dial.address());
                        Throwable cause = ZitiException.unwrapped(failure);
                        fresh.completeExceptionally(new ZitiException(
                                ZitiException.Kind.NO_ROUTER,
                                "router '" + router.name() + "' at " + dial.address() + " cannot be reached: "
                                        + Explanation.of(cause),
                                cause));
                        return;
                    }
                    LogLine.debug(LOG)
                            .routerName(router.name())
                            .log("connected to router {} at {}", router.name(), dial.address());
                    EdgeChannel edge = made[0];
                    channel.closed().thenRun(() -> {
                        channels.remove(key, fresh);
                        peers.disconnected(dial.address());
                    });
                    fresh.complete(edge);
                    ApiSession now = latest.get(session.id());
                    if (now != null && !now.token().equals(session.token())) {
                        update(edge, now);
                    }
                    edge.probe(options.probeTimeout());
                    if (closed) {
                        channel.close("the ziti context is closed");
                    }
                });
    }

    /** Whether the context is closed. All operations then fail. */
    public boolean isClosed() {
        return closed;
    }

    /** The API session has a new token. Sends it to the routers. */
    public void use(ApiSession session) {
        latest.put(session.id(), session);
        channels.values().forEach(future -> {
            EdgeChannel channel = connected(future);
            if (channel != null && channel.belongsTo(session.id())) {
                update(channel, session);
            }
        });
    }

    /** Whether something is open in this session. */
    public boolean isUsed(ApiSession session) {
        return channels.values().stream()
                .map(EdgeChannels::connected)
                .anyMatch(channel -> channel != null && channel.belongsTo(session.id()) && !channel.isIdle());
    }

    private void update(EdgeChannel channel, ApiSession session) {
        channel.use(session.routerToken(), options.probeTimeout()).exceptionally(failure -> {
            LOG.debug("{}", ZitiException.unwrapped(failure).getMessage());
            return null;
        });
    }

    /**
     * A new API session has started. Closes idle channels of other sessions; the rest close when their session ends.
     */
    public void retireOthersThan(ApiSession session) {
        triedAt.keySet().removeIf(key -> !key.session().equals(session.id()));
        waitedFor.keySet().removeIf(key -> !key.session().equals(session.id()));
        latest.keySet().removeIf(id -> channels.keySet().stream()
                .noneMatch(key -> key.session().equals(id)));
        channels.values().forEach(future -> {
            EdgeChannel channel = connected(future);
            if (channel != null && !channel.belongsTo(session.id()) && channel.isIdle()) {
                channel.channel().close("there is a newer API session");
            }
        });
    }

    /** Number of written bytes that the peers of circuits have not acknowledged. */
    public long undelivered() {
        return channels.values().stream()
                .map(EdgeChannels::connected)
                .mapToLong(channel -> channel == null ? 0 : channel.undelivered())
                .sum();
    }

    /**
     * Closes all channels when the peers have their data, or take none for some seconds. Idempotent.
     *
     * @return completes when all channels were told to close
     */
    public CompletionStage<Void> close() {
        closed = true;
        probes.cancel();
        CompletableFuture<?>[] channelsClosed = channels.values().stream()
                .map(EdgeChannels::connected)
                .filter(channel -> channel != null)
                .map(channel ->
                        channel.closeWhenDrained("the ziti context is closed").toCompletableFuture())
                .toArray(CompletableFuture[]::new);
        // Circuits need no timer after their channels have closed.
        return CompletableFuture.allOf(channelsClosed).thenRun(circuitTime::shutdown);
    }
}
