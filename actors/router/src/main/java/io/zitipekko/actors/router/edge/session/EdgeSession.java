package io.zitipekko.actors.router.edge.session;

import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.router.ControllerId;
import io.zitipekko.actors.router.ControllerPreference;
import io.zitipekko.transport.identity.Fingerprint;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * The verified session of an SDK's channel. Its token and certificate belong together.
 *
 * @param token the token in the hello; secret
 * @param fingerprint fingerprint of its leaf
 * @param kind determines which node decides about its rights
 * @param controller controller that announced a legacy session
 * @param access claims of the access token; absent for a legacy session
 * @param listed whether the certificate counts only because the session lists it; the channel ends when it is removed from the list
 * @param certificateEnds time at which the certificate's expiry ends the channel; absent if the controllers decide that
 */
public record EdgeSession(
        ApiSessionId apiSessionId,
        IdentityId identityId,
        String token,
        Fingerprint fingerprint,
        Kind kind,
        Optional<ControllerId> controller,
        Optional<AccessToken> access,
        boolean listed,
        Optional<Instant> certificateEnds) {
    /** The kind of a session. It determines which node decides about the session's rights. */
    public enum Kind {
        /** The controller decides when it creates a service session. The router only enforces lost rights. */
        LEGACY,
        /** The controller and the router both decide, at each dial and bind. */
        OIDC
    }

    /** The controller to ask for circuits: the session's owner, while it is connected. */
    public ControllerPreference preference(Set<ControllerId> connected) {
        return controller
                .filter(connected::contains)
                .map(ControllerPreference::only)
                .orElse(ControllerPreference.MAX_RESPONSIVE);
    }

    /** The same session with a fresh access token. Once the identity has renewed, that lets the channel's certificate expire. */
    public EdgeSession renewed(String freshToken, AccessToken freshAccess) {
        return new EdgeSession(
                apiSessionId,
                identityId,
                freshToken,
                fingerprint,
                kind,
                controller,
                Optional.of(freshAccess),
                listed,
                freshAccess.expiredCertificates() ? Optional.empty() : certificateEnds);
    }

    /** The time at which the session expires unless it is renewed. */
    public Optional<Instant> endsAt() {
        Optional<Instant> token = access.map(AccessToken::expiresAt);
        return token.isPresent()
                        && certificateEnds.isPresent()
                        && certificateEnds.get().isBefore(token.get())
                ? certificateEnds
                : token.or(() -> certificateEnds);
    }

    @Override
    public String toString() {
        return "EdgeSession[" + apiSessionId + ", identity " + identityId + ", " + kind + ", token ***]";
    }
}
