package io.zitipekko.actors.token;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jwt.JWTClaimsSet;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Session;
import io.zitipekko.transport.pki.KeyPairs;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceSessionTokensTest {
    private static final Instant NOW = Instant.parse("2026-11-22T10:00:00Z");
    private static final Clock CLOCK = Clock.fixed(NOW, ZoneOffset.UTC);
    private static final SigningKey KEY = SignedTokensTest.signingKey(KeyPairs.p256());
    private static final Session DIAL = Samples.session("s1", "login", "alice", "db");

    private final ServiceSessionTokens tokens = new ServiceSessionTokens(
            new SignedTokens(() -> KEY, TrustedKeys.only(() -> KEY), CLOCK), "ctrl:1280", CLOCK);

    @ParameterizedTest
    @CsvSource({"DIAL, true", "BIND, false"})
    void aTokenSaysWhatItIsForAndWhetherItsSessionIsStored(PolicyType type, boolean stored) throws Exception {
        Session session =
                new Session(DIAL.id(), DIAL.meta(), DIAL.apiSessionId(), DIAL.identityId(), DIAL.serviceId(), type);

        assertThat(tokens.verify(stored ? tokens.issue(session) : tokens.issueUnstored(session)))
                .isEqualTo(new ServiceSessionClaims(
                        DIAL.id(),
                        DIAL.serviceId(),
                        DIAL.apiSessionId(),
                        DIAL.identityId(),
                        type,
                        stored,
                        NOW,
                        NOW.plus(ServiceSessionTokens.LIFETIME)));
    }

    @ParameterizedTest
    @CsvSource({"z_t, not a service-session token", "aud, token audience", "z_st, session type", "z_leg, invalid claims"
    })
    void aControllersTokenForSomethingElseIsRefused(String claim, String reason) throws Exception {
        SignedTokens signed = tokens.signatures();
        String other = signed.sign(new JWTClaimsSet.Builder(signed.verify(tokens.issue(DIAL)))
                .claim(claim, "other")
                .build());

        assertThatThrownBy(() -> tokens.verify(other))
                .isInstanceOf(InvalidTokenException.class)
                .hasMessageContaining(reason);
    }
}
