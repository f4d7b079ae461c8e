package io.zitipekko.actors.controller.raft;

import io.zitipekko.actors.controller.raft.member.Leadership;
import io.zitipekko.actors.model.ModelException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects the writer and the log, which need each other from the start. Entries of the writer go to the log as soon as
 * it has started. Events of the log go to the writer.
 */
final class LogLink implements ReplicatedLog, ReplicatedLog.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(LogLink.class);

    private final CompletableFuture<RaftLogException> failure = new CompletableFuture<>();
    private final AtomicBoolean reported = new AtomicBoolean();
    private volatile @Nullable ReplicatedLog log;
    private volatile @Nullable ActorRef<ModelWriterActor.Command> writer;

    private volatile Runnable onNewLeader = () -> {};
    private volatile Runnable onRemoved = () -> {};
    private final Leadership leadership = new Leadership();
    /** Whether the log reported leadership before it was set here. */
    private boolean leadingEarly;

    synchronized void writer(ActorRef<ModelWriterActor.Command> actor) {
        writer = actor;
    }

    synchronized void log(ReplicatedLog started) {
        log = started;
        if (leadingEarly) {
            begin();
        }
    }

    void onNewLeader(Runnable action) {
        onNewLeader = action;
    }

    void onRemoved(Runnable action) {
        onRemoved = action;
    }

    Leadership leadership() {
        return leadership;
    }

    boolean started() {
        return log != null;
    }

    CompletionStage<RaftLogException> failure() {
        return failure;
    }

    @Override
    public CompletionStage<Outcome> append(byte[] entry) {
        ReplicatedLog started = log;
        return started == null
                ? CompletableFuture.failedFuture(new RaftLogException("Raft log is not running"))
                : started.append(entry);
    }

    @Override
    public void noEntryFollows() {
        ReplicatedLog started = log;
        if (started != null) {
            started.noEntryFollows();
        }
    }

    @Override
    public Optional<String> leader() {
        ReplicatedLog started = log;
        // A log that has failed still names the leader that it heard last.
        return started == null || failure.isDone() ? Optional.empty() : started.leader();
    }

    @Override
    public boolean isInTouch() {
        ReplicatedLog started = log;
        return started != null && started.isInTouch();
    }

    @Override
    public CompletionStage<Boolean> caughtUp() {
        ReplicatedLog started = log;
        return started == null ? CompletableFuture.completedFuture(false) : started.caughtUp();
    }

    @Override
    public CompletionStage<Boolean> confirmCurrent() {
        ReplicatedLog started = log;
        return started == null ? CompletableFuture.completedFuture(false) : started.confirmCurrent();
    }

    @Override
    public void close() {
        ReplicatedLog started = log;
        if (started != null) {
            started.close();
        }
        leadership.set(false);
    }

    @Override
    public List<RaftSettings.Member> members() {
        ReplicatedLog started = log;
        return started == null ? List.of() : started.members();
    }

    @Override
    public CompletionStage<Void> changeMembers(List<RaftSettings.Member> present, List<RaftSettings.Member> next) {
        ReplicatedLog started = log;
        return started == null ? notStarted() : started.changeMembers(present, next);
    }

    @Override
    public CompletionStage<Void> handOver(String nodeId, Duration limit) {
        ReplicatedLog started = log;
        return started == null ? notStarted() : started.handOver(nodeId, limit);
    }

    @Override
    public OptionalLong unstored() {
        ReplicatedLog started = log;
        return started == null || failure.isDone() ? OptionalLong.empty() : started.unstored();
    }

    @Override
    public boolean stopped() {
        ReplicatedLog started = log;
        return started != null && started.stopped();
    }

    private static CompletionStage<Void> notStarted() {
        return CompletableFuture.failedFuture(
                new ModelException(ModelException.Kind.NO_LEADER, "Raft log is not running"));
    }

    /** Ratis may elect this member before its start method has returned. */
    @Override
    public synchronized void leading() {
        leadingEarly = log == null;
        if (!leadingEarly) {
            begin();
        }
    }

    private void begin() {
        tell(new ModelWriterActor.Leading());
        leadership.set(true);
    }

    @Override
    public synchronized void notLeading() {
        leadingEarly = false;
        tell(new ModelWriterActor.Following());
        leadership.set(false);
    }

    @Override
    public void leaderChanged() {
        leadership.leaderChanged();
        onNewLeader.run();
    }

    @Override
    public void removed() {
        onRemoved.run();
    }

    @Override
    public void failed(RaftLogException reason) {
        // Log only the first failure. It is the cause, and its consequences would hide it.
        if (reported.compareAndSet(false, true)) {
            LOG.error("{}", reason.getMessage());
            tell(new ModelWriterActor.Broken(reason));
            leadership.set(false);
            failure.complete(reason);
        }
    }

    private void tell(ModelWriterActor.Command message) {
        ActorRef<ModelWriterActor.Command> actor = writer;
        if (actor != null) {
            actor.tell(message);
        }
    }
}
