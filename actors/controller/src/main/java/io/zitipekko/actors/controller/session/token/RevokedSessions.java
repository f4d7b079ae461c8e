package io.zitipekko.actors.controller.session.token;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Revocation;
import io.zitipekko.actors.model.id.ExternalJwtSignerId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Sessions;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the service sessions that end together with revoked tokens. Stored API sessions stay, because each request shows
 * whether it has the required token of an external signer. Their service sessions show no such token.
 */
final class RevokedSessions {
    private RevokedSessions() {}

    /** Deletions of up to {@code most} service sessions from before the revocation; none when all have ended. */
    static List<Change> deletions(ModelView view, Revocation revocation, int most) {
        Instant until = revocation.issuedBefore();
        String id = revocation.id().value();
        if (until == null) {
            // The entity is deleted, and its sessions go with it.
            return List.of();
        }
        return switch (revocation.type()) {
            case IDENTITY ->
                view.get(Identities.TYPE, new IdentityId(id))
                        .map(identity -> deletions(view, identity, until, most))
                        .orElse(List.of());
            case CREDENTIAL ->
                view.findAll(AuthPolicies.TYPE, AuthPolicies.BY_REQUIRED_SIGNER, id).stream()
                        .flatMap(policy -> identities(view, policy))
                        .flatMap(identity -> deletions(view, identity, until, most).stream())
                        .limit(most)
                        .toList();
            default -> List.of();
        };
    }

    /** Deletes the service sessions of an identity that needs a token of an external signer. */
    static List<Change> deletions(ModelView view, Identity identity, Instant until, int most) {
        ExternalJwtSignerId required = view.get(AuthPolicies.TYPE, identity.authPolicyId())
                .map(policy -> policy.secondary().requiredSigner())
                .orElse(null);
        return required == null
                ? List.of()
                : view.findAll(Sessions.TYPE, Sessions.BY_IDENTITY, identity.id()).stream()
                        .filter(session -> !session.meta().createdAt().isAfter(until))
                        .limit(most)
                        .<Change>map(session -> new Change.Delete(Sessions.TYPE, session.id()))
                        .toList();
    }

    private static Stream<Identity> identities(ModelView view, AuthPolicy policy) {
        return view.findAll(Identities.TYPE, Identities.BY_AUTH_POLICY, policy.id()).stream();
    }
}
