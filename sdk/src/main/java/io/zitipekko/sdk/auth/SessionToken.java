package io.zitipekko.sdk.auth;

import io.zitipekko.sdk.Internal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The secret that identifies an API session to controllers and routers. It is an access token of the OpenID provider,
 * or the token of a session that the controllers store. The form of the text shows which one, for routers too
 * (protocol/02 section 6).
 */
@Internal
public record SessionToken(String value) {
    public SessionToken {
        Objects.requireNonNull(value, "value");
    }

    /** Whether this is an access token. */
    public boolean isAccessToken() {
        int second = value.indexOf('.', value.indexOf('.') + 1);
        return value.startsWith("ey") && second >= 0 && second == value.lastIndexOf('.');
    }

    /** The HTTP header that gives this token to a controller (protocol/05 section 4.1). */
    public Map.Entry<String, String> header() {
        return isAccessToken() ? bearer(value) : Map.entry("zt-session", value);
    }

    /** The HTTP header for a JWT of any issuer. */
    public static Map.Entry<String, String> bearer(String jwt) {
        return Map.entry("Authorization", "Bearer " + jwt);
    }

    /** The expiry of a JWT; empty when it has none or the text is no JWT. Does not check the signature. */
    public static Optional<Instant> end(String jwt) {
        return TokenClaims.of(jwt).flatMap(TokenClaims::expiry);
    }

    /** The audiences of a JWT; empty when it has none or the text is no JWT. Does not check the signature. */
    public static List<String> audiences(String jwt) {
        return TokenClaims.of(jwt).map(TokenClaims::audiences).orElse(List.of());
    }

    @Override
    public String toString() {
        return "SessionToken[***]";
    }
}
