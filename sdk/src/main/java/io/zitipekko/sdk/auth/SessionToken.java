package io.zitipekko.sdk.auth;

import com.nimbusds.jose.JOSEObject;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.jwt.JWTClaimsSet;
import io.zitipekko.sdk.Internal;
import java.text.ParseException;
import java.time.Instant;
import java.util.Date;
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
        return value.startsWith("ey") && value.chars().filter(c -> c == '.').count() == 2;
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
        try {
            return Optional.ofNullable(claims(jwt).getExpirationTime()).map(Date::toInstant);
        } catch (ParseException notJwt) {
            return Optional.empty();
        }
    }

    /** The audiences of a JWT; empty when it has none or the text is no JWT. Does not check the signature. */
    public static List<String> audiences(String jwt) {
        try {
            return claims(jwt).getAudience();
        } catch (ParseException notJwt) {
            return List.of();
        }
    }

    /** Does not check the signature. */
    public static JWTClaimsSet claims(String jwt) throws ParseException {
        Map<String, Object> claims = JSONObjectUtils.parse(JOSEObject.split(jwt)[1].decodeToString());
        // The library would refuse a provider's token for an odd value in its header or in these claims.
        claims.remove("jti");
        claims.computeIfPresent("iat", (name, time) -> time instanceof Number ? time : null);
        return JWTClaimsSet.parse(claims);
    }

    @Override
    public String toString() {
        return "SessionToken[***]";
    }
}
