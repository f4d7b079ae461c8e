package io.zitipekko.command.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.actors.controller.settings.PublicName;
import io.zitipekko.config.ControllerConfigReader;
import io.zitipekko.local.ServerHome;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.TestPki;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** No server runs here, so no ACME server is asked. */
final class PublicNameOptionsTest {
    @TempDir
    Path folder;

    private static PublicNameOptions options(String words) {
        return CommandLine.populateCommand(new PublicNameOptions(), words.isEmpty() ? new String[0] : words.split(" "));
    }

    private ServerHome home(int port, int routerPort) {
        ServerHome home = new ServerHome(folder);
        home.create(TransportAddress.tls("ziti.example.com", port), routerPort, "password");
        return home;
    }

    private static PublicName apply(ServerHome home, String words) {
        return options(words)
                .apply(home, ControllerConfigReader.read(home.controllerFile()))
                .settings()
                .publicName()
                .orElseThrow();
    }

    private String files(X509Certificate certificate, KeyPair keys) throws IOException {
        return "--public-name net.example.com --public-cert "
                + Files.writeString(folder.resolve("public.pem"), Pem.write(certificate)) + " --public-key "
                + Files.writeString(folder.resolve("public.key"), Pem.write(keys.getPrivate()));
    }

    private String ownCertificate(String host) throws IOException {
        KeyPair keys = KeyPairs.p256();
        Identity server = new TestPki("public").node("server", keys, List.of(host));
        return files(server.serverChains().getFirst().chain().getFirst(), keys);
    }

    @Test
    void aCertificateThatCannotServeTheNameIsRefused() throws IOException {
        ServerHome home = home(443, 443);
        String forAnother = ownCertificate("other.example.com");
        assertThatThrownBy(() -> apply(home, forAnother)).hasMessageContaining("(expected: net.example.com)");

        KeyPair keys = KeyPairs.p256();
        String ofCa = files(
                CertificateAuthority.selfSignedRoot(
                                CertificateSubject.commonName("net.example.com"), keys, "test", TestPki.YEAR)
                        .certificate(),
                keys);
        assertThatThrownBy(() -> apply(home, ofCa)).hasMessageContaining("one that is not a CA");
    }

    @Test
    void laterRunsKeepWhatTheirOptionsLeaveOut() throws IOException {
        ServerHome home = home(1280, 3022);
        Path file = home.controllerFile();
        apply(home, "--acme Net.Example.com. --acme-directory https://ca.invalid/dir");
        String edited = (Files.readString(file) + "\n# ours\n  interface: 0.0.0.0:8443\n# Later\nmaxStaleness: 1h\n")
                .replace("\n", "\r\n");
        Files.writeString(file, edited);

        assertThat(apply(home, "--acme net.example.com")).isEqualTo(apply(home, ""));
        assertThat(Files.readString(file)).isEqualTo(edited);
        PublicName changed = apply(home, "--acme new.example.com --acme-email ops@example.com");

        assertThat(changed.url()).isEqualTo("https://new.example.com");
        assertThat(changed.bind().port()).isEqualTo(8443);
        assertThat(changed.source())
                .isEqualTo(new PublicName.Acme(
                        URI.create("https://ca.invalid/dir"), Optional.empty(), Optional.of("ops@example.com")));
        assertThat(Files.readString(file)).containsOnlyOnce("public:").contains("# Later\r\nmaxStaleness: 1h\r\n");
    }

    @Test
    void anOwnCertificateReplacesAcmeAndItsLossStopsNoLaterStart() throws IOException {
        ServerHome home = home(443, 443);
        Path cert = folder.resolve("public.pem");
        Path key = folder.resolve("public.key");
        String own = ownCertificate("net.example.com");
        apply(home, "--acme net.example.com");

        PublicName name = apply(home, own);

        assertThat(name.source()).isEqualTo(new PublicName.Files(cert.toString(), key.toString()));
        Files.delete(key);
        assertThat(apply(home, own)).isEqualTo(name);
        assertThat(apply(home, "--acme net.example.com").source()).isInstanceOf(PublicName.Acme.class);
    }

    @ParameterizedTest
    @CsvSource({"443, 3022", "1280, 443"})
    void theNetworksOwnNameIsRefusedAtItsPortsAndChangesNothing(int port, int routerPort) throws IOException {
        ServerHome home = home(port, routerPort);
        String before = Files.readString(home.controllerFile());

        assertThatThrownBy(() -> apply(home, "--acme ziti.example.com")).hasMessageContaining("choose another name");

        assertThat(Files.readString(home.controllerFile())).isEqualTo(before);
        assertThat(apply(home, "--acme ziti.example.com:8443").url()).isEqualTo("https://ziti.example.com:8443");
    }

    @ParameterizedTest
    @CsvSource({
        "--acme ziti.example.com, choose another name",
        "--acme *.example.com, without a wildcard",
        "--acme 192.0.2.1, a DNS name",
        "--acme https://net.example.com, a DNS name",
        "--acme net.example.com --acme-directory http://ca.invalid, https://",
        "--acme net.example.com --acme-email nobody, e-mail address",
        "--acme net.example.com --acme-ca missing.pem, cannot be read",
        "--acme-email ops@example.com, need --acme",
        "--public-name net.example.com, give all three",
        "--public-cert a.pem --public-key b.pem, give all three",
        "--acme net.example.com --public-name net.example.com, leave out one",
        "--public-name net.example.com --public-cert missing.pem --public-key b.pem, missing.pem cannot be read"
    })
    void aFirstRunRefusesWrongOptions(String words, String message) {
        assertThatThrownBy(() -> options(words).check("ziti.example.com", Set.of(443)))
                .hasMessageContaining(message);
    }
}
