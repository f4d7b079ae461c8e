package io.zitipekko.actors.controller.session.store;

import io.zitipekko.actors.controller.cleanup.Deletions;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.ApiSession;
import io.zitipekko.actors.model.entity.Session;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.SessionId;
import io.zitipekko.actors.model.policy.LostAccess;
import io.zitipekko.actors.model.posture.PostureRule;
import io.zitipekko.actors.model.type.ApiSessions;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Orphans;
import io.zitipekko.actors.model.type.PostureChecks;
import io.zitipekko.actors.model.type.Sessions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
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
 * Ends sessions that have lost their right. These are service sessions that no policy grants or whose device fails a
 * posture check, and API sessions that were not used for too long, whose certificate has expired, whose identity is
 * disabled or whose credential may not log in. Runs where the log leads. It checks everything when it starts and once a
 * minute, so it also finds changes that happened during a change of leaders or a restart. A lost right is refused even
 * before this actor acts, because each use checks the policies itself.
 *
 * <p>Uses of sessions are not stored. After a change of leaders each API session has its whole time again.
 * The same holds after a step of the clock.
 */
public final class SessionReaper extends AbstractBehavior<SessionReaper.Command> {
    private static final Duration SWEEP_EVERY = Duration.ofMinutes(1);
    private static final Duration RESTART = Duration.ofMillis(500);

    /** The keeper reads the clock at each sweep. After a longer time the clock was set forward, or the process stood still. */
    private static final Duration LONGEST_STEP = SWEEP_EVERY.multipliedBy(3);

    /** Number of sessions to check before other messages get their turn. */
    private static final int JUDGED_AT_ONCE = 1000;

    /** Number of API sessions that a sweep checks before other messages get their turn: 10,000 a second. */
    private static final int SWEPT_AT_ONCE = 250;

    private static final Duration BETWEEN_SWEPT = Duration.ofMillis(25);

    /** API sessions that end later are left to a later sweep. */
    private static final Duration AHEAD = SWEEP_EVERY.multipliedBy(2);

    /** Messages to the keeper. */
    public sealed interface Command {}

    private record Committed(Model.Commit commit) implements Command {}

    private record Sweep() implements Command {}

    private record Removed(Runnable again, @Nullable Throwable failure) implements Command {}

    private record Judge() implements Command {}

    private record SweepMore() implements Command {}

    private record TimeIsUp() implements Command {}

    private final Model model;
    private final ActivityTable activity;
    private final Duration timeout;
    private final InstantSource clock;
    /** No API session counts as unused for longer than since this time. */
    private Instant countedFrom;
    /** The last time that the keeper read from the clock. */
    private Instant seenAt;

    private final TimerScheduler<Command> timers;
    private final Model.Subscription subscription;
    /** Service sessions to check, because they may have lost their right. */
    private final Set<SessionId> suspects = new LinkedHashSet<>();

    /**
     * Service sessions whose right ends at a known time, because a second factor is valid only for some time. New data
     * of the device can extend it.
     */
    private final NavigableMap<Instant, Set<SessionId>> ending = new TreeMap<>();

    /** API sessions to check, because they may have ended. */
    private final Set<ApiSessionId> doubtful = new LinkedHashSet<>();

    /** API sessions that end soon if they are not used. */
    private final NavigableMap<Instant, Set<ApiSessionId>> idle = new TreeMap<>();

    /** The ids in {@link #idle}. */
    private final Set<ApiSessionId> timed = new HashSet<>();

    /** API sessions that the current sweep has not checked yet. */
    private Iterator<ApiSession> unswept = Collections.emptyIterator();

    private final Deletions<Command> deletions;

    private SessionReaper(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            Model model,
            ActivityTable activity,
            Duration timeout,
            InstantSource clock) {
        super(context);
        this.timers = timers;
        this.model = model;
        this.activity = activity;
        // The others tell of a use some time after it.
        this.timeout = timeout.plus(SharedActivity.every(timeout));
        this.clock = clock;
        this.countedFrom = clock.instant();
        this.seenAt = countedFrom;
        this.deletions = new Deletions<>(context, model, "sessions that lost access");
        this.subscription = model.subscribe(commit -> context.getSelf().tell(new Committed(commit)));
        timers.startTimerWithFixedDelay(new Sweep(), Duration.ZERO, SWEEP_EVERY);
    }

    /**
     * @param model the model to follow
     * @param activity the last use of each API session
     * @param timeout time without activity after which an API session ends
     * @param clock the current time
     */
    public static Behavior<Command> create(Model model, ActivityTable activity, Duration timeout, InstantSource clock) {
        Behavior<Command> keeper = Behaviors.setup(context ->
                Behaviors.withTimers(timers -> new SessionReaper(context, timers, model, activity, timeout, clock)));
        return Behaviors.supervise(keeper)
                .onFailure(SupervisorStrategy.restartWithBackoff(RESTART, Duration.ofSeconds(10), 0.1));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Committed.class, this::onCommitted)
                .onMessage(Sweep.class, m -> onSweep())
                .onMessage(Removed.class, this::onRemoved)
                .onMessage(Judge.class, m -> judge())
                .onMessage(SweepMore.class, m -> sweepSome())
                .onMessage(TimeIsUp.class, m -> onTimeIsUp())
                .onSignal(PostStop.class, signal -> onPostStop())
                .onSignal(PreRestart.class, signal -> onPostStop())
                .build();
    }

    private Behavior<Command> onCommitted(Committed message) {
        Model.Commit commit = message.commit();
        for (Change change : commit.changeSet().changes()) {
            if (change.type().equals(Identities.TYPE)) {
                onIdentity(change, commit.after());
            } else if (change.type().equals(ApiSessions.TYPE)) {
                commit.after().get(ApiSessions.TYPE, change.id()).ifPresent(session -> look(commit.after(), session));
            } else if (change.type().equals(Sessions.TYPE)
                    && change instanceof Change.Put
                    && commit.after().count(PostureChecks.TYPE) > 0) {
                // Its right may end at a known time.
                suspects.add((SessionId) change.id());
            }
        }
        LostAccess lost = LostAccess.of(commit);
        // A router policy may concern hundreds of routers with all identities each. There are fewer sessions.
        if (lost.everything() || lost.concerned().stream().anyMatch(RouterId.class::isInstance)) {
            suspect(commit.after().all(Sessions.TYPE));
        }
        if (lost.everything()) {
            commit.after().all(ApiSessions.TYPE).forEach(session -> look(commit.after(), session));
        }
        for (EntityId concern : lost.concerned()) {
            if (concern instanceof ApiSessionId session) {
                suspect(commit.after(), Sessions.BY_API_SESSION, concern);
                commit.after().get(ApiSessions.TYPE, session).ifPresent(known -> look(commit.after(), known));
            } else if (concern instanceof IdentityId) {
                suspect(commit.after(), Sessions.BY_IDENTITY, concern);
            } else if (concern instanceof ServiceId) {
                suspect(commit.after(), Sessions.BY_SERVICE, concern);
            }
        }
        return judge();
    }

    private void suspect(ModelView view, EntityType.Key<Session> key, EntityId id) {
        suspect(view.findAll(Sessions.TYPE, key, id.value()));
    }

    private void suspect(Collection<Session> sessions) {
        sessions.forEach(session -> suspects.add(session.id()));
    }

    private void onIdentity(Change change, ModelView after) {
        after.get(Identities.TYPE, change.id())
                .filter(identity -> identity.disabled(clock.instant()))
                .ifPresent(identity -> after.findAll(
                                ApiSessions.TYPE,
                                ApiSessions.BY_IDENTITY,
                                identity.id().value())
                        .forEach(session -> doubtful.add(session.id())));
    }

    /**
     * The current time. If the clock has made a step, its times do not tell how long the API sessions were unused, so
     * each one has its whole time again.
     */
    private Instant now() {
        Instant now = clock.instant();
        if (now.isAfter(seenAt.plus(LONGEST_STEP)) || now.isBefore(countedFrom)) {
            countedFrom = now;
        }
        seenAt = now;
        return now;
    }

    /** Remembers an API session if it has ended or ends soon. */
    private void look(ModelView view, ApiSession session) {
        Instant now = now();
        Instant end = end(view, session);
        if (!end.isAfter(now) || unwanted(view, session)) {
            doubtful.add(session.id());
        } else if (end.isBefore(now.plus(AHEAD)) && timed.add(session.id())) {
            idle.computeIfAbsent(end, at -> new HashSet<>()).add(session.id());
        }
    }

    /** The time at which an API session ends if it is not used until then. */
    private Instant end(ModelView view, ApiSession session) {
        Instant used = activity.lastUsed(session.id(), session.meta().createdAt());
        Instant unused = (used.isAfter(countedFrom) ? used : countedFrom).plus(timeout);
        return CertificateExpiry.of(view, session)
                .filter(certificate -> certificate.isBefore(unused))
                .orElse(unused);
    }

    /** Whether the identity is disabled, or may not log in with this credential. */
    private boolean unwanted(ModelView view, ApiSession session) {
        return !ApiSessions.admitted(view, session)
                || view.get(Identities.TYPE, session.identityId())
                        .filter(identity -> identity.disabled(clock.instant()))
                        .isPresent();
    }

    private boolean over(ModelView view, ApiSession session) {
        Instant now = now();
        if (end(view, session).isAfter(now)) {
            return unwanted(view, session);
        }
        activity.expire(session.id());
        return true;
    }

    private Behavior<Command> onSweep() {
        ModelView view = model.view();
        if (!unswept.hasNext()) {
            unswept = view.all(ApiSessions.TYPE).iterator();
        }
        suspect(view.all(Sessions.TYPE));
        return sweepSome();
    }

    /**
     * Checks a part of the API sessions. There may be 100,000 of them, and after a start all routers and clients return
     * at once.
     */
    private Behavior<Command> sweepSome() {
        ModelView view = model.view();
        for (int i = 0; i < SWEPT_AT_ONCE && unswept.hasNext(); i++) {
            view.get(ApiSessions.TYPE, unswept.next().id()).ifPresent(session -> look(view, session));
        }
        if (unswept.hasNext()) {
            timers.startSingleTimer(new SweepMore(), BETWEEN_SWEPT);
        }
        return judge();
    }

    /**
     * Checks the collected sessions by the newest state, so a session stays if its right was restored. Sends one
     * proposal at a time. API sessions come first, because their service sessions end with them.
     */
    private Behavior<Command> judge() {
        if (deletions.underWay()) {
            return this;
        }
        ModelView view = model.view();
        // OrphanReaper deletes the remains of deleted entities.
        if (!end(ApiSessions.TYPE, doubtful, id -> Orphans.standing(view, ApiSessions.TYPE, id)
                .filter(session -> over(view, session))
                .isPresent())) {
            end(Sessions.TYPE, suspects, id -> Orphans.standing(view, Sessions.TYPE, id)
                    .filter(session -> !lawful(view, session))
                    .isPresent());
            wakeForTheNextEnd();
        }
        if (!deletions.underWay() && !(doubtful.isEmpty() && suspects.isEmpty())) {
            getContext().getSelf().tell(new Judge());
        }
        return this;
    }

    private boolean lawful(ModelView view, Session session) {
        Instant until = ServicePermissions.lawfulUntil(view, session);
        boolean lawful = clock.instant().isBefore(until);
        if (lawful && !until.equals(PostureRule.FOR_EVER)) {
            ending.computeIfAbsent(until, at -> new HashSet<>()).add(session.id());
        }
        return lawful;
    }

    private void wakeForTheNextEnd() {
        Stream.of(ending, idle)
                .filter(ends -> !ends.isEmpty())
                .map(NavigableMap::firstKey)
                .min(Comparator.naturalOrder())
                .map(end -> Duration.between(clock.instant(), end))
                // The next sweep handles all later ends.
                .ifPresent(left -> timers.startSingleTimer(
                        new TimeIsUp(),
                        left.isNegative() ? Duration.ZERO : left.compareTo(SWEEP_EVERY) < 0 ? left : SWEEP_EVERY));
    }

    private Behavior<Command> onTimeIsUp() {
        Instant now = now();
        while (!ending.isEmpty() && !ending.firstKey().isAfter(now)) {
            suspects.addAll(ending.pollFirstEntry().getValue());
        }
        ModelView view = model.view();
        while (!idle.isEmpty() && !idle.firstKey().isAfter(now)) {
            for (ApiSessionId id : idle.pollFirstEntry().getValue()) {
                timed.remove(id);
                view.get(ApiSessions.TYPE, id).ifPresent(session -> look(view, session));
            }
        }
        return judge();
    }

    /**
     * Checks some of the ids, removes them from the set, and proposes to delete those without a right.
     *
     * @return whether it proposed a deletion
     */
    private <I extends EntityId> boolean end(EntityType<?> type, Set<I> looked, Predicate<I> unlawful) {
        List<I> batch = new ArrayList<>();
        int judged = 0;
        for (Iterator<I> next = looked.iterator();
                next.hasNext() && batch.size() < Deletions.BATCH && judged < JUDGED_AT_ONCE;
                judged++) {
            I id = next.next();
            if (unlawful.test(id)) {
                batch.add(id);
            }
            next.remove();
        }
        if (batch.isEmpty()) {
            return false;
        }
        List<Change> ends = new ArrayList<>(batch.size());
        batch.forEach(id -> ends.add(new Change.Delete(type, id)));
        deletions.propose(ends, failure -> new Removed(() -> looked.addAll(batch), failure));
        return true;
    }

    private Behavior<Command> onRemoved(Removed message) {
        if (message.failure() != null) {
            message.again().run();
        }
        return deletions.over(message.failure(), new Judge()) ? judge() : this;
    }

    private Behavior<Command> onPostStop() {
        subscription.close();
        activity.expireNone();
        return this;
    }
}
