package io.zitipekko.actors.token.oidc;

import com.nimbusds.jwt.JWTClaimsSet;
import io.zitipekko.actors.token.SignedTokens;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Date;
import java.util.UUID;

/**
 * Signs tokens that prove a one-time password to routers. They are for passwords that a user gives after the log-in
 * (protocol/05 section 5.7). Thread-safe.
 */
public final class TotpTokens {
    /** The value of the claim {@code z_t}. */
    public static final String TYPE = "t";

    private final SignedTokens tokens;
    private final String issuer;
    private final InstantSource clock;

    /** @param edgeApiAddress host:port, the issuer */
    public TotpTokens(SignedTokens tokens, String edgeApiAddress, InstantSource clock) {
        this.tokens = tokens;
        this.issuer = "https://" + edgeApiAddress;
        this.clock = clock;
    }

    /**
     * A signed token.
     *
     * @param token the compact form; never expires, because the posture checks limit its age
     * @param issuedAt the time at which the user gave the password, in whole seconds
     */
    public record Signed(String token, Instant issuedAt) {
        @Override
        public String toString() {
            return "Signed[***, " + issuedAt + "]";
        }
    }

    /** Signs a token with the current time for the session of an access token. */
    public Signed sign(OidcClaims access) {
        Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        return new Signed(
                tokens.sign(new JWTClaimsSet.Builder()
                        .issuer(issuer)
                        .subject(access.identityId().value())
                        .audience(access.clientId())
                        .issueTime(Date.from(now))
                        .jwtID(UUID.randomUUID().toString())
                        .claim("z_asid", access.apiSessionId().value())
                        .claim("z_t", TYPE)
                        .build()),
                now);
    }
}
