package io.zitipekko.sdk.login;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RefusedTokenTest {
    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");

    @Test
    void tellsWhenTheTokenExpired() {
        assertThat(reason("ziti", NOW.minusSeconds(1), signers("ziti")))
                .isEqualTo("it expired at 2026-01-02T03:04:04Z: get a new one");
    }

    @Test
    void tellsWhichAudienceTheNetworkExpects() {
        assertThat(reason("account", NOW.plusSeconds(60), signers("ziti", "other")))
                .contains("it is for account (expected: for ziti or other)");
    }

    @Test
    void tellsThatNoProviderIsAccepted() {
        assertThat(reason("ziti", NOW.plusSeconds(60), signers())).contains("no enabled external JWT signer");
    }

    @Test
    void namesTheUserWhomTheNetworkDoesNotKnow() {
        for (JsonNode signers : List.of(signers("ziti"), MissingNode.getInstance())) {
            assertThat(reason("ziti", NOW.plusSeconds(60), signers))
                    .contains("sub 'b'", "email 'bob@example.com'", "https://idp.example.com");
        }
    }

    @Test
    void namesTheOtherUserOfATokenBesideCredentials() {
        String token = token("ziti", NOW.plusSeconds(60));

        assertThat(RefusedToken.reasonOfSecond(token, "https://idp.example.com", NOW))
                .contains("another user (sub 'b'", "not issued by https://idp.example.com");
        assertThat(RefusedToken.reasonOfSecond(token, "https://idp.example.com", NOW.plusSeconds(60)))
                .contains("it expired at");
    }

    @Test
    void neverShowsATextThatIsNoToken() {
        assertThat(RefusedToken.reason("hunter2", signers("ziti"), NOW)).isEqualTo("it is not a JWT");
    }

    private static String reason(String audience, Instant end, JsonNode signers) {
        return RefusedToken.reason(token(audience, end), signers, NOW);
    }

    private static String token(String audience, Instant end) {
        JWTClaimsSet claims = new JWTClaimsSet.Builder()
                .issuer("https://idp.example.com")
                .subject("b")
                .claim("email", "bob@example.com")
                .audience(audience)
                .expirationTime(Date.from(end))
                .build();
        return new PlainJWT(claims).serialize();
    }

    private static JsonNode signers(String... audiences) {
        var list = JsonNodeFactory.instance.arrayNode();
        for (String audience : audiences) {
            list.addObject().put("audience", audience);
        }
        return list;
    }
}
