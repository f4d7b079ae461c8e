package io.zitipekko.command.run;

import io.zitipekko.command.CommandFailure;
import io.zitipekko.config.ControllerConfig;
import io.zitipekko.config.ControllerConfigReader;
import io.zitipekko.node.HeadStart;
import io.zitipekko.node.controller.ControllerNode;
import java.nio.file.Path;
import java.time.Clock;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a controller in the foreground, and starts it again when its log has failed. */
public final class ControllerRun {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerRun.class);

    private final Path file;
    private final UnaryOperator<ControllerConfig> defaults;
    private final Supplier<CompletionStage<?>> beforeStop;
    /** The hooks of earlier starts last as long as the process, so they must not hold their controllers. */
    private @Nullable ControllerNode node;

    private CompletionStage<?> stopped = CompletableFuture.completedFuture(null);

    /**
     * @param defaults sets what the file leaves open
     * @param beforeStop stops what would otherwise report the loss of this controller when the process is told to end
     */
    public ControllerRun(Path file, UnaryOperator<ControllerConfig> defaults, Supplier<CompletionStage<?>> beforeStop) {
        this.file = file;
        this.defaults = defaults;
        this.beforeStop = beforeStop;
    }

    /**
     * Blocks until the process should end, and returns its exit code.
     *
     * @param ready is called after each start
     */
    public int run(BiConsumer<ControllerConfig, ControllerNode> ready) {
        HeadStart.ofController();
        while (true) {
            ControllerConfig config = defaults.apply(ControllerConfigReader.read(file));
            config.warnings().forEach(LOG::warn);
            try {
                ControllerNode started = start(config);
                ready.accept(config, started);
                CompletableFuture<String> newStart = started.newStart().toCompletableFuture();
                CompletableFuture<?> stuck = started.stuck().toCompletableFuture();
                int code = Foreground.untilStopped(
                        () -> beforeStop.get().thenCompose(done -> stop()),
                        CompletableFuture.anyOf(newStart, stuck, started.ended().toCompletableFuture()));
                if (stuck.isDone()) {
                    return ServiceManager.START_AGAIN;
                }
                if (code != 0 && ControllerNode.wasRemoved(config)) {
                    return ServiceManager.STAY_STOPPED;
                }
                if (!newStart.isDone()) {
                    return code;
                }
                LOG.warn("restarting this controller: {}", newStart.join());
                if (!Foreground.hasStopped(stop()) || ServiceManager.startsAgain()) {
                    return ServiceManager.START_AGAIN;
                }
            } catch (CommandFailure e) {
                if (ControllerNode.wasRemoved(config)) {
                    LOG.error("{}", e.getMessage());
                    return ServiceManager.STAY_STOPPED;
                }
                throw e;
            }
        }
    }

    private ControllerNode start(ControllerConfig config) {
        CompletableFuture<ControllerNode> starting =
                ControllerNode.start(config, Clock.systemUTC()).toCompletableFuture();
        if (config.cluster().host().isPresent()) {
            // A member may wait for its cluster without end. That must not block the boot or a package upgrade.
            CompletableFuture.delayedExecutor(30, TimeUnit.SECONDS).execute(() -> {
                if (!starting.isDone()) {
                    ServiceManager.ready();
                }
            });
        }
        ControllerNode started = Foreground.await(starting);
        synchronized (this) {
            node = started;
        }
        LOG.info(
                "controller {} is ready: API at https://{}, routers at {}",
                config.settings().nodeId(),
                config.settings().edgeApi().hostAndPort(),
                config.settings().control().advertise());
        return started;
    }

    /** Stops the running controller. A second call waits for the same stop. */
    public synchronized CompletionStage<?> stop() {
        if (node != null) {
            stopped = node.stop();
            node = null;
        }
        return stopped;
    }
}
