package io.zitipekko.actors.token.oidc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.token.InvalidTokenException;
import io.zitipekko.actors.token.SignedTokens;
import io.zitipekko.actors.token.SignedTokensTest;
import io.zitipekko.actors.token.SigningKey;
import io.zitipekko.actors.token.TrustedKeys;
import io.zitipekko.transport.identity.Fingerprint;
import io.zitipekko.transport.pki.KeyPairs;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OidcTokensTest {
    private static final Instant NOW = Instant.parse("2026-11-22T10:00:00Z");
    private static final Fingerprint LEAF = new Fingerprint("ab".repeat(20));
    private static final SigningKey KEY = SignedTokensTest.signingKey(KeyPairs.p256());

    private final SignedTokens signed =
            new SignedTokens(() -> KEY, TrustedKeys.only(() -> KEY), Clock.fixed(NOW, ZoneOffset.UTC));
    private final OidcTokens tokens = new OidcTokens(signed);

    private static OidcClaims claims(OidcClaims.Type type) {
        return OidcClaimsBuilder.builder()
                .type(type)
                .tokenId("token-1")
                .issuer("https://ctrl.example.net:1280/oidc")
                .identityId(new IdentityId("alice"))
                .apiSessionId(new ApiSessionId("session-1"))
                .clientId("native")
                .authTime(NOW.minusSeconds(5))
                .issuedAt(NOW)
                .expiresAt(NOW.plus(Duration.ofMinutes(30)))
                .methods(List.of("cert", "totp"))
                .scopes(List.of("openid", "offline_access"))
                .certFingerprints(List.of(LEAF))
                .loginFingerprint(LEAF)
                .authenticatorId("authenticator-1")
                .externalId("alice@example.net")
                .admin(true)
                .configTypes(List.of("all"))
                .applicationId("app")
                .sdkInfo(Map.of("type", "go"))
                .envInfo(Map.of("os", "linux"))
                .remoteAddress("127.0.0.1")
                .certExtendable(true)
                .expiredCertificates(true)
                .loginCertificateEnd(NOW.plusSeconds(99))
                .build();
    }

    @Test
    void aTokenSaysWhatWasSigned() throws Exception {
        for (OidcClaims.Type type : OidcClaims.Type.values()) {
            assertThat(tokens.verify(tokens.sign(claims(type)), type)).isEqualTo(claims(type));
        }
    }

    @Test
    void aRefreshTokenOpensNothingAndAnAccessTokenRefreshesNothing() {
        String refresh = tokens.sign(claims(OidcClaims.Type.REFRESH));
        String access = tokens.sign(claims(OidcClaims.Type.ACCESS));
        // Also after a proper use, whose claims are remembered.
        assertThatCode(() -> tokens.verify(refresh, OidcClaims.Type.REFRESH)).doesNotThrowAnyException();

        assertThatThrownBy(() -> tokens.verify(refresh, OidcClaims.Type.ACCESS))
                .isInstanceOf(InvalidTokenException.class);
        assertThatThrownBy(() -> tokens.verify(access, OidcClaims.Type.REFRESH))
                .isInstanceOf(InvalidTokenException.class);
    }

    @Test
    void aTokenForSomebodyElseIsRefused() throws Exception {
        JWTClaimsSet ours =
                SignedJWT.parse(tokens.sign(claims(OidcClaims.Type.ACCESS))).getJWTClaimsSet();
        String other =
                signed.sign(new JWTClaimsSet.Builder(ours).audience("another").build());

        assertThatThrownBy(() -> tokens.verify(other, OidcClaims.Type.ACCESS))
                .isInstanceOf(InvalidTokenException.class)
                .hasMessageContaining("another");
    }

    /** A revocation is kept for the present longest lifetime. */
    @Test
    void aTokenFromBeforeAShorterLifetimeEndsBeforeItsRevocationDoes() throws Exception {
        String token = tokens.sign(claims(OidcClaims.Type.REFRESH).withExpiresAt(NOW.plus(Duration.ofDays(1))));
        Instant later = NOW.plus(Duration.ofHours(2));
        SignedTokens then =
                new SignedTokens(() -> KEY, TrustedKeys.only(() -> KEY), Clock.fixed(later, ZoneOffset.UTC));

        assertThat(new OidcTokens(then, Duration.ofDays(1), () -> later).verify(token, OidcClaims.Type.REFRESH))
                .isNotNull();
        assertThatThrownBy(() ->
                        new OidcTokens(then, Duration.ofHours(1), () -> later).verify(token, OidcClaims.Type.REFRESH))
                .isInstanceOf(InvalidTokenException.class)
                .hasMessageContaining("older");
    }

    @Test
    void withoutCertificatesTheListIsThereAndEmpty() throws Exception {
        String token = tokens.sign(claims(OidcClaims.Type.ACCESS).withCertFingerprints(List.of()));

        assertThat(SignedJWT.parse(token).getJWTClaimsSet().getStringListClaim("z_cfs"))
                .isEmpty();
        assertThat(SignedJWT.parse(token).getJWTClaimsSet().getExpirationTime())
                .isEqualTo(Date.from(NOW.plus(Duration.ofMinutes(30))));
    }

    @Test
    void aTokenKeepsWhoVouchedForItAndWhetherRoutersMaySeeIt() throws Exception {
        OidcClaims claims = claims(OidcClaims.Type.ACCESS)
                .withVouchedBy("company")
                .withKeptFromRouters(true)
                .withAdmin(false);

        assertThat(tokens.verify(tokens.sign(claims), OidcClaims.Type.ACCESS)).isEqualTo(claims);
    }

    @Test
    void anAccessTokenAndARefreshTokenHaveOpenZitisClaims() throws Exception {
        String access = tokens.sign(claims(OidcClaims.Type.ACCESS));
        String refresh = tokens.sign(claims(OidcClaims.Type.REFRESH));

        assertThat(Stream.of(access, refresh).filter(tokens.signatures()::remembers))
                .containsExactly(access);
        assertThat(signed.verify(access).getClaims()).containsKey("nbf").doesNotContainKey("azp");
        assertThat(signed.verify(refresh).getClaims())
                .containsEntry("azp", "native")
                .doesNotContainKey("nbf");
    }

    @ParameterizedTest
    @ValueSource(strings = {"jti", "iss", "sub", "z_asid"})
    void aTokenThatLacksAnIdIsRefused(String claim) {
        assertThatThrownBy(() -> tokens.verify(without(claim), OidcClaims.Type.ACCESS))
                .hasMessage("token has no " + claim);
    }

    /** There are more tokens than places for remembered claims. */
    @Test
    void noTokenGetsTheRememberedClaimsOfAnother() throws Exception {
        for (int n = 0; n <= 256; n++) {
            String token = tokens.sign(claims(OidcClaims.Type.ACCESS).withTokenId("token-" + n));

            OidcClaims read = tokens.verify(token, OidcClaims.Type.ACCESS);

            assertThat(read.tokenId()).isEqualTo("token-" + n);
            assertThat(tokens.verify(token, OidcClaims.Type.ACCESS)).isSameAs(read);
        }
    }

    @Test
    void aTokenWithoutALoginTimeIsOlderThanEveryRevocation() throws Exception {
        assertThat(tokens.verify(without("auth_time"), OidcClaims.Type.ACCESS).authTime())
                .isEqualTo(Instant.EPOCH);
    }

    private String without(String claim) throws InvalidTokenException {
        JWTClaimsSet all = signed.verify(tokens.sign(claims(OidcClaims.Type.ACCESS)));
        return signed.sign(new JWTClaimsSet.Builder(all).claim(claim, null).build());
    }
}
