package io.zitipekko.actors.controller.identity;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.ApiSession;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Logout;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.policy.LostAccess;
import io.zitipekko.actors.model.policy.verdict.StoredOrigin;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.ApiSessions;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.PostureChecks;
import io.zitipekko.actors.model.type.Sessions;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.actors.model.type.registry.Orphans;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.BiConsumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Wakes the actors of identities and API sessions when something is due: an expiry, a lost permission, or the end of a
 * lockout. So those that nobody uses need no actor until then. Runs at the leader. Follows each commit, and checks
 * everything when it starts and once a minute, so it also finds what happened during an election or a restart.
 * Restarts after a failure.
 *
 * <p>Uses of sessions are not stored. So each API session gets its full timeout again after a change of leaders, and
 * after a step of the clock.
 */
final class SessionSweeper extends AbstractBehavior<SessionSweeper.Command> {
    private static final Duration SWEEP_EVERY = Duration.ofMinutes(1);
    private static final Duration RETRY = Duration.ofMillis(500);
    private static final Duration MAX_TIMER_DELAY = Duration.ofDays(100);

    /** Timers miss that the clock was set forward, or that the machine has slept. So it is read this often. */
    private static final Duration READ_CLOCK_EVERY = Duration.ofMillis(500);
    /** After a longer step of the clock, all timers are late. */
    private static final Duration SMALL_STEP = Duration.ofSeconds(2);
    /** After a longer one, sessions may have had no chance to be used. */
    private static final Duration STEP_TIMEOUT = SWEEP_EVERY.multipliedBy(3);

    /** Later deadlines are left to a later sweep. */
    private static final Duration AHEAD = SWEEP_EVERY.multipliedBy(2);

    /** Number of entities to check before other messages get their turn. */
    private static final int CHECKED_AT_ONCE = 1000;

    /** A sweep checks 10,000 API sessions a second, because after a start all routers and clients return at once. */
    private static final int SWEPT_AT_ONCE = 250;

    private static final Duration BETWEEN_SWEPT = Duration.ofMillis(25);

    /** Proposals for the ends of lockouts that may be under way, so that their retries cannot fill the queue of the model. */
    static final int MAX_ENABLINGS = 1000;

    sealed interface Command {}

    /** Checks an identity, an API session or a service session. Also the key of its timer. */
    private record Check(EntityId id) implements Command {}

    /** A lockout that began while the clock was ahead has lasted for its whole duration. Also the key of its timer. */
    private record Served(IdentityId identity, Instant until) implements Command {}

    private record Committed(Model.Commit commit) implements Command {}

    private enum Step implements Command {
        SWEEP,
        READ_CLOCK,
        SWEEP_MORE,
        CHECK_MORE
    }

    private final TimerScheduler<Command> timers;
    private final IdentityContext shared;
    private final BiConsumer<IdentityId, IdentityProtocol.Command> identities;
    private final LeaderTerm term;
    private final Model.Subscription subscription;
    private final Set<EntityId> unchecked = new LinkedHashSet<>();
    private final Semaphore enablings = new Semaphore(MAX_ENABLINGS);
    private Iterator<ApiSession> unswept = Collections.emptyIterator();

    /** No API session counts as unused for longer than since this time. */
    private Instant countedFrom;

    /** The last reading of the clock. */
    private Instant now;

    private SessionSweeper(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            IdentityContext shared,
            BiConsumer<IdentityId, IdentityProtocol.Command> identities) {
        super(context);
        this.timers = timers;
        this.shared = shared;
        this.identities = identities;
        this.now = shared.clock().instant();
        this.countedFrom = now;
        this.term = new LeaderTerm(
                session -> context.getSelf().tell(new Check(session)),
                context.spawn(BatchWriter.create(shared.model(), "the deletion of sessions"), "deletions"));
        shared.snapshots().term().set(term);
        this.subscription = shared.model().subscribe(commit -> context.getSelf().tell(new Committed(commit)));
        timers.startTimerWithFixedDelay(Step.SWEEP, Duration.ZERO, SWEEP_EVERY);
        timers.startTimerWithFixedDelay(Step.READ_CLOCK, READ_CLOCK_EVERY);
    }

    static Behavior<Command> create(
            IdentityContext shared, BiConsumer<IdentityId, IdentityProtocol.Command> identities) {
        return Behaviors.supervise(Behaviors.<Command>setup(context ->
                        Behaviors.withTimers(timers -> new SessionSweeper(context, timers, shared, identities))))
                .onFailure(SupervisorStrategy.restartWithBackoff(RETRY, Duration.ofSeconds(10), 0.1));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Committed.class, committed -> onCommit(committed.commit()))
                .onMessage(Check.class, this::onCheck)
                .onMessage(Served.class, this::onServed)
                .onMessageEquals(Step.SWEEP, this::sweep)
                .onMessageEquals(Step.SWEEP_MORE, this::sweepSome)
                .onMessageEquals(Step.READ_CLOCK, () -> {
                    readClock();
                    return this;
                })
                .onMessageEquals(Step.CHECK_MORE, this::checkSome)
                .onSignal(PostStop.class, _ -> onEnd())
                .onSignal(PreRestart.class, _ -> onEnd())
                .build();
    }

    private Behavior<Command> onCommit(Model.Commit commit) {
        ModelView after = commit.after();
        for (Change change : commit.changeSet().changes()) {
            // Only a posture check gives a new service session a deadline.
            if (change instanceof Change.Put
                    && (change.type() == Identities.TYPE
                            || change.type() == ApiSessions.TYPE
                            || change.type() == Sessions.TYPE && after.count(PostureChecks.TYPE) > 0)) {
                unchecked.add(change.id());
            }
            if (change instanceof Change.Put<?> put && put.entity() instanceof Logout logout) {
                identities.accept(logout.id(), new IdentityProtocol.CloseSessions(term));
            }
            // A shorter login period brings the ends of sessions closer.
            if (change.type() == SsoProviders.TYPE) {
                add(after.all(ApiSessions.TYPE));
            }
            // A login may have been under way when its identity was disabled.
            if (change instanceof Change.Put<?> put && put.entity() instanceof ApiSession session) {
                unchecked.add(session.identityId());
            }
        }
        LostAccess lost = LostAccess.of(commit);
        if (lost.everything()) {
            add(after.all(Identities.TYPE));
            add(after.all(ApiSessions.TYPE));
        }
        // A router policy may concern hundreds of routers with all identities each. There are fewer sessions.
        if (lost.everything() || lost.concerned().stream().anyMatch(RouterId.class::isInstance)) {
            add(after.all(Sessions.TYPE));
        }
        for (EntityId id : lost.concerned()) {
            if (id instanceof ApiSessionId) {
                unchecked.add(id);
                add(after.findAll(Sessions.TYPE, Sessions.BY_API_SESSION, id));
            } else if (id instanceof IdentityId) {
                add(after.findAll(Sessions.TYPE, Sessions.BY_IDENTITY, id));
            } else if (id instanceof ServiceId) {
                add(after.findAll(Sessions.TYPE, Sessions.BY_SERVICE, id));
            }
        }
        return checkSome();
    }

    private void add(Collection<? extends Entity> entities) {
        entities.forEach(entity -> unchecked.add(entity.id()));
    }

    private Behavior<Command> onCheck(Check check) {
        unchecked.add(check.id());
        return checkSome();
    }

    private Behavior<Command> sweep() {
        ModelView view = shared.model().view();
        if (!unswept.hasNext()) {
            unswept = view.all(ApiSessions.TYPE).iterator();
        }
        add(view.all(Identities.TYPE).stream()
                .filter(identity -> identity.disabledAt() != null)
                .toList());
        add(view.all(Sessions.TYPE));
        return sweepSome();
    }

    private Behavior<Command> sweepSome() {
        for (int i = 0; i < SWEPT_AT_ONCE && unswept.hasNext(); i++) {
            unchecked.add(unswept.next().id());
        }
        if (unswept.hasNext()) {
            timers.startSingleTimer(Step.SWEEP_MORE, BETWEEN_SWEPT);
        }
        return checkSome();
    }

    private Behavior<Command> checkSome() {
        readClock();
        ModelView view = shared.model().view();
        Map<ApiSessionId, IdentityId> due = new LinkedHashMap<>();
        Iterator<EntityId> next = unchecked.iterator();
        for (int i = 0; i < CHECKED_AT_ONCE && next.hasNext(); i++) {
            EntityId id = next.next();
            next.remove();
            if (id instanceof IdentityId) {
                view.get(Identities.TYPE, id).ifPresent(identity -> checkLockout(view, identity));
            } else if (id instanceof ApiSessionId) {
                Orphans.standing(view, ApiSessions.TYPE, id)
                        .filter(session -> isDue(
                                id,
                                Collections.min(List.of(
                                        shared.expiry(session, countedFrom),
                                        Verdicts.of(view, new StoredOrigin(session.id()), now)
                                                .deadline()))))
                        .ifPresent(session -> due.put(session.id(), session.identityId()));
            } else {
                Orphans.standing(view, Sessions.TYPE, id)
                        .filter(session ->
                                isDue(id, Verdicts.of(view, session, now).deadline()))
                        .ifPresent(session -> due.put(session.apiSessionId(), session.identityId()));
            }
        }
        ApiSessionActor.Review review = new ApiSessionActor.Review(term, now, countedFrom);
        due.forEach(
                (session, identity) -> identities.accept(identity, new IdentityProtocol.ToSession(session, review)));
        if (next.hasNext()) {
            getContext().getSelf().tell(Step.CHECK_MORE);
        }
        return this;
    }

    /** After a step of the clock, its times do not tell how long the API sessions were unused. */
    private void readClock() {
        Instant before = now;
        now = shared.clock().instant();
        if (now.isAfter(before.plus(STEP_TIMEOUT)) || now.isBefore(countedFrom)) {
            countedFrom = now;
        }
        if (now.isAfter(before.plus(SMALL_STEP))) {
            getContext().getSelf().tell(Step.SWEEP);
        }
    }

    /** Whether the deadline has passed. Sets a timer if it is near. */
    private boolean isDue(EntityId id, Instant deadline) {
        if (deadline.isAfter(now) && deadline.isBefore(now.plus(AHEAD))) {
            timers.startSingleTimer(new Check(id), Duration.between(now, deadline));
        }
        return !deadline.isAfter(now);
    }

    private void checkLockout(ModelView view, Identity identity) {
        IdentityId id = identity.id();
        Instant since = identity.disabledAt();
        Instant until = identity.disabledUntil();
        if (since != null && view.count(ApiSessions.TYPE, ApiSessions.BY_IDENTITY, id.value()) > 0) {
            identities.accept(id, new IdentityProtocol.CloseSessions(term));
        }
        if (since == null || until == null) {
            return;
        }
        Served served = new Served(id, until);
        Duration duration = Duration.between(since, until);
        if (isDue(id, until)) {
            identities.accept(id, new IdentityProtocol.EndLockout(until, enablings));
            timers.startSingleTimer(new Check(id), RETRY);
        } else if (since.isAfter(now) && duration.compareTo(MAX_TIMER_DELAY) < 0 && !timers.isTimerActive(served)) {
            // The stored end is as wrong as the stored beginning. A timer measures the duration, whatever the clock
            // does.
            timers.startSingleTimer(served, duration);
        }
    }

    private Behavior<Command> onServed(Served served) {
        // Nothing repeats this message, so it must not depend on a free permit.
        identities.accept(served.identity(), new IdentityProtocol.EndLockout(served.until(), new Semaphore(1)));
        return this;
    }

    private Behavior<Command> onEnd() {
        subscription.close();
        shared.snapshots().term().compareAndSet(term, null);
        return this;
    }
}
