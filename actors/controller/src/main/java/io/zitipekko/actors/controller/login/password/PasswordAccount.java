package io.zitipekko.actors.controller.login.password;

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
import io.zitipekko.transport.logging.LogLine;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A stored password with the lockout rules of its authentication policy. The model counts wrong passwords beside the
 * hash, so all controllers know the count and it survives a restart. Guesses that arrive at several controllers at once
 * may get one more attempt at each.
 */
public record PasswordAccount(
        Authenticator authenticator, Authenticator.Password password, Identity identity, AuthPolicy policy) {
    private static final Logger LOG = LoggerFactory.getLogger(PasswordAccount.class);
    private static final int CONFLICT_RETRIES = 25;

    /** The default administrator's lockout always expires, because nobody else may be able to enable it again. */
    private static final Duration MAX_FOR_DEFAULT_ADMINISTRATOR = Duration.ofHours(1);

    /** Empty if the authenticator does not exist or has no password. */
    public static Optional<PasswordAccount> of(ModelView view, AuthenticatorId id) {
        Authenticator authenticator = view.get(Authenticators.TYPE, id).orElse(null);
        if (authenticator == null || !(authenticator.credential() instanceof Authenticator.Password password)) {
            return Optional.empty();
        }
        return view.get(Identities.TYPE, authenticator.identityId())
                .flatMap(identity -> view.get(AuthPolicies.TYPE, identity.authPolicyId())
                        .map(policy -> new PasswordAccount(authenticator, password, identity, policy)));
    }

    /** Stores the changes that {@code decision} derives from the newest state. Decides again after a conflict. */
    public static CompletionStage<Void> update(
            Model model, AuthenticatorId id, Function<PasswordAccount, List<Change>> decision) {
        return update(model, id, decision, CONFLICT_RETRIES);
    }

    private static CompletionStage<Void> update(
            Model model, AuthenticatorId id, Function<PasswordAccount, List<Change>> decision, int retries) {
        List<Change> changes = of(model.view(), id).map(decision).orElse(List.of());
        if (changes.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        return model.propose(new Proposal(changes, Proposal.Author.CONTROLLER))
                .thenAccept(_ -> changes.stream()
                        .filter(change -> change.type() == Identities.TYPE)
                        .forEach(lockout -> LogLine.warn(LOG)
                                .identity(lockout.id())
                                .log("identity {} was locked out after too many failed login attempts", lockout.id())))
                .exceptionallyCompose(failure -> retries > 0 && ModelException.is(failure, ModelException.Kind.CONFLICT)
                        ? update(model, id, decision, retries - 1)
                        : CompletableFuture.failedFuture(failure));
    }

    /** Whether the policy limits wrong passwords. */
    public boolean limited() {
        return policy.updbMaxAttempts() > 0;
    }

    /** @param unwritten wrong passwords that the model has not counted yet */
    public boolean lockedOut(int unwritten, Instant now) {
        return identity.disabled(now) || unwritten > 0 && exhaustedBy(unwritten);
    }

    /** Resets the count after the right password. */
    public List<Change> reset() {
        return password.wrongAttempts() == 0 ? List.of() : List.of(counting(0));
    }

    /** Stores a strong hash, unless the password has changed since it was made. */
    List<Change> strengthened(String salt, String hash) {
        Authenticator.Password strong = new Authenticator.Password(
                password.username(), salt, hash, password.wrongAttempts(), true, password.setBy());
        return password.strong() || !password.salt().equals(salt)
                ? List.of()
                : List.of(new Change.Put<>(
                        Authenticators.TYPE,
                        new Authenticator(authenticator.id(), authenticator.meta(), authenticator.identityId(), strong),
                        authenticator));
    }

    /** Adds wrong passwords to the count. The last allowed one disables the identity. */
    public List<Change> add(int wrong, Instant now) {
        if (wrong == 0) {
            return List.of();
        }
        if (!exhaustedBy(wrong)) {
            return List.of(counting(password.wrongAttempts() + wrong));
        }
        // An identity that was disabled meanwhile stays as it is: its lockout may last longer.
        return identity.disabled(now) ? List.of(counting(0)) : List.of(counting(0), lockout(now));
    }

    private boolean exhaustedBy(int wrong) {
        return limited() && password.wrongAttempts() + wrong >= policy.updbMaxAttempts();
    }

    private Change counting(int wrong) {
        Authenticator counted = new Authenticator(
                authenticator.id(),
                authenticator.meta(),
                authenticator.identityId(),
                password.withWrongAttempts(wrong));
        return new Change.Put<>(Authenticators.TYPE, counted, authenticator);
    }

    private Change lockout(Instant now) {
        Duration time = Duration.ofMinutes(policy.updbLockoutMinutes());
        if (identity.defaultAdmin() && (time.isZero() || time.compareTo(MAX_FOR_DEFAULT_ADMINISTRATOR) > 0)) {
            time = MAX_FOR_DEFAULT_ADMINISTRATOR;
        }
        return new Change.Put<>(
                Identities.TYPE, identity.withDisabled(now, time.isZero() ? null : now.plus(time)), identity);
    }
}
