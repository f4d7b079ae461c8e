package io.zitipekko.actors.token.oidc;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jwt.JWTClaimsSet;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.token.SignedTokens;
import io.zitipekko.actors.token.SignedTokensTest;
import io.zitipekko.actors.token.SigningKey;
import io.zitipekko.actors.token.TrustedKeys;
import io.zitipekko.transport.pki.KeyPairs;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;

class TotpTokensTest {
    @Test
    void aTokenNamesTheSessionAndTheTimeAndDoesNotEnd() throws Exception {
        Instant now = Instant.parse("2026-11-22T10:00:00.5Z");
        SigningKey key = SignedTokensTest.signingKey(KeyPairs.p256());
        SignedTokens signed =
                new SignedTokens(() -> key, TrustedKeys.only(() -> key), Clock.fixed(now, ZoneOffset.UTC));
        OidcClaims access = OidcClaimsBuilder.builder()
                .identityId(new IdentityId("alice"))
                .apiSessionId(new ApiSessionId("session-1"))
                .clientId("native")
                .build();

        TotpTokens.Signed token =
                new TotpTokens(signed, "ctrl.example.net:1280", Clock.fixed(now, ZoneOffset.UTC)).sign(access);

        JWTClaimsSet claims = signed.verifyLasting(token.token());
        assertThat(claims.getIssuer()).isEqualTo("https://ctrl.example.net:1280");
        assertThat(claims.getSubject()).isEqualTo("alice");
        assertThat(claims.getAudience()).containsExactly("native");
        assertThat(claims.getStringClaim("z_asid")).isEqualTo("session-1");
        assertThat(claims.getStringClaim("z_t")).isEqualTo("t");
        assertThat(claims.getExpirationTime()).isNull();
        assertThat(claims.getIssueTime()).isEqualTo(token.issuedAt());
    }
}
