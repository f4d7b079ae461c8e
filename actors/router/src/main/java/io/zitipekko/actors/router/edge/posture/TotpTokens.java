package io.zitipekko.actors.router.edge.posture;

import com.nimbusds.jwt.JWTClaimsSet;
import io.zitipekko.actors.router.datamodel.RouterDataModel;
import io.zitipekko.actors.router.edge.session.EdgeSession;
import io.zitipekko.actors.token.InvalidTokenException;
import io.zitipekko.actors.token.SignedTokens;
import io.zitipekko.transport.logging.LogLine;
import io.zitipekko.transport.text.Cause;
import java.text.ParseException;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the tokens that a controller issues for a one-time password. Each names its time and its API session (protocol/05 section 5.7). */
final class TotpTokens {
    private static final Logger LOG = LoggerFactory.getLogger(TotpTokens.class);
    private static final String TYPE = "t";

    private final SignedTokens signed;

    TotpTokens(RouterDataModel model, Clock clock) {
        this.signed = new SignedTokens(
                () -> {
                    throw new UnsupportedOperationException("routers do not sign tokens");
                },
                kid -> model.jwtKey(kid.hex()),
                clock);
    }

    /** The time of the one-time password. Empty if the token is invalid or belongs to another session. */
    Optional<Instant> givenAt(String token, EdgeSession session) {
        try {
            JWTClaimsSet claims = signed.verifyLasting(token);
            if (TYPE.equals(claims.getStringClaim("z_t"))
                    && session.apiSessionId().value().equals(claims.getStringClaim("z_asid"))
                    && session.identityId().value().equals(claims.getSubject())
                    && claims.getIssueTime() != null) {
                return Optional.of(claims.getIssueTime().toInstant());
            }
            LogLine.debug(LOG)
                    .identity(session.identityId())
                    .log("{}: the TOTP token has the wrong type or belongs to another session", session);
        } catch (InvalidTokenException | ParseException e) {
            LogLine.debug(LOG).identity(session.identityId()).log("{}: TOTP token refused: {}", session, Cause.text(e));
        }
        return Optional.empty();
    }
}
