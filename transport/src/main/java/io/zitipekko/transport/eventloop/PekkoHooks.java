package io.zitipekko.transport.eventloop;

import io.zitipekko.transport.retry.LogOnce;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Scheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Some classes rely on behavior that Pekko does not promise, and another version of Pekko may take it away without an
 * error. This class makes that visible, with one warning per hook and process.
 */
public final class PekkoHooks {
    private static final Logger LOG = LoggerFactory.getLogger(PekkoHooks.class);
    private static final LogOnce WARNINGS = new LogOnce();

    private PekkoHooks() {}

    /** @param effect what was not found, and what follows from it */
    public static void missing(String effect) {
        if (WARNINGS.isDue(effect)) {
            LOG.warn(
                    "Pekko hook is missing: {}. Use the Pekko version and settings that this release ships with",
                    effect);
        }
    }

    /** Probes the hooks that {@code ziti-transport.conf} sets up. An application's system without that file has none. */
    public static void check(ActorSystem system) {
        var unused = check(system, PekkoHooks::missing);
    }

    static CompletionStage<Void> check(ActorSystem system, Consumer<String> missing) {
        var tcp = system.settings().config().getConfig("pekko.io.tcp");
        if (!tcp.getString("worker-dispatcher").equals(EventLoopConfigurator.DISPATCHER)) {
            return CompletableFuture.completedFuture(null);
        }
        if (!takesLongDelays(system)) {
            missing.accept("the scheduler refuses long delays, so timers for sessions and certificates may fail");
        }
        return CompletableFuture.runAsync(
                () -> {
                    if (!EventLoopExecutor.isSelector(Thread.currentThread())) {
                        missing.accept("TCP selector threads are not recognized, so forwarding is slower");
                    }
                },
                system.dispatchers().lookup(tcp.getString("selector-dispatcher")));
    }

    private static boolean takesLongDelays(ActorSystem system) {
        Duration years = Duration.ofDays(10 * 365);
        Scheduler scheduler = system.scheduler();
        try {
            scheduler.scheduleOnce(years, () -> {}, system.dispatcher()).cancel();
            scheduler
                    .scheduleWithFixedDelay(years, years, () -> {}, system.dispatcher())
                    .cancel();
            scheduler
                    .scheduleAtFixedRate(years, years, () -> {}, system.dispatcher())
                    .cancel();
            return true;
        } catch (IllegalArgumentException tooLong) {
            return false;
        }
    }
}
