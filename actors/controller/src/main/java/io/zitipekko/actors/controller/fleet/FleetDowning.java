package io.zitipekko.actors.controller.fleet;

import io.zitipekko.actors.fleet.FleetNode;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Stream;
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
 * Removes members from the actor cluster that were silent for some seconds, and routers beyond the limit. Only
 * the oldest controller that can be reached decides. A removed member that still runs joins again by itself. Restarts
 * after a failure.
 */
final class FleetDowning extends AbstractBehavior<FleetDowning.Command> {
    private static final Logger LOG = LoggerFactory.getLogger(FleetDowning.class);
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final Duration COUNT_EVERY = Duration.ofSeconds(1);

    /** Messages of this actor. */
    sealed interface Command {}

    private record Changed(ClusterEvent.ReachabilityEvent event) implements Command {}

    private record Count() implements Command {}

    private record Overdue(UniqueAddress member) implements Command {}

    private final TimerScheduler<Command> timers;
    private final Cluster cluster;
    private final int mostRouters;

    private FleetDowning(ActorContext<Command> context, TimerScheduler<Command> timers, int mostRouters) {
        super(context);
        this.timers = timers;
        this.mostRouters = mostRouters;
        this.cluster = Cluster.get(context.getSystem());
        cluster.subscriptions()
                .tell(Subscribe.create(
                        context.messageAdapter(ClusterEvent.ReachabilityEvent.class, Changed::new),
                        ClusterEvent.ReachabilityEvent.class));
        // Not at each join, because the cluster's state lags behind its events.
        timers.startTimerWithFixedDelay(new Count(), COUNT_EVERY);
        cluster.state().getUnreachable().forEach(member -> await(member.uniqueAddress()));
    }

    static Behavior<Command> create(int mostRouters) {
        return Behaviors.supervise(Behaviors.<Command>setup(
                        context -> Behaviors.withTimers(timers -> new FleetDowning(context, timers, mostRouters))))
                .onFailure(SupervisorStrategy.restart());
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Changed.class, this::onChanged)
                .onMessage(Count.class, m -> onCount())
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

    /** Several routers may have been invited to the last place at once. The one that is removed asks again, and hears why. */
    private Behavior<Command> onCount() {
        CurrentClusterState state = cluster.state();
        Set<Member> silent = state.getUnreachable();
        if (decides(state, silent)) {
            reachable(state, silent, FleetNode.Type.ROUTER.role())
                    .sorted(Member.ageOrdering())
                    .skip(mostRouters)
                    .forEach(youngest -> cluster.manager().tell(new Down(youngest.address())));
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
            LOG.warn(
                    "{} was unreachable for too long: removing it from the actor cluster",
                    m.member().address());
            cluster.manager().tell(new Down(m.member().address()));
        }
        // The controller that should decide may be the next to be silent.
        await(m.member());
        return this;
    }

    private boolean decides(CurrentClusterState state, Set<Member> silent) {
        Member self = cluster.selfMember();
        return reachable(state, silent, FleetNode.Type.CONTROLLER.role())
                .noneMatch(member -> !member.equals(self) && member.isOlderThan(self));
    }

    private static Stream<Member> reachable(CurrentClusterState state, Set<Member> silent, String role) {
        return StreamSupport.stream(state.getMembers().spliterator(), false)
                .filter(member ->
                        member.hasRole(role) && member.status() == MemberStatus.up() && !silent.contains(member));
    }
}
