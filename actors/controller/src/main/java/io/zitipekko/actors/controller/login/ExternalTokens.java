package io.zitipekko.actors.controller.login;

import com.nimbusds.jwt.JWTClaimsSet;
import io.zitipekko.actors.model.entity.ExternalJwtSigner;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.id.ExternalJwtSignerId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Tokens of identity providers, verified with the keys of external signers (protocol/05 section 5.3). Thread-safe. */
public interface ExternalTokens {
    /**
     * Verifies a token. An enabled signer must have the token's {@code iss}, and one of its keys must have signed the
     * token. The token's {@code aud} must contain the signer's audience, and the token must not have expired. For all
     * other tokens the stage fails with {@link io.zitipekko.actors.token.InvalidTokenException}.
     */
    CompletionStage<Verified> verify(String token);

    /** Logs in by the first valid token, as the first factor. The stage never fails: an internal error is a refusal. */
    CompletionStage<LoginCheck> logIn(List<String> bearers);

    /**
     * Checks whether one of the tokens is the second factor of an identity. The required signer must have issued it for
     * the same identity. The stage never fails.
     *
     * @param signer signer that the identity's policy requires
     */
    CompletionStage<TokenAnswer> secondFactor(Identity identity, ExternalJwtSignerId signer, List<String> bearers);

    /**
     * The reason why the controller may never fetch a signer's keys from this address; empty if it may. Does not look
     * up the host name.
     */
    Optional<String> refusalOfKeysAddress(String address);

    /** A verified token. */
    record Verified(ExternalJwtSigner signer, JWTClaimsSet claims) {}
}
