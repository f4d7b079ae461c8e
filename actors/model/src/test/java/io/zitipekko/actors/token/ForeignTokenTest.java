package io.zitipekko.actors.token;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.util.Base64URL;
import io.zitipekko.transport.pki.KeyPairs;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.interfaces.ECPrivateKey;
import java.text.ParseException;
import org.junit.jupiter.api.Test;

class ForeignTokenTest {
    private final KeyPair keys = KeyPairs.p256();

    private ForeignToken signed(String header, String claims) throws Exception {
        String text = Base64URL.encode(header) + "." + Base64URL.encode(claims);
        return ForeignToken.parse(text + "."
                + new ECDSASigner((ECPrivateKey) keys.getPrivate())
                        .sign(new JWSHeader(JWSAlgorithm.ES256), text.getBytes(StandardCharsets.US_ASCII)));
    }

    @Test
    void oddValuesOfUnusedPartsDoNoHarm() throws Exception {
        ForeignToken token = signed(
                "{\"alg\":\"ES256\",\"kid\":\"k\",\"x5u\":\"not a URI\",\"jwk\":{},\"x5c\":\"one\"}",
                "{\"sub\":\"alice\",\"jti\":7,\"iat\":\"today\"}");

        assertThat(token.header().getKeyID()).isEqualTo("k");
        assertThat(token.claims().getSubject()).isEqualTo("alice");
        assertThat(ForeignSignature.verifies(token, keys.getPublic())).isTrue();
        assertThat(ForeignSignature.verifies(token, KeyPairs.p256().getPublic()))
                .isFalse();
    }

    @Test
    void partsThatLimitATokenStayStrict() throws Exception {
        ForeignToken critical = signed("{\"alg\":\"ES256\",\"crit\":[\"x\"],\"x\":1}", "{}");

        assertThat(ForeignSignature.verifies(critical, keys.getPublic())).isFalse();
        assertThatThrownBy(() -> signed("{\"alg\":\"ES256\"}", "{\"nbf\":\"tomorrow\"}"))
                .isInstanceOf(ParseException.class);
        assertThatThrownBy(() -> signed("{\"alg\":\"none\"}", "{}")).isInstanceOf(ParseException.class);
    }
}
