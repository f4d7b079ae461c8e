package io.zitipekko.actors.controller.fleet;

import io.zitipekko.actors.fleet.ClusterView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.UniqueAddress;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Down;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes members from the actor cluster that were {@linkplain ClusterView#isOut out} for some seconds, and routers beyond the limit. Only the
 * oldest controller that is not out decides. A removed member that still runs joins again by itself. Restarts after a failure.
 */
final class FleetDowning extends AbstractBehavior<FleetDowning.Command> {
    private static final Logger LOG = LoggerFactory.getLogger(FleetDowning.class);
    private static final Duration LOOK_EVERY = Duration.ofSeconds(1);
    private static final int TIMEOUT = 10;

    /** Messages of this actor. */
    sealed interface Command {}

    private record Look() implements Command {}

    private final int mostRouters;
    /** For how many looks in a row each member has been out. */
    private Map<UniqueAddress, Integer> out = Map.of();

    private FleetDowning(ActorContext<Command> context, TimerScheduler<Command> timers, int mostRouters) {
        super(context);
        this.mostRouters = mostRouters;
        timers.startTimerWithFixedDelay(new Look(), LOOK_EVERY);
    }

    static Behavior<Command> create(int mostRouters) {
        return Behaviors.supervise(Behaviors.<Command>setup(
                        context -> Behaviors.withTimers(timers -> new FleetDowning(context, timers, mostRouters))))
                .onFailure(SupervisorStrategy.restart());
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessage(Look.class, _ -> onLook()).build();
    }

    private Behavior<Command> onLook() {
        ClusterView view = new ClusterView(getContext().getSystem());
        Map<UniqueAddress, Integer> before = out;
        out = view.members().stream()
                .filter(view::isOut)
                .map(Member::uniqueAddress)
                .collect(Collectors.toMap(member -> member, member -> before.getOrDefault(member, 0) + 1));
        List<Member> up = view.members().stream()
                .filter(member -> member.status() == MemberStatus.up() && !view.isOut(member))
                .toList();
        if (up.stream()
                .anyMatch(member -> ClusterView.isController(member)
                        && !member.equals(view.self())
                        && member.isOlderThan(view.self()))) {
            return this;
        }
        out.forEach((member, looks) -> {
            if (looks > TIMEOUT) {
                LOG.warn("{} was unreachable for too long: removing it from the actor cluster", member.address());
                down(member);
            }
        });
        // Several routers may have been invited to the last place at once. The one that is removed asks again, and
        // hears why.
        up.stream()
                .filter(member -> !ClusterView.isController(member))
                .skip(mostRouters)
                .map(Member::uniqueAddress)
                .forEach(this::down);
        return this;
    }

    private void down(UniqueAddress member) {
        Cluster.get(getContext().getSystem()).manager().tell(new Down(member.address()));
    }
}
