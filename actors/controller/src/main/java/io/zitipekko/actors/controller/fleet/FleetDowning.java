package io.zitipekko.actors.controller.fleet;

import io.zitipekko.actors.fleet.FleetSystem;
import java.time.Duration;
import java.util.Set;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.UniqueAddress;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Down;
import org.apache.pekko.cluster.typed.Subscribe;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes members from the fleet's cluster that were silent for some seconds, because nobody can join meanwhile. Only
 * the oldest controller that can be reached decides. A removed member that still runs joins again by itself. Restarts
 * after a failure.
 */
final class FleetDowning extends AbstractBehavior<FleetDowning.Command> {
    private static final Logger LOG = LoggerFactory.getLogger(FleetDowning.class);
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /** Messages of this actor. */
    sealed interface Command {}

    private record Changed(ClusterEvent.ReachabilityEvent event) implements Command {}

    private record Overdue(UniqueAddress member) implements Command {}

    private final TimerScheduler<Command> timers;
    private final Cluster cluster;

    private FleetDowning(ActorContext<Command> context, TimerScheduler<Command> timers) {
        super(context);
        this.timers = timers;
        this.cluster = Cluster.get(context.getSystem());
        cluster.subscriptions()
                .tell(Subscribe.create(
                        context.messageAdapter(ClusterEvent.ReachabilityEvent.class, Changed::new),
                        ClusterEvent.ReachabilityEvent.class));
        cluster.state().getUnreachable().forEach(member -> await(member.uniqueAddress()));
    }

    static Behavior<Command> create() {
        return Behaviors.supervise(Behaviors.<Command>setup(
                        context -> Behaviors.withTimers(timers -> new FleetDowning(context, timers))))
                .onFailure(SupervisorStrategy.restart());
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Changed.class, this::onChanged)
                .onMessage(Overdue.class, this::onOverdue)
                .build();
    }

    private void await(UniqueAddress member) {
        timers.startSingleTimer(member, new Overdue(member), PATIENCE);
    }

    private Behavior<Command> onChanged(Changed m) {
        UniqueAddress member = m.event().member().uniqueAddress();
        if (m.event() instanceof ClusterEvent.UnreachableMember) {
            await(member);
        } else {
            timers.cancel(member);
        }
        return this;
    }

    private Behavior<Command> onOverdue(Overdue m) {
        CurrentClusterState state = cluster.state();
        Set<Member> silent = state.getUnreachable();
        if (silent.stream().noneMatch(member -> member.uniqueAddress().equals(m.member()))) {
            return this;
        }
        if (decides(state, silent)) {
            LOG.info(
                    "{} was unreachable for too long: removing it from the fleet's cluster",
                    m.member().address());
            cluster.manager().tell(new Down(m.member().address()));
        }
        // The controller that should decide may be the next to be silent.
        await(m.member());
        return this;
    }

    private boolean decides(CurrentClusterState state, Set<Member> silent) {
        Member self = cluster.selfMember();
        return StreamSupport.stream(state.getMembers().spliterator(), false)
                .filter(member -> member.hasRole(FleetSystem.CONTROLLER))
                .filter(member -> member.status() == MemberStatus.up() && !silent.contains(member))
                .noneMatch(member -> !member.equals(self) && member.isOlderThan(self));
    }
}
