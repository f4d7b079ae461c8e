package io.zitipekko.actors.router.edge.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.Retirements;
import io.zitipekko.transport.identity.SpiffeId;
import io.zitipekko.transport.identity.TrustAnchors;
import io.zitipekko.transport.identity.trust.PresentedCertificates;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each test asks before and after a change, because a remembered path must not outlive the trust in it. */
class SdkCertificatesTest {
    private static final KeyPair KEYS = KeyPairs.p256();
    private static final SpiffeId NAME = SpiffeId.identity("network", "i1");
    private static final Duration ROOT_YEARS = Duration.ofDays(3650);

    private final CertificateAuthority network = root("network");
    private final CertificateAuthority other = root("other");
    private final PresentedCertificates sdk = new PresentedCertificates(List.of(leaf(network)));

    private TrustAnchors clientAnchors = anchors(network);
    private Identity router = router(network);
    private Clock clock = Clock.systemUTC();
    private final SdkCertificates certificates = new SdkCertificates(() -> clientAnchors, () -> router, clock());

    @Test
    void aRouterWithoutADataModelDoesNotBlameTheCertificate() {
        assertThat(certificates.admitsNew(sdk)).isTrue();
        clientAnchors = anchors(other);
        assertThat(certificates.admitsNew(sdk)).isFalse();

        clientAnchors = TrustAnchors.none();

        assertThatThrownBy(() -> certificates.admitsNew(sdk)).hasMessageContaining("still waiting for the data model");
    }

    @Test
    void forgetsWhenTheDataModelTrustsTheAuthorityNoMore() {
        assertThat(certificates.admits(sdk)).isTrue();
        assertThat(certificates.admits(sdk)).isTrue();

        clientAnchors = anchors(other);

        assertThat(certificates.admits(sdk)).isFalse();
        assertThat(certificates.firstPartyName(sdk)).contains(NAME);
    }

    @Test
    void onlyAChannelWhoseSessionListsItsCertificateOutlivesARetiredCaAndNoneItsOwnKey() {
        assertThat(certificates.keeps(sdk, false)).isTrue();

        retire(network.certificate().getPublicKey());

        assertThat(certificates.admits(sdk)).isFalse();
        assertThat(certificates.keeps(sdk, false)).isFalse();
        assertThat(certificates.keeps(sdk, true)).isTrue();
        retire(KEYS.getPublic());
        assertThat(certificates.keeps(sdk, true)).isFalse();
    }

    private void retire(PublicKey key) {
        router.anchors().retirements().learn(new Retirements(List.of(Retirements.hash(key)), List.of()));
    }

    @Test
    void forgetsWhenTheRouterTrustsOtherControllers() {
        assertThat(certificates.firstPartyName(sdk)).contains(NAME);

        router = router(other);

        assertThat(certificates.firstPartyName(sdk)).isEmpty();
        assertThat(certificates.admits(sdk)).isTrue();
    }

    @Test
    void forgetsWhenTheAuthorityEnds() {
        assertThat(certificates.admits(sdk)).isTrue();

        clock = Clock.offset(clock, ROOT_YEARS.plusDays(1));

        assertThat(certificates.admits(sdk)).isFalse();
        assertThat(certificates.firstPartyName(sdk)).isEmpty();
    }

    /** The intermediate stands only in the router's own file, and is not trusted by itself. */
    @Test
    void findsAPathThroughTheRoutersOwnAuthorities() {
        CertificateAuthority intermediate = network.issueIntermediate(
                CertificateSubject.commonName("intermediate"), KeyPairs.p256(), "network", 1, ROOT_YEARS);
        PresentedCertificates alone = new PresentedCertificates(List.of(leaf(intermediate)));
        assertThat(certificates.admits(alone)).isFalse();

        router = router(intermediate);

        assertThat(certificates.admits(alone)).isTrue();
        clientAnchors = anchors(other);
        assertThat(certificates.admits(alone)).isFalse();
    }

    @Test
    void aListedCertificateOfAWithdrawnThirdPartyEndsWhetherOrNotItsCaIsRetired() {
        PresentedCertificates foreign = new PresentedCertificates(List.of(leaf(other), other.certificate()));
        assertThat(certificates.keeps(foreign, true)).isFalse();

        retire(other.certificate().getPublicKey());

        assertThat(certificates.keeps(foreign, true)).isFalse();
    }

    private Clock clock() {
        return new Clock() {
            @Override
            public Instant instant() {
                return clock.instant();
            }

            @Override
            public ZoneId getZone() {
                return clock.getZone();
            }

            @Override
            public Clock withZone(ZoneId zone) {
                return clock.withZone(zone);
            }
        };
    }

    private static CertificateAuthority root(String name) {
        return CertificateAuthority.selfSignedRoot(
                CertificateSubject.commonName(name), KeyPairs.p256(), name, ROOT_YEARS, Clock.systemUTC());
    }

    private static TrustAnchors anchors(CertificateAuthority authority) {
        return TrustAnchors.of(List.of(authority.certificate()));
    }

    private static X509Certificate leaf(CertificateAuthority issuer) {
        return issuer.issueClient(
                CertificateSubject.of("i1", KEYS.getPublic(), AlternativeNames.of(NAME)), Duration.ofDays(1));
    }

    private static Identity router(CertificateAuthority authority) {
        return Identity.of(List.of(leaf(authority)), KEYS.getPrivate(), List.of(), anchors(authority));
    }
}
