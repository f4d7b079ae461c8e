package io.zitipekko.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.transport.identity.CertificateNames;
import io.zitipekko.transport.identity.SpiffeId;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.KeyPairs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.PublicKey;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PkiFolderTest {
    private static final Optional<SpiffeId> ID = Optional.of(SpiffeId.controller("example.net", "ctrl1"));

    @TempDir
    Path folder;

    @Test
    void aDerivedIntermediateHasOneKeyForEachRoot() throws IOException {
        PkiFolder first = new PkiFolder(folder.resolve("first"));
        PkiFolder other = new PkiFolder(folder.resolve("other"));
        Stream.of(first, other).forEach(pki -> pki.createRoot("root-ca", "example.net"));
        Supplier<X509Certificate> derived = () ->
                first.deriveIntermediate("root-ca", "signer", "example.net").certificate();
        X509Certificate once = derived.get();
        Files.move(folder.resolve("first/signer"), folder.resolve("moved"));

        assertThat(derived.get().getPublicKey())
                .isEqualTo(once.getPublicKey())
                .isNotEqualTo(first.authority("root-ca").certificate().getPublicKey())
                .isNotEqualTo(other.deriveIntermediate("root-ca", "signer", "example.net")
                        .certificate()
                        .getPublicKey());
    }

    @Test
    void replacesACertificateOnlyWithForceAndKeepsKeyAndNames() throws IOException {
        PkiFolder pki = new PkiFolder(folder);
        pki.createRoot("root-ca", "example.net");
        Path chain = pki.createNode("root-ca", "ctrl1", "ctrl1", List.of("ctrl.example.net"), List.of("127.0.0.1"), ID);
        X509Certificate first = leaf(chain);
        String key = Files.readString(pki.keyFile("root-ca", "ctrl1"));

        assertThatThrownBy(() -> pki.createNode("root-ca", "ctrl1", "ctrl1", List.of(), List.of(), ID))
                .isInstanceOf(PkiException.class)
                .hasMessageContaining("'ctrl1' already exists")
                .hasMessageContaining("--force");
        assertThat(leaf(chain)).isEqualTo(first);

        pki.replacing().createNode("root-ca", "ctrl1", "ctrl1", List.of(), List.of(), Optional.empty());

        X509Certificate second = leaf(chain);
        assertThat(second).isNotEqualTo(first);
        assertThat(second.getPublicKey()).isEqualTo(first.getPublicKey());
        assertThat(Files.readString(pki.keyFile("root-ca", "ctrl1"))).isEqualTo(key);
        assertThat(CertificateNames.covers(second, "ctrl.example.net")).isTrue();
        assertThat(CertificateNames.covers(second, "127.0.0.1")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReplacedCertificateLeavesTheKeyReadableForOtherPrograms(boolean newKey) throws IOException {
        PkiFolder pki = new PkiFolder(folder);
        pki.createRoot("root-ca", "example.net");
        pki.createNode("root-ca", "ctrl1", "ctrl1", List.of("ctrl.example.net"), List.of(), ID);
        Path key = pki.keyFile("root-ca", "ctrl1");
        assertThat(Files.getPosixFilePermissions(key)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-r-----"));

        PkiFolder replacing = newKey ? pki.replacing().withRsaKeys(2048) : pki.replacing();
        replacing.createNode("root-ca", "ctrl1", "ctrl1", List.of(), List.of(), Optional.empty());

        assertThat(Files.getPosixFilePermissions(key)).isEqualTo(PosixFilePermissions.fromString("rw-r-----"));
    }

    @Test
    void aNewSpiffeIdLeavesTheHostNamesAndNewHostNamesLeaveTheSpiffeId() throws Exception {
        PkiFolder pki = new PkiFolder(folder);
        pki.createRoot("root-ca", "example.net");
        Path chain =
                pki.createNode("root-ca", "ctrl1", "ctrl1", List.of("ctrl.example.net"), List.of(), Optional.empty());

        pki.replacing().createNode("root-ca", "ctrl1", "ctrl1", List.of(), List.of(), ID);
        assertThat(CertificateNames.covers(leaf(chain), "ctrl.example.net")).isTrue();

        pki.replacing()
                .createNode("root-ca", "ctrl1", "ctrl1", List.of("new.example.net"), List.of(), Optional.empty());
        assertThat(CertificateNames.hosts(leaf(chain))).containsExactly("new.example.net");
        assertThat(CertificateNames.spiffeId(leaf(chain))).isEqualTo(ID);
    }

    @Test
    void aMissingAuthorityIsNamedWithTheCommandThatMakesIt() {
        PkiFolder pki = new PkiFolder(folder);

        assertThatThrownBy(() -> pki.createIntermediate("root-ca", "intermediate-ca", "example.net"))
                .hasMessageContaining("pki create root --pki-root " + folder + " --trust-domain");
        assertThatThrownBy(() -> pki.createClient("intermediate-ca", "a", "a", Optional.empty()))
                .hasMessageContaining("pki create intermediate --pki-root");
    }

    /** Company authorities usually allow one level of authorities below the one that they sign, or none. */
    @Test
    void makesAnIntermediateBelowACompanysAuthorityIfThatOneAllowsIt() throws Exception {
        PkiFolder pki = new PkiFolder(folder);
        CertificateAuthority company = pki.createRoot("company", "company.example");
        signedBy(company, "one-level", 1);
        signedBy(company, "no-level", 0);

        pki.createIntermediate("one-level", "intermediate-ca", "example.net");
        Path chain = pki.createNode("intermediate-ca", "ctrl1", "ctrl1", List.of("localhost"), List.of(), ID);

        PKIXParameters trust = new PKIXParameters(Set.of(new TrustAnchor(company.certificate(), null)));
        trust.setRevocationEnabled(false);
        List<X509Certificate> presented = Pem.certificates(Files.readString(chain));
        CertPathValidator.getInstance("PKIX")
                .validate(CertificateFactory.getInstance("X.509").generateCertPath(presented.subList(0, 3)), trust);
        assertThatThrownBy(() -> pki.createIntermediate("no-level", "second", "example.net"))
                .isInstanceOf(PkiException.class)
                .hasMessageContaining("'no-level' allows no intermediate CA below it")
                .hasMessageContaining("--ca-name no-level");
        assertThatThrownBy(() -> pki.createIntermediate("intermediate-ca", "third", "example.net"))
                .isInstanceOf(PkiException.class);
    }

    private void signedBy(CertificateAuthority company, String name, int levelsBelow) throws IOException {
        CertificateAuthority signed = company.issueIntermediate(
                new X500Principal("CN=" + name),
                KeyPairs.p256(),
                "company.example",
                levelsBelow,
                Duration.ofDays(1000));
        Path home = folder.resolve(name);
        Files.createDirectories(home.resolve("certs"));
        Files.createDirectories(home.resolve("keys"));
        Files.writeString(home.resolve("certs/" + name + ".chain.pem"), Pem.write(signed.chain()));
        Files.writeString(home.resolve("keys/" + name + ".key"), Pem.write(signed.key()));
    }

    @Test
    void createsANewKeyIfTheKeyFileIsMissing() throws IOException {
        PkiFolder pki = new PkiFolder(folder);
        pki.createRoot("root-ca", "example.net");
        Path chain = pki.createNode("root-ca", "ctrl1", "ctrl1", List.of("ctrl.example.net"), List.of(), ID);
        X509Certificate first = leaf(chain);
        Files.delete(pki.keyFile("root-ca", "ctrl1"));

        pki.replacing().createNode("root-ca", "ctrl1", "ctrl1", List.of(), List.of(), Optional.empty());

        assertThat(leaf(chain).getPublicKey()).isNotEqualTo(first.getPublicKey());
        assertThat(pki.keyFile("root-ca", "ctrl1")).exists();
    }

    @Test
    void replacesAnEllipticKeyByAnRsaKeyAndKeepsIt() throws IOException {
        PkiFolder pki = new PkiFolder(folder);
        pki.createRoot("root-ca", "example.net");
        Path chain = pki.createNode("root-ca", "ctrl1", "ctrl1", List.of("ctrl.example.net"), List.of(), ID);

        pki.replacing().withRsaKeys(2048).createNode("root-ca", "ctrl1", "ctrl1", List.of(), List.of(), ID);
        PublicKey rsa = leaf(chain).getPublicKey();
        pki.replacing().createNode("root-ca", "ctrl1", "ctrl1", List.of(), List.of(), Optional.empty());

        assertThat(rsa.getAlgorithm()).isEqualTo("RSA");
        assertThat(leaf(chain).getPublicKey()).isEqualTo(rsa);
        assertThatThrownBy(() -> pki.withRsaKeys(1024)).hasMessageContaining("1024 bits: choose 2048 to 8192");
    }

    private static X509Certificate leaf(Path chain) throws IOException {
        return Pem.certificates(Files.readString(chain)).get(0);
    }
}
