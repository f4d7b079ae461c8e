package io.zitipekko.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.IdentityConfig;
import io.zitipekko.transport.identity.SpiffeId;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateSubject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IssuedCertificateTest {
    private static final SpiffeId ID = SpiffeId.controller("example.net", "ctrl1");

    @TempDir
    Path folder;

    private PkiFolder pki;
    private Path server;
    private Path client;

    /** As OpenZiti's controllers have them. */
    @BeforeEach
    void twoCertificatesWithOneKey() throws IOException {
        pki = new PkiFolder(folder);
        pki.createRoot("root", "example.net");
        pki.createIntermediate("root", "intermediate", "example.net");
        server = pki.createServer(
                "intermediate", "server", "a server", List.of("ctrl.example.net"), List.of(), Optional.of(ID));
        client = pki.chainFile("intermediate", "client");
        CertificateSubject subject = CertificateSubject.of("ctrl1", leaf(server).getPublicKey(), AlternativeNames.NONE);
        Files.writeString(client, Pem.write(pki.authority("intermediate").issueClient(subject, Duration.ofDays(9))));
    }

    @Test
    void bothKeepTheirKeyAndTheirNames() throws IOException {
        X509Certificate oldServer = leaf(server);
        X509Certificate oldClient = leaf(client);

        renew(server);
        renew(client);

        assertThat(leaf(server).getNotAfter()).isAfter(oldClient.getNotAfter());
        assertThat(leaf(server)).isNotEqualTo(oldServer);
        assertThat(leaf(client).getNotAfter()).isAfter(oldClient.getNotAfter());
        Identity controller = Identity.load(new IdentityConfig(
                client.toString(),
                pki.keyFile("intermediate", "server").toString(),
                server.toString(),
                null,
                pki.chainFile("root", "root").toString(),
                List.of()));
        assertThat(controller.token()).isEqualTo("ctrl1");
        assertThat(controller.coversHost("ctrl.example.net")).isTrue();
    }

    @Test
    void aCertificateWithoutItsKeyIsNotReplaced() throws IOException {
        X509Certificate old = leaf(client);
        Files.delete(pki.keyFile("intermediate", "server"));

        assertThatThrownBy(() -> renew(client))
                .isInstanceOf(PkiException.class)
                .hasMessageContaining("put its key there as client.key");
        assertThat(leaf(client)).isEqualTo(old);
    }

    @Test
    void aCertificateIsNotFoundElsewhereOrWithoutTheKeyOfItsAuthority() throws IOException {
        Path elsewhere = Files.copy(server, folder.resolve("server.chain.pem"));
        Path underAnother = Files.copy(server, pki.chainFile("root", "server"));

        assertThat(IssuedCertificate.at(elsewhere)).isEmpty();
        assertThat(IssuedCertificate.at(underAnother)).isEmpty();
        assertThat(IssuedCertificate.at(pki.chainFile("intermediate", "intermediate")))
                .isEmpty();
        Files.delete(pki.keyFile("intermediate", "intermediate"));
        assertThat(IssuedCertificate.at(server)).isEmpty();
    }

    private static void renew(Path file) {
        IssuedCertificate.at(file).orElseThrow().renew(List.of(), List.of(), Optional.empty());
    }

    private static X509Certificate leaf(Path chain) throws IOException {
        return Pem.certificates(Files.readString(chain)).get(0);
    }
}
