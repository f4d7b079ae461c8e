package io.zitipekko.actors.controller.raft;

import io.zitipekko.actors.controller.raft.folder.DiskSpace;
import io.zitipekko.actors.controller.raft.folder.StoreFolder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.concurrent.ExecutionContext;

/**
 * Looks after the disk of this controller's log, and after a log that has failed. The log ends before the disk is full,
 * because elections would then damage files. A leader whose disk hangs hands the lead over: its heartbeats need no disk, so
 * the others would follow it without end.
 */
final class RaftLogWatchdog implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RaftLogWatchdog.class);
    private static final Duration EVERY = Duration.ofSeconds(5);

    private final LogLink link;
    private final Path folder;
    private final boolean alone;
    private final Runnable resign;
    private final Supplier<OptionalLong> called;
    private final Supplier<Integer> before;
    private final CompletableFuture<String> newStart = new CompletableFuture<>();
    private volatile List<Cancellable> timers = List.of();

    /** The entry that the disk had not stored at the last look. */
    private OptionalLong unstored = OptionalLong.empty();

    private boolean hung;
    /** Whether the log had stopped at the last look. */
    private boolean stopped;
    /** Set when the log has failed. */
    private @Nullable RestartDecision next;

    private boolean lackedSpace;
    /** Whether the only copy of the model was deleted or moved away. A new start would begin an empty network. */
    private boolean gone;

    /**
     * @param resign hands the lead to another controller if this one leads; may block
     * @param called the time at which a leader last called the log in vain
     * @param before number of controllers that start before this one when all logs have failed
     */
    RaftLogWatchdog(
            LogLink link,
            RaftSettings settings,
            Runnable resign,
            Supplier<OptionalLong> called,
            Supplier<Integer> before) {
        this.link = link;
        this.folder = settings.dataDir();
        this.alone = settings.alone();
        this.resign = resign;
        this.called = called;
        this.before = before;
    }

    /** @param disk its threads may block */
    void start(ActorSystem<?> system, ExecutionContext disk) {
        // A look at the space of a disk that hangs may hang, too.
        timers = List.of(
                system.scheduler().scheduleWithFixedDelay(EVERY, EVERY, this::checkSpace, disk),
                system.scheduler().scheduleWithFixedDelay(EVERY, EVERY, this::checkEntries, disk));
    }

    /** Completes with the reason when the log has failed and the controller should start anew. */
    CompletionStage<String> newStart() {
        return newStart;
    }

    void checkEntries() {
        // The log of a removed controller stops, too. That reason arrives before the next look, and is the one to show.
        if (stopped) {
            link.failed(new RaftLogException("the Raft log stopped after an error: see the preceding log lines, then"
                    + " restart this controller"));
        }
        stopped = link.stopped();
        OptionalLong last = unstored;
        unstored = link.unstored();
        boolean hangs = unstored.isPresent() && unstored.equals(last);
        if (hangs) {
            if (!hung) {
                LOG.warn(
                        "disk stalled: data directory '{}' has completed no write for {} s", folder, EVERY.toSeconds());
            }
            resign.run();
        }
        hung = hangs;
    }

    void checkSpace() {
        if (gone) {
            return;
        }
        if (!link.failure().toCompletableFuture().isDone()) {
            if (link.members().size() <= 1 && StoreFolder.isGone(folder)) {
                gone = true;
                // The open files still take changes, but nobody finds these again.
                link.failed(new RaftLogException("data directory '" + folder
                        + "' was deleted or moved while this controller was running, so it accepts"
                        + " no changes: stop it, restore the folder or a backup, and restart it"));
                return;
            }
            // The others may call an election at any time. A lone controller has one only at its start.
            if (!alone) {
                DiskSpace.shortage(folder).ifPresent(reason -> {
                    lackedSpace = true;
                    resign.run();
                    link.failed(reason);
                });
            }
            return;
        }
        RestartDecision start = next;
        if (start == null) {
            start = new RestartDecision(System::nanoTime);
            next = start;
        }
        if (lackedSpace || DiskSpace.shortage(folder).isPresent()) {
            lackedSpace = false;
            start.lacksSpace();
        }
        // Without its log, a lone controller would begin an empty network.
        boolean space = !StoreFolder.isGone(folder) && DiskSpace.isBack(folder);
        start.reason(called.get(), space, before.get()).ifPresent(newStart::complete);
    }

    @Override
    public void close() {
        timers.forEach(Cancellable::cancel);
    }
}
