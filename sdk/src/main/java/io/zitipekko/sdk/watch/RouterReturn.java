package io.zitipekko.sdk.watch;

import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.edge.AttemptFailure;
import io.zitipekko.sdk.edge.RouterException;
import io.zitipekko.transport.retry.Backoff;
import io.zitipekko.transport.text.ConnectionFailure;
import io.zitipekko.transport.xgress.end.CircuitTimer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Brings a client that has lost its router back, and keeps it away from the controllers meanwhile, because all other
 * clients may be returning too. It tries the routers that it knows. One that cannot be reached may have been moved or
 * replaced, so it then asks for the list, less and less often. A busy one is still there. Thread-safe; nothing blocks.
 */
@Internal
public final class RouterReturn {
    private static final Backoff.Policy FIRST = pauses(Duration.ofMillis(500), Duration.ofMillis(500));
    private static final Backoff.Policy ATTEMPTS = pauses(Duration.ofSeconds(2), Duration.ofSeconds(15));
    /** The least time between two lists. One follows only a failed attempt, which makes a minute at most. */
    private static final Backoff.Policy LISTS = pauses(Duration.ofSeconds(1), Duration.ofSeconds(45));
    /** As often as with a router that works. */
    private static final Backoff.Policy LISTS_WHILE_BUSY = pauses(Duration.ofMinutes(5), Duration.ofMinutes(5));

    /** What a client does to return. Each is called without a lock. */
    public interface Steps {
        /** Tries the known routers, and calls {@link #end} if one answers. */
        CompletionStage<?> connect();

        /** Asks a controller for the routers. */
        CompletionStage<?> listRouters();
    }

    private final CircuitTimer timer;
    private final Executor dispatcher;
    private final RandomGenerator random;

    // Guarded by this, as is all that an absence has.
    private @Nullable Absence absence;

    public RouterReturn(CircuitTimer timer, Executor dispatcher, RandomGenerator random) {
        this.timer = timer;
        this.dispatcher = dispatcher;
        this.random = random;
    }

    private static Backoff.Policy pauses(Duration first, Duration longest) {
        return Backoff.Policy.doubling(first, longest).with(Backoff.Jitter.SHORTEN);
    }

    /** The router is lost. */
    public synchronized void begin(Steps steps) {
        if (absence == null) {
            absence = new Absence(steps);
            absence.attemptAfter(new Backoff(FIRST, random).next(), false);
        }
    }

    /** The client has a router again, or needs none. */
    public synchronized void end() {
        if (absence != null) {
            absence.next.cancel();
            absence.giveTurn();
            absence = null;
        }
    }

    synchronized boolean isUnderWay() {
        return absence != null;
    }

    /** A router has answered another part of the client. */
    synchronized void hasten() {
        if (absence != null) {
            absence.attemptAfter(Duration.ZERO, false);
        }
    }

    /**
     * Completes when a request may be made that the return does not need. That is at its end, and whenever a controller
     * has answered but its routers cannot be reached.
     */
    public synchronized CompletionStage<Void> turn() {
        return absence == null ? CompletableFuture.completedStage(null) : absence.turn.minimalCompletionStage();
    }

    private static boolean isOverload(Throwable failure) {
        return ConnectionFailure.of(failure) == ConnectionFailure.BUSY
                || (ZitiException.unwrapped(failure) instanceof RouterException router
                        && router.attemptFailure() == AttemptFailure.BUSY);
    }

    /** An exception must not end the attempts. */
    private CompletionStage<?> run(Supplier<CompletionStage<?>> step) {
        return CompletableFuture.completedStage(step).thenComposeAsync(Supplier::get, dispatcher);
    }

    private final class Absence {
        private final Steps steps;
        private final Backoff attempts = new Backoff(ATTEMPTS, random);
        private final Backoff lists = new Backoff(LISTS, random);
        private CompletableFuture<Void> turn = new CompletableFuture<>();
        private CircuitTimer.Scheduled next = () -> {};
        /** The number of the latest attempt. An earlier one may still hang on an old address. */
        private long latest;

        private long listDueAt;
        private long listDueWhileBusyAt;
        private boolean listing;

        Absence(Steps steps) {
            this.steps = steps;
            postponeList();
        }

        private void postponeList() {
            listDueAt = timer.nanoTime() + lists.next().toNanos();
            listDueWhileBusyAt = timer.nanoTime()
                    + new Backoff(LISTS_WHILE_BUSY, random).next().toNanos();
        }

        /** @param listed whether a controller has just named the routers */
        void attemptAfter(Duration pause, boolean listed) {
            long number = ++latest;
            next.cancel();
            next = timer.schedule(
                    pause.toNanos(),
                    () -> run(steps::connect)
                            .whenComplete(
                                    (_, failure) -> attempted(number, listed, failure != null && isOverload(failure))));
        }

        private void attempted(long number, boolean listed, boolean busy) {
            synchronized (RouterReturn.this) {
                if (absence != this || number != latest) {
                    return;
                }
                attemptAfter(attempts.next(), false);
                if (listed && !busy) {
                    giveTurn();
                } else if (!listing && timer.nanoTime() - (busy ? listDueWhileBusyAt : listDueAt) >= 0) {
                    listing = true;
                    run(steps::listRouters).whenComplete((_, failure) -> listed(failure));
                }
            }
        }

        private void listed(@Nullable Throwable failure) {
            synchronized (RouterReturn.this) {
                listing = false;
                postponeList();
                if (absence == this && failure == null) {
                    attemptAfter(Duration.ZERO, true);
                }
            }
        }

        void giveTurn() {
            CompletableFuture<Void> given = turn;
            turn = new CompletableFuture<>();
            dispatcher.execute(() -> given.complete(null));
        }
    }
}
