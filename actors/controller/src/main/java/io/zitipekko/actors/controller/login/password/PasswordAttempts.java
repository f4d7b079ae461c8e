package io.zitipekko.actors.controller.login.password;

import io.zitipekko.actors.controller.work.BoundedWork;
import io.zitipekko.actors.controller.work.SerialPerKey;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.id.AuthenticatorId;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Identities;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks passwords, and counts wrong ones if the authentication policy limits them. The model stores the count beside
 * the password, so that all controllers know it and it survives a restart. The same wrong password several times in a
 * row counts once at each controller, so that a program with an old password hardly ever locks out its user. A wrong
 * password that counts writes one entry to the model log. A correct password writes one only if it resets the count.
 * The last allowed attempt disables the identity if it fails.
 *
 * <p>A controller checks only one password of a user at a time. Guesses at the same time therefore do not exceed the
 * limit. If they arrive at several controllers, each controller may allow one more guess. A count that could not be
 * written yet stays in this controller's memory until there is a leader again. Thread-safe.
 */
public final class PasswordAttempts {
    private static final Logger LOG = LoggerFactory.getLogger(PasswordAttempts.class);

    private static final int WAITING = 64;
    private static final int WRITES = 25;

    /**
     * Longest lock-out of the default administrator. It ends by itself, because nobody else may be able to enable this
     * identity again.
     */
    private static final Duration LONGEST_OF_DEFAULT_ADMINISTRATOR = Duration.ofHours(1);

    private final Model model;
    private final PasswordHashing passwords;
    private final InstantSource clock;
    private final SerialPerKey<AuthenticatorId> turns = new SerialPerKey<>(WAITING, "password checking for one user");
    private final ConcurrentMap<AuthenticatorId, Integer> unwritten = new ConcurrentHashMap<>();
    private final LastWrongPasswords lastWrong = new LastWrongPasswords();

    /** The result of checking a password. */
    public enum Outcome {
        RIGHT,
        WRONG,
        /** The password was not compared: the identity is disabled or has used up its attempts. */
        LOCKED_OUT
    }

    public PasswordAttempts(Model model, PasswordHashing passwords, InstantSource clock) {
        this.model = model;
        this.passwords = passwords;
        this.clock = clock;
        // A commit shows that there is a leader again.
        model.subscribe(commit -> unwritten.keySet().forEach(this::writeLater));
    }

    private void writeLater(AuthenticatorId id) {
        turns.inTurn(id, () -> unwritten.containsKey(id) ? write(id, 0, WRITES) : done())
                .exceptionally(busy -> null);
    }

    /**
     * Checks a password. Fails with {@link BoundedWork.Overloaded} if too many checks are waiting. All results need the
     * same hashing work, so that the duration reveals nothing.
     */
    public CompletionStage<Outcome> attempt(AuthenticatorId id, String password) {
        Optional<Attempted> known = attempted(id);
        if (known.isEmpty() || known.get().policy().updbMaxAttempts() <= 0) {
            return passwords
                    .matches(known.map(Attempted::password), password)
                    .thenApply(right -> right ? Outcome.RIGHT : Outcome.WRONG);
        }
        return turns.inTurn(id, () -> counted(id, password));
    }

    private CompletionStage<Outcome> counted(AuthenticatorId id, String password) {
        Optional<Attempted> now = attempted(id);
        int notWritten = unwritten.getOrDefault(id, 0);
        boolean lockedOut = now.isEmpty()
                || now.get().identity().disabled(clock.instant())
                || notWritten > 0 && now.get().used(notWritten);
        if (lockedOut) {
            return passwords
                    .matches(Optional.empty(), password)
                    .thenCompose(no -> unwritten.containsKey(id) ? write(id, 0, WRITES) : done())
                    .thenApply(none -> Outcome.LOCKED_OUT);
        }
        Authenticator.Password stored = now.get().password();
        return passwords.matches(Optional.of(stored), password).thenCompose(right -> {
            if (!right) {
                return lastWrong.isRepeated(id, password)
                        ? CompletableFuture.completedFuture(Outcome.WRONG)
                        : write(id, 1, WRITES).thenApply(none -> Outcome.WRONG);
            }
            lastWrong.forget(id);
            unwritten.remove(id);
            return forget(id, WRITES).thenApply(none -> Outcome.RIGHT);
        });
    }

    /** Adds wrong passwords to the count in the model. The last allowed one disables the identity. */
    private CompletionStage<Void> write(AuthenticatorId id, int more, int writes) {
        int missing = unwritten.getOrDefault(id, 0) + more;
        Optional<Attempted> attempted = attempted(id);
        if (attempted.isEmpty() || missing == 0) {
            unwritten.remove(id);
            return done();
        }
        Attempted now = attempted.get();
        boolean last = now.used(missing);
        List<Change> changes = new ArrayList<>(2);
        changes.add(now.counting(last ? 0 : now.password().wrongAttempts() + missing));
        // An identity that was disabled meanwhile stays as it is: its lock-out may last longer.
        if (last && !now.identity().disabled(clock.instant())) {
            changes.add(now.lockedOut(clock.instant()));
        }
        return propose(changes)
                .handle((commit, failure) -> {
                    if (failure == null) {
                        unwritten.remove(id);
                        if (last) {
                            LOG.warn(
                                    "identity {} was locked out after too many failed login attempts",
                                    now.identity().id());
                        }
                        return done();
                    }
                    if (writes > 0 && changedMeanwhile(failure)) {
                        return write(id, more, writes - 1);
                    }
                    unwritten.put(id, missing);
                    LOG.warn(
                            "could not yet record a failed password attempt for identity {}",
                            now.identity().id(),
                            failure);
                    return done();
                })
                .thenCompose(stage -> stage);
    }

    /**
     * Resets the count after a correct password. If the model refuses, the old count stays and leaves fewer attempts.
     */
    private CompletionStage<Void> forget(AuthenticatorId id, int writes) {
        Optional<Attempted> now = attempted(id);
        if (now.isEmpty() || now.get().password().wrongAttempts() == 0) {
            return done();
        }
        return propose(List.of(now.get().counting(0)))
                .handle((commit, failure) ->
                        failure != null && writes > 0 && changedMeanwhile(failure) ? forget(id, writes - 1) : done())
                .thenCompose(stage -> stage);
    }

    private CompletionStage<Model.Commit> propose(List<Change> changes) {
        return model.propose(new Proposal(changes, Proposal.Author.CONTROLLER));
    }

    private static boolean changedMeanwhile(Throwable failure) {
        return BoundedWork.cause(failure) instanceof ModelException refusal
                && refusal.kind() == ModelException.Kind.CONFLICT;
    }

    private static CompletionStage<Void> done() {
        return CompletableFuture.completedFuture(null);
    }

    private Optional<Attempted> attempted(AuthenticatorId id) {
        ModelView view = model.view();
        return view.get(Authenticators.TYPE, id)
                .filter(authenticator -> authenticator.credential() instanceof Authenticator.Password)
                .flatMap(authenticator -> view.get(Identities.TYPE, authenticator.identityId())
                        .flatMap(identity -> view.get(AuthPolicies.TYPE, identity.authPolicyId())
                                .map(policy -> new Attempted(
                                        authenticator,
                                        (Authenticator.Password) authenticator.credential(),
                                        identity,
                                        policy))));
    }

    private record Attempted(
            Authenticator authenticator, Authenticator.Password password, Identity identity, AuthPolicy policy) {
        /** Whether {@code more} wrong passwords reach the limit of the policy. */
        boolean used(int more) {
            return policy.updbMaxAttempts() > 0 && password.wrongAttempts() + more >= policy.updbMaxAttempts();
        }

        Change counting(int wrong) {
            Authenticator counted = new Authenticator(
                    authenticator.id(),
                    authenticator.meta(),
                    authenticator.identityId(),
                    new Authenticator.Password(password.username(), password.salt(), password.hash(), wrong));
            return new Change.Put<>(Authenticators.TYPE, counted, authenticator);
        }

        Change lockedOut(Instant now) {
            Duration time = Duration.ofMinutes(policy.updbLockoutMinutes());
            if (identity.defaultAdmin() && (time.isZero() || time.compareTo(LONGEST_OF_DEFAULT_ADMINISTRATOR) > 0)) {
                time = LONGEST_OF_DEFAULT_ADMINISTRATOR;
            }
            return new Change.Put<>(
                    Identities.TYPE, identity.withDisabled(now, time.isZero() ? null : now.plus(time)), identity);
        }
    }
}
