package io.zitipekko.actors.controller.login.password;

import io.zitipekko.actors.controller.login.LoginAttempts;
import io.zitipekko.actors.controller.login.LoginCheck;
import io.zitipekko.actors.controller.work.BoundedWork;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.id.AuthenticatorId;
import io.zitipekko.actors.model.policy.verdict.EndCause;
import io.zitipekko.actors.model.policy.verdict.Verdict;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.people.DefaultPassword;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.Reason;
import io.zitipekko.transport.text.TypedText;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the identity of a user name and password, and checks whether it may log in (protocol/05 section 5.3). Unknown,
 * locked and disabled users need as much work as a wrong password. {@link LoginAttempts} counts wrong passwords if a
 * policy limits them.
 */
public final class PasswordLogin {
    private static final Logger LOG = LoggerFactory.getLogger(PasswordLogin.class);

    private static final int MAX_USERNAME_LENGTH = 100;

    /** A login works without a quorum, so it waits no longer than this for a write. */
    private static final Duration STRENGTHENED_WITHIN = Duration.ofSeconds(2);

    private final Model model;
    private final PasswordHashing passwords;
    private final LoginAttempts attempts;
    private final GuessLimit guesses;
    private final InstantSource clock;

    public PasswordLogin(
            Model model, PasswordHashing passwords, LoginAttempts attempts, GuessLimit guesses, InstantSource clock) {
        this.guesses = guesses;
        this.model = model;
        this.passwords = passwords;
        this.attempts = attempts;
        this.clock = clock;
    }

    /**
     * Fails with {@link BoundedWork.Overloaded} if too many passwords are waiting for their hash, or come from this address.
     *
     * @param from the client's IP address, perhaps with a port
     */
    public CompletionStage<LoginCheck> check(String username, String password, String from) {
        String counted = TypedText.normalized(username.substring(0, Math.min(username.length(), MAX_USERNAME_LENGTH)));
        return guesses.run(from, counted, () -> check(username, password));
    }

    private CompletionStage<LoginCheck> check(String username, String password) {
        if (username.length() > MAX_USERNAME_LENGTH || password.length() > PasswordHashing.MAX_LENGTH) {
            return CompletableFuture.completedFuture(new LoginCheck.Failed("username or password is too long"));
        }
        ModelView view = model.view();
        Optional<Authenticator> authenticator = view.find(Authenticators.TYPE, Authenticators.BY_USERNAME, username);
        Optional<Identity> identity = authenticator.flatMap(a -> view.get(Identities.TYPE, a.identityId()));
        if (authenticator.isEmpty()
                || identity.isEmpty()
                || !(authenticator.get().credential() instanceof Authenticator.Password stored)) {
            return refuse(password, new LoginCheck.Failed(Reason.Code.UNKNOWN_USER.with()));
        }
        Verdict verdict = Verdicts.ofNextLogin(view, identity.get().id(), clock.instant());
        // Only the right password learns of the wait. Otherwise the answer would show which users exist.
        boolean waits = verdict.endedBy(EndCause.RESTORE_UNCONFIRMED);
        if (!waits && verdict instanceof Verdict.Ended ended) {
            return refuse(
                    password,
                    new LoginCheck.Failed(
                            Reason.Code.LOGIN_ENDED.with(
                                    identity.get().id(), ended.why().text()),
                            authenticator.get()));
        }
        Optional<AuthPolicy> policy = view.get(AuthPolicies.TYPE, identity.get().authPolicyId());
        if (policy.isEmpty() || !policy.get().updbAllowed()) {
            return refuse(
                    password,
                    new LoginCheck.Failed(
                            Reason.Code.PASSWORD_NOT_ALLOWED.with(identity.get().id()), authenticator.get()));
        }
        if (DefaultPassword.isRefused(view, identity.get(), clock.instant())) {
            return refuse(password, new LoginCheck.Failed(Reason.Code.PASSWORD_OFF.with(), authenticator.get()));
        }
        LoginCheck passed = new LoginCheck.Passed(
                identity.get(),
                authenticator.get().id(),
                Optional.empty(),
                false,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        AuthenticatorId id = authenticator.get().id();
        return attempts.password(id, password)
                .thenCompose(outcome -> outcome == LoginAttempts.Outcome.RIGHT
                        ? strengthen(id, stored, password).thenApply(_ -> outcome)
                        : CompletableFuture.completedStage(outcome))
                .thenApply(outcome -> switch (outcome) {
                    case RIGHT ->
                        waits ? LoginCheck.Failed.untilConfirmed(identity.get().id(), id) : passed;
                    case WRONG ->
                        new LoginCheck.Failed(
                                Reason.Code.WRONG_PASSWORD.with(identity.get().id()), authenticator.get());
                    case LOCKED_OUT ->
                        new LoginCheck.Failed(
                                Reason.Code.LOCKED_OUT.with(identity.get().id()), authenticator.get());
                });
    }

    /** After a failure the next login tries again. */
    private CompletionStage<Void> strengthen(AuthenticatorId id, Authenticator.Password stored, String password) {
        return passwords
                .strengthen(stored, password)
                .thenCompose(strong -> PasswordAccount.update(
                        model,
                        id,
                        account -> strong.map(hash -> account.strengthened(stored.salt(), hash))
                                .orElse(List.of())))
                .toCompletableFuture()
                .orTimeout(STRENGTHENED_WITHIN.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(failure -> {
                    LOG.debug("authenticator {} keeps its older hash for now: {}", id, Explanation.of(failure));
                    return null;
                });
    }

    private CompletionStage<LoginCheck> refuse(String password, LoginCheck refused) {
        return passwords.matches(Optional.empty(), password).thenApply(_ -> refused);
    }
}
