package io.zitipekko.actors.controller.oidc.grant;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Revocation;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RevocationId;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Revocations;
import io.zitipekko.actors.token.oidc.OidcClaims;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.jspecify.annotations.Nullable;

/**
 * Revokes refresh tokens one minute after other tokens have replaced them. Until then, a client that did not receive
 * the new tokens can send the old one again. Due revocations are written together in one change. Each controller has
 * one such actor, which restarts if it fails. A restart of the actor or the controller loses the waiting revocations.
 * The next refresh of the same chain then ends those tokens, too.
 */
public final class RetiredTokens extends AbstractBehavior<RetiredTokens.Command> {
    /** Time for which the old token stays valid. */
    static final Duration GRACE = Duration.ofMinutes(1);

    private static final Duration SWEEP_EVERY = Duration.ofSeconds(10);
    private static final int MOST_WAITING = 100_000;
    private static final int MOST_AT_ONCE = 500;

    /** Maximum number of chains of one identity with such a revocation. */
    static final int MOST_OF_ONE = 10_000;

    /** Messages to this actor. */
    public sealed interface Command {}

    /** The token {@code next} has replaced {@code former}. */
    record Retire(OidcClaims former, OidcClaims next) implements Command {}

    private record Sweep() implements Command {}

    private record Written(Map<RevocationId, Due> what, @Nullable Throwable failure) implements Command {}

    /**
     * A revocation that waits.
     *
     * @param id id of the chain
     * @param identity the owner of the tokens
     * @param until the revocation ends the tokens of the chain that were issued up to this time
     * @param expiresAt expiry of the last of these tokens
     * @param at time at which the revocation is written
     */
    private record Due(RevocationId id, IdentityId identity, Instant until, Instant expiresAt, Instant at) {
        /** Ends the tokens of both. A client may have sent an older token of the chain after a newer one. */
        Due including(Due other) {
            return new Due(
                    id, identity, later(until, other.until), later(expiresAt, other.expiresAt), later(at, other.at));
        }

        private static Instant later(Instant one, Instant other) {
            return one.isAfter(other) ? one : other;
        }
    }

    private final Model model;
    private final InstantSource clock;
    private final Deque<Due> waiting = new ArrayDeque<>();
    private boolean writing;

    private RetiredTokens(ActorContext<Command> context, Model model, InstantSource clock) {
        super(context);
        this.model = model;
        this.clock = clock;
    }

    public static Behavior<Command> create(Model model, InstantSource clock) {
        Behavior<Command> behavior = Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(new Sweep(), SWEEP_EVERY);
            return new RetiredTokens(context, model, clock);
        }));
        return Behaviors.supervise(behavior).onFailure(SupervisorStrategy.restart());
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Retire.class, this::retire)
                .onMessage(Sweep.class, sweep -> write())
                .onMessage(Written.class, this::written)
                .build();
    }

    private Behavior<Command> retire(Retire message) {
        OidcClaims former = message.former();
        if (!message.next().issuedAt().isAfter(former.issuedAt())) {
            // This client refreshes so fast that both tokens have the same time of issue, so a revocation by time would
            // end both. Its first slower refresh ends them all.
            return this;
        }
        waiting.add(new Due(
                new RevocationId(RefreshChain.id(former)),
                former.identityId(),
                former.issuedAt(),
                former.expiresAt(),
                message.next().issuedAt().plus(GRACE)));
        if (waiting.size() > 2 * MOST_WAITING) {
            // The model has refused changes for a long time. The next refresh of the removed chain ends its old tokens,
            // too.
            waiting.remove();
        }
        return waiting.size() > MOST_WAITING ? write() : this;
    }

    private Behavior<Command> write() {
        if (writing) {
            return this;
        }
        Instant now = clock.instant();
        Map<RevocationId, Due> due = new LinkedHashMap<>();
        while (!waiting.isEmpty()
                && due.size() < MOST_AT_ONCE
                && (waiting.size() > MOST_WAITING
                        || !now.isBefore(waiting.peek().at()))) {
            Due next = waiting.remove();
            if (now.isBefore(next.expiresAt())) {
                due.merge(next.id(), next, Due::including);
            }
        }
        if (due.isEmpty()) {
            return this;
        }
        ModelView view = model.view();
        List<Change> changes = new ArrayList<>();
        due.values().stream()
                .map(Due::identity)
                .distinct()
                .filter(identity ->
                        view.count(Revocations.TYPE, Revocations.BY_IDENTITY, identity.value()) >= MOST_OF_ONE)
                .forEach(identity -> changes.addAll(joined(view, identity, due.keySet())));
        due.values().forEach(one -> changes.add(change(view, one, now)));
        writing = true;
        getContext()
                .pipeToSelf(
                        model.propose(new Proposal(changes, Proposal.Author.CONTROLLER)),
                        (commit, failure) -> new Written(due, failure));
        return this;
    }

    /**
     * Replaces the older half of the identity's revocations by a single one, which ends all log-ins of that time. So an
     * identity cannot fill the model with log-ins.
     *
     * @param kept revocations that change now
     */
    private List<Change> joined(ModelView view, IdentityId id, Set<RevocationId> kept) {
        List<Revocation> chains = view.findAll(Revocations.TYPE, Revocations.BY_IDENTITY, id.value()).stream()
                .filter(revocation -> revocation.issuedBefore() != null && !kept.contains(revocation.id()))
                .sorted(Comparator.comparing(Revocation::issuedBefore))
                .toList();
        Optional<Identity> identity = view.get(Identities.TYPE, id);
        if (identity.isEmpty() || chains.size() < MOST_OF_ONE / 2) {
            return List.of();
        }
        List<Revocation> older = chains.subList(0, chains.size() / 2);
        Instant until = Objects.requireNonNull(older.get(older.size() - 1).issuedBefore());
        getContext()
                .getLog()
                .warn(
                        "identity '{}' has {} logins with refreshed tokens: revoking those up to {} to"
                                + " save memory",
                        id,
                        chains.size(),
                        until);
        List<Change> changes = new ArrayList<>(Revocations.ofIdentity(identity.get(), until, view));
        older.forEach(revocation -> changes.add(new Change.Delete(Revocations.TYPE, revocation.id())));
        return changes;
    }

    private static Change change(ModelView view, Due due, Instant now) {
        Revocation before = view.get(Revocations.TYPE, due.id()).orElse(null);
        Revocation revocation = new Revocation(
                due.id(),
                Entity.Meta.created(now, Map.of()),
                Revocation.Type.JTI,
                due.expiresAt(),
                due.until(),
                due.identity());
        // Another controller may have revoked newer tokens of the chain, or a log-out the whole chain.
        return new Change.Put<>(Revocations.TYPE, before == null ? revocation : revocation.including(before), before);
    }

    private Behavior<Command> written(Written message) {
        writing = false;
        if (message.failure() != null) {
            // Another controller has changed one of these revocations, or there is no leader. The next sweep tries
            // again.
            getContext().getLog().debug("retired refresh tokens are not revoked yet", message.failure());
            message.what().values().forEach(waiting::addFirst);
            return this;
        }
        return write();
    }
}
