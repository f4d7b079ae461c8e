package io.zitipekko.actors.controller.raft;

import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.cluster.KnownControllers;
import io.zitipekko.actors.controller.cluster.RemovedMembers;
import io.zitipekko.actors.controller.raft.artery.ArteryPeers;
import io.zitipekko.actors.controller.raft.entry.CompressedSets;
import io.zitipekko.actors.controller.raft.entry.LogChecksums;
import io.zitipekko.actors.controller.raft.entry.Replica;
import io.zitipekko.actors.controller.raft.folder.LogOrigin;
import io.zitipekko.actors.controller.raft.folder.StoreFolder;
import io.zitipekko.actors.controller.raft.member.Joining;
import io.zitipekko.actors.controller.raft.member.MemberCluster;
import io.zitipekko.actors.controller.raft.member.RemovalQuestion;
import io.zitipekko.actors.controller.raft.ratis.RatisLog;
import io.zitipekko.actors.controller.work.BoundedWork;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ChangeSet;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.type.Restores;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.ProgramName;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link Model} of a controller: this node's view of the replicated log. Sends proposals to the leading controller.
 * Each actor system has one. Owns the log, its folder, and the actors {@link ProposalSender} and {@link ModelWriterActor}.
 */
public final class ReplicatedModel implements Model, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicatedModel.class);

    private static final String WRITER_ACTOR = "ziti-model-writer";
    private static final String MODEL_ACTOR = "ziti-model";
    private static final String GUARD_ACTOR = "ziti-model-guard";
    /**
     * Dispatcher for the actors that decide and encode changes, and for calls of the log. The disk may block its
     * threads.
     */
    private static final DispatcherSelector DISPATCHER = DispatcherSelector.fromConfig("ziti.model-log.dispatcher");

    private static final int MAX_EXAMINATIONS = 1000;

    private static final Duration READY_POLL = Duration.ofMillis(5);

    /** A proposal of more changes may be too long for a message to the leader, which would be dropped without an answer. */
    private static final int MANY_CHANGES = 1000;

    private final ActorSystem<?> system;
    private final RaftSettings settings;
    private final Executor executor;
    private final StoreFolder folder;
    private final RemovedMembers former;
    private final Replica replica;
    private final PendingCalls pending;
    private final LogLink link = new LogLink();
    private final ArteryPeers peers;
    private final ActorRef<ProposalSender.Command> modelActor;
    private final ActorRef<ModelWriterActor.Command> writerActor;
    private final ActorRef<ModelGuard.Stop> guard;
    /** Empty for a controller that never has others. */
    private final Optional<MemberCluster> members;

    private final OwnPart ownPart = new OwnPart();
    private final RaftLogWatchdog watch;

    private final CompletableFuture<RaftLogException> removal = new CompletableFuture<>();
    private final AtomicBoolean closed = new AtomicBoolean();

    private ReplicatedModel(
            ActorSystem<?> system,
            RaftSettings settings,
            RemovedMembers former,
            RemovalQuestion question,
            StoreFolder folder,
            Executor executor) {
        this.system = system;
        this.settings = settings;
        this.executor = executor;
        this.folder = folder;
        this.former = former;
        this.pending = new PendingCalls(new SecureRandom().nextLong(), system.executionContext());
        this.replica = new Replica(pending::complete, this::settleFromSnapshot);
        former.listedIn(replica::state);
        this.peers = new ArteryPeers(system, settings, new KnownControllers(replica::state), executor);
        this.writerActor = spawn(ModelWriterActor.create(replica, link, examination(system)), WRITER_ACTOR);
        link.writer(writerActor);
        this.modelActor = spawn(
                ProposalSender.create(
                        pending,
                        link::leader,
                        node -> node.equals(settings.nodeId())
                                ? Optional.of(writerActor)
                                : peers.address(node).map(_ -> peers.remote(node, WRITER_ACTOR)),
                        settings.timing().proposal()),
                MODEL_ACTOR);
        link.onRemoved(() -> executor.execute(ownPart::dismissed));
        link.onNewLeader(() -> modelActor.tell(new ProposalSender.LeaderChanged()));
        this.members = settings.alone()
                ? Optional.empty()
                : Optional.of(new MemberCluster(
                        system,
                        settings.nodeId(),
                        link,
                        replica,
                        peers,
                        link.leadership(),
                        this,
                        former,
                        question,
                        ownPart));
        this.watch = new RaftLogWatchdog(
                link,
                settings,
                () -> members.ifPresent(MemberCluster::resign),
                peers::lastRejectedAppend,
                () -> members.map(MemberCluster::before).orElse(0));
        this.guard = spawn(ModelGuard.create(List.of(writerActor, modelActor), link::failed), GUARD_ACTOR);
        link.failure()
                .thenAccept(reason -> failPending(new ModelException(
                        ModelException.Kind.UNWRITABLE, reason.getMessage() + ". " + ModelWriterActor.UNKNOWN_RESULT)));
        // A leader that cannot write must not keep leading. The others elect a new one when it is silent.
        link.failure().thenRunAsync(link::close, executor);
    }

    private static BoundedWork examination(ActorSystem<?> system) {
        return new BoundedWork(
                system.dispatchers().lookup(DispatcherSelector.fromConfig("ziti.model-log.examination")),
                MAX_EXAMINATIONS,
                "validation of configs and config types");
    }

    /**
     * Both actors hold state that messages cannot restore. An exception in them is a programming error and stops them.
     */
    private <T> ActorRef<T> spawn(Behavior<T> behavior, String name) {
        return system.systemActorOf(
                Behaviors.supervise(behavior).onFailure(SupervisorStrategy.stop()), name, DISPATCHER);
    }

    /**
     * Starts this node's part of the log. Completes when a leader is known and {@link #view} has every committed
     * change. That takes no time for a single controller, and needs a majority of several ones. A controller without a
     * log of its own waits until another one adds it. Fails with {@link RaftLogException} when the folder or the log is
     * unusable, and then leaves nothing running.
     */
    public static CompletionStage<ReplicatedModel> start(ActorSystem<?> system, RaftSettings settings) {
        return start(system, settings, new RemovedMembers(), RemovalQuestion.NOBODY);
    }

    /**
     * As {@link #start(ActorSystem, RaftSettings)}, for one of several controllers.
     *
     * @param former learns from this model which controllers were removed
     * @param question asks other controllers whether they have removed this one
     */
    public static CompletionStage<ReplicatedModel> start(
            ActorSystem<?> system, RaftSettings settings, RemovedMembers former, RemovalQuestion question) {
        return start(system, settings, former, question, new CompletableFuture<>());
    }

    /** @param aborted ends the wait for a majority. The start then fails with this reason */
    public static CompletionStage<ReplicatedModel> start(
            ActorSystem<?> system,
            RaftSettings settings,
            RemovedMembers former,
            RemovalQuestion question,
            CompletionStage<RuntimeException> aborted) {
        Executor executor = system.dispatchers().lookup(DISPATCHER);
        return CompletableFuture.supplyAsync(() -> open(system, settings, former, question, executor), executor)
                .thenCompose(model -> model.ready(aborted));
    }

    private static ReplicatedModel open(
            ActorSystem<?> system,
            RaftSettings settings,
            RemovedMembers former,
            RemovalQuestion question,
            Executor executor) {
        StoreFolder folder = StoreFolder.open(settings.dataDir(), settings.trustDomain(), settings.nodeId());
        ReplicatedModel model = new ReplicatedModel(system, settings, former, question, folder, executor);
        try {
            model.ownPart.start();
            return model;
        } catch (RuntimeException e) {
            model.close();
            throw e;
        }
    }

    private void startLog() {
        link.log(RatisLog.start(settings, folder, peers, former, replica, executor, link));
        if (link.members().size() <= 1) {
            folder.marker().inUse();
        } else if (settings.alone()) {
            // It would wait for the others forever, without a port to hear them.
            throw new RaftLogException("the Raft log in '" + folder.path()
                    + "' belongs to an HA cluster, but this controller has no cluster address: restore"
                    + " 'cluster.pekko' in its config file; or, if the other members are lost, run '"
                    + ProgramName.typed() + " ops cluster recover' first");
        }
        watch.start(system, system.dispatchers().lookup(DISPATCHER));
    }

    /** Lets the other controllers start and end this node's part of the log. */
    private final class OwnPart implements Joining {
        /** Starts the log if there is one. An invitation of another controller waits meanwhile. */
        synchronized void start() {
            // Controllers that start together ask each other during the start of their logs.
            members.ifPresent(MemberCluster::answer);
            if (folder.logId().isEmpty() && settings.newLog().isPresent()) {
                folder.marker().begin(settings.newLog().get(), LogOrigin.BEGUN_HERE);
            }
            if (folder.logId().isPresent()) {
                startLog();
            } else {
                LOG.debug("the Raft log will start when another controller adds this one");
            }
        }

        @Override
        public synchronized void join(UUID logId, boolean voter, String timelineId, String recovery) {
            Optional<UUID> own = folder.logId();
            if (own.isPresent()
                    && !(own.get().equals(logId)
                            && continues(timelineId)
                            && recovery.equals(folder.marker().recovery()))) {
                throw new RaftLogException("it already has a different Raft log: stop it, empty its data directory '"
                        + folder.path() + "', and restart it");
            }
            if (own.isEmpty()) {
                folder.marker().begin(logId, voter ? LogOrigin.JOINED : LogOrigin.JOINED_WITHOUT_VOTE);
                folder.marker().recovered(recovery);
            }
            if (!link.started()) {
                startLog();
            }
        }

        /** Whether the log in this folder is a part of the leader's. */
        private boolean continues(String timelineId) {
            String applied = replica.state().timelineId();
            String here = applied.isEmpty() ? folder.marker().timelineId() : applied;
            // A log that came from a leader has no history at first, and one that began here gets it soon.
            return here.isEmpty() ? folder.marker().origin() != LogOrigin.BEGUN_HERE : here.equals(timelineId);
        }

        @Override
        public void dismissed() {
            if (folder.logId().isEmpty()) {
                // The others removed a former run, whose data is gone. This one waits to be added.
                return;
            }
            try {
                folder.marker().removed();
            } catch (RaftLogException e) {
                LOG.warn("{}: this controller will ask the other members again at its next start", e.getMessage());
            }
            RaftLogException reason = new RaftLogException(
                    "this controller was removed from the cluster and is exiting. To add it again, empty"
                            + " its data directory '" + folder.path() + "', start it, and run '" + ProgramName.typed()
                            + " agent cluster add' on a cluster member");
            link.failed(reason);
            removal.complete(reason);
        }

        @Override
        public CompletionStage<?> removal() {
            return removal;
        }

        @Override
        public UUID logId() {
            return folder.requireLogId();
        }

        @Override
        public String recovery() {
            return folder.marker().recovery();
        }
    }

    private CompletionStage<ReplicatedModel> ready(CompletionStage<RuntimeException> aborted) {
        CompletableFuture<ReplicatedModel> ready = new CompletableFuture<>();
        link.failure().thenAccept(ready::completeExceptionally);
        aborted.thenAccept(ready::completeExceptionally);
        pollReady(ready);
        return ready.whenCompleteAsync(
                (_, fault) -> {
                    if (fault != null) {
                        close();
                    }
                },
                executor);
    }

    private void pollReady(CompletableFuture<ReplicatedModel> ready) {
        if (ready.isDone()) {
            return;
        }
        link.caughtUp()
                .whenCompleteAsync(
                        (caughtUp, fault) -> {
                            String timelineId = replica.state().timelineId();
                            try {
                                if (fault != null
                                        || !caughtUp
                                        || timelineId.isEmpty()
                                        || !members.map(MemberCluster::mayStart).orElse(true)) {
                                    system.scheduler()
                                            .scheduleOnce(
                                                    READY_POLL, () -> pollReady(ready), system.executionContext());
                                    return;
                                }
                                folder.marker().confirmTimeline(timelineId);
                                former.modelIsReady();
                                peers.known().modelIsReady();
                                ready.complete(this);
                            } catch (RaftLogException e) {
                                ready.completeExceptionally(e);
                            }
                        },
                        executor);
    }

    /**
     * Finishes a restore, if the data is from a backup. Call it before the controller serves. Completes with whether it is.
     *
     * @param plan may block
     */
    public CompletionStage<Boolean> finishRestore(Function<ModelView, RestorePlan> plan, Instant now) {
        if (!folder.marker().isRestored()) {
            return CompletableFuture.completedStage(false);
        }
        return CompletableFuture.supplyAsync(() -> plan.apply(view()), executor)
                .thenCompose(planned -> planned.carryOut(this, executor)
                        .thenComposeAsync(_ -> RestoredLogins.end(this, now, executor), executor)
                        .thenComposeAsync(_ -> noteRestore(planned.reasons(), now), executor))
                .thenRunAsync(folder.marker()::restoreFinished, executor)
                .thenApply(_ -> true);
    }

    private CompletionStage<?> noteRestore(List<String> reasons, Instant now) {
        Instant backup = folder.marker().backupTime().orElse(Instant.EPOCH);
        Change note = Restores.note(cluster().self(), backup, reasons, view(), now);
        return propose(new Proposal(List.of(note), Restores.AUTHOR));
    }

    @Override
    public ModelView view() {
        return replica.state();
    }

    @Override
    public CompletionStage<Commit> propose(Proposal proposal) {
        if (closed.get()) {
            return CompletableFuture.failedFuture(stopping());
        }
        RaftLogException failed = link.failure().toCompletableFuture().getNow(null);
        if (failed != null) {
            return CompletableFuture.failedFuture(unwritable(failed));
        }

        PendingCalls.Waiting waiting;
        try {
            if (proposal.changes().size() > MANY_CHANGES && !leader().equals(Optional.of(settings.nodeId()))) {
                CompressedSets.checkSendable(proposal);
            }
            waiting = pending.register(proposal);
        } catch (ModelException e) {
            return CompletableFuture.failedFuture(e);
        }
        if (closed.get()) {
            // The model was closed meanwhile, and may have failed the waiting proposals before this one.
            pending.fail(waiting.call(), stopping());
        }
        modelActor.tell(new ProposalSender.Propose(waiting.call()));
        return waiting.commit();
    }

    @Override
    public Subscription subscribe(Consumer<Commit> listener) {
        return replica.latest().subscribe(listener);
    }

    /**
     * Completes when this node's log accepts no more entries, and never otherwise. The reason is logged once as an
     * error. Writes are then refused with this reason; reads continue to work.
     */
    public CompletionStage<RaftLogException> failure() {
        return link.failure();
    }

    /** Completes when the other controllers have removed this one, which is then of no more use. */
    public CompletionStage<RaftLogException> removal() {
        return removal;
    }

    /**
     * Completes with the reason when the log has failed and this controller should start anew: it can take part again, or
     * the others go on without it. Never completes otherwise.
     */
    public CompletionStage<String> newStart() {
        return watch.newStart();
    }

    @Override
    public Optional<String> fault() {
        return Optional.ofNullable(failure().toCompletableFuture().getNow(null)).map(Cause::text);
    }

    /** Newest change with the checksum of the log up to there. Members with equal marks have the same model. */
    LogChecksums.Mark checksum() {
        return replica.checksums().newest();
    }

    /** The controllers that keep this model. */
    public ControllerCluster cluster() {
        return members.<ControllerCluster>map(several -> several)
                .orElseGet(() -> ControllerCluster.alone(settings.nodeId()));
    }

    public Duration longestElection() {
        return settings.timing().longestElection();
    }

    /** The leading controller, as far as this one knows. */
    public Optional<String> leader() {
        return link.leader();
    }

    /**
     * Hands leadership over, stops this node's part of the log and releases its folder. Blocks until that is done. Acknowledged changes are
     * already on disk.
     */
    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        watch.close();
        members.ifPresent(MemberCluster::resign);
        failPending(stopping());
        guard.tell(new ModelGuard.Stop());
        members.ifPresent(MemberCluster::close);
        // A log that is closing answers requests with errors.
        peers.close();
        try {
            link.close();
        } finally {
            folder.close();
            modelActor.tell(new ProposalSender.Stop());
            writerActor.tell(new ModelWriterActor.Stop());
        }
    }

    private static ModelException stopping() {
        return new ModelException(
                ModelException.Kind.NO_LEADER,
                "this controller is stopping: the change may or may not have been applied");
    }

    private void failPending(ModelException reason) {
        pending.all().forEach(waiting -> pending.fail(waiting.call(), reason));
    }

    private static ModelException unwritable(RaftLogException reason) {
        return new ModelException(ModelException.Kind.UNWRITABLE, String.valueOf(reason.getMessage()));
    }

    /**
     * A snapshot replaced the entries that would have completed waiting proposals. Completes those that the snapshot
     * includes.
     */
    private void settleFromSnapshot() {
        for (PendingCalls.Waiting waiting : pending.all()) {
            OptionalLong index = replica.applied(waiting.call());
            if (index.isPresent()) {
                ModelView view = replica.state();
                ChangeSet changeSet = new ChangeSet(
                        index.getAsLong() - 1,
                        waiting.proposal().changes(),
                        waiting.proposal().author());
                pending.complete(waiting.call(), new Commit(changeSet, view, view));
            }
        }
    }
}
