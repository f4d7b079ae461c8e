package io.zitipekko.actors.router.edge.host;

import com.google.protobuf.InvalidProtocolBufferException;
import io.zitipekko.actors.router.ControllerClient;
import io.zitipekko.actors.router.ControllerId;
import io.zitipekko.actors.router.ControllerPreference;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.control.TerminatorDigest;
import io.zitipekko.transport.retry.Backoff;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes each controller's terminators equal to those that this router hosts, whichever message was lost or overtaken.
 * Compares them every five seconds by a {@link TerminatorDigest}, and repairs a difference that is still there a second
 * later. A repair that is itself lost or overtaken shows in the next comparison.
 *
 * <p>{@link HostedServices} and the tunneler each have one as a child. It restarts after a failure, because the next
 * comparison brings back all that it knew.
 */
public final class TerminatorReconciler extends AbstractBehavior<TerminatorReconciler.Command> {
    private static final Logger LOG = LoggerFactory.getLogger(TerminatorReconciler.class);

    /** The terminators of one binding. An id that has ended is never used again. Any thread calls the methods. */
    public interface Hosts {
        /** The {@link TerminatorDigest#rank} of each terminator, by its id. */
        Map<String, Integer> ranks();

        /** The request that creates it; empty while no controller has accepted it, because its owner retries then. */
        Optional<Message> announcement(String id);

        /** Gets the answer to an announcement. That controller may be behind, so a refusal is a reason to ask the leader. */
        void answered(String id, Message answer);
    }

    /** The messages of this actor. */
    public sealed interface Command {}

    private record Tick() implements Command {}

    private record Compare(ControllerId controller) implements Command {}

    /** @param answer null if none has come */
    private record Compared(
            ControllerId controller,
            Message request,
            @Nullable Message answer) implements Command {}

    /** @param again the pause before the next comparison; null if that can wait for its turn */
    private record Repaired(
            ControllerId controller, @Nullable Duration again) implements Command {}

    private static final Duration INTERVAL = Duration.ofSeconds(5);
    /** Time in which a message that is on its way has arrived, and the controllers have shared it. */
    private static final Duration SETTLED = Duration.ofSeconds(1);

    private static final Duration MAX_PAUSE = Duration.ofMinutes(1);
    private static final Backoff.Policy RETRY = new Backoff.Policy(SETTLED, MAX_PAUSE, 2, Backoff.Jitter.NONE);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_REPAIRS = 256;

    /** A terminator that a controller sees differently. */
    private static final class Suspect {
        final Backoff backoff = new Backoff(RETRY);
        long dueAt = System.nanoTime() + backoff.next().toNanos();
    }

    private final TimerScheduler<Command> timers;
    private final ControllerClient controllers;
    private final String binding;
    private final Hosts hosts;
    private final Map<ControllerId, Map<String, Suspect>> suspects = new HashMap<>();
    /** The controllers with a comparison or its repairs under way. */
    private final Set<ControllerId> busy = new HashSet<>();

    public static Behavior<Command> create(ControllerClient controllers, String binding, Hosts hosts) {
        Behavior<Command> behavior = Behaviors.setup(context ->
                Behaviors.withTimers(timers -> new TerminatorReconciler(context, timers, controllers, binding, hosts)));
        return Behaviors.supervise(behavior).onFailure(SupervisorStrategy.restart());
    }

    private TerminatorReconciler(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            ControllerClient controllers,
            String binding,
            Hosts hosts) {
        super(context);
        this.timers = timers;
        this.controllers = controllers;
        this.binding = binding;
        this.hosts = hosts;
        timers.startTimerWithFixedDelay(new Tick(), INTERVAL);
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Tick.class, _ -> {
                    suspects.keySet().retainAll(controllers.connected());
                    return compare(controllers.connected());
                })
                .onMessage(Compare.class, compare -> compare(Set.of(compare.controller())))
                .onMessage(Compared.class, this::onCompared)
                .onMessage(Repaired.class, this::onRepaired)
                .build();
    }

    private Behavior<Command> compare(Set<ControllerId> with) {
        if (controllers.areAllOurs()) {
            Message request = TerminatorDigest.request(binding, hosts.ranks());
            for (ControllerId controller : with) {
                if (busy.add(controller)) {
                    getContext()
                            .pipeToSelf(
                                    ask(controller, request), (answer, _) -> new Compared(controller, request, answer));
                }
            }
        }
        return this;
    }

    private Behavior<Command> onCompared(Compared compared) throws InvalidProtocolBufferException {
        ControllerId controller = compared.controller();
        if (compared.answer() == null) {
            return onRepaired(new Repaired(controller, null));
        }
        Map<String, Integer> hosted = hosts.ranks();
        TerminatorDigest.Difference difference =
                TerminatorDigest.difference(compared.request(), compared.answer(), hosted);
        Map<String, Suspect> known = suspects.computeIfAbsent(controller, _ -> new HashMap<>());
        long now = System.nanoTime();
        known.entrySet()
                .removeIf(one -> !difference.ids().contains(one.getKey())
                        && (difference.whole() || now - one.getValue().dueAt > MAX_PAUSE.toNanos()));
        int before = known.size();
        List<String> due = new ArrayList<>();
        for (String id : difference.ids()) {
            Suspect suspect = known.computeIfAbsent(id, _ -> new Suspect());
            if (now - suspect.dueAt >= 0 && due.size() < MAX_REPAIRS) {
                suspect.dueAt = now + suspect.backoff.next().toNanos();
                due.add(id);
            }
        }
        Duration again = due.size() == MAX_REPAIRS ? Duration.ZERO : known.size() > before ? SETTLED : null;
        getContext().pipeToSelf(repair(controller, due, hosted), (_, _) -> new Repaired(controller, again));
        return this;
    }

    private CompletionStage<Void> repair(ControllerId controller, List<String> ids, Map<String, Integer> hosted) {
        List<CompletableFuture<?>> repairs = new ArrayList<>();
        List<String> stale = new ArrayList<>();
        for (String id : ids) {
            if (hosted.containsKey(id)) {
                hosts.announcement(id)
                        .ifPresent(request ->
                                repairs.add(ask(controller, request).thenAccept(answer -> hosts.answered(id, answer))));
            } else {
                stale.add(id);
            }
        }
        if (!repairs.isEmpty() || !stale.isEmpty()) {
            LOG.info(
                    "controller {} differs from this router: announcing {} terminators again, removing {}",
                    controller.value(),
                    repairs.size(),
                    stale.size());
        }
        if (!stale.isEmpty()) {
            repairs.add(ask(controller, TerminatorMessages.remove(stale)));
        }
        return CompletableFuture.allOf(repairs.toArray(CompletableFuture<?>[]::new));
    }

    private Behavior<Command> onRepaired(Repaired repaired) {
        busy.remove(repaired.controller());
        if (repaired.again() != null) {
            timers.startSingleTimer(new Compare(repaired.controller()), repaired.again());
        }
        return this;
    }

    private CompletableFuture<Message> ask(ControllerId controller, Message request) {
        return controllers
                .request(ControllerPreference.only(controller), Lane.DEFAULT, request, TIMEOUT)
                .toCompletableFuture();
    }
}
