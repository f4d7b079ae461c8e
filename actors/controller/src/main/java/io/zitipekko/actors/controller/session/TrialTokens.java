package io.zitipekko.actors.controller.session;

import com.nimbusds.jwt.JWTClaimsSet;
import io.zitipekko.actors.token.InvalidTokenException;
import io.zitipekko.actors.token.SignedTokens;
import io.zitipekko.transport.verified.DialTerms;
import io.zitipekko.transport.verified.Trial;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Date;
import java.util.Optional;

/** Signs and verifies the tokens of {@link Trial} dials. The host may ask another controller than the one that dials. */
public record TrialTokens(SignedTokens tokens, InstantSource clock) {
    private static final String TYPE = "trial";
    /** Allows for the clocks of the other controllers. */
    private static final Duration LIFETIME = Duration.ofSeconds(30);

    public String marker(DialTerms terms, byte[] dialerKey) {
        return Trial.marker(tokens.sign(new JWTClaimsSet.Builder()
                .subject(Trial.subject(terms, dialerKey))
                .expirationTime(Date.from(clock.instant().plus(LIFETIME)))
                .claim("z_t", TYPE)
                .build()));
    }

    boolean isGenuine(String shown) {
        return Trial.isGenuine(shown, token -> {
            try {
                JWTClaimsSet claims = tokens.verify(token);
                return TYPE.equals(claims.getClaim("z_t"))
                        ? Optional.ofNullable(claims.getSubject())
                        : Optional.empty();
            } catch (InvalidTokenException forgedOrExpired) {
                return Optional.empty();
            }
        });
    }
}
