package io.zitipekko.sdk.auth;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TokenClaimsTest {
    private static final Instant END = Instant.ofEpochSecond(1_800_000_000);

    @Test
    void readsWhatNimbusWrites() {
        JWTClaimsSet written = new JWTClaimsSet.Builder()
                .subject("J\u00fcrgen ???>>>")
                .audience(List.of("a", "b"))
                .expirationTime(Date.from(END))
                .build();

        TokenClaims claims = TokenClaims.of(new PlainJWT(written).serialize()).orElseThrow();

        assertThat(claims.text("sub")).contains(written.getSubject());
        assertThat(claims.text("iss")).isEmpty();
        assertThat(claims.audiences()).containsExactly("a", "b");
        assertThat(claims.expiry()).contains(END);
    }

    @Test
    void readsTheOddValuesOfProviders() {
        TokenClaims claims = claims("{\"sub\":7,\"aud\":\"a\",\"exp\":1.8e9,\"iat\":\"now\",\"jti\":1}");

        assertThat(claims.text("sub")).contains("7");
        assertThat(claims.audiences()).containsExactly("a");
        assertThat(claims.expiry()).contains(END);
        assertThat(claims("{\"exp\":1e99}").expiry().orElseThrow()).isAfter(END);
        assertThat(claims("{\"exp\":\"soon\"}").expiry()).isEmpty();
    }

    @Test
    void otherTextsHaveNoClaims() {
        for (String text : List.of("", "hunter2", "a.b.c", "a..c", "a.W10.c", "a.e30.c.d.e")) {
            assertThat(TokenClaims.of(text)).as(text).isEmpty();
        }
    }

    private static TokenClaims claims(String json) {
        return TokenClaims.of("e30." + Base64URL.encode(json) + ".c").orElseThrow();
    }
}
