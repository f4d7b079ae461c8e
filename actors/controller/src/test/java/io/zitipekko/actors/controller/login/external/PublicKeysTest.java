package io.zitipekko.actors.controller.login.external;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Base64;
import org.junit.jupiter.api.Test;

final class PublicKeysTest {
    private static final X509Certificate CERTIFICATE = CertificateAuthority.selfSignedRoot(
                    CertificateSubject.commonName("provider"), KeyPairs.p256(), "test", Duration.ofDays(1))
            .certificate();

    @Test
    void aKeyWithoutATypeIsTheOneOfItsCertificate() throws IOException, GeneralSecurityException {
        String x5c = Base64.getEncoder().encodeToString(CERTIFICATE.getEncoded());

        assertThat(PublicKeys.ofKeySet("{\"keys\":[{\"kid\":\"a\",\"x5c\":[\"" + x5c + "\"]},"
                        + "{\"kid\":\"for encryption\",\"use\":\"enc\",\"x5c\":[\"" + x5c + "\"]},"
                        + "{\"kid\":\"damaged\",\"x5c\":[\"AAAA\"]},{\"kid\":\"empty\",\"x5c\":[]},"
                        + "{\"kid\":\"nothing\"},{\"x5c\":[\"" + x5c + "\"]},{\"kid\":1,\"x5c\":2}]}"))
                .containsOnlyKeys("a")
                .containsValue(CERTIFICATE.getPublicKey());
    }
}
