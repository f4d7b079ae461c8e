package io.zitipekko.sdk.edge;

import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.ZitiOptions;
import io.zitipekko.sdk.auth.ApiSession;
import io.zitipekko.sdk.edge.PathState.Busy;
import io.zitipekko.sdk.edge.PathState.NoChannel;
import io.zitipekko.sdk.edge.PathState.Silent;
import io.zitipekko.sdk.edge.PathState.Suspect;
import io.zitipekko.sdk.edge.PathState.Working;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.dial.TcpConnection;
import io.zitipekko.transport.direct.search.SocketSearch;
import io.zitipekko.transport.logging.LogLine;
import io.zitipekko.transport.tcp.Keepalive;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The channel to one router, for one API session and one use. Replaces a channel whose path is lost, because TCP would
 * retry too rarely, and never from another address. The old channel stays open for the connections that cannot move.
 * {@link Silence} says whether a new channel is worth a try, and {@link Attempts} when.
 *
 * <pre>
 *              .-- it answers, or a fresh one is accepted --.
 *              v                                            |
 *   UNUSED -&gt; Working -------- a probe waits too long --&gt; Silent -- it lasts --&gt; LOST -&gt; Working
 *              '-- it closes --&gt; CLOSED -&gt; Working
 * </pre>
 *
 * {@link Recovery} says how long it tries without a caller, and {@link Lookup} how it finds the router. Thread-safe. Futures, sinks and listeners are called without the lock. It is long because its states share that lock.
 */
final class RouterPath {
    private static final Logger LOG = LoggerFactory.getLogger(RouterPath.class);
    /** Time for which a lost router is tried without a caller. */
    private static final long RECOVERY_NANOS = TimeUnit.MINUTES.toNanos(10);
    /** An attempt that times out has the better reason, so its caller waits this much longer. */
    private static final Duration GRACE = Duration.ofSeconds(1);

    /** What all paths of a context share. */
    record Shared(
            ZitiOptions options,
            Peers peers,
            Consumer<Consumer<PathListener>> listeners,
            Runnable watch,
            LongSupplier nanoTime,
            Executor later,
            RandomGenerator random) {}

    /** Who waits for a channel. */
    private sealed interface Demand {}

    private record Nobody() implements Demand {}

    /** @param urgency the highest of theirs */
    private record Callers(CompletableFuture<EdgeChannel> next, Urgency urgency, long since) implements Demand {}

    private final Shared shared;
    private final String router;
    private final boolean hosts;
    private final ChannelAttempt.Starter starter;
    private final RepeatedCloses repeatedCloses = new RepeatedCloses();
    private volatile PathState state = NoChannel.UNUSED;

    // Guarded by this.
    private final Silence silence;
    private final Attempts attempts;
    private final List<EdgeChannel> superseded = new ArrayList<>();

    private ApiSession session;
    private TransportAddress address;
    private @Nullable TransportAddress announced;
    private Demand demand = new Nobody();
    private Lookup lookup = new Lookup.Unknown();
    private OptionalLong returnedAt = OptionalLong.empty();
    private Recovery recovery;

    RouterPath(
            Shared shared,
            ApiSession session,
            String router,
            TransportAddress address,
            boolean hosts,
            ChannelAttempt.Starter starter) {
        this.shared = shared;
        this.session = session;
        this.router = router;
        this.address = address;
        this.hosts = hosts;
        this.starter = starter;
        this.silence = new Silence(shared.options(), shared.random());
        this.attempts = new Attempts(shared.random());
        this.recovery = new Recovery.Until(now());
    }

    /** The channel for new dials or binds. Its router may drain. */
    Optional<EdgeChannel> working() {
        return state instanceof Working now && !now.channel().isClosed() ? now.current() : Optional.empty();
    }

    /** The channel that is silent, but has not been replaced yet. */
    Optional<EdgeChannel> silent() {
        return state instanceof Silent now ? now.current() : Optional.empty();
    }

    /** Whether the router's machine answers, and the router is being waited for. */
    synchronized boolean isBusy() {
        return state instanceof Busy || ((state instanceof Suspect || !attempts.isEmpty()) && attempts.reachRouter());
    }

    /** All open channels, also the silent and superseded ones. */
    synchronized List<EdgeChannel> channels() {
        return Stream.concat(state.current().stream(), superseded.stream())
                .filter(channel -> !channel.isClosed())
                .toList();
    }

    synchronized SocketSearch.Router dialed() {
        return new SocketSearch.Router(address, session.routerIdentity());
    }

    /** Whether a channel has taken the place of a closed one within this time. */
    synchronized boolean hasReturnedWithin(Duration time) {
        return returnedAt.isPresent() && now() - returnedAt.getAsLong() < time.toNanos();
    }

    synchronized Urgency urgency() {
        boolean inUse =
                hosts || state.current().filter(channel -> !channel.isIdle()).isPresent() || !superseded.isEmpty();
        Urgency own = inUse ? Urgency.IN_USE : Urgency.IDLE;
        return demand instanceof Callers callers ? own.orHigher(callers.urgency()) : own;
    }

    /** Whether a channel is open or on its way. */
    private boolean isUsed() {
        return !attempts.isEmpty() || demand instanceof Callers || !channels().isEmpty();
    }

    /** The working channel, or the next one. Fails when an attempt does, and after about the time-out of one. */
    synchronized CompletionStage<EdgeChannel> channel(TransportAddress at, Urgency urgency) {
        if (!at.equals(address)) {
            address = at;
            lookup = new Lookup.Unknown();
            attempts.forgetFailures();
        }
        state.current().filter(EdgeChannel::isClosed).ifPresent(channel -> closed(channel, AttemptFailure.REFUSED));
        silent().filter(silence::hasEnded).ifPresent(this::work);
        if (state instanceof Working working) {
            return CompletableFuture.completedStage(working.channel());
        }
        Callers callers = demand instanceof Callers earlier
                ? new Callers(earlier.next(), urgency.orHigher(earlier.urgency()), earlier.since())
                : new Callers(new CompletableFuture<>(), urgency, now());
        demand = callers;
        // Only a busy router makes a caller wait for the end of a pause.
        boolean spare = attempts.isEmpty() && !attempts.wereTurnedAway() && state instanceof NoChannel;
        if (spare || nanosUntilAttempt(now()) <= 0) {
            attempt();
        }
        shared.watch().run();
        return callers.next().minimalCompletionStage();
    }

    /** Replaces what still waits for the router's verdict on the old token, which may have expired. */
    synchronized void use(ApiSession renewed) {
        session = renewed;
        boolean again = !attempts.isEmpty();
        attempts.cancel();
        EdgeChannel doubtful = state.current().orElse(null);
        if (doubtful != null && !doubtful.liveness().hasAnswered()) {
            doubtful.channel().close("there is a newer access token");
            closed(doubtful, AttemptFailure.REFUSED);
            again = true;
        }
        if (again) {
            recovery = recovery.until(now() + RECOVERY_NANOS);
            attempt();
        }
    }

    /**
     * Opens no further channel without a caller.
     *
     * @return whether nothing is left of it
     */
    synchronized boolean retire() {
        recovery = new Recovery.Retired();
        announce(isUsed());
        return !isUsed();
    }

    /** Restarts the time for which a lost router is tried. One that has refused the session is not tried again. */
    synchronized void keepRecovering(long now) {
        if (recovery.goesOnAt(now)) {
            recovery = recovery.until(now + RECOVERY_NANOS);
        }
    }

    synchronized void close() {
        recovery = new Recovery.Retired();
        attempts.cancel();
        answer(next -> next.completeExceptionally(new ZitiException("the ziti context is closed")));
        announce(false);
    }

    synchronized PathWatch.Pace look(long now, boolean woke) {
        superseded.forEach(this::review);
        state.current().filter(channel -> !channel.isClosed()).ifPresent(channel -> judge(channel, now, woke));
        boolean needed = !(state instanceof Working) && (demand instanceof Callers || recovery.goesOnAt(now));
        if (!needed) {
            attempts.cancel();
        } else if (nanosUntilAttempt(now) <= 0) {
            attempt();
        }
        if (demand instanceof Callers callers
                && Duration.ofNanos(now - callers.since())
                                .minus(GRACE)
                                .compareTo(shared.options().connectTimeout())
                        > 0) {
            String reason = "router '" + router + "' at " + address + " does not respond: it is overloaded or frozen";
            recoverWhileUnderWay(now);
            answer(next -> next.completeExceptionally(new RouterException(reason, AttemptFailure.BUSY)));
        }
        boolean used = needed || isUsed();
        announce(used);
        return isEventful(needed, now) ? PathWatch.Pace.ALERT : used ? PathWatch.Pace.CALM : PathWatch.Pace.NEVER;
    }

    /** A handshake that has waited for its turn is not given up with its callers. */
    private void recoverWhileUnderWay(long now) {
        long ends = now + shared.options().connectTimeout().toNanos();
        if (!attempts.isEmpty() && !recovery.goesOnAt(ends)) {
            recovery = recovery.until(ends);
        }
    }

    /** Whether something is due before the next calm look. Thousands of clients may wait for one router. */
    private boolean isEventful(boolean needed, long now) {
        if (state instanceof Working working) {
            return working.channel().liveness().isProbing();
        }
        return state instanceof Silent && urgency() != Urgency.IDLE
                || needed && nanosUntilAttempt(now) <= PathWatch.CALM.toNanos();
    }

    private void judge(EdgeChannel channel, long now, boolean woke) {
        Silence.Verdict verdict = silence.judge(
                channel,
                now,
                woke,
                new Silence.Circumstances(
                        urgency(), attempts.reachRouter(), shared.peers().isOnlyRouter(address)));
        if (verdict == Silence.Verdict.NONE) {
            if (state instanceof Silent) {
                work(channel);
            }
            return;
        }
        if (state instanceof Working) {
            LogLine.debug(LOG).routerName(router).log("router {} is silent", router);
            lose(now + RECOVERY_NANOS);
        }
        state = verdict == Silence.Verdict.BUSY ? new Busy(channel) : new Suspect(channel);
        if (silence.stallsNow(now)) {
            later(channel.migration()::tellSilence);
        }
        if (verdict == Silence.Verdict.LASTING) {
            state = NoChannel.LOST;
            supersede(channel);
        }
    }

    private void lose(long recoverUntil) {
        repeatedCloses.sendOver(null);
        recovery = recovery.until(recoverUntil);
    }

    private void supersede(EdgeChannel channel) {
        superseded.add(channel);
        channel.migration().silent(close -> repeatedCloses.repeat(channel, close));
        later(channel.migration()::supersede);
    }

    private void review(EdgeChannel old) {
        if (old.isSuperseded() && old.isIdle()) {
            old.channel().close("another channel has taken its place");
        } else {
            later(old.migration()::supersede);
        }
    }

    private long nanosUntilAttempt(long now) {
        if (state instanceof Busy) {
            return Long.MAX_VALUE;
        }
        Urgency urgency = urgency();
        // A firewall may drop all packets to a router that has never answered.
        boolean overlap = hosts || (state == NoChannel.CLOSED ? urgency != Urgency.IDLE : state != NoChannel.UNUSED);
        return attempts.nanosUntilNext(urgency, overlap, now);
    }

    private void attempt() {
        announce(true);
        ChannelAttempt started = starter.start(session, address, lookup.address());
        lookup = lookup.afterAttempt();
        Attempts.Running attempt = attempts.add(started, now());
        started.connected().thenRunAsync(() -> connected(attempt), this::later);
        started.opened()
                .whenCompleteAsync(
                        (channel, failure) -> {
                            // The dispatcher keeps no order.
                            connected(attempt);
                            if (failure == null) {
                                opened(attempt, channel);
                            } else {
                                failed(attempt, ZitiException.unwrapped(failure));
                            }
                        },
                        this::later);
        shared.watch().run();
    }

    private synchronized void connected(Attempts.Running attempt) {
        TcpConnection tcp = attempt.attempt.connected().toCompletableFuture().getNow(null);
        if (tcp != null) {
            attempts.connected(attempt, tcp, now());
        }
    }

    private synchronized void opened(Attempts.Running attempt, EdgeChannel fresh) {
        if (!attempts.contains(attempt)) {
            return;
        }
        if (state != NoChannel.UNUSED) {
            boolean busy = attempts.wereTurnedAway() || attempt.isSlow(now());
            tell(listener -> listener.onPathBack(busy));
        }
        CompletionStage<Boolean> accepted = fresh.probe(shared.options().probeTimeout());
        if (state instanceof NoChannel) {
            adopt(attempt, fresh, accepted);
            return;
        }
        // An overloaded router answers the old channel's probe before this one.
        accepted.thenAcceptAsync(
                there -> {
                    if (there) {
                        adopt(attempt, fresh, accepted);
                    } else {
                        failed(attempt, new ZitiException("it closed the connection"));
                    }
                },
                this::later);
    }

    private synchronized void adopt(Attempts.Running attempt, EdgeChannel fresh, CompletionStage<Boolean> accepted) {
        if (!attempts.contains(attempt)) {
            return;
        }
        PathState before = state;
        EdgeChannel old = before.current().orElse(null);
        if (old != null && silence.hasEnded(old)) {
            work(old);
            return;
        }
        attempts.remove(attempt);
        LogLine.debug(LOG).routerName(router).log("connected to router {} at {}", router, address);
        if (before == NoChannel.CLOSED) {
            returnedAt = OptionalLong.of(now());
        }
        work(fresh);
        if (old != null) {
            silence.replaced(now());
            supersede(old);
        }
        silence.watch(fresh, attempt.tcp().map(TcpConnection::keepalive).orElse(Keepalive.NONE), now());
        InetAddress reached = fresh.channel().peer().remote().getAddress();
        lookup = reached == null ? new Lookup.Unknown() : new Lookup.ByName(reached);
        accepted.thenRunAsync(() -> answered(fresh), this::later);
        fresh.channel().closed().thenRunAsync(() -> closed(fresh, attempt.attemptFailure(null, now())), this::later);
        if (before != NoChannel.UNUSED && hosts) {
            tell(listener -> listener.onHostingAgain(router));
        }
    }

    private void work(EdgeChannel channel) {
        state = new Working(channel);
        lookup = lookup.afterSuccess();
        attempts.cancel();
        answered(channel);
        repeatedCloses.sendOver(channel);
        answer(next -> next.complete(channel));
    }

    /** A handshake alone does not end the backoff, because the router may still close the channel. */
    private synchronized void answered(EdgeChannel channel) {
        if (channel.liveness().hasAnswered() && working().equals(Optional.of(channel))) {
            attempts.forgetFailures();
        }
    }

    private synchronized void failed(Attempts.Running attempt, Throwable cause) {
        if (!attempts.contains(attempt)) {
            return;
        }
        boolean oldest = attempts.isOldest(attempt);
        AttemptFailure attemptFailure = attempt.attemptFailure(cause, now());
        attempts.remove(attempt);
        attempts.failed(attemptFailure, now());
        if (oldest) {
            Optional<EdgeChannel> slow = state.current();
            RouterException failure = new RouterException(router, address, attemptFailure, cause);
            answer(next -> slow.isEmpty() ? next.completeExceptionally(failure) : next.complete(slow.get()));
        }
    }

    /** @param unanswered what it means if the router has never answered in this channel */
    private synchronized void closed(EdgeChannel channel, AttemptFailure unanswered) {
        if (state.current().equals(Optional.of(channel))) {
            boolean answered = channel.liveness().hasAnswered();
            if (state instanceof Silent) {
                state = NoChannel.LOST;
                repeatedCloses.closed(channel);
            } else {
                state = NoChannel.CLOSED;
                // A router that refuses the session closes the channel without an answer.
                lose(hosts && answered ? now() + RECOVERY_NANOS : now());
                attempts.failed(answered ? AttemptFailure.UNREACHED : unanswered, now());
                shared.watch().run();
            }
        } else if (superseded.remove(channel)) {
            repeatedCloses.closed(channel);
        }
    }

    private void answer(Function<CompletableFuture<EdgeChannel>, Boolean> result) {
        if (demand instanceof Callers callers) {
            demand = new Nobody();
            later(() -> {
                var _ = result.apply(callers.next());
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

    private long now() {
        return shared.nanoTime().getAsLong();
    }

    private void tell(Consumer<PathListener> event) {
        later(() -> shared.listeners().accept(event));
    }

    private void later(Runnable task) {
        shared.later().execute(task);
    }
}
