package io.zitipekko.transport.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.transport.identity.CertificateNames;
import io.zitipekko.transport.identity.SpiffeId;
import io.zitipekko.transport.identity.TrustAnchors;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.identity.trust.LeafVerifier;
import io.zitipekko.transport.identity.trust.PresentedCertificates;
import java.math.BigInteger;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CertificateAuthorityTest {
    private static final Instant NOW = Instant.parse("2026-11-22T10:00:00Z");
    private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";
    private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";

    private final CertificateAuthority root = CertificateAuthority.selfSignedRoot(
            CertificateSubject.commonName("root-ca"),
            KeyPairs.p256(),
            "quickstart",
            Duration.ofDays(3650),
            Clock.fixed(NOW, ZoneOffset.UTC));
    private final CertificateAuthority intermediate = root.issueIntermediate(
            CertificateSubject.commonName("intermediate"), KeyPairs.p384(), "quickstart", 1, Duration.ofDays(3650));

    @Test
    void issuesAClientCertificateWithOnlyTheGrantedNames() throws Exception {
        KeyPair keys = KeyPairs.p256();
        Csr csr = Csr.create(
                CertificateSubject.commonName("someone"), AlternativeNames.hosts(List.of("evil"), List.of()), keys);

        X509Certificate issued = intermediate.issueClient(
                CertificateSubject.of(csr, AlternativeNames.of(SpiffeId.identity("quickstart", "id-1"))),
                Duration.ofDays(365));

        issued.verify(intermediate.certificate().getPublicKey());
        assertThat(CertificateNames.commonName(issued)).isEqualTo("someone");
        assertThat(CertificateNames.hosts(issued)).isEmpty();
        assertThat(CertificateNames.spiffeId(issued)).contains(SpiffeId.identity("quickstart", "id-1"));
        assertThat(issued.getNotBefore()).isEqualTo("2026-11-22T09:59:00Z");
        assertThat(issued.getNotAfter()).isEqualTo("2027-11-22T10:00:00Z");
        assertThat(issued.getExtendedKeyUsage()).containsExactly(CLIENT_AUTH);
        assertThat(issued.getKeyUsage()).containsExactly(true, false, true, true, false, false, false, false, false);
        assertThat(issued.getBasicConstraints()).isNegative();
        assertThat(issued.getSerialNumber().signum()).isPositive();
        assertThat(issued.getSerialNumber().bitLength()).isLessThanOrEqualTo(159);
    }

    @Test
    void issuesServerAndNodeCertificates() throws Exception {
        CertificateSubject subject = CertificateSubject.of(
                "router-1",
                KeyPairs.rsa(2048).getPublic(),
                AlternativeNames.hosts(List.of("localhost"), List.of("::1")));

        X509Certificate server = intermediate.issueServer(subject, Duration.ofDays(1));
        X509Certificate node = intermediate.issueNode(subject, Duration.ofDays(1));

        assertThat(server.getExtendedKeyUsage()).containsExactly(SERVER_AUTH);
        assertThat(CertificateNames.hosts(server)).containsExactly("localhost", "0:0:0:0:0:0:0:1");
        assertThat(node.getExtendedKeyUsage()).isNull();
        assertThat(node.getKeyUsage()).startsWith(true, true, true, false);
        assertThat(intermediate.presented(server)).containsExactly(server, intermediate.certificate());
        assertThat(List.of(server, node, intermediate.certificate()))
                .as("devices with a late clock accept them")
                .allSatisfy(shown -> assertThat(shown.getNotBefore()).isEqualTo("2026-11-21T10:00:00Z"));
    }

    @Test
    void keepsPathLengthsAndTrustDomain() {
        assertThat(root.certificate().getBasicConstraints()).isEqualTo(Integer.MAX_VALUE);
        assertThat(intermediate.certificate().getBasicConstraints()).isEqualTo(1);
        assertThat(intermediate.spiffeId()).contains(new SpiffeId("quickstart", ""));
        assertThatThrownBy(() -> intermediate.issueIntermediate(
                        CertificateSubject.commonName("x"), KeyPairs.p256(), "quickstart", 1, Duration.ofDays(1)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("limit of");
    }

    @Test
    void neverOutlivesItsIssuer() {
        X509Certificate issued = intermediate.issueClient(
                CertificateSubject.of("x", KeyPairs.p256().getPublic(), AlternativeNames.NONE),
                Duration.ofDays(100_000));

        assertThat(issued.getNotAfter()).isEqualTo(root.certificate().getNotAfter());
    }

    @Test
    void refusesALeafAsAnAuthority() {
        KeyPair keys = KeyPairs.p256();
        X509Certificate leaf = root.issueNode(
                CertificateSubject.of("leaf", keys.getPublic(), AlternativeNames.NONE), Duration.ofDays(1));

        assertThatThrownBy(() -> new CertificateAuthority(List.of(leaf), keys.getPrivate()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("not a CA");
    }

    /**
     * {@code ziti pki} hashes the whole SubjectPublicKeyInfo, and others use longer hashes. The issuer's own identifier
     * is always right.
     */
    @ParameterizedTest
    @ValueSource(ints = {1, 20, 32})
    void namesTheKeyOfItsIssuerAsTheIssuerDoes(int length) throws Exception {
        byte[] stated = new byte[length];
        Arrays.fill(stated, (byte) 7);

        X509Certificate issued = issuedBelow(new SubjectKeyIdentifier(stated));

        assertThat(authorityKeyId(issued)).isEqualTo(stated);
    }

    @Test
    void computesTheIdentifierOfAnIssuerThatStatesNone() throws Exception {
        KeyPair keys = KeyPairs.p256();

        X509Certificate issued = issuedBelow(keys, null);

        assertThat(authorityKeyId(issued))
                .isEqualTo(new JcaX509ExtensionUtils()
                        .createSubjectKeyIdentifier(keys.getPublic())
                        .getKeyIdentifier());
    }

    private static X509Certificate issuedBelow(SubjectKeyIdentifier stated) throws Exception {
        return issuedBelow(KeyPairs.p256(), stated);
    }

    /** A leaf below a root that other software created, with this key identifier. Verification must accept it. */
    private static X509Certificate issuedBelow(KeyPair keys, @Nullable SubjectKeyIdentifier stated) throws Exception {
        X500Principal name = CertificateSubject.commonName("made elsewhere");
        JcaX509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                name,
                BigInteger.TEN,
                Date.from(NOW.minusSeconds(1)),
                Date.from(Instant.now().plusSeconds(86_400)),
                name,
                keys.getPublic());
        builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
        if (stated != null) {
            builder.addExtension(Extension.subjectKeyIdentifier, false, stated);
        }
        X509Certificate root =
                Pem.certificate(builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate()))
                        .getEncoded());
        X509Certificate leaf = new CertificateAuthority(List.of(root), keys.getPrivate())
                .issueClient(
                        CertificateSubject.of("leaf", KeyPairs.p256().getPublic(), AlternativeNames.NONE),
                        Duration.ofHours(1));
        LeafVerifier.verify(new PresentedCertificates(List.of(leaf)), TrustAnchors.of(List.of(root)), Instant.now());
        return leaf;
    }

    private static byte[] authorityKeyId(X509Certificate certificate) {
        return AuthorityKeyIdentifier.getInstance(ASN1OctetString.getInstance(
                                certificate.getExtensionValue(Extension.authorityKeyIdentifier.getId()))
                        .getOctets())
                .getKeyIdentifierOctets();
    }
}
