package io.zitipekko.actors.controller.login;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class NetworkCaTest {
    private final CertificateAuthority root = CertificateAuthority.selfSignedRoot(
            CertificateSubject.commonName("root"), KeyPairs.p256(), "test", Duration.ofDays(9));
    private final CertificateAuthority signing = root.issueIntermediate(
            CertificateSubject.commonName("signing"), KeyPairs.p256(), "test", 0, Duration.ofDays(5));

    @Test
    void clientsGetTheRootLast() {
        NetworkCa network =
                new NetworkCa("test", List.of(root.certificate(), signing.certificate()), signing, List.of());

        assertThat(network.published()).containsExactly(signing.certificate(), root.certificate());
    }

    @Test
    void clientsAlsoGetTheRootOfTheHttpServersWhichVerifiesNoClient() {
        X509Certificate web = CertificateAuthority.selfSignedRoot(
                        CertificateSubject.commonName("web"), KeyPairs.p256(), "test", Duration.ofDays(9))
                .certificate();

        NetworkCa network =
                new NetworkCa("test", List.of(root.certificate()), signing, List.of(web, root.certificate()));

        assertThat(network.published()).containsExactly(root.certificate(), web);
        assertThat(network.publishedPem()).isEqualTo(Pem.write(network.published()));
        assertThat(network.rootsAndIntermediates().contains(web)).isFalse();
        assertThat(network.roots().contains(web)).isFalse();
    }
}
