package io.zitipekko.node.controller;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.id.AuthPolicyId;
import io.zitipekko.actors.model.type.AuthPolicies;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** The authentication policy of administrators who have nothing but a password. */
final class PasswordPolicy {
    static final String NAME = "Administrators by password";

    private PasswordPolicy() {}

    /** Whether a password is enough for a log-in. An authenticator app can be enrolled during the log-in. */
    static boolean suffices(AuthPolicy policy) {
        return policy.updbAllowed() && policy.secondary().requiredSigner() == null;
    }

    /**
     * Finds the policy. If it is missing, adds its creation to the changes, with the other rules of the given one. A
     * policy of this name that became stricter stays as it is, and a number makes the new name unique.
     */
    static AuthPolicy like(AuthPolicy policy, ModelView view, String newId, Instant now, List<Change> changes) {
        return IntStream.iterate(1, i -> i + 1)
                .mapToObj(i -> i == 1 ? NAME : NAME + " " + i)
                .map(name -> view.find(AuthPolicies.TYPE, AuthPolicies.BY_NAME, name)
                        .or(() -> Optional.of(created(policy, name, newId, now, changes))))
                .flatMap(Optional::stream)
                .filter(PasswordPolicy::suffices)
                .findFirst()
                .orElseThrow();
    }

    private static AuthPolicy created(AuthPolicy policy, String name, String newId, Instant now, List<Change> changes) {
        AuthPolicy created = policy.with()
                .id(new AuthPolicyId(newId))
                .meta(Entity.Meta.created(now, Map.of()))
                .name(name)
                .updbAllowed(true)
                .secondary(new AuthPolicy.SecondFactors(policy.secondary().totp(), null))
                .build();
        changes.add(new Change.Put<>(AuthPolicies.TYPE, created, null));
        return created;
    }
}
