package io.zitipekko.actors.router.control.renewal;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class CertificateRenewalTest {
    private static final Instant BEGIN = Instant.parse("2027-01-01T00:00:00Z");

    private static long daysBeforeTheEnd(int lifetime) {
        Instant end = BEGIN.plus(Duration.ofDays(lifetime));
        return Duration.between(CertificateRenewal.dueAt(BEGIN, end, null), end).toDays();
    }

    @Test
    void aRouterThatIsOffForTwoMonthsHasRenewedItsCertificatesBefore() {
        assertThat(daysBeforeTheEnd(365)).isEqualTo(90);
        assertThat(daysBeforeTheEnd(3650)).isEqualTo(90);
    }

    @Test
    void shorterCertificatesAreRenewedInTheirLastQuarterOrWeek() {
        assertThat(daysBeforeTheEnd(100)).isEqualTo(25);
        assertThat(daysBeforeTheEnd(10)).isEqualTo(7);
    }

    @Test
    void aCertificateIsRefusedBeforeItsBeginAndAfterItsEnd() {
        X509Certificate certificate = CertificateAuthority.selfSignedRoot(
                        CertificateSubject.commonName("r1"), KeyPairs.p256(), "test", Duration.ofDays(9))
                .certificate();
        Instant now = Instant.now();

        assertThat(CertificateRenewal.invalidity(certificate, now)).isEmpty();
        assertThat(CertificateRenewal.invalidity(certificate, now.minus(Duration.ofDays(99))))
                .hasValueSatisfying(reason ->
                        assertThat(reason).startsWith("are not valid before ").contains("clock"));
        assertThat(CertificateRenewal.invalidity(certificate, now.plus(Duration.ofDays(99))))
                .hasValueSatisfying(
                        reason -> assertThat(reason).startsWith("expired at ").contains("re-enroll"));
    }

    @Test
    void restsAfterARenewalThatGaveLittleTime() {
        Instant end = BEGIN.plus(Duration.ofDays(3));

        assertThat(CertificateRenewal.dueAt(BEGIN, end, BEGIN)).isEqualTo(BEGIN.plus(Duration.ofDays(1)));
    }
}
