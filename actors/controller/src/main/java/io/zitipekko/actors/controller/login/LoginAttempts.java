package io.zitipekko.actors.controller.login;

import io.zitipekko.actors.controller.work.BoundedWork;
import io.zitipekko.actors.model.id.AuthenticatorId;
import io.zitipekko.actors.model.id.IdentityId;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Runs the password checks of an identity one at a time, and likewise its TOTP checks, so that parallel guesses get no
 * more attempts than guesses in a row. Stages fail with {@link BoundedWork.Overloaded} if too many checks wait.
 */
public interface LoginAttempts {
    /** The result of checking a password. */
    enum Outcome {
        RIGHT,
        WRONG,
        /** The password was not compared: the identity is disabled or has used up its attempts. */
        LOCKED_OUT
    }

    /** Checks a password, and counts a wrong one if the policy has a limit. All outcomes cost the same hashing. */
    CompletionStage<Outcome> password(AuthenticatorId authenticator, String password);

    /** Runs a check of a TOTP code, which must count a wrong code in the model before it completes. */
    <T> CompletionStage<T> totp(IdentityId identity, Supplier<CompletionStage<T>> check);
}
