package io.zitipekko.actors.controller.session.store;

import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.cluster.ControllerMessage;
import io.zitipekko.actors.controller.cluster.WireName;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.type.ApiSessions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Tells the leading controller which API sessions were used at this one, because the leader ends unused sessions. One
 * message in 30 seconds names the sessions that were used since the last one. When the leader was out of reach, the
 * next message names all of them again. This actor has no other state, so it resumes after a failure.
 */
public final class SharedActivity extends AbstractBehavior<SharedActivity.Command> {
    private static final Duration EVERY = Duration.ofSeconds(30);

    /** Keeps a message below 100 KB. */
    private static final int SESSIONS_IN_A_MESSAGE = 2_000;

    /** Messages to this actor. */
    public sealed interface Command {}

    private record Tell() implements Command {}

    private record Reachable(String node) implements Command {}

    /**
     * API sessions that were used at the sender. Contains durations, because the clocks of controllers differ.
     *
     * @param unusedMillis session id to the time since its last use
     */
    @WireName("SharedActivity$Used")
    record Used(Map<String, Long> unusedMillis) implements ControllerMessage {}

    private final ControllerCluster cluster;
    private final ActivityTable activity;
    private final InstantSource clock;
    private final Model.Subscription subscription;
    /** All uses before this time are known to the leader, in milliseconds since the epoch. */
    private long toldUntil;

    private SharedActivity(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            ControllerCluster cluster,
            ActivityTable activity,
            Duration timeout,
            InstantSource clock) {
        super(context);
        this.cluster = cluster;
        this.activity = activity;
        this.clock = clock;
        this.subscription = cluster.onReachable(node -> context.getSelf().tell(new Reachable(node)));
        timers.startTimerWithFixedDelay(new Tell(), every(timeout));
    }

    /** The time between two messages to the leader, if API sessions end after {@code timeout}. */
    static Duration every(Duration timeout) {
        Duration tenth = timeout.dividedBy(10);
        return tenth.compareTo(EVERY) < 0 ? tenth : EVERY;
    }

    /**
     * @param activity the uses at this controller; gets those at others while this controller leads
     * @param timeout time without activity after which a session ends
     */
    public static Behavior<Command> create(
            ControllerCluster cluster, Model model, ActivityTable activity, Duration timeout, InstantSource clock) {
        cluster.receive(Used.class, (node, message) -> message.unusedMillis().forEach((id, unused) -> {
            ApiSessionId session = new ApiSessionId(id);
            if (unused >= 0 && model.view().get(ApiSessions.TYPE, session).isPresent()) {
                activity.used(session, clock.millis() - unused);
            }
        }));
        return Behaviors.supervise(Behaviors.<Command>setup(context -> Behaviors.withTimers(
                        timers -> new SharedActivity(context, timers, cluster, activity, timeout, clock))))
                .onFailure(SupervisorStrategy.resume());
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Tell.class, message -> tell())
                .onMessage(Reachable.class, this::onReachable)
                .onSignal(PostStop.class, signal -> onPostStop())
                .build();
    }

    private Behavior<Command> onReachable(Reachable message) {
        if (cluster.leader().filter(message.node()::equals).isPresent()) {
            toldUntil = 0;
        }
        return this;
    }

    private Behavior<Command> tell() {
        String leader = cluster.leader().orElse(cluster.self());
        if (leader.equals(cluster.self())) {
            return this;
        }
        long now = clock.millis();
        Map<String, Long> unused = new HashMap<>();
        for (Map.Entry<ApiSessionId, Long> use : activity.usedSince(toldUntil).entrySet()) {
            unused.put(use.getKey().value(), Math.max(0, now - use.getValue()));
            if (unused.size() == SESSIONS_IN_A_MESSAGE) {
                cluster.tell(leader, new Used(unused));
                unused = new HashMap<>();
            }
        }
        if (!unused.isEmpty()) {
            cluster.tell(leader, new Used(unused));
        }
        toldUntil = now;
        return this;
    }

    private Behavior<Command> onPostStop() {
        subscription.close();
        return this;
    }
}
