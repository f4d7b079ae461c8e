package io.zitipekko.actors.controller.raft.member;

import io.zitipekko.actors.controller.cluster.RemovedMembers;
import io.zitipekko.actors.controller.raft.RaftSettings.Member;
import io.zitipekko.actors.controller.raft.ReplicatedLog;
import io.zitipekko.actors.controller.raft.artery.ArteryPeers;
import io.zitipekko.actors.controller.raft.artery.RaftOperation;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.id.ControllerId;
import io.zitipekko.actors.model.type.RemovedControllers;
import io.zitipekko.transport.retry.Backoff;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.pattern.Patterns;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes the list of members, and the leader. Only the leader can do that, so other members ask it. A new member is
 * invited first, because its log cannot start before it knows the log's id.
 */
final class Membership {
    private static final Logger LOG = LoggerFactory.getLogger(Membership.class);
    /** How often a controller is invited that does not answer. */
    private static final int INVITATIONS = 10;

    private static final Duration HAND_OVER = Duration.ofSeconds(5);
    /** A stop of the whole machine allows less time. */
    private static final Duration RESIGN = Duration.ofSeconds(3);

    /** Time in which the others elect a new leader. */
    private static final Duration ELECTION = Duration.ofSeconds(3);

    /** Time in which a member that runs is heard. */
    private static final Duration REPORTS = Duration.ofSeconds(10);

    /** Time in which the last messages of a member that has ended may still arrive. */
    private static final Duration IN_FLIGHT = Duration.ofSeconds(1);

    /** How long a change is sent again after it has lost its leader. */
    private static final Duration REPEAT_FOR = Duration.ofSeconds(20);

    private static final Backoff.Policy REPEAT = Backoff.Policy.doubling(Duration.ofMillis(100), Duration.ofSeconds(2));

    private static final Duration CATCH_UP = Duration.ofMinutes(2);
    private static final Duration POLL = Duration.ofMillis(50);

    private final MemberStates cluster;
    private final ReplicatedLog log;
    private final ArteryPeers peers;
    private final Joining joining;
    private final Model model;
    private final RemovedMembers former;
    private final ActorSystem<?> system;
    /** The controllers that are being added, by id. */
    private final Map<String, Addition> adding = new ConcurrentHashMap<>();

    Membership(
            MemberStates cluster,
            ReplicatedLog log,
            ArteryPeers peers,
            Joining joining,
            Model model,
            RemovedMembers former,
            ActorSystem<?> system) {
        this.cluster = cluster;
        this.log = log;
        this.peers = peers;
        this.joining = joining;
        this.model = model;
        this.former = former;
        this.system = system;
    }

    /** Begins to answer requests of other controllers. */
    void answer() {
        peers.handleMembershipWith(this::handle);
    }

    private enum Kind {
        ADD,
        REMOVE,
        TRANSFER,
        ADMIT
    }

    /** A wanted change, which is safe to repeat. The node id is empty when any member may lead. Only a removal has an author, unless release 0.4.0 asks. */
    private record Change(Kind kind, String nodeId, String address, boolean voter, Proposal.@Nullable Author author) {
        Change(Kind kind, String nodeId, String address, boolean voter) {
            this(kind, nodeId, address, voter, null);
        }
    }

    /** An addition that has not ended yet. */
    private record Addition(boolean voter, CompletableFuture<Void> done) {}

    /** The leader's answer; without a refusal the change is made. */
    private record Answer(ModelException.@Nullable Kind refusal, String message) {}

    /** Asks the controller {@code nodeId} to start its part of a log. A leader of an older release names no history and no recovery. */
    private record Invitation(
            UUID logId, String nodeId, boolean voter, @Nullable String timelineId, @Nullable String recovery) {}

    private CompletionStage<byte[]> handle(RaftOperation operation, byte[] body) {
        try {
            return switch (operation) {
                case INVITE -> {
                    accept(CompactForm.read(Invitation.class, body));
                    yield CompletableFuture.completedFuture(new byte[0]);
                }
                case DISMISS -> {
                    joining.dismissed();
                    yield CompletableFuture.completedFuture(new byte[0]);
                }
                case LIST_REMOVED ->
                    CompletableFuture.completedFuture(ReadmissionDetector.answer(
                            model.view(), cluster.index(new String(body, StandardCharsets.UTF_8))));
                case CHANGE_MEMBERS ->
                    change(CompactForm.read(Change.class, body))
                            .handle((done, fault) -> CompactForm.write(answer(fault)));
                default -> throw new IOException(operation + " is not a membership request");
            };
        } catch (IOException | RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private void accept(Invitation invitation) throws IOException {
        if (!invitation.nodeId().equals(cluster.self())) {
            throw new IOException("it is '" + cluster.self() + "', not '" + invitation.nodeId() + "'");
        }
        joining.join(
                invitation.logId(),
                invitation.voter(),
                Objects.requireNonNullElse(invitation.timelineId(), ""),
                invitation.recovery());
    }

    private static Answer answer(@Nullable Throwable fault) {
        if (fault == null) {
            return new Answer(null, "");
        }
        return Cause.of(fault) instanceof ModelException refusal
                ? new Answer(refusal.kind(), String.valueOf(refusal.getMessage()))
                : new Answer(ModelException.Kind.INVALID, Explanation.of(fault));
    }

    /**
     * The leader decides, because the removal may not have arrived here. A leader of a release without this request fails
     * to answer. It refuses no controller, so there is nothing to admit.
     */
    CompletionStage<Void> admit(String nodeId) {
        Change change = new Change(Kind.ADMIT, nodeId, "", false);
        return former.lists(nodeId)
                ? atLeader(change)
                : once(change).exceptionally(fault -> {
                    LOG.debug("the leader does not know whether controller '{}' was removed", nodeId, fault);
                    return null;
                });
    }

    private CompletionStage<Void> admitHere(String nodeId) {
        return write(
                RemovedControllers.readmission(new ControllerId(nodeId), model.view(), Instant.now()),
                Proposal.Author.CONTROLLER);
    }

    private CompletionStage<Void> refuseFromNow(String nodeId, Proposal.Author author) {
        return write(
                RemovedControllers.removal(
                        new ControllerId(nodeId),
                        model.view(),
                        Instant.now(),
                        !author.equals(Proposal.Author.CONTROLLER)),
                author);
    }

    private CompletionStage<Void> write(List<io.zitipekko.actors.model.Change> changes, Proposal.Author author) {
        return changes.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : model.propose(new Proposal(changes, author)).thenApply(done -> null);
    }

    CompletionStage<Void> add(String nodeId, String address, boolean voter) {
        return atLeader(new Change(Kind.ADD, nodeId, address, voter));
    }

    CompletionStage<Void> remove(String nodeId, Proposal.Author author) {
        boolean wasMember = member(nodeId).isPresent();
        return withoutLeadership(nodeId)
                .thenCompose(done -> atLeader(new Change(Kind.REMOVE, nodeId, "", false, author)))
                // A leader may have removed it, and ended before it responded.
                .exceptionallyCompose(fault -> wasMember && ModelException.is(fault, ModelException.Kind.NOT_FOUND)
                        ? CompletableFuture.completedFuture(null)
                        : CompletableFuture.failedFuture(fault));
    }

    /** Another one must lead before a removal: a controller that is removed ends and answers nobody. */
    private CompletionStage<Void> withoutLeadership(String nodeId) {
        if (otherLeader().filter(nodeId::equals).isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        String next = member(cluster.self()).filter(Member::voter).isPresent() ? cluster.self() : "";
        CompletableFuture<Void> led = anotherLeads(nodeId);
        if (!cluster.ended(nodeId)) {
            ask(nodeId, new Change(Kind.TRANSFER, next, "", false)).exceptionally(fault -> {
                // If the leader has ended, the others elect one.
                if (!ModelException.is(fault, ModelException.Kind.NO_LEADER)) {
                    led.completeExceptionally(Cause.of(fault));
                }
                return null;
            });
        }
        return led;
    }

    private CompletableFuture<Void> anotherLeads(String nodeId) {
        return until(
                        () -> isLedByOtherThan(nodeId),
                        () -> new ModelException(
                                ModelException.Kind.NO_LEADER, "no other controller is the leader: try again"))
                .toCompletableFuture();
    }

    CompletionStage<Void> transferLeadership(Optional<String> nodeId) {
        return atLeader(new Change(Kind.TRANSFER, nodeId.orElse(""), "", false));
    }

    /** Has the leader make a change. If that one ends or is deposed meanwhile, the next one gets the change. */
    private CompletionStage<Void> atLeader(Change change) {
        return leader().thenCompose(first -> send(first, change)
                .exceptionallyCompose(fault -> ModelException.is(fault, ModelException.Kind.NO_LEADER)
                        ? new Repetition(change, first, fault).next()
                        : CompletableFuture.failedFuture(fault)));
    }

    /** The further attempts at a change that has lost its leader. */
    private final class Repetition {
        private final Change change;
        private final String firstLeader;
        /** A later refusal may say that nothing was changed, which nobody knows. */
        private final Throwable firstFault;

        private final Backoff pauses = new Backoff(REPEAT);
        private final long end = System.nanoTime() + REPEAT_FOR.toNanos();

        Repetition(Change change, String firstLeader, Throwable firstFault) {
            this.change = change;
            this.firstLeader = firstLeader;
            this.firstFault = firstFault;
        }

        CompletionStage<Void> next() {
            if (System.nanoTime() - end > 0) {
                return CompletableFuture.failedFuture(firstFault);
            }
            return Patterns.after(pauses.next(), system, Membership.this::leader)
                    .thenCompose(leader ->
                            isMadeBy(leader) ? CompletableFuture.<Void>completedFuture(null) : send(leader, change))
                    // The new leader may still be finishing the first attempt.
                    .exceptionallyCompose(fault ->
                            ModelException.is(fault, ModelException.Kind.NO_LEADER, ModelException.Kind.CONFLICT)
                                    ? next()
                                    : CompletableFuture.failedFuture(fault));
        }

        /** A second transfer to any member could give the leadership back. */
        private boolean isMadeBy(String leader) {
            return change.kind() == Kind.TRANSFER && change.nodeId().isEmpty() && !leader.equals(firstLeader);
        }
    }

    private CompletionStage<Void> once(Change change) {
        return leader().thenCompose(leader -> send(leader, change));
    }

    /** The leader, which may be this member. Waits for an election. */
    private CompletionStage<String> leader() {
        Supplier<ModelException> late = () -> new ModelException(
                ModelException.Kind.NO_LEADER,
                "no Raft leader at the moment, " + ModelException.UNTOUCHED + ": try again");
        return until(() -> cluster.leads() || runningLeader().isPresent(), late, ELECTION)
                .thenApply(ready ->
                        cluster.leads() ? cluster.self() : runningLeader().orElseThrow(late));
    }

    private CompletionStage<Void> send(String leader, Change change) {
        return leader.equals(cluster.self()) ? change(change) : ask(leader, change);
    }

    private boolean isLedByOtherThan(String nodeId) {
        return log.leader().filter(id -> !id.equals(nodeId)).isPresent();
    }

    private Optional<String> otherLeader() {
        return log.leader().filter(id -> !id.equals(cluster.self()));
    }

    /** The log may still name a leader that has ended. A request to it would wait for minutes. */
    private Optional<String> runningLeader() {
        return otherLeader().filter(id -> !cluster.ended(id));
    }

    private CompletionStage<Void> ask(String leader, Change change) {
        CompletionStage<Void> answer = answer(leader, change);
        boolean own = change.kind() == Kind.REMOVE && change.nodeId().equals(cluster.self());
        // The leader refuses a removed controller before it answers.
        return own ? answer.acceptEither(joining.removal().thenAccept(reason -> {}), done -> {}) : answer;
    }

    private CompletionStage<Void> answer(String leader, Change change) {
        CompletableFuture<byte[]> asked = peers.ask(leader, RaftOperation.CHANGE_MEMBERS, CompactForm.write(change));
        failIfDeposed(leader, asked);
        return asked.handle((body, fault) -> {
            if (fault != null) {
                throw new ModelException(
                        ModelException.Kind.NO_LEADER,
                        "the leader did not respond (" + Explanation.of(fault)
                                + "): the change may or may not have been applied");
            }
            Answer answer = read(body);
            if (answer.refusal() != null) {
                throw new ModelException(answer.refusal(), answer.message());
            }
            return null;
        });
    }

    /** A leader that is suspended or cut off would keep the request waiting for minutes. */
    private void failIfDeposed(String leader, CompletableFuture<?> asked) {
        if (isLedByOtherThan(leader)) {
            asked.completeExceptionally(new IOException("another controller is the leader now"));
        } else if (!asked.isDone()) {
            system.scheduler().scheduleOnce(POLL, () -> failIfDeposed(leader, asked), system.executionContext());
        }
    }

    private static Answer read(byte[] body) {
        try {
            return CompactForm.read(Answer.class, body);
        } catch (IOException e) {
            return new Answer(ModelException.Kind.INVALID, "unreadable response from the leader: " + Explanation.of(e));
        }
    }

    private static <T> CompletionStage<T> refuse(ModelException.Kind kind, String message) {
        return CompletableFuture.failedFuture(new ModelException(kind, message));
    }

    private CompletionStage<Void> change(Change change) {
        if (cluster.leads()) {
            return changeHere(change);
        }
        if (log.leader().filter(cluster.self()::equals).isEmpty()) {
            return refuse(ModelException.Kind.NO_LEADER, "the leader has changed: try again");
        }
        // A new leader first applies the entries of earlier ones.
        return until(
                        cluster::leads,
                        () -> new ModelException(ModelException.Kind.NO_LEADER, "no Raft leader: try again"))
                .thenCompose(ready -> changeHere(change));
    }

    private CompletionStage<Void> changeHere(Change change) {
        return switch (change.kind()) {
            case ADD -> addHere(change);
            case ADMIT -> admitHere(change.nodeId());
            case REMOVE -> removeHere(change);
            case TRANSFER -> transferHere(change.nodeId(), HAND_OVER);
        };
    }

    private CompletionStage<Void> addHere(Change change) {
        String nodeId = change.nodeId();
        Optional<String> removed = former.refusal(nodeId);
        if (removed.isPresent()) {
            return refuse(ModelException.Kind.INVALID, removed.get());
        }
        Addition addition = new Addition(change.voter(), new CompletableFuture<>());
        Addition running = adding.putIfAbsent(nodeId, addition);
        if (running != null) {
            // A second attempt's failure would refuse the controller's certificate, which the first one still needs.
            return running.voter() == change.voter()
                    ? running.done().copy()
                    : refuse(
                            ModelException.Kind.NOT_UNIQUE,
                            "controller '" + nodeId + "' is already being added " + vote(running.voter())
                                    + ": try again once it is a member");
        }
        CompletableFuture.completedStage(change).thenCompose(this::join).whenComplete((done, failure) -> {
            adding.remove(nodeId);
            if (failure == null) {
                addition.done().complete(null);
                return;
            }
            if (member(nodeId).isEmpty() && former.lists(nodeId)) {
                logged(nodeId, refuseFromNow(nodeId, Proposal.Author.CONTROLLER));
            }
            addition.done().completeExceptionally(Cause.of(failure));
        });
        return addition.done().copy();
    }

    private static String vote(boolean voter) {
        return voter ? "as a voter" : "as a non-voter";
    }

    private CompletionStage<Void> join(Change change) {
        String nodeId = change.nodeId();
        Optional<Member> present = member(nodeId);
        if (present.isPresent() && present.get().voter() == change.voter()) {
            // Scripts repeat the command until it succeeds. A member that has lost its data must not get a new log: it
            // could vote again where it has voted already.
            return reports(nodeId);
        }
        if (present.isPresent() && present.get().voter()) {
            return refuse(
                    ModelException.Kind.NOT_UNIQUE,
                    "controller '" + nodeId + "' is already a voting member: remove it before you add it "
                            + vote(false));
        }
        Member added;
        try {
            added = new Member(nodeId, change.address(), change.voter());
        } catch (IllegalArgumentException e) {
            return refuse(ModelException.Kind.INVALID, String.valueOf(e.getMessage()));
        }
        // The log gives a vote to a member at once. If that one cannot vote, the others may have no majority.
        CompletionStage<?> invited = present.isPresent()
                ? reports(nodeId)
                : invite(added, INVITATIONS).thenRun(() -> peers.told(nodeId, added.address()));
        return invited.thenCompose(answer -> replace(nodeId, Stream.of(added)))
                .thenCompose(done -> {
                    long index = cluster.index(cluster.self());
                    return until(
                            () -> cluster.index(nodeId) >= index,
                            () -> new ModelException(
                                    ModelException.Kind.INVALID,
                                    "controller '" + nodeId
                                            + "' is now a member, but has not caught up with the Raft log after "
                                            + CATCH_UP.toSeconds() + " s: check its logs"));
                })
                .thenRun(() -> LOG.info("controller '{}' at {} was added", nodeId, added.address()));
    }

    /** Completes when a member shows that it runs with its log. */
    private CompletionStage<Void> reports(String nodeId) {
        // A member that has just died counts as reachable for some seconds.
        long fresh = System.nanoTime() + IN_FLIGHT.toNanos();
        return until(
                () -> nodeId.equals(cluster.self()) || cluster.heardAfter(nodeId, fresh),
                () -> new ModelException(
                        ModelException.Kind.INVALID,
                        "controller '" + nodeId
                                + "' is already a member, but has no data or is unreachable: if its data directory is"
                                + " empty, remove it first"),
                REPORTS);
    }

    /** Repeats an invitation without an answer, because a controller that has just started may not hear the first one. */
    private CompletionStage<byte[]> invite(Member added, int attempts) {
        Invitation invitation = new Invitation(
                joining.logId(), added.nodeId(), added.voter(), model.view().timelineId(), joining.recovery());
        return peers.askNewRun(added.address(), RaftOperation.INVITE, CompactForm.write(invitation))
                .exceptionallyCompose(fault -> {
                    if (attempts > 1 && Cause.of(fault) instanceof TimeoutException) {
                        return invite(added, attempts - 1);
                    }
                    return refuse(
                            ModelException.Kind.INVALID,
                            "controller '" + added.nodeId() + "' at " + added.address() + " cannot join: "
                                    + Explanation.of(Cause.of(fault)));
                });
    }

    private CompletionStage<Void> removeHere(Change change) {
        String nodeId = change.nodeId();
        Optional<Member> present = member(nodeId);
        if (present.isEmpty() && former.refusal(nodeId).isPresent()) {
            // Scripts repeat the command until it succeeds.
            return CompletableFuture.completedFuture(null);
        }
        if (present.isEmpty()) {
            return refuse(ModelException.Kind.NOT_FOUND, "controller '" + nodeId + "' is not a member");
        }
        if (present.get().voter() && othersThan(nodeId).noneMatch(Member::voter)) {
            return refuse(
                    ModelException.Kind.INVALID, "'" + nodeId + "' is the last voting member and cannot be removed");
        }
        if (nodeId.equals(cluster.self())) {
            // Soon after a start, this controller may not have heard the others yet.
            return until(
                            () -> best().isPresent(),
                            () -> new ModelException(
                                    ModelException.Kind.INVALID, "no other voting member is reachable"))
                    .thenCompose(done -> transferHere("", HAND_OVER))
                    .thenCompose(done -> anotherLeads(nodeId))
                    .thenCompose(done -> atLeader(change));
        }
        // Soon after a start, this controller may not have heard the others yet.
        return until(() -> !present.get().voter() || haveQuorumWithout(nodeId), () -> noQuorumWithout(nodeId), ELECTION)
                .thenCompose(safe ->
                        takeOut(nodeId, Objects.requireNonNullElse(change.author(), Proposal.Author.CONTROLLER)));
    }

    private boolean haveQuorumWithout(String nodeId) {
        return 2 * awayBesides(nodeId).size()
                < othersThan(nodeId).filter(Member::voter).count();
    }

    private List<String> awayBesides(String nodeId) {
        return othersThan(nodeId)
                .filter(Member::voter)
                .map(Member::nodeId)
                .filter(id -> !id.equals(cluster.self()) && !cluster.reachable(id))
                .toList();
    }

    private ModelException noQuorumWithout(String nodeId) {
        return new ModelException(
                ModelException.Kind.INVALID,
                "without controller '" + nodeId + "' the cluster would have no quorum, so it was not removed:"
                        + " first start or remove the unreachable " + String.join(", ", awayBesides(nodeId)));
    }

    private CompletionStage<Void> takeOut(String nodeId, Proposal.Author author) {
        // Afterwards it is no member, and nothing is known of it.
        boolean reachable = cluster.reachable(nodeId);
        return replace(nodeId, Stream.empty())
                .thenCompose(done -> reachable ? dismiss(nodeId) : CompletableFuture.completedFuture(null))
                .thenCompose(told -> {
                    LOG.info("controller '{}' was removed", nodeId);
                    // The leader may notice the missing member first, and then writes without the author.
                    return logged(
                            nodeId,
                            refuseFromNow(nodeId, author)
                                    .exceptionallyCompose(conflict -> refuseFromNow(nodeId, author)));
                });
    }

    /** Tells a removed controller, which must happen before it is refused. One that is out of reach asks later. */
    private CompletionStage<?> dismiss(String nodeId) {
        return peers.ask(nodeId, RaftOperation.DISMISS, new byte[0]).exceptionally(fault -> {
            LOG.debug("could not notify controller '{}' of its removal", nodeId, fault);
            return new byte[0];
        });
    }

    /** If this fails, the next leader does it, because the model still has the controller's entry. */
    private static CompletionStage<Void> logged(String nodeId, CompletionStage<Void> refusal) {
        return refusal.exceptionally(failure -> {
            LOG.warn(
                    "the certificate of removed controller '{}' is not blocked yet ({}): the leader will retry",
                    nodeId,
                    Explanation.of(failure));
            return null;
        });
    }

    private CompletionStage<Void> transferHere(String nodeId, Duration limit) {
        Optional<String> next = nodeId.isEmpty() ? best() : Optional.of(nodeId);
        if (next.isEmpty()) {
            return refuse(ModelException.Kind.INVALID, "no other voting member is reachable");
        }
        if (member(next.get()).filter(Member::voter).isEmpty()) {
            return refuse(ModelException.Kind.INVALID, "'" + next.get() + "' is not a voting member");
        }
        return log.handOver(next.get(), limit);
    }

    /** The voter in reach that has most of the log. */
    private Optional<String> best() {
        return othersThan(cluster.self())
                .filter(Member::voter)
                .map(Member::nodeId)
                .filter(cluster::reachable)
                .max(Comparator.comparingLong(cluster::index));
    }

    private Optional<Member> member(String nodeId) {
        return log.members().stream()
                .filter(member -> member.nodeId().equals(nodeId))
                .findFirst();
    }

    /** Replaces a member by another form of it, or by nothing. */
    private CompletionStage<Void> replace(String nodeId, Stream<Member> by) {
        List<Member> present = log.members();
        return log.changeMembers(
                present, Stream.concat(othersThan(nodeId, present), by).toList());
    }

    /** The other members, with their newest addresses. */
    private Stream<Member> othersThan(String nodeId) {
        return othersThan(nodeId, log.members());
    }

    private Stream<Member> othersThan(String nodeId, List<Member> members) {
        return members.stream()
                .filter(member -> !member.nodeId().equals(nodeId))
                .map(member -> new Member(
                        member.nodeId(), peers.address(member.nodeId()).orElse(member.address()), member.voter()));
    }

    void resign() {
        if (!cluster.leads() || best().isEmpty()) {
            return;
        }
        try {
            transferHere("", RESIGN).toCompletableFuture().get(RESIGN.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (TimeoutException e) {
            LOG.info("no member took over the leadership in time: the others will hold an election");
        } catch (ExecutionException e) {
            LOG.info("leadership transfer failed ({}): the other members will hold an election", Explanation.of(e));
        }
    }

    private CompletionStage<Void> until(BooleanSupplier condition, Supplier<ModelException> late) {
        return until(condition, late, CATCH_UP);
    }

    private CompletionStage<Void> until(BooleanSupplier condition, Supplier<ModelException> late, Duration limit) {
        CompletableFuture<Void> met = new CompletableFuture<>();
        poll(condition, late, met, System.nanoTime() + limit.toNanos());
        return met;
    }

    private void poll(BooleanSupplier condition, Supplier<ModelException> late, CompletableFuture<Void> met, long end) {
        if (condition.getAsBoolean()) {
            met.complete(null);
        } else if (System.nanoTime() - end > 0) {
            met.completeExceptionally(late.get());
        } else {
            system.scheduler().scheduleOnce(POLL, () -> poll(condition, late, met, end), system.executionContext());
        }
    }
}
