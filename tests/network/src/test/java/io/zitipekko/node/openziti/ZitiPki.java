package io.zitipekko.node.openziti;

import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.KeyPairs;
import io.zitipekko.transport.provider.NativeCryptography;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * Certificates like those of {@code ziti pki create} and an OpenZiti controller, made without our own
 * {@code CertificateAuthority}: RSA keys of 4096 bits, key identifiers over the whole SubjectPublicKeyInfo, and no
 * SPIFFE ids for routers and old identities.
 */
final class ZitiPki {
    private static final int CA_USAGE = KeyUsage.digitalSignature | KeyUsage.keyCertSign | KeyUsage.cRLSign;
    private static final int NODE_USAGE =
            KeyUsage.digitalSignature | KeyUsage.nonRepudiation | KeyUsage.keyEncipherment;
    private static final int ENROLLED_USAGE =
            KeyUsage.digitalSignature | KeyUsage.keyEncipherment | KeyUsage.dataEncipherment;
    private static final String COMPANY = ",OU=ADV-DEV,O=NetFoundry,L=Charlotte,C=US";

    final KeyPair intermediateKey;
    /** The key of the controller's certificates and of all enrolled ones. */
    final KeyPair leafKey;

    final X509Certificate root;
    final X509Certificate intermediate;

    ZitiPki() throws Exception {
        // The JDK needs very long to create such keys; native code is much faster.
        NativeCryptography.install();
        List<CompletableFuture<KeyPair>> keys = List.of(key(), key(), key());
        KeyPair rootKey = keys.get(0).join();
        intermediateKey = keys.get(1).join();
        leafKey = keys.get(2).join();
        GeneralName domain = uri("spiffe://existing");
        root = new Draft("root-ca", rootKey, "root-ca", rootKey)
                .add(Extension.keyUsage, true, new KeyUsage(CA_USAGE))
                .add(Extension.basicConstraints, true, new BasicConstraints(true))
                .keyIdentifiers()
                .names(domain)
                .sign();
        intermediate = new Draft("intermediate-ca", intermediateKey, "root-ca", rootKey)
                .add(Extension.keyUsage, true, new KeyUsage(CA_USAGE))
                .add(Extension.basicConstraints, true, new BasicConstraints(1))
                .keyIdentifiers()
                .names(domain)
                .sign();
    }

    private static CompletableFuture<KeyPair> key() {
        return CompletableFuture.supplyAsync(() -> KeyPairs.rsa(4096));
    }

    /** {@code ziti pki create server} and {@code client} for a controller; the second has no hosts. */
    String node(String name, boolean server) throws Exception {
        GeneralName spiffe = uri("spiffe://existing/controller/" + name);
        Draft draft = new Draft(name, leafKey, "intermediate-ca", intermediateKey)
                .add(Extension.keyUsage, true, new KeyUsage(NODE_USAGE))
                .add(Extension.basicConstraints, true, new BasicConstraints(false))
                .keyIdentifiers();
        return chain((server ? draft.names(localhost(), loopback(), spiffe) : draft.names(spiffe)).sign());
    }

    /** A certificate from an enrollment. It has no identifier of its own key and no constraints. */
    X509Certificate enrolled(String id, KeyPurposeId purpose, GeneralName... names) throws Exception {
        Draft draft = new Draft(id, leafKey, "intermediate-ca", intermediateKey)
                .add(Extension.keyUsage, true, new KeyUsage(ENROLLED_USAGE))
                .add(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purpose))
                .add(Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(id(intermediateKey)));
        return (names.length == 0 ? draft : draft.names(names)).sign();
    }

    String chain(X509Certificate leaf) {
        return Pem.write(List.of(leaf, intermediate));
    }

    static GeneralName localhost() {
        return new GeneralName(GeneralName.dNSName, "localhost");
    }

    static GeneralName loopback() {
        return new GeneralName(GeneralName.iPAddress, "127.0.0.1");
    }

    private static GeneralName uri(String uri) {
        return new GeneralName(GeneralName.uniformResourceIdentifier, uri);
    }

    private static byte[] id(KeyPair key) throws GeneralSecurityException {
        return MessageDigest.getInstance("SHA-1").digest(key.getPublic().getEncoded());
    }

    private static final class Draft {
        private final JcaX509v3CertificateBuilder builder;
        private final KeyPair key;
        private final KeyPair issuerKey;

        Draft(String name, KeyPair key, String issuer, KeyPair issuerKey) {
            this.key = key;
            this.issuerKey = issuerKey;
            Instant now = Instant.now();
            builder = new JcaX509v3CertificateBuilder(
                    new X500Principal("CN=" + issuer + COMPANY),
                    new BigInteger(127, new SecureRandom()),
                    Date.from(now.minusSeconds(60)),
                    Date.from(now.plusSeconds(86_400)),
                    new X500Principal("CN=" + name + COMPANY),
                    key.getPublic());
        }

        Draft add(
                org.bouncycastle.asn1.ASN1ObjectIdentifier kind,
                boolean critical,
                org.bouncycastle.asn1.ASN1Object value)
                throws Exception {
            builder.addExtension(kind, critical, value);
            return this;
        }

        Draft keyIdentifiers() throws Exception {
            return add(Extension.subjectKeyIdentifier, false, new SubjectKeyIdentifier(id(key)))
                    .add(Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(id(issuerKey)));
        }

        Draft names(GeneralName... names) throws Exception {
            return add(Extension.subjectAlternativeName, false, new GeneralNames(names));
        }

        X509Certificate sign() throws Exception {
            return Pem.certificate(
                    builder.build(new JcaContentSignerBuilder("SHA256withRSA").build(issuerKey.getPrivate()))
                            .getEncoded());
        }
    }
}
