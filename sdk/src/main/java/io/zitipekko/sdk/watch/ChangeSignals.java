package io.zitipekko.sdk.watch;

import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.auth.EdgeRouterDetail;
import io.zitipekko.sdk.edge.EdgeChannel;
import io.zitipekko.sdk.edge.EdgeChannels;
import io.zitipekko.sdk.session.ServiceCatalog;
import io.zitipekko.sdk.session.SessionRefresher;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.edge.EdgeContentType;
import io.zitipekko.transport.retry.Backoff;
import io.zitipekko.transport.text.Cause;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Cancellable;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out when services may have changed, from {@link #start} to {@link #stop}. Subscribes at one router. Polls a
 * controller's time of the last change while no router pushes, and rarely while one does, because that router may have
 * lost its controllers. Thread-safe; nothing blocks.
 *
 * <pre>
 *   polling ── a router sends the complete state ──&gt; pushed
 *      ^                                               │
 *      └────────────── its channel is lost ────────────┘
 * </pre>
 */
final class ChangeSignals {
    private static final Logger LOG = LoggerFactory.getLogger(ChangeSignals.class);
    /** Changes come in groups, so polls are frequent after one. */
    private static final Backoff.Policy POLLS =
            new Backoff.Policy(Duration.ofMillis(500), Duration.ofSeconds(15), 1.25, Backoff.Jitter.SHORTEN);

    private static final Duration REVIEW = Duration.ofMinutes(5);
    private static final Backoff.Policy REVIEWS =
            Backoff.Policy.doubling(REVIEW, REVIEW).with(Backoff.Jitter.SHORTEN);

    /**
     * The controller that we ask may be behind the router, so what a router announces is read again after these times.
     * A controller that is cut off marks its answers as stale after 1 s, and one that lags after 3 s.
     */
    private static final List<Duration> LAGS =
            List.of(Duration.ofMillis(1250), Duration.ofMillis(2250), Duration.ofMillis(3250), Duration.ofSeconds(20));

    private final ActorSystem system;
    private final SessionRefresher keeper;
    private final ServiceCatalog catalog;
    private final EdgeChannels channels;
    private final Consumer<Hint> hints;
    private final Backoff polls = new Backoff(POLLS);
    private final Backoff reviews = new Backoff(REVIEWS);

    // Guarded by this.
    private final PushedState state = new PushedState();
    /** The controller's time of the last change; null before the first answer. */
    private @Nullable String lastChange;
    /** The channel to the router that was asked to push, or that cannot. */
    private @Nullable EdgeChannel router;
    /** Whether that router has sent the complete state. */
    private boolean pushed;
    /** Whether any router has. */
    private boolean everPushed;

    private long index;
    private long reviewedAt = System.nanoTime();
    private @Nullable Cancellable timer;
    private boolean connecting;
    private boolean stopped;

    /** @param hints called without a lock. The first hint is {@link Hint#ALL} */
    ChangeSignals(
            ActorSystem system,
            SessionRefresher keeper,
            ServiceCatalog catalog,
            EdgeChannels channels,
            Consumer<Hint> hints) {
        this.system = system;
        this.keeper = keeper;
        this.catalog = catalog;
        this.channels = channels;
        this.hints = hints;
    }

    void start() {
        pollAfter(Duration.ZERO);
    }

    synchronized void stop() {
        stopped = true;
        if (timer != null) {
            timer.cancel();
        }
        leaveRouter();
    }

    private synchronized void pollAfter(Duration pause) {
        if (timer != null) {
            timer.cancel();
        }
        if (!stopped) {
            timer = system.scheduler().scheduleOnce(pause, this::poll, system.dispatcher());
        }
    }

    private void poll() {
        // After a refused login, further ones would only lock the identity.
        CompletionStage<String> asked =
                keeper.refusal().map(CompletableFuture::<String>failedStage).orElseGet(catalog::lastChange);
        asked.whenComplete((time, failure) -> {
            boolean changed;
            boolean review;
            synchronized (this) {
                // Without a first answer the readers try for themselves, so that the log has their reason.
                changed = failure == null ? !time.equals(lastChange) : lastChange == null;
                lastChange = failure == null ? time : lastChange == null ? "" : lastChange;
                review = System.nanoTime() - reviewedAt > REVIEW.toNanos() / 2;
                if (review) {
                    reviewedAt = System.nanoTime();
                }
                if (changed) {
                    polls.reset();
                }
                pollAfter(pushed && failure == null ? reviews.next() : polls.next());
            }
            if (changed || review) {
                hints.accept(changed ? Hint.ALL : Hint.IDENTITY);
            }
            if (failure != null) {
                LOG.debug("could not poll for service changes: {}", Cause.text(ZitiException.unwrapped(failure)));
            }
            if (keeper.refusal().isEmpty()) {
                findRouter(review);
            }
        });
    }

    /** @param review whether to look for a better router than the present one */
    private void findRouter(boolean review) {
        synchronized (this) {
            if (stopped || connecting || (router != null && !review)) {
                return;
            }
            connecting = true;
        }
        catalog.edgeRouters()
                .thenCompose(routers -> keeper.session()
                        .thenCompose(session -> channels.best(session, routers))
                        .thenAccept(channel -> use(channel, routers)))
                .whenComplete((done, failure) -> {
                    synchronized (this) {
                        connecting = false;
                    }
                    if (failure != null) {
                        LOG.debug("no router pushes service changes: {}", Cause.text(ZitiException.unwrapped(failure)));
                    }
                });
    }

    private synchronized void use(EdgeChannel channel, List<EdgeRouterDetail> routers) {
        EdgeChannel present = router;
        boolean good = present != null
                && pushed
                && routers.stream()
                        .anyMatch(listed -> listed.online() && listed.name().equals(present.router()));
        if (stopped || good || channel == present) {
            return;
        }
        leaveRouter();
        router = channel;
        if (channel.pushesServices()) {
            subscribe(channel);
        }
        pollAfter(polls.next());
        channel.onSilent(() -> system.dispatcher().execute(() -> lost(channel)));
        channel.channel().closed().thenRunAsync(() -> lost(channel), system.dispatcher());
    }

    private void subscribe(EdgeChannel channel) {
        pushed = false;
        channel.subscribe(message -> onPush(channel, message));
    }

    private void leaveRouter() {
        if (router != null) {
            router.unsubscribe();
        }
        router = null;
        pushed = false;
    }

    private synchronized void lost(EdgeChannel channel) {
        if (channel == router) {
            if (pushed) {
                polls.reset();
            }
            leaveRouter();
            pollAfter(polls.next());
        }
    }

    private void onPush(EdgeChannel from, Message message) {
        // Our routers also send the posture state when the identity has changed.
        Hint hint = message.contentType() == EdgeContentType.SERVICE_CHANGE_SET ? read(from, message) : Hint.IDENTITY;
        if (hint != null) {
            hints.accept(hint);
        }
    }

    private synchronized @Nullable Hint read(EdgeChannel from, Message message) {
        if (from != router) {
            return null;
        }
        ChangeSet changes;
        try {
            changes = ChangeSet.of(message.body());
        } catch (IllegalArgumentException malformed) {
            LOG.warn(
                    "router '{}' sent a bad list of services, polling instead: {}",
                    from.router(),
                    malformed.getMessage());
            from.unsubscribe();
            pushed = false;
            pollAfter(Duration.ZERO);
            return null;
        }
        if (!changes.isComplete() && (!pushed || changes.previousIndex() != index)) {
            if (pushed) {
                subscribe(from);
                pollAfter(polls.next());
            }
            return null;
        }
        index = changes.index();
        pushed = true;
        Hint hint = state.apply(changes);
        if (everPushed) {
            repeatLater(hint);
            return hint;
        }
        // There is nothing to compare the first state with. A poll finds what has changed since the first list.
        everPushed = true;
        pollAfter(POLLS.min());
        return null;
    }

    private void repeatLater(Hint hint) {
        if (hint.all()) {
            // The whole list is dear. The poll reads it once for all changes until then.
            pollAfter(LAGS.get(LAGS.size() - 1));
        } else if (hint.concernsServices()) {
            Hint again = new Hint(hint.services(), false, false);
            LAGS.forEach(lag -> system.scheduler().scheduleOnce(lag, () -> repeat(again), system.dispatcher()));
        }
    }

    private void repeat(Hint hint) {
        synchronized (this) {
            if (stopped) {
                return;
            }
        }
        hints.accept(hint);
    }
}
