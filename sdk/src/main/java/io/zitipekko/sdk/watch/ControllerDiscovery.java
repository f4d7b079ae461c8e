package io.zitipekko.sdk.watch;

import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.auth.ApiSession;
import io.zitipekko.sdk.edge.EdgeChannels;
import io.zitipekko.sdk.session.ControllerClient;
import io.zitipekko.transport.retry.Backoff;
import io.zitipekko.transport.thread.Background;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Cancellable;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a context's list of controllers up to date, so that it outlives the one it knew first. Thread-safe; nothing blocks.
 *
 * <p>It asks a controller with each new token, and when a router names other controllers than the list has. So a network at
 * rest gets no request. Only a context without such a router polls. All clients hear of a change at once, so each waits
 * for a random time. That also bounds the requests that a hostile router can cause. It ends with the channels.
 */
@Internal
public final class ControllerDiscovery {
    private static final Duration SPREAD = Duration.ofSeconds(4);
    private static final Duration MIN_PAUSE = Duration.ofMillis(250);
    /** Plus the spread. */
    private static final Duration POLL = Duration.ofSeconds(5);
    /** In addition, while no controller answers, or after the loss of a router that has named them. */
    private static final Backoff.Policy FAILURES = Backoff.Policy.doubling(Duration.ofSeconds(5), Duration.ofMinutes(1))
            .with(Backoff.Jitter.SHORTEN);
    /** The controller that we ask may be behind the router. One without OIDC never lists the others. */
    private static final int ATTEMPTS = 3;

    private final ActorSystem system;
    private final ControllerClient client;
    private final EdgeChannels channels;
    private final RouterReturn returning;
    private final Consumer<List<URI>> found;

    private final Backoff failures = new Backoff(FAILURES);

    // Guarded by this.
    private Duration rest = Duration.ZERO;
    private @Nullable ApiSession session;
    private Set<String> named = Set.of();
    private String retirements = "";
    private boolean wasTold;
    private int attempts;
    private @Nullable Cancellable timer;
    /** The number of the latest timer. One that waits for its turn cannot be canceled. */
    private long timers;
    /** Whether the timer is that of an attempt, or a request is under way. */
    private boolean soon;

    /** @param found gets the addresses of the network's controllers, on a thread that may block */
    public ControllerDiscovery(
            ActorSystem system,
            ControllerClient client,
            EdgeChannels channels,
            RouterReturn returning,
            Consumer<List<URI>> found) {
        this.system = system;
        this.client = client;
        this.channels = channels;
        this.returning = returning;
        this.found = found;
    }

    /** Asks at once, and with this token from now on. */
    public void use(ApiSession current) {
        synchronized (this) {
            session = current;
        }
        ask(current);
    }

    /** Like {@link #use}, but ignores a replaced session, whose tokens work only with the old certificate. */
    public void renewed(ApiSession renewed) {
        synchronized (this) {
            if (session != null && !session.id().equals(renewed.id())) {
                return;
            }
        }
        use(renewed);
    }

    /** A router's word. It names none for a standalone controller. The answer to a request also tells new retirements. */
    public synchronized void named(Set<String> ids, String digest) {
        wasTold = true;
        if (!ids.equals(named) || !digest.equals(retirements)) {
            named = ids;
            retirements = digest;
            attempts = ATTEMPTS;
            if (!soon) {
                schedule();
            }
        }
    }

    private boolean differs() {
        return attempts > 0
                && ((!named.isEmpty() && !named.equals(client.listedIds()))
                        || (!retirements.isEmpty() && !retirements.equals(client.retirementsDigest())));
    }

    private synchronized void schedule() {
        if (timer != null) {
            timer.cancel();
        }
        if (!channels.isClosed()) {
            long number = ++timers;
            soon = differs();
            Duration pause = (soon ? MIN_PAUSE : POLL.plus(rest))
                    .plusMillis(ThreadLocalRandom.current().nextLong(SPREAD.toMillis()));
            timer = system.scheduler().scheduleOnce(pause, () -> awaitTurn(number), system.dispatcher());
        }
    }

    private void awaitTurn(long number) {
        if (!returning.isUnderWay()) {
            onTimer(number);
            return;
        }
        returning.turn().thenRun(() -> {
            if (returning.isUnderWay()) {
                onTimer(number);
            } else {
                // The router is back, and is about to name the controllers.
                schedule();
            }
        });
    }

    private void onTimer(long number) {
        ApiSession current;
        synchronized (this) {
            if (number != timers) {
                return;
            }
            current = session;
            if (current == null || channels.isClosed() || !differs() && channels.hearsOfControllers()) {
                schedule();
                return;
            }
            attempts = Math.max(0, attempts - 1);
            soon = true;
        }
        ask(current);
    }

    private synchronized void answered() {
        if (client.listFailed() || (wasTold && !channels.isConnected())) {
            rest = failures.next();
        } else {
            failures.reset();
            rest = Duration.ZERO;
        }
        schedule();
    }

    private void ask(ApiSession current) {
        client.presentControllers(current.token())
                .thenAcceptAsync(
                        present -> {
                            answered();
                            channels.peers().controllers(client.controllers());
                            if (!present.isEmpty()) {
                                found.accept(present);
                            }
                        },
                        Background.THREADS);
    }
}
