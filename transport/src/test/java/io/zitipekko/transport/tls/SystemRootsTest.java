package io.zitipekko.transport.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.transport.identity.TestPki;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SystemRootsTest {
    private final X509Certificate common = authority("public");
    private final X509Certificate own = authority("company");

    @TempDir
    private Path folder;

    private List<Path> system;

    private static X509Certificate authority(String name) {
        return CertificateAuthority.selfSignedRoot(
                        CertificateSubject.commonName(name), KeyPairs.p256(), "test.domain", TestPki.YEAR)
                .certificate();
    }

    @BeforeEach
    void writeTheSystemsAuthorities() throws IOException {
        system = List.of(
                folder.resolve("missing.crt"), Files.writeString(folder.resolve("system.crt"), Pem.write(common)));
    }

    @Test
    void theNamedFileAddsToTheSystemsAuthorities() throws IOException {
        Path named = Files.writeString(folder.resolve("company.pem"), Pem.write(own));

        assertThat(SystemRoots.trust(named.toString(), system).getAcceptedIssuers())
                .containsExactlyInAnyOrder(common, own);
        assertThat(SystemRoots.trust(named.toString(), List.of()).getAcceptedIssuers())
                .contains(own)
                .contains(SystemRoots.trust(null, List.of()).getAcceptedIssuers());
    }

    @Test
    void theStoresOfWindowsAndMacosAddToTheJdksAuthorities() {
        assertThat(SystemRoots.with(SystemRoots.trust(null, system), List.of(own))
                        .getAcceptedIssuers())
                .contains(common, own)
                .contains(SystemRoots.trust(null, List.of()).getAcceptedIssuers());
    }

    @Test
    void ofAKeychainOnlyWhatItTrustsForTlsCounts() {
        assertThat(trustedFor("2.5.29.37.0")).matches(SystemStores::isTrustedForTls);
        assertThat(trustedFor("[1.2.840.113635.100.1.8, 1.2.840.113635.100.1.3]"))
                .matches(SystemStores::isTrustedForTls);
        assertThat(SystemStores.isTrustedForTls(trustedFor("1.2.840.113635.100.1.30")))
                .isFalse();
        assertThat(SystemStores.isTrustedForTls(new KeyStore.TrustedCertificateEntry(own)))
                .isFalse();
    }

    private record Attribute(String getName, String getValue) implements KeyStore.Entry.Attribute {}

    private KeyStore.Entry trustedFor(String usage) {
        return new KeyStore.TrustedCertificateEntry(own, Set.of(new Attribute("2.16.840.1.113894.746875.1.1", usage)));
    }

    @Test
    void aMissingFileLeavesTheSystemsAuthorities() {
        assertThat(SystemRoots.trust(folder.resolve("missing.pem").toString(), system)
                        .getAcceptedIssuers())
                .containsExactly(common);
    }
}
