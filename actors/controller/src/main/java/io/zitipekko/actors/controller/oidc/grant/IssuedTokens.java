package io.zitipekko.actors.controller.oidc.grant;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The tokens that a client gets for a code or another token.
 *
 * @param refreshToken null if the client gets none
 * @param idToken null if the client gets none
 * @param expiresIn lifetime of the access token
 * @param sessionCertPem certificate that the client asked for, leaf first; null if it asked for none
 * @param routerToken what the client shows to routers instead of the access token; null if it gets none
 */
public record IssuedTokens(
        String accessToken,
        @Nullable String refreshToken,
        @Nullable String idToken,
        Duration expiresIn,
        List<String> scopes,
        @Nullable String sessionCertPem,
        @Nullable String routerToken) {
    public IssuedTokens {
        scopes = List.copyOf(scopes);
    }

    @Override
    public String toString() {
        return "IssuedTokens[***]";
    }
}
