package io.zitipekko.sdk.dial;

import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.edge.Framing;
import io.zitipekko.sdk.edge.Urgency;
import io.zitipekko.transport.retry.Backoff;
import io.zitipekko.transport.xgress.end.CircuitTimer;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Retries a tunneler's dials while no server answers, so that a server's restart is only a pause for the programs.
 *
 * <pre>
 *                 no server answers             its turn, or another dial got an answer
 *   attempting ----------------------&gt; queued -----------------------------------------&gt; attempting
 *       |                                 |
 *       '-&gt; opened, or refused            '-&gt; failed, after MAX_HOLD_TIME
 * </pre>
 *
 * Each target has one {@link RetryQueue}, whose dials take turns. So a server that returns gets about two dials a second for a target,
 * however many wait. This object's lock guards all queues and dials, because a dial's outcome changes the others. Attempts start and
 * futures complete outside the lock, and nothing blocks.
 */
final class HeldDials {
    static final Duration MAX_HOLD_TIME = Duration.ofSeconds(15);
    /** Further dials fail at once. UDP flows get only half, because each DNS query has its own. */
    static final int MAX_HELD = 256;

    /** A server whose machine is down refuses nothing. So a first attempt counts as held after this time. */
    private static final Duration SEARCH_TIMEOUT = Duration.ofSeconds(5);

    /** How often a dial that was sent checks whether its server still answers. */
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    private static final Backoff.Policy PAUSES =
            new Backoff.Policy(Duration.ofMillis(250), Duration.ofMillis(600), 1.5, Backoff.Jitter.SHORTEN);

    private final CircuitTimer timer;
    private final Executor dispatcher;
    private final Predicate<Duration> sawRestartWithin;

    // Guarded by this, as are the fields of each queue and each dial.
    private final Map<Object, RetryQueue> queues = new HashMap<>();
    /** The dials that have had to wait, and have no result yet. They count against the limit also during an attempt. */
    private final Set<Dial<?>> held = new HashSet<>();

    /** When a dial last found no server. */
    private OptionalLong unansweredAt = OptionalLong.empty();

    /** The dialer reports here how far an attempt has come. */
    interface Progress {
        Progress UNWATCHED = new Progress() {};

        /** The attempt has begun to look for a server. */
        default void searching() {}

        /**
         * The attempt is about to send the dial to a server.
         *
         * @param silent whether that server has stopped answering, which tells it from a slow host. It must not block
         * @throws CancellationException if no server may hear of the dial any more
         */
        default void sending(BooleanSupplier silent) {}
    }

    /** The dials that wait for one target, in the order of their turns. */
    private static final class RetryQueue {
        final Set<Dial<?>> waiting = new LinkedHashSet<>();
        final Backoff pauses = new Backoff(PAUSES);
        Throwable lastFailure;

        RetryQueue(Throwable failure) {
            lastFailure = failure;
        }
    }

    HeldDials(CircuitTimer timer, Executor dispatcher, Predicate<Duration> sawRestartWithin) {
        this.timer = timer;
        this.dispatcher = dispatcher;
        this.sawRestartWithin = sawRestartWithin;
    }

    /**
     * @param target equal for the dials that get the same answer
     * @param discard closes what an attempt opens after its dial has failed
     */
    <T> Dial<T> of(
            Object target, Framing framing, Function<Progress, CompletionStage<T>> attempt, Consumer<T> discard) {
        return new Dial<>(target, framing == Framing.DATAGRAMS ? MAX_HELD / 2 : MAX_HELD, attempt, discard);
    }

    /** The dial of one connection, with all of its attempts. */
    final class Dial<T> implements Progress {
        private final CompletableFuture<T> result = new CompletableFuture<>();
        private final CompletableFuture<Void> holding = new CompletableFuture<>();
        private final Object target;
        private final int maxHeld;
        private final Function<Progress, CompletionStage<T>> attempt;
        private final Consumer<T> discard;
        private long deadline;
        /** Whether the deadline is in force. At a server that answers, an attempt has the usual time-outs. */
        private boolean timed;

        private CircuitTimer.Scheduled check = () -> {};
        private @Nullable Throwable lastFailure;
        /** Whether a server has the present attempt, so that its answer counts. */
        private boolean sent;

        private volatile BooleanSupplier silent = () -> false;
        /** Whether no further attempt may reach a server. */
        private boolean abandoned;

        private Dial(Object target, int maxHeld, Function<Progress, CompletionStage<T>> attempt, Consumer<T> discard) {
            this.target = target;
            this.maxHeld = maxHeld;
            this.attempt = attempt;
            this.discard = discard;
        }

        /** Makes the first attempt, unless other dials wait for the target already. The result fails with the reason of the last attempt. */
        CompletionStage<T> start() {
            Throwable known;
            synchronized (HeldDials.this) {
                deadline = timer.nanoTime() + MAX_HOLD_TIME.toNanos();
                RetryQueue queue = queues.get(target);
                known = queue != null && !queue.waiting.isEmpty() && enqueue(queue.lastFailure)
                        ? queue.lastFailure
                        : null;
            }
            if (known == null) {
                attempt();
            } else {
                holding.complete(null);
            }
            return result;
        }

        /** Completes when the dial begins to wait. Most dials never do. */
        CompletionStage<Void> holding() {
            return holding;
        }

        /** Fails the dial, because its time is over or its program no longer waits. An attempt that a server has goes on. */
        void giveUp() {
            Throwable failure;
            synchronized (HeldDials.this) {
                abandoned = true;
                if (sent || lastFailure == null) {
                    return;
                }
                failure = lastFailure;
                dequeue();
            }
            result.completeExceptionally(failure);
        }

        private void attempt() {
            var _ = CompletableFuture.<Progress>completedStage(this)
                    .thenCompose(attempt)
                    .whenComplete((value, failure) -> {
                        if (failure == null) {
                            opened(value);
                        } else {
                            failed(ZitiException.unwrapped(failure));
                        }
                    });
        }

        private void opened(T value) {
            synchronized (HeldDials.this) {
                sent = false;
                check.cancel();
            }
            releaseQueue();
            if (!result.complete(value)) {
                discard.accept(value);
            }
        }

        @Override
        public void searching() {
            synchronized (HeldDials.this) {
                if (lastFailure == null) {
                    check = after(SEARCH_TIMEOUT.toNanos(), this::onSearchTimeout);
                }
            }
        }

        private void onSearchTimeout() {
            synchronized (HeldDials.this) {
                if (sent || lastFailure != null || result.isDone() || held.size() >= maxHeld) {
                    return;
                }
                hold(noResponse());
                unansweredAt = OptionalLong.of(timer.nanoTime());
            }
            holding.complete(null);
        }

        @Override
        public void sending(BooleanSupplier ofServer) {
            synchronized (HeldDials.this) {
                if (abandoned && lastFailure != null) {
                    throw new CancellationException("its program no longer waits");
                }
                sent = true;
                silent = ofServer;
                watchLater();
            }
        }

        private void watchLater() {
            long left = deadline - timer.nanoTime();
            check.cancel();
            check = after(left > 0 ? Math.min(left, CHECK_INTERVAL.toNanos()) : CHECK_INTERVAL.toNanos(), this::watch);
        }

        /** A frozen server takes a dial, and neither answers nor closes the channel. */
        private void watch() {
            boolean unanswered = silent.getAsBoolean();
            Throwable failure;
            synchronized (HeldDials.this) {
                if (!sent) {
                    return;
                }
                if (unanswered) {
                    unansweredAt = OptionalLong.of(timer.nanoTime());
                }
                if (!unanswered || deadline - timer.nanoTime() > 0) {
                    watchLater();
                    return;
                }
                abandoned = true;
                failure = noResponse();
                lastFailure = failure;
                dequeue();
            }
            result.completeExceptionally(failure);
        }

        private void failed(Throwable failure) {
            Outage outage = Outage.of(failure);
            boolean temporary = outage != Outage.NONE && (outage != Outage.POSSIBLE || isJustAfterAnOutage());
            boolean waits;
            synchronized (HeldDials.this) {
                sent = false;
                check.cancel();
                if (temporary && outage != Outage.POSSIBLE) {
                    unansweredAt = OptionalLong.of(timer.nanoTime());
                }
                waits = temporary && enqueue(failure);
                RetryQueue queue = queues.get(target);
                if (waits && queue != null) {
                    queue.lastFailure = failure;
                } else {
                    dequeue();
                }
            }
            if (waits) {
                holding.complete(null);
                return;
            }
            if (!temporary && !(failure instanceof CancellationException)) {
                releaseQueue();
            }
            result.completeExceptionally(failure);
        }

        /** Puts the dial at the end of its target's queue. Returns false if its time is over, or too many dials wait. */
        private boolean enqueue(Throwable failure) {
            if (abandoned || deadline - timer.nanoTime() <= 0 || !held.contains(this) && held.size() >= maxHeld) {
                return false;
            }
            hold(failure);
            RetryQueue queue = queues.get(target);
            if (queue == null) {
                queue = new RetryQueue(failure);
                queues.put(target, queue);
                pause(target, queue);
            }
            queue.waiting.add(this);
            return true;
        }

        private void hold(Throwable failure) {
            held.add(this);
            lastFailure = failure;
            if (!timed) {
                timed = true;
                after(Math.max(0, deadline - timer.nanoTime()), this::giveUp);
            }
        }

        private void dequeue() {
            RetryQueue queue = held.remove(this) ? queues.get(target) : null;
            if (queue != null) {
                queue.waiting.remove(this);
            }
        }

        /** A server has answered for this target, so all dials in its queue make an attempt now. */
        private void releaseQueue() {
            List<Dial<?>> released;
            synchronized (HeldDials.this) {
                dequeue();
                RetryQueue queue = queues.remove(target);
                released = queue == null ? List.of() : List.copyOf(queue.waiting);
            }
            released.forEach(next -> dispatcher.execute(next::attempt));
        }
    }

    private static ZitiException noResponse() {
        return new ZitiException(ZitiException.Kind.NO_ROUTER, "no server responds");
    }

    private boolean isJustAfterAnOutage() {
        boolean unanswered;
        synchronized (this) {
            unanswered =
                    unansweredAt.isPresent() && timer.nanoTime() - unansweredAt.getAsLong() < MAX_HOLD_TIME.toNanos();
        }
        return unanswered || sawRestartWithin.test(MAX_HOLD_TIME);
    }

    private void pause(Object target, RetryQueue queue) {
        boolean busy = Outage.of(queue.lastFailure) == Outage.BUSY;
        after(queue.pauses.next(busy ? Urgency.AWAITED.whenBusy() : PAUSES).toNanos(), () -> turn(target, queue));
    }

    /** Lets the first dial of a queue make an attempt. The next turn does not wait for its result, which may hang on a lost path. */
    private void turn(Object target, RetryQueue queue) {
        Dial<?> next;
        synchronized (this) {
            if (queues.get(target) != queue) {
                return;
            }
            if (queue.waiting.isEmpty()) {
                queues.remove(target);
                return;
            }
            next = queue.waiting.iterator().next();
            queue.waiting.remove(next);
            pause(target, queue);
        }
        next.attempt();
    }

    private CircuitTimer.Scheduled after(long nanos, Runnable task) {
        return timer.schedule(nanos, () -> dispatcher.execute(task));
    }
}
