package io.zitipekko.sdk.edge;

import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.ZitiOptions;
import io.zitipekko.sdk.auth.ApiSession;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.channel.Channel;
import io.zitipekko.transport.direct.search.SocketSearch;
import io.zitipekko.transport.logging.LogLine;
import io.zitipekko.transport.retry.Backoff;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The channel to one router, for one API session and one use. Replaces a channel that is silent, because TCP would
 * retry too rarely, and never from another address. The old channel stays open for the connections that cannot move.
 *
 * <pre>
 *            .-- it answers --.
 *            v                |
 *   none -> working -> silent, attempts run -- a fresh one is accepted --&gt; working; the old one is superseded
 *    ^                        |
 *    '-- no TCP connection ---'   the old one is superseded, and attempts go on
 * </pre>
 *
 * Thread-safe. Futures, sinks and listeners are called without the lock.
 */
final class RouterPath {
    private static final Logger LOG = LoggerFactory.getLogger(RouterPath.class);
    /** Time between overlapping attempts. One that gets no TCP connection costs the router nothing. */
    private static final Duration OVERLAP = Duration.ofMillis(500);
    /** The same for each attempt that has a TCP connection, so that an overloaded router gets few handshakes. */
    private static final Duration HANDSHAKE = Duration.ofSeconds(2);

    private static final int MOST_ATTEMPTS = 4;
    /** Time for which a lost router is tried without a caller. */
    private static final long RECOVERY_NANOS = TimeUnit.MINUTES.toNanos(10);

    /** What all paths of a context share. */
    record Shared(
            ActorSystem system,
            ZitiOptions options,
            Peers peers,
            Consumer<Consumer<PathListener>> listeners,
            Runnable watch) {}

    private final Shared shared;
    private final String router;
    private final boolean hosts;
    private final Function<Channel, EdgeChannel> factory;
    private final Farewells farewells = new Farewells();
    /** Grows slowly, because a router that has just started refuses certificates until it has the data model. */
    private final Backoff refusals =
            new Backoff(new Backoff.Policy(OVERLAP, Duration.ofSeconds(5), 1.1, Backoff.Jitter.NONE));

    /** Null if there is none, or while it is silent. */
    private volatile @Nullable EdgeChannel working;

    // Guarded by this.
    private final Silence silence = new Silence();
    private final List<EdgeChannel> superseded = new ArrayList<>();
    /** The oldest first. */
    private final List<ChannelAttempt> attempts = new ArrayList<>();

    private ApiSession session;
    private TransportAddress address;
    private @Nullable TransportAddress announced;
    private @Nullable EdgeChannel current;
    private @Nullable CompletableFuture<EdgeChannel> waiting;
    private Optional<InetAddress> lastAddress = Optional.empty();
    private boolean byName;
    /** Whether a channel has worked before. */
    private boolean known;

    private long lastAttempt;
    private long notBefore = System.nanoTime();
    private long recoverUntil = notBefore;
    private boolean retired;

    RouterPath(
            Shared shared,
            ApiSession session,
            String router,
            TransportAddress address,
            boolean hosts,
            Function<Channel, EdgeChannel> factory) {
        this.shared = shared;
        this.session = session;
        this.router = router;
        this.address = address;
        this.hosts = hosts;
        this.factory = factory;
    }

    /** The channel for new dials or binds. Its router may drain. */
    Optional<EdgeChannel> working() {
        return Optional.ofNullable(working).filter(channel -> !channel.isClosed());
    }

    /** The channel that is silent, but has not been replaced yet. */
    synchronized Optional<EdgeChannel> silent() {
        return Optional.ofNullable(working == null ? current : null);
    }

    /** All open channels, also the silent and superseded ones. */
    synchronized List<EdgeChannel> channels() {
        return Stream.concat(Stream.ofNullable(current), superseded.stream())
                .filter(channel -> !channel.isClosed())
                .toList();
    }

    synchronized SocketSearch.Router dialed() {
        return new SocketSearch.Router(address, session.routerIdentity());
    }

    /** Whether a channel is open or on its way. */
    private boolean isUsed() {
        return !attempts.isEmpty() || !channels().isEmpty();
    }

    /** The working channel, or the next one. Fails when an attempt does. */
    synchronized CompletionStage<EdgeChannel> channel(TransportAddress at) {
        if (!at.equals(address)) {
            address = at;
            lastAddress = Optional.empty();
        }
        if (current != null && current.isClosed()) {
            closed(current);
        }
        if (working != null) {
            return CompletableFuture.completedStage(working);
        }
        CompletableFuture<EdgeChannel> next = waiting == null ? new CompletableFuture<>() : waiting;
        waiting = next;
        if (attempts.isEmpty()) {
            attempt();
        }
        return next.minimalCompletionStage();
    }

    /** Replaces what still waits for the router's verdict on the old token, which may have expired. */
    synchronized void use(ApiSession renewed) {
        session = renewed;
        boolean again = !attempts.isEmpty();
        cancelAttempts();
        EdgeChannel doubtful = current;
        if (doubtful != null && !doubtful.liveness().hasAnswered()) {
            doubtful.channel().close("there is a newer access token");
            closed(doubtful);
            again = true;
        }
        if (again) {
            recoverUntil = System.nanoTime() + RECOVERY_NANOS;
            attempt();
        }
    }

    /**
     * Opens no further channel without a caller.
     *
     * @return whether nothing is left of it
     */
    synchronized boolean retire() {
        retired = true;
        announce(isUsed());
        return !isUsed();
    }

    /** Restarts the time for which a lost router is tried. One that has refused the session is not tried again. */
    synchronized void keepRecovering(long now) {
        if (now - recoverUntil < 0) {
            recoverUntil = now + RECOVERY_NANOS;
        }
    }

    synchronized void close() {
        retired = true;
        cancelAttempts();
        answer(next -> next.completeExceptionally(new ZitiException("the ziti context is closed")));
        announce(false);
    }

    synchronized PathWatch.Pace look(long now, boolean woke) {
        superseded.forEach(this::review);
        EdgeChannel channel = current;
        if (channel != null && !channel.isClosed()) {
            judge(channel, now, woke);
        }
        boolean needed = working == null && (waiting != null || (!retired && now - recoverUntil < 0));
        if (!needed) {
            cancelAttempts();
        } else if (isDue(now)) {
            attempt();
        }
        boolean used = needed || isUsed();
        announce(used);
        boolean probing = channel != null && channel.liveness().isProbing();
        return needed || probing ? PathWatch.Pace.ALERT : used ? PathWatch.Pace.CALM : PathWatch.Pace.NEVER;
    }

    private void judge(EdgeChannel channel, long now, boolean woke) {
        boolean reached = attempts.stream().anyMatch(ChannelAttempt::isConnected);
        Silence.Verdict verdict = silence.judge(channel, now, woke, reached, shared.options());
        if (verdict == Silence.Verdict.NONE) {
            if (working == null) {
                work(channel);
            }
            return;
        }
        if (working != null) {
            LogLine.debug(LOG).routerName(router).log("router {} is silent: trying new connections", router);
            lose(now, true);
        }
        if (silence.stallsNow(now)) {
            later(channel.succession()::tellSilence);
        }
        if (verdict == Silence.Verdict.LASTING) {
            current = null;
            supersede(channel);
        }
    }

    private void lose(long now, boolean recover) {
        working = null;
        farewells.sendOver(null);
        recoverUntil = recover ? now + RECOVERY_NANOS : now;
    }

    private void supersede(EdgeChannel channel) {
        superseded.add(channel);
        channel.succession().silent(close -> farewells.repeat(channel, close));
        later(channel.succession()::supersede);
    }

    private void review(EdgeChannel old) {
        if (old.isSuperseded() && old.isIdle()) {
            old.channel().close("another channel has taken its place");
        } else {
            later(old.succession()::supersede);
        }
    }

    private boolean isDue(long now) {
        if (attempts.isEmpty()) {
            return now - notBefore >= 0;
        }
        long connected = attempts.stream().filter(ChannelAttempt::isConnected).count();
        Duration pause = connected == 0 ? OVERLAP : HANDSHAKE.multipliedBy(connected);
        // A firewall may drop all packets to a router that has never answered.
        return (known || hosts) && now - lastAttempt >= pause.toNanos();
    }

    private void attempt() {
        if (attempts.size() == MOST_ATTEMPTS) {
            // The oldest one keeps all of its time, for a very slow line.
            attempts.remove(1).cancel();
        }
        announce(true);
        // The resolver may need many seconds to recover from an outage, so every other attempt does without it.
        byName = !byName || lastAddress.isEmpty();
        lastAttempt = System.nanoTime();
        ChannelAttempt attempt = new ChannelAttempt(
                shared.system(),
                session,
                router,
                address,
                byName ? Optional.empty() : lastAddress,
                shared.options().connectTimeout(),
                factory);
        attempts.add(attempt);
        attempt.connected().thenRunAsync(() -> connected(attempt), this::later);
        attempt.opened()
                .whenCompleteAsync(
                        (channel, failure) -> {
                            if (failure == null) {
                                opened(attempt, channel);
                            } else {
                                failed(attempt, ZitiException.unwrapped(failure));
                            }
                        },
                        this::later);
        shared.watch().run();
    }

    private synchronized void connected(ChannelAttempt winner) {
        if (attempts.contains(winner)) {
            List<ChannelAttempt> slower =
                    attempts.stream().filter(other -> !other.isConnected()).toList();
            attempts.removeAll(slower);
            slower.forEach(ChannelAttempt::cancel);
        }
    }

    private synchronized void opened(ChannelAttempt attempt, EdgeChannel fresh) {
        if (!attempts.contains(attempt)) {
            return;
        }
        if (known) {
            tell(PathListener::onPathBack);
        }
        CompletionStage<Boolean> accepted = fresh.probe(shared.options().probeTimeout());
        if (current == null) {
            adopt(attempt, fresh);
            return;
        }
        // An overloaded router answers the old channel's probe before this one.
        accepted.thenAcceptAsync(
                there -> {
                    if (there) {
                        adopt(attempt, fresh);
                    } else {
                        failed(
                                attempt,
                                new ZitiException(
                                        ZitiException.Kind.NO_ROUTER, "router '" + router + "' closed the connection"));
                    }
                },
                this::later);
    }

    private synchronized void adopt(ChannelAttempt attempt, EdgeChannel fresh) {
        if (!attempts.contains(attempt)) {
            return;
        }
        EdgeChannel old = current;
        if (old != null && silence.hasEnded(old)) {
            work(old);
            return;
        }
        attempts.remove(attempt);
        LogLine.debug(LOG).routerName(router).log("connected to router {} at {}", router, address);
        current = fresh;
        work(fresh);
        if (old != null) {
            silence.replaced(System.nanoTime());
            supersede(old);
        }
        silence.watch(fresh);
        lastAddress = Optional.ofNullable(fresh.channel().peer().remote().getAddress());
        fresh.channel().closed().thenRunAsync(() -> closed(fresh), this::later);
        if (known && hosts) {
            tell(listener -> listener.onHostingAgain(router));
        }
        known = true;
    }

    private void work(EdgeChannel channel) {
        working = channel;
        byName = false;
        refusals.reset();
        cancelAttempts();
        farewells.sendOver(channel);
        answer(next -> next.complete(channel));
    }

    private synchronized void failed(ChannelAttempt attempt, Throwable failure) {
        int place = attempts.indexOf(attempt);
        if (place < 0) {
            return;
        }
        attempts.remove(place);
        if (!attempt.isConnected()) {
            refusals.reset();
        }
        notBefore = System.nanoTime() + refusals.next().toNanos();
        if (place == 0) {
            EdgeChannel slow = current;
            answer(next -> slow == null ? next.completeExceptionally(failure) : next.complete(slow));
        }
    }

    private synchronized void closed(EdgeChannel channel) {
        if (channel == current) {
            current = null;
            if (working == null) {
                farewells.closed(channel);
            } else {
                // A router that refuses the session closes the channel without an answer.
                lose(System.nanoTime(), hosts && channel.liveness().hasAnswered());
                notBefore = System.nanoTime() + OVERLAP.toNanos();
                shared.watch().run();
            }
        } else if (superseded.remove(channel)) {
            farewells.closed(channel);
        }
    }

    private void cancelAttempts() {
        attempts.forEach(ChannelAttempt::cancel);
        attempts.clear();
    }

    private void answer(Function<CompletableFuture<EdgeChannel>, Boolean> result) {
        CompletableFuture<EdgeChannel> next = waiting;
        waiting = null;
        if (next != null) {
            later(() -> {
                var unused = result.apply(next);
            });
        }
    }

    /** A tunneler must not intercept the router's address. */
    private void announce(boolean used) {
        TransportAddress before = announced;
        announced = used ? address : null;
        if (used && !address.equals(before)) {
            shared.peers().connecting(address);
        }
        if (before != null && !before.equals(announced)) {
            shared.peers().disconnected(before);
        }
    }

    private void tell(Consumer<PathListener> event) {
        later(() -> shared.listeners().accept(event));
    }

    private void later(Runnable task) {
        shared.system().dispatcher().execute(task);
    }
}
