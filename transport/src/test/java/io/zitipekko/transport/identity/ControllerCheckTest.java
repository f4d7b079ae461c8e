package io.zitipekko.transport.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ControllerCheckTest {
    private static final Duration DAY = Duration.ofDays(1);
    private static final CertificateAuthority CA =
            CertificateAuthority.selfSignedRoot(CertificateSubject.commonName("root"), KeyPairs.p256(), "test", DAY);

    private final X509Certificate controller = CA.issueServer(subject("spiffe://test/controller/c1"), DAY);
    private final X509Certificate olderRouter = CA.issueServer(subject(), DAY);

    @Test
    void theIdOfARouterOrIdentityIsRefusedWithoutAnyRecord() {
        for (SpiffeId id : List.of(SpiffeId.router("test", "r 1%"), SpiffeId.identity("test", "alice"))) {
            X509Certificate leaf = CA.issueNode(subject(id.toString()), DAY);

            assertThatThrownBy(() -> ControllerCheck.of("").check(leaf))
                    .hasMessageContaining(id + ", not of a controller");
        }
    }

    @Test
    void aCertificateLikeARoutersPassesOnlyUntilAControllerHasShownItsId() throws CertificateException {
        AtomicInteger learned = new AtomicInteger();
        ControllerCheck check = ControllerCheck.of("", learned::incrementAndGet);
        check.check(olderRouter);
        assertThat(check.keptIn("text")).isEqualTo("text");

        check.check(controller);
        assertThat(learned).hasValue(1);
        check.check(controller);

        assertThat(learned).hasValue(1);
        assertThatThrownBy(() -> check.check(olderRouter)).hasMessageContaining("no SPIFFE id of a controller");
        assertThatThrownBy(() -> ControllerCheck.of(check.keptIn("text")).check(olderRouter))
                .hasMessageContaining("no SPIFFE id of a controller");
    }

    @Test
    void aCertificateThatNoRouterCanGetNeedsNoIdExceptWhereOnlyTheIdCounts() throws CertificateException {
        for (CertificateSubject subject : List.of(subject(), subject("spiffe://company/ns/ziti"))) {
            X509Certificate company = CA.issueNode(subject, DAY);

            ControllerCheck.of(ControllerCheck.RECORD).check(company);
            assertThatThrownBy(() -> ControllerCheck.idOnly().check(company)).isInstanceOf(CertificateException.class);
        }
    }

    @Test
    void theRecordLeavesABundleReadable() {
        String recorded = ControllerCheck.recordedIn(Pem.write(CA.chain()).strip());

        assertThat(recorded.lines()).contains(ControllerCheck.RECORD);
        assertThat(ControllerCheck.recordedIn("")).isEqualTo(ControllerCheck.RECORD + "\n");
        assertThat(Pem.certificates(recorded)).isEqualTo(CA.chain());
        assertThat(ControllerCheck.recordedIn(recorded)).isEqualTo(recorded);
    }

    @Test
    void aCertificateWithTwoIdsIsNoControllers() {
        X509Certificate both =
                CA.issueServer(subject("spiffe://test/controller/c1", "spiffe://test/controller/c2"), DAY);

        assertThatThrownBy(() -> ControllerCheck.idOnly().check(both)).hasMessageContaining("no SPIFFE id");
    }

    private static CertificateSubject subject(String... uris) {
        return CertificateSubject.of(
                "server",
                KeyPairs.p256().getPublic(),
                new AlternativeNames(List.of("ctrl.test"), List.of(), List.of(uris), List.of()));
    }
}
