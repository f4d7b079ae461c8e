package io.zitipekko.command.run;

import io.zitipekko.actors.router.ControllerClient;
import io.zitipekko.actors.router.Registration;
import io.zitipekko.actors.router.RouterSettings;
import io.zitipekko.actors.tunneler.allow.AllowList;
import io.zitipekko.actors.tunneler.sandbox.SignalRelay;
import io.zitipekko.config.ConfigText;
import io.zitipekko.config.RouterConfigReader;
import io.zitipekko.node.HeadStart;
import io.zitipekko.node.router.RouterNode;
import io.zitipekko.terminal.Foreground;
import io.zitipekko.transport.identity.ReloadingIdentity;
import io.zitipekko.transport.logging.LogLine;
import io.zitipekko.transport.thread.Background;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs an enrolled router in the foreground, and starts it again when an operator asks for that. */
public final class RouterRun {
    private static final Logger LOG = LoggerFactory.getLogger(RouterRun.class);

    /** The exit code that the JVM itself would use. */
    private static final int AFTER_SIGTERM = 143;

    private final Path file;
    private final AllowList limits;
    /** The hooks of earlier starts last as long as the process, so they must not hold their routers. */
    private volatile @Nullable RouterNode node;

    public RouterRun(Path file) {
        this(file, AllowList.OPEN);
    }

    /** @param limits replace those of the same kind in the file */
    public RouterRun(Path file, AllowList limits) {
        this.file = file;
        this.limits = limits;
    }

    /**
     * Blocks until the process should end, and returns its exit code.
     *
     * @param ready is called after each start, when the listeners are open
     */
    public int run(BiConsumer<RouterSettings, RouterNode> ready) {
        NodeHeap.require(Runtime.getRuntime().maxMemory());
        HeadStart.ofRouter();
        ConfigText text = ConfigText.of(file);
        while (true) {
            List<String> warnings = new ArrayList<>();
            RouterSettings settings =
                    RouterConfigReader.readForRun(text, warnings).allowing(limits);
            warnings.forEach(LOG::warn);
            if (!settings.allowed().options().isEmpty()) {
                LOG.info("limits: {}", settings.allowed());
            }
            RouterNode started = Foreground.await(RouterNode.start(settings, Clock.systemUTC()));
            node = started;
            var listeners = started.running().listeners().keySet();
            LogLine.info(LOG)
                    .router(settings.id())
                    .log(
                            "router {} {}",
                            settings.id(),
                            listeners.isEmpty() ? "only dials out" : "listens at " + listeners);
            ready.accept(settings, started);
            firstConnection(started.running().connections())
                    .thenRunAsync(ServiceManager::showConnected, Background.THREADS)
                    .thenCompose(_ -> started.running().fleet())
                    .thenAcceptAsync(ServiceManager::showFleet, Background.THREADS);
            CompletableFuture<?> restart = started.running().restart().toCompletableFuture();
            int code = Foreground.untilStopped(
                    this::stop, CompletableFuture.anyOf(restart, started.ended().toCompletableFuture()));
            if (started.isDecommissioned()) {
                return ServiceManager.startsAgain() ? ServiceManager.STAY_STOPPED : 0;
            }
            if (!restart.isDone()) {
                return code;
            }
            text = text.reread(now -> ReloadingIdentity.close(List.of(
                    RouterConfigReader.readForRun(now, new ArrayList<>()).identity())));
            Foreground.await(started.stop());
            if (ServiceManager.startsAgainWith(text)) {
                return ServiceManager.START_AGAIN;
            }
        }
    }

    private static CompletionStage<?> firstConnection(ControllerClient controllers) {
        CompletableFuture<Boolean> connected = new CompletableFuture<>();
        Registration listening = controllers.onChange(_ -> connected.complete(true));
        if (!controllers.connected().isEmpty()) {
            connected.complete(true);
        }
        return connected.thenRun(listening::close);
    }

    /** Like {@link #run}, for a process that is only a router. SIGTERM drains it first, and a second one does not wait. */
    public int runAlone() {
        AtomicBoolean asked = new AtomicBoolean();
        return run((_, _) -> {
            try {
                // Shutdown hooks run at the same time, and some of them end what a drain needs.
                SignalRelay.handle("TERM", () -> {
                    if (!asked.getAndSet(true)) {
                        Foreground.await(Objects.requireNonNull(node).drain());
                    }
                    System.exit(AFTER_SIGTERM);
                });
            } catch (IllegalStateException e) {
                LOG.warn("the router will stop without draining: {}", e.getMessage());
            }
            ServiceManager.ready();
        });
    }

    /** Whether the router has ended because an operator decommissioned it. */
    public boolean isDecommissioned() {
        RouterNode last = node;
        return last != null && last.isDecommissioned();
    }

    /** Stops the running router, if there is one. */
    public CompletionStage<?> stop() {
        RouterNode running = node;
        return running == null ? CompletableFuture.completedFuture(null) : running.stop();
    }
}
