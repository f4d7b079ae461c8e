package io.zitipekko.actors.controller.login.external;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.util.JSONObjectUtils;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class PublicKeysTest {
    private static final X509Certificate CERTIFICATE = CertificateAuthority.selfSignedRoot(
                    CertificateSubject.commonName("provider"), KeyPairs.p256(), "test", Duration.ofDays(1))
            .certificate();

    private final List<String> skipped = new ArrayList<>();

    @Test
    void aKeyWithoutATypeIsTheOneOfItsCertificate() throws IOException, GeneralSecurityException {
        String x5c = Base64.getEncoder().encodeToString(CERTIFICATE.getEncoded());

        assertThat(PublicKeys.ofKeySet(
                        "{\"keys\":[{\"kid\":\"a\",\"x5c\":[\"" + x5c + "\"]},"
                                + "{\"kid\":\"for encryption\",\"use\":\"enc\",\"x5c\":[\"" + x5c + "\"]},"
                                + "{\"kid\":\"damaged\",\"x5c\":[\"AAAA\"]},{\"kid\":\"empty\",\"x5c\":[]},"
                                + "{\"kid\":\"nothing\"},{\"x5c\":[\"" + x5c + "\"]},{\"kid\":1,\"x5c\":2}]}",
                        skipped::add))
                .containsOnlyKeys("a")
                .containsValue(CERTIFICATE.getPublicKey());
        assertThat(skipped).hasSize(5);
    }

    private static Map<String, Object> jwk() {
        return new ECKey.Builder(Curve.P_256, (ECPublicKey) CERTIFICATE.getPublicKey())
                .keyID("a")
                .build()
                .toJSONObject();
    }

    private Map<String, PublicKey> read(Object... entries) throws IOException {
        return PublicKeys.ofKeySet(JSONObjectUtils.toJSONString(Map.of("keys", List.of(entries))), skipped::add);
    }

    @Test
    void oddValuesOfUnusedMembersDoNoHarm() throws IOException {
        for (Map<String, ?> odd : List.<Map<String, ?>>of(
                Map.of("key_ops", List.of("connect")),
                Map.of("use", "sig", "key_ops", List.of("verify", "encrypt")),
                Map.of("use", ""),
                Map.of("exp", "2040-01-01T00:00:00Z"),
                Map.of("x5u", "not a URI", "x5c", List.of("AAAA")))) {
            Map<String, Object> key = jwk();
            key.putAll(odd);

            assertThat(read(key)).as(odd.toString()).containsEntry("a", CERTIFICATE.getPublicKey());
        }
        assertThat(skipped).isEmpty();
    }

    @Test
    void aCertificateStandsInForMissingKeyMaterial() throws IOException, GeneralSecurityException {
        String x5c = Base64.getEncoder().encodeToString(CERTIFICATE.getEncoded());

        assertThat(read(Map.of("kid", "a", "kty", "EC", "x5c", List.of(x5c))))
                .containsEntry("a", CERTIFICATE.getPublicKey());
    }

    @Test
    void aSkippedKeyIsNamedWithItsReason() throws IOException {
        assertThat(read("text", Map.of("kid", "b", "kty", "RSA", "e", "AQAB"), jwk()))
                .containsOnlyKeys("a");

        assertThat(skipped).hasSize(2);
        assertThat(skipped.get(1)).startsWith("'b': ").contains("modulus");
    }
}
