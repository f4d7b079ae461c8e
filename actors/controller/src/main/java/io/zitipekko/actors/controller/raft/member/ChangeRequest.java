package io.zitipekko.actors.controller.raft.member;

import static io.zitipekko.actors.model.ModelException.Kind.NO_LEADER;

import io.zitipekko.actors.controller.raft.artery.RaftOperation;
import io.zitipekko.actors.controller.raft.member.ChangeStates.Command;
import io.zitipekko.actors.controller.raft.member.MemberChange.Kind;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.transport.retry.Backoff;
import io.zitipekko.transport.text.Explanation;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has the leader make one change. If that one ends or is deposed meanwhile, the next one gets the change.
 *
 * <pre>
 *   deposing --&gt; awaitingLeader --&gt; asking --&gt; done
 *                      ^              |
 *                      +-- pausing &lt;--+ the leader is lost
 * </pre>
 */
final class ChangeRequest {
    private static final Logger LOG = LoggerFactory.getLogger(ChangeRequest.class);
    private static final Duration RETRY_FOR = Duration.ofSeconds(20);
    private static final Backoff.Policy PAUSES = Backoff.Policy.doubling(Duration.ofMillis(100), Duration.ofSeconds(2));

    /** @param fault is reported in the end, because a later refusal may say that nothing was changed, which nobody knows */
    private record LostLeader(String leader, Throwable fault, long retryUntil) {}

    private final ChangeStates states;
    private final Membership.Parts parts;
    private final MemberList members;
    private final MemberChange change;
    private final boolean wasMember;
    private final Backoff pauses = new Backoff(PAUSES);
    private @Nullable LostLeader firstLoss;

    private ChangeRequest(ChangeStates states, Membership.Parts parts, MemberChange change) {
        this.states = states;
        this.parts = parts;
        this.members = parts.members();
        this.change = change;
        this.wasMember = members.find(change.nodeId()).isPresent();
    }

    static Behavior<Command> create(Membership.Parts parts, MemberChange change, CompletableFuture<Void> result) {
        return ChangeStates.create(result, states -> new ChangeRequest(states, parts, change).first());
    }

    private Behavior<Command> first() {
        boolean removesOtherLeader = change.kind() == Kind.REMOVE
                && !change.nodeId().equals(members.self())
                && members.isLedBy(change.nodeId());
        return removesOtherLeader ? deposing(change.nodeId()) : awaitingLeader();
    }

    /** A controller that is removed ends and answers nobody, so another one must lead first. */
    private Behavior<Command> deposing(String leader) {
        if (members.states().ended(leader)) {
            return awaitingSuccessor(leader).enter();
        }
        String successor = members.isVoter(members.self()) ? members.self() : "";
        return awaitingSuccessor(leader)
                .on(
                        ask(leader, MemberChange.transfer(successor)),
                        _ -> Behaviors.same(),
                        // If the leader has ended, the others elect one.
                        fault -> ModelException.is(fault, NO_LEADER) ? Behaviors.same() : states.failed(fault))
                .enter();
    }

    private ChangeStates.State awaitingSuccessor(String leader) {
        return states.state()
                .when(() -> members.isLedByOtherThan(leader), this::awaitingLeader)
                .refuseAfter(MemberList.CATCH_UP, NO_LEADER, "no other controller is the leader: try again");
    }

    private Behavior<Command> awaitingLeader() {
        return states.state()
                .when(
                        () -> members.runningLeader().isPresent(),
                        () -> members.runningLeader().map(this::asking).orElseGet(this::awaitingLeader))
                .after(MemberList.ELECTION, () -> refused("", ModelException.untried("no Raft leader at the moment")))
                .enter();
    }

    private Behavior<Command> asking(String leader) {
        if (firstLoss != null && change.equals(MemberChange.transfer("")) && !leader.equals(firstLoss.leader())) {
            // A second transfer to any member could give the leadership back.
            return states.done();
        }
        if (leader.equals(members.self())) {
            return states.state()
                    .on(parts.decide(change), _ -> states.done(), fault -> refused(leader, fault))
                    .enter();
        }
        ChangeStates.State state = states.state()
                .on(ask(leader, change), _ -> states.done(), fault -> refused(leader, fault))
                // A leader that is suspended or cut off would keep the request waiting for minutes.
                .when(
                        () -> members.isLedByOtherThan(leader),
                        () -> refused(leader, unanswered("another controller is the leader now")));
        if (change.kind() == Kind.REMOVE && change.nodeId().equals(members.self())) {
            // The leader refuses a removed controller before it answers.
            state.on(parts.joining().removal(), states::done);
        }
        return state.enter();
    }

    /** @param leader empty if there was none */
    private Behavior<Command> refused(String leader, Throwable fault) {
        if (change.kind() == Kind.ADMIT && !parts.blocks().removed().lists(change.nodeId())) {
            // The leader was asked only because a removal may not have arrived here.
            LOG.debug("the leader does not know whether controller '{}' was removed", change.nodeId(), fault);
            return states.done();
        }
        if (change.kind() == Kind.REMOVE && wasMember && ModelException.is(fault, ModelException.Kind.NOT_FOUND)) {
            // A leader has removed it, and ended before it responded.
            return states.done();
        }
        if (firstLoss == null && !leader.isEmpty() && ModelException.is(fault, NO_LEADER)) {
            firstLoss = new LostLeader(leader, fault, System.nanoTime() + RETRY_FOR.toNanos());
        }
        // With a conflict, the new leader may still be finishing the first attempt.
        return firstLoss != null && ModelException.is(fault, NO_LEADER, ModelException.Kind.CONFLICT)
                ? pausing(firstLoss)
                : states.failed(fault);
    }

    private Behavior<Command> pausing(LostLeader loss) {
        return System.nanoTime() - loss.retryUntil() > 0
                ? states.failed(loss.fault())
                : states.state().after(pauses.next(), this::awaitingLeader).enter();
    }

    private CompletionStage<Void> ask(String leader, MemberChange wanted) {
        return members.peers()
                .ask(leader, RaftOperation.CHANGE_MEMBERS, CompactForm.write(wanted))
                .handle((body, fault) -> {
                    if (fault != null) {
                        throw unanswered(Explanation.of(fault));
                    }
                    MemberChange.Answer answer = MemberChange.Answer.read(body);
                    if (answer.refusal() != null) {
                        throw new ModelException(answer.refusal(), answer.message());
                    }
                    return null;
                });
    }

    private static ModelException unanswered(String why) {
        return new ModelException(
                NO_LEADER, "the leader did not respond (" + why + "): the change may or may not have been applied");
    }
}
