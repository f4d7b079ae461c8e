package io.zitipekko.actors.controller.cleanup;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.transport.text.Cause;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/**
 * Enables identities that were disabled for some time. Controllers compare this time with their clocks, but routers know
 * only whether an identity is disabled, so they need a change of the model. Runs at the leader. Restarts after a failure
 * and then looks at all identities again.
 */
public final class LockoutKeeper extends AbstractBehavior<LockoutKeeper.Command> {
    private static final Duration SWEEP_EVERY = Duration.ofMinutes(1);
    private static final Duration LONGEST_TIMER = Duration.ofDays(100);
    private static final Duration RETRY = Duration.ofMillis(500);
    /** Changes under way at the same time. */
    private static final int AT_ONCE = 100;

    /** Messages to the keeper. */
    public sealed interface Command {}

    private record Sweep() implements Command {}

    private record Disabled(Set<IdentityId> identities) implements Command {}

    private record TimeIsUp() implements Command {}

    private record Retry() implements Command {}

    /** A lockout that began while the clock was ahead has lasted for its whole duration. Also the key of its timer. */
    private record Served(IdentityId identity, Instant until) implements Command {}

    private record Tried(IdentityId identity, @Nullable Throwable failure) implements Command {}

    private final TimerScheduler<Command> timers;
    private final Model model;
    private final InstantSource clock;
    private final Model.Subscription subscription;
    /** Identities that are disabled for some time. */
    private final Set<IdentityId> disabled = new LinkedHashSet<>();

    private int underWay;

    private LockoutKeeper(
            ActorContext<Command> context, TimerScheduler<Command> timers, Model model, InstantSource clock) {
        super(context);
        this.timers = timers;
        this.model = model;
        this.clock = clock;
        this.subscription = model.subscribe(commit -> follow(commit, context));
        timers.startTimerWithFixedDelay(new Sweep(), Duration.ZERO, SWEEP_EVERY);
    }

    /** @param model the model with the identities */
    public static Behavior<Command> create(Model model, InstantSource clock) {
        Behavior<Command> keeper = Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new LockoutKeeper(context, timers, model, clock)));
        return Behaviors.supervise(keeper)
                .onFailure(SupervisorStrategy.restartWithBackoff(RETRY, Duration.ofSeconds(10), 0.1));
    }

    /** Runs on the model's thread. */
    private static void follow(Model.Commit commit, ActorContext<Command> context) {
        Set<IdentityId> identities = new LinkedHashSet<>();
        for (Change change : commit.changeSet().changes()) {
            if (change instanceof Change.Put<?> put
                    && put.entity() instanceof Identity identity
                    && identity.disabledUntil() != null) {
                identities.add(identity.id());
            }
        }
        if (!identities.isEmpty()) {
            context.getSelf().tell(new Disabled(identities));
        }
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Sweep.class, m -> sweep())
                .onMessage(Disabled.class, this::onDisabled)
                .onMessage(TimeIsUp.class, m -> look())
                .onMessage(Retry.class, m -> look())
                .onMessage(Served.class, this::onServed)
                .onMessage(Tried.class, this::onTried)
                .onSignal(PostStop.class, signal -> onEnd())
                .onSignal(PreRestart.class, signal -> onEnd())
                .build();
    }

    private Behavior<Command> sweep() {
        for (Identity identity : model.view().all(Identities.TYPE)) {
            if (identity.disabledUntil() != null) {
                disabled.add(identity.id());
            }
        }
        return look();
    }

    private Behavior<Command> onDisabled(Disabled message) {
        disabled.addAll(message.identities());
        return look();
    }

    /** Enables the identities whose time is over, and waits for the next one. */
    private Behavior<Command> look() {
        ModelView view = model.view();
        Instant now = clock.instant();
        Instant next = now.plus(SWEEP_EVERY);
        for (Iterator<IdentityId> each = disabled.iterator(); each.hasNext() && underWay < AT_ONCE; ) {
            Identity identity = view.get(Identities.TYPE, each.next()).orElse(null);
            Instant until = identity == null ? null : identity.disabledUntil();
            if (identity == null || until == null) {
                each.remove();
            } else if (!now.isBefore(until)) {
                each.remove();
                enable(identity);
            } else {
                measureIfAhead(identity, until, now);
                next = until.isBefore(next) ? until : next;
            }
        }
        if (!disabled.isEmpty()) {
            timers.startSingleTimer(new TimeIsUp(), Duration.between(now, next));
        }
        return this;
    }

    /** The stored end is as wrong as the stored beginning. A timer measures the duration, whatever the clock does. */
    private void measureIfAhead(Identity identity, Instant until, Instant now) {
        Instant since = identity.disabledAt();
        Served served = new Served(identity.id(), until);
        if (since != null && since.isAfter(now) && !timers.isTimerActive(served)) {
            Duration duration = Duration.between(since, until);
            if (duration.compareTo(LONGEST_TIMER) < 0) {
                timers.startSingleTimer(served, duration);
            }
        }
    }

    private Behavior<Command> onServed(Served served) {
        model.view()
                .get(Identities.TYPE, served.identity())
                .filter(identity -> served.until().equals(identity.disabledUntil()))
                .ifPresent(this::enable);
        return this;
    }

    private void enable(Identity identity) {
        underWay++;
        Change enabled = new Change.Put<>(Identities.TYPE, identity.withDisabled(null, null), identity);
        getContext()
                .pipeToSelf(
                        model.propose(new Proposal(List.of(enabled), Proposal.Author.CONTROLLER)),
                        (commit, failure) -> new Tried(identity.id(), failure));
    }

    private Behavior<Command> onTried(Tried message) {
        underWay--;
        if (message.failure() == null) {
            return look();
        }
        Throwable cause = Cause.of(message.failure());
        if (cause instanceof ModelException refusal && refusal.kind() == ModelException.Kind.CONFLICT) {
            // It was changed meanwhile, or its old sessions are still being ended.
            disabled.add(message.identity());
            timers.startSingleTimer(new Retry(), RETRY);
        } else {
            getContext()
                    .getLog()
                    .warn(
                            "could not re-enable identity {} after its lockout expired, retrying within"
                                    + " a minute: {}",
                            message.identity(),
                            cause.toString());
        }
        return this;
    }

    private Behavior<Command> onEnd() {
        subscription.close();
        return this;
    }
}
