package io.zitipekko.actors.controller.login.password;

import io.zitipekko.actors.controller.login.LoginAttempts;
import io.zitipekko.actors.controller.login.LoginCheck;
import io.zitipekko.actors.controller.work.BoundedWork;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Identities;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Finds the identity of a user name and password, and checks whether it may log in (protocol/05 section 5.3). Unknown,
 * locked and disabled users need as much work as a wrong password. {@link LoginAttempts} counts wrong passwords if a
 * policy limits them.
 */
public final class PasswordLogin {
    private static final int LONGEST_USERNAME = 100;

    private final Model model;
    private final PasswordHashing passwords;
    private final LoginAttempts attempts;
    private final InstantSource clock;

    public PasswordLogin(Model model, PasswordHashing passwords, LoginAttempts attempts, InstantSource clock) {
        this.model = model;
        this.passwords = passwords;
        this.attempts = attempts;
        this.clock = clock;
    }

    /** Fails with {@link BoundedWork.Overloaded} if too many passwords are waiting for their hash. */
    public CompletionStage<LoginCheck> check(String username, String password) {
        if (username.length() > LONGEST_USERNAME || password.length() > PasswordHashing.LONGEST) {
            return CompletableFuture.completedFuture(new LoginCheck.Failed("username or password is too long"));
        }
        ModelView view = model.view();
        Optional<Authenticator> authenticator = view.find(Authenticators.TYPE, Authenticators.BY_USERNAME, username);
        Optional<Identity> identity = authenticator.flatMap(a -> view.get(Identities.TYPE, a.identityId()));
        if (authenticator.isEmpty()
                || identity.isEmpty()
                || !(authenticator.get().credential() instanceof Authenticator.Password)) {
            return refuse(password, new LoginCheck.Failed("no such user"));
        }
        if (identity.get().disabled(clock.instant())) {
            return refuse(
                    password,
                    new LoginCheck.Failed("identity " + identity.get().id() + " is disabled", authenticator.get()));
        }
        Optional<AuthPolicy> policy = view.get(AuthPolicies.TYPE, identity.get().authPolicyId());
        if (policy.isEmpty() || !policy.get().updbAllowed()) {
            return refuse(
                    password,
                    new LoginCheck.Failed(
                            "the authentication policy of identity "
                                    + identity.get().id() + " does not allow password login",
                            authenticator.get()));
        }
        LoginCheck passed = new LoginCheck.Passed(
                identity.get(),
                authenticator.get().id(),
                Optional.empty(),
                false,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        return attempts.password(authenticator.get().id(), password).thenApply(outcome -> switch (outcome) {
            case RIGHT -> passed;
            case WRONG ->
                new LoginCheck.Failed(
                        "wrong password for identity " + identity.get().id(), authenticator.get());
            case LOCKED_OUT ->
                new LoginCheck.Failed(
                        "identity " + identity.get().id() + " has too many failed login attempts", authenticator.get());
        });
    }

    private CompletionStage<LoginCheck> refuse(String password, LoginCheck refused) {
        return passwords.matches(Optional.empty(), password).thenApply(no -> refused);
    }
}
