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
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.ECPrivateKey;
import java.text.ParseException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ForeignTokenTest {
    private static final KeyPair RSA = KeyPairs.rsa(2048);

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

    @ParameterizedTest
    @CsvSource({
        "RSA, SHA256withRSA, RS256, true",
        "RSA, SHA256withRSA, RS512, false",
        "RSA, SHA256withRSA, HS256, false",
        "EC, SHA256withECDSAinP1363Format, ES256, true",
        "EC, SHA384withECDSAinP1363Format, ES384, false",
        "Ed25519, Ed25519, EdDSA, true",
        "Ed25519, Ed25519, Ed25519, true",
        "Ed448, Ed448, EdDSA, false",
        "Ed25519, Ed25519, ES256, false"
    })
    void theKeyDecidesWhichAlgorithmsCount(String kind, String signing, String named, boolean good) throws Exception {
        KeyPair pair = kind.equals("RSA")
                ? RSA
                : kind.equals("EC") ? keys : KeyPairGenerator.getInstance(kind).generateKeyPair();
        String header = Base64URL.encode("{\"alg\":\"" + named + "\"}") + ".";
        Signature signer = Signature.getInstance(signing);
        signer.initSign(pair.getPrivate());
        signer.update((header + Base64URL.encode("{}")).getBytes(StandardCharsets.US_ASCII));
        String signature = "." + Base64URL.encode(signer.sign());

        assertThat(verifies(header + Base64URL.encode("{}") + signature, pair)).isEqualTo(good);
        assertThat(verifies(header + Base64URL.encode("{\"sub\":\"admin\"}") + signature, pair))
                .isFalse();
        assertThat(verifies(header + Base64URL.encode("{}") + ".c2ln", pair)).isFalse();
    }

    @Test
    void aShortRsaKeyVerifiesNothing() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(1024);

        assertThat(ForeignSignature.isPossible(generator.generateKeyPair().getPublic()))
                .isFalse();
    }

    private static boolean verifies(String token, KeyPair pair) throws ParseException {
        return ForeignSignature.verifies(ForeignToken.parse(token), pair.getPublic());
    }
}
