package io.zitipekko.actors.controller.outage;

import io.zitipekko.actors.controller.diagnosis.Condition;
import io.zitipekko.actors.controller.diagnosis.Trouble;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Outage;
import io.zitipekko.actors.model.id.OutageId;
import io.zitipekko.actors.model.type.Outages;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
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
 * Stores an outage for what has been down for two minutes, and deletes it once that has been back for half a minute. A service
 * that keeps failing is one outage, until it has worked for three minutes. The commits become
 * the events, so a cluster announces each once. Every controller counts, so that a new leader need not begin again. Only the leader
 * writes, except about failing dials, which each controller sees for itself. After a failure it restarts, and counts from zero.
 */
public final class OutageWatch extends AbstractBehavior<OutageWatch.Command> {
    static final Duration LOOK_EVERY = Duration.ofSeconds(10);
    /** Longer than the restart of a machine. */
    static final int LOOKS_UNTIL_DOWN = 13;

    /** 30 to 70 s have passed before a health check fails twice, and the message is due within three minutes. */
    static final int LOOKS_UNTIL_SERVICE_DOWN = 9;

    static final int LOOKS_UNTIL_UP = 3;

    /** Three minutes, and so more than two restarts take. */
    static final int LOOKS_OF_A_LOOP = 18;

    private static final Logger LOG = LoggerFactory.getLogger(OutageWatch.class);
    private static final int MAX_NAMES = 20;

    /** The messages of this actor. */
    public sealed interface Command {}

    record Look() implements Command {}

    private record Seen(Condition condition) implements Command {}

    private record Done(@Nullable Throwable failure) implements Command {}

    /** @param wanted whether anybody subscribes to outages. If not, nothing is looked at or stored */
    public record Parts(
            Model model,
            Supplier<CompletionStage<Condition>> condition,
            BooleanSupplier leads,
            BooleanSupplier wanted,
            InstantSource clock) {}

    private record Streak(int looks, Instant since) {}

    /** Whether a service was down at each look of the last ten minutes. The lowest bit is the latest. */
    private record Recent(long looks) {
        private static final long WINDOW = (1L << 60) - 1;
        private static final int MIN_FAILURES = 3;

        Recent then(boolean down) {
            return new Recent(((looks << 1) | (down ? 1 : 0)) & WINDOW);
        }

        boolean keepsFailing() {
            return Long.bitCount(looks & ~(looks >>> 1)) >= MIN_FAILURES && Long.bitCount(looks) >= LOOKS_OF_A_LOOP;
        }
    }

    private final Map<OutageId, Recent> recent = new HashMap<>();
    private final TimerScheduler<Command> timers;
    private final Parts parts;
    private Instant lookedAt = Instant.EPOCH;
    private Map<OutageId, Streak> down = Map.of();
    private Map<OutageId, Integer> up = Map.of();

    private OutageWatch(ActorContext<Command> context, TimerScheduler<Command> timers, Parts parts) {
        super(context);
        this.timers = timers;
        this.parts = parts;
        timers.startSingleTimer(new Look(), LOOK_EVERY);
    }

    public static Behavior<Command> create(Parts parts) {
        return Behaviors.supervise(Behaviors.<Command>setup(
                        context -> Behaviors.withTimers(timers -> new OutageWatch(context, timers, parts))))
                .onFailure(SupervisorStrategy.restart());
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Look.class, _ -> onLook())
                .onMessage(Seen.class, seen -> onSeen(seen.condition()))
                .onMessage(Done.class, this::onDone)
                .build();
    }

    private Behavior<Command> onLook() {
        lookedAt = parts.clock().instant();
        ModelView view = parts.model().view();
        if (!parts.wanted().getAsBoolean()) {
            // A later subscriber must hear of what is down then.
            return onSeen(new Condition(
                    List.of(),
                    view.all(Outages.TYPE).stream()
                            .filter(_ -> parts.leads().getAsBoolean())
                            .collect(Collectors.toMap(Outage::id, _ -> Condition.State.REMOVED))));
        }
        getContext()
                .pipeToSelf(
                        parts.condition().get(),
                        (condition, failure) -> failure == null ? new Seen(condition) : new Done(failure));
        return this;
    }

    private Behavior<Command> onSeen(Condition condition) {
        ModelView view = parts.model().view();
        Instant now = parts.clock().instant();
        boolean leads = parts.leads().getAsBoolean();
        remember(condition);
        Map<OutageId, Streak> stillDown = new HashMap<>();
        List<Outage> opened = new ArrayList<>();
        condition.troubles().stream().filter(Trouble::unexpected).forEach(trouble -> {
            OutageId id = Outages.id(trouble.kind(), trouble.id());
            Streak before = down.getOrDefault(id, new Streak(0, now));
            if (view.get(Outages.TYPE, id).isEmpty()) {
                stillDown.put(id, new Streak(before.looks() + 1, before.since()));
                int needed = trouble.kind() == Outage.Kind.SERVICE && !trouble.failing()
                        ? LOOKS_UNTIL_SERVICE_DOWN
                        : LOOKS_UNTIL_DOWN;
                boolean lasts = before.looks() + 1 >= needed;
                if ((lasts || keepsFailing(id)) && (leads || trouble.failing())) {
                    opened.add(outage(
                            id,
                            trouble,
                            lasts ? trouble.text() : "keeps failing, and now " + trouble.text(),
                            before.since()));
                }
            }
        });
        Map<OutageId, Integer> stillUp = new HashMap<>();
        List<Change> back = new ArrayList<>();
        List<Change> removed = new ArrayList<>();
        condition
                .states()
                .forEach((id, state) -> view.get(Outages.TYPE, id).ifPresent(outage -> {
                    if (state == Condition.State.UP) {
                        stillUp.put(id, up.getOrDefault(id, 0) + 1);
                    }
                    if (stillUp.getOrDefault(id, 0) >= (keepsFailing(id) ? LOOKS_OF_A_LOOP : LOOKS_UNTIL_UP)
                            && (leads || outage.failing())) {
                        back.add(new Change.Delete(Outages.TYPE, id));
                    } else if (state == Condition.State.REMOVED && leads) {
                        removed.add(new Change.Delete(Outages.TYPE, id));
                    }
                }));
        down = stillDown;
        up = stillUp;
        getContext()
                .pipeToSelf(
                        CompletableFuture.allOf(
                                announce(opened),
                                propose(back, Outages.RECOVERY),
                                propose(removed, Proposal.Author.CONTROLLER)),
                        (_, failure) -> new Done(failure));
        return this;
    }

    private void remember(Condition condition) {
        Set<OutageId> failing = condition.troubles().stream()
                .filter(trouble -> trouble.unexpected() && trouble.kind() == Outage.Kind.SERVICE)
                .map(trouble -> Outages.id(trouble.kind(), trouble.id()))
                .collect(Collectors.toSet());
        failing.forEach(id -> recent.putIfAbsent(id, new Recent(0)));
        recent.replaceAll((id, before) -> before.then(failing.contains(id)));
        recent.values().removeIf(each -> each.looks() == 0);
    }

    private boolean keepsFailing(OutageId id) {
        return recent.getOrDefault(id, new Recent(0)).keepsFailing();
    }

    private static Outage outage(OutageId id, Trouble trouble, String reason, Instant since) {
        return new Outage(
                id,
                Entity.Meta.created(since, Map.of()),
                trouble.kind(),
                trouble.id(),
                trouble.name(),
                reason,
                trouble.services().stream().limit(MAX_NAMES).toList(),
                trouble.services().size(),
                trouble.failing());
    }

    private CompletableFuture<?> announce(List<Outage> outages) {
        return propose(
                        outages.stream()
                                .<Change>map(outage -> new Change.Put<>(Outages.TYPE, outage, null))
                                .toList(),
                        Proposal.Author.CONTROLLER)
                .thenRun(() -> outages.forEach(
                        outage -> LOG.info("announced an outage: '{}' {}", outage.name(), outage.reason())));
    }

    private CompletableFuture<?> propose(List<Change> changes, Proposal.Author author) {
        return changes.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : parts.model().propose(new Proposal(changes, author)).toCompletableFuture();
    }

    /** A proposal fails without a quorum, or if another controller was first. The next look decides again. */
    private Behavior<Command> onDone(Done done) {
        Throwable failure = done.failure();
        if (failure != null && !(Cause.of(failure) instanceof ModelException)) {
            LOG.warn("outages cannot be announced now, retrying: {}", Explanation.of(failure));
        }
        // A look that waits for a silent host or server must not delay the message.
        long took = Duration.between(lookedAt, parts.clock().instant()).toMillis();
        timers.startSingleTimer(new Look(), LOOK_EVERY.minusMillis(Math.max(0, Math.min(took, LOOK_EVERY.toMillis()))));
        return this;
    }
}
