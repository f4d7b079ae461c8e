package io.zitipekko.command.run;

import io.zitipekko.actors.controller.raft.entry.ModelCodec;
import io.zitipekko.config.ConfigText;
import io.zitipekko.config.ControllerConfig;
import io.zitipekko.config.ControllerConfigReader;
import io.zitipekko.local.backup.ScheduledBackups;
import io.zitipekko.node.HeadStart;
import io.zitipekko.node.controller.ControllerNode;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Foreground;
import io.zitipekko.transport.thread.Background;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a controller in the foreground, and starts it again when its log has failed. */
public final class ControllerRun {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerRun.class);

    private final Path file;
    private final Supplier<CompletionStage<?>> beforeStop;
    /** The hooks of earlier starts last as long as the process, so they must not hold their controllers. */
    private @Nullable Start latest;

    private CompletionStage<?> stopped = CompletableFuture.completedFuture(null);
    private volatile boolean ending;

    private record Start(CompletableFuture<ControllerNode> node, CompletableFuture<Void> abort) {}

    /** @param beforeStop stops what would otherwise report the loss of this controller when the process is told to end */
    public ControllerRun(Path file, Supplier<CompletionStage<?>> beforeStop) {
        this.file = file;
        this.beforeStop = beforeStop;
    }

    /**
     * Blocks until the process should end, and returns its exit code.
     *
     * @param ready is called after each start
     */
    public int run(BiConsumer<ControllerConfig, ControllerNode> ready) {
        NodeHeap.require(Runtime.getRuntime().maxMemory());
        HeadStart.ofController(ModelCodec::prepare);
        ConfigText text = ConfigText.of(file);
        while (true) {
            ControllerConfig config = ControllerConfigReader.read(text);
            config.warnings().forEach(LOG::warn);
            try {
                ControllerNode started = start(config);
                if (started == null) {
                    return 0;
                }
                ScheduledBackups.start(file, config, started);
                ready.accept(config, started);
                CompletableFuture<String> newStart = started.newStart().toCompletableFuture();
                CompletableFuture<?> stuck = started.stuck().toCompletableFuture();
                int code = Foreground.untilStopped(
                        this::stopAll,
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
                text = text.reread(now -> ControllerConfigReader.read(now).stopWatching());
                if (!Foreground.hasStopped(stopLatest()) || ServiceManager.startsAgainWith(text)) {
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

    /** Returns null if the controller was stopped meanwhile. */
    private @Nullable ControllerNode start(ControllerConfig config) {
        CompletableFuture<ControllerNode> starting;
        synchronized (this) {
            if (ending) {
                return null;
            }
            CompletableFuture<Void> abort = new CompletableFuture<>();
            starting = ControllerNode.start(config, Clock.systemUTC(), abort).toCompletableFuture();
            latest = new Start(starting, abort);
        }
        if (config.cluster().host().isPresent()) {
            // A member may wait for its cluster without end. That must not block the boot or a package upgrade.
            Background.after(Duration.ofSeconds(30)).execute(() -> {
                if (!starting.isDone()) {
                    ServiceManager.ready();
                }
            });
        }
        Foreground.untilStopped(this::stopAll, starting);
        if (ending) {
            return null;
        }
        ControllerNode started = Foreground.await(starting);
        LOG.info(
                "controller {} is ready: API at https://{}, routers at {}",
                config.settings().nodeId(),
                config.settings().edgeApi().hostAndPort(),
                config.settings().control().advertise());
        return started;
    }

    private CompletionStage<?> stopAll() {
        ending = true;
        return beforeStop.get().thenCompose(_ -> stop());
    }

    /** Stops the controller for good, also while it starts. A second call waits for the same stop. */
    public CompletionStage<?> stop() {
        ending = true;
        return stopLatest();
    }

    private synchronized CompletionStage<?> stopLatest() {
        Start start = latest;
        if (start != null) {
            latest = null;
            // A start that fails leaves nothing running.
            stopped = start.node()
                    .handle((node, failure) ->
                            failure == null ? node.stop() : CompletableFuture.completedStage(Done.getInstance()))
                    .thenCompose(stopping -> stopping);
            start.abort().complete(null);
        }
        return stopped;
    }
}
