package io.zitipekko.sdk.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.TrustAnchors;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class IdentityRenewalTest {
    private final CertificateAuthority authority = CertificateAuthority.selfSignedRoot(
            CertificateSubject.commonName("root"), KeyPairs.p256(), "example.net", Duration.ofDays(1000));

    @Test
    void aRenewalIsDueInTheLastThirtyDays() {
        assertThat(dueBeforeTheEnd(Duration.ofDays(365))).isEqualTo(Duration.ofDays(30));
    }

    @Test
    void aShortCertificateIsRenewedInTheLastThirdOfItsLife() {
        assertThat(dueBeforeTheEnd(Duration.ofDays(30))).isBetween(Duration.ofDays(10), Duration.ofDays(11));
    }

    @Test
    void aFailedRenewalIsTriedAgainWhileTheCertificateIsValid() {
        Instant now = Instant.parse("2030-01-01T00:00:00Z");
        Duration day = Duration.ofDays(1);

        assertThat(IdentityRenewal.retryAt(now, day, now.plus(Duration.ofDays(20))))
                .isEqualTo(now.plus(day));
        assertThat(IdentityRenewal.retryAt(now, day, now.plus(Duration.ofHours(12))))
                .isEqualTo(now.plus(Duration.ofHours(4)));
        assertThat(IdentityRenewal.retryAt(now, day, now.plus(Duration.ofMinutes(6))))
                .isEqualTo(now.plus(Duration.ofMinutes(5)));
        assertThat(IdentityRenewal.retryAt(now, day, now.minusSeconds(1))).isEqualTo(now.plus(day));
    }

    @Test
    void aRunningApplicationTrustsTheAuthoritiesThatCameWithItsCertificate() {
        CertificateAuthority next = CertificateAuthority.selfSignedRoot(
                CertificateSubject.commonName("next"), KeyPairs.p256(), "example.net", Duration.ofDays(9));
        KeyPair keys = KeyPairs.p256();
        List<X509Certificate> chain = List.of(authority.issueClient(
                CertificateSubject.of("alice", keys.getPublic(), AlternativeNames.NONE), Duration.ofDays(9)));
        Identity old =
                Identity.of(chain, keys.getPrivate(), List.of(), TrustAnchors.of(List.of(authority.certificate())));

        Identity renewed = IdentityRenewal.renewed(old, keys.getPrivate(), chain, Pem.write(next.chain()));

        assertThat(renewed.anchors().certificates())
                .containsExactlyInAnyOrder(authority.certificate(), next.certificate());
    }

    private Duration dueBeforeTheEnd(Duration life) {
        X509Certificate leaf = authority.issueClient(
                CertificateSubject.of("alice", KeyPairs.p256().getPublic(), AlternativeNames.NONE), life);
        Instant end = leaf.getNotAfter().toInstant();
        return Duration.between(IdentityRenewal.dueAt(leaf), end);
    }
}
