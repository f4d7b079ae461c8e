package io.zitipekko.actors.controller.login.password;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Identities;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks a new password against the authentication policy of its identity. Without side effects. */
public final class PasswordRules {

    private PasswordRules() {}

    /** Describes the fault of a password without repeating the password; empty if the password is allowed. */
    public static Optional<String> broken(ModelView view, IdentityId identity, String password) {
        Optional<AuthPolicy> policy =
                view.get(Identities.TYPE, identity).flatMap(known -> view.get(AuthPolicies.TYPE, known.authPolicyId()));
        int shortest = policy.map(known -> Math.max(known.updbMinPasswordLength(), PasswordHashing.MIN_LENGTH))
                .orElse(PasswordHashing.MIN_LENGTH);
        int length = password.length() > PasswordHashing.MAX_LENGTH
                ? password.length()
                : password.codePointCount(0, password.length());
        if (length < shortest || length > PasswordHashing.MAX_LENGTH) {
            return Optional.of("a password of " + length + " characters (expected: " + shortest + " to "
                    + PasswordHashing.MAX_LENGTH + ")");
        }
        List<String> missing =
                policy.map(known -> missing(known.updbComplexity(), password)).orElse(List.of());
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of("the password lacks " + String.join(" and ", missing)
                        + ", which the authentication policy requires");
    }

    private static List<String> missing(AuthPolicy.PasswordComplexity demanded, String password) {
        List<String> missing = new ArrayList<>(3);
        if (demanded.numberChar() && password.codePoints().noneMatch(Character::isDigit)) {
            missing.add("a digit");
        }
        if (demanded.mixedCase()
                && (password.codePoints().noneMatch(Character::isUpperCase)
                        || password.codePoints().noneMatch(Character::isLowerCase))) {
            missing.add("mixed case");
        }
        if (demanded.specialChar() && password.codePoints().allMatch(Character::isLetterOrDigit)) {
            missing.add("a special character");
        }
        return missing;
    }
}
