package io.zitipekko.node.router;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.actors.router.CertificateFiles;
import io.zitipekko.transport.identity.IdentityConfig;
import io.zitipekko.transport.identity.ReloadingIdentity;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RouterCertificateFilesTest {
    private static final AlternativeNames NAMES =
            new AlternativeNames(List.of("localhost"), List.of(), List.of(), List.of());

    @TempDir
    Path folder;

    private final CertificateAuthority authority = CertificateAuthority.selfSignedRoot(
            CertificateSubject.commonName("root"), KeyPairs.p256(), "example.net", Duration.ofDays(99));
    private final KeyPair keys = KeyPairs.p256();
    private final String renewed = certificate();
    private final String renewedServer = certificate();
    private ReloadingIdentity identity;
    private CertificateFiles files;

    private String certificate() {
        return Pem.write(authority.issueNode(CertificateSubject.of("r1", keys.getPublic(), NAMES), Duration.ofDays(9)));
    }

    @BeforeEach
    void enroll() throws IOException {
        Files.writeString(client(), certificate());
        Files.setPosixFilePermissions(client(), PosixFilePermissions.fromString("rw-r-----"));
        Files.writeString(server(), certificate());
        Files.writeString(folder.resolve("key"), Pem.write(keys.getPrivate()));
        start();
    }

    /** Starts like a router, after all earlier instances have stopped. */
    private void start() {
        stop();
        identity = ReloadingIdentity.start(new IdentityConfig(
                client().toString(), folder.resolve("key").toString(), server().toString(), null, null, List.of()));
        files = RouterCertificateFiles.open(identity);
    }

    @AfterEach
    void stop() {
        if (identity != null) {
            identity.close();
        }
    }

    @Test
    void aRenewalAddsTheNetworksNewRootAndKeepsTheOld() throws IOException {
        CertificateAuthority next = CertificateAuthority.selfSignedRoot(
                CertificateSubject.commonName("next"), KeyPairs.p256(), "example.net", Duration.ofDays(99));
        Path ca = Files.writeString(folder.resolve("ca"), Pem.write(authority.chain()));
        try (ReloadingIdentity own = ReloadingIdentity.start(new IdentityConfig(
                client().toString(),
                folder.resolve("key").toString(),
                server().toString(),
                null,
                ca.toString(),
                List.of()))) {
            for (int renewal = 0; renewal < 2; renewal++) {
                done(RouterCertificateFiles.open(own).trust(Pem.write(next.chain())));
            }
        }

        assertThat(Pem.certificates(Files.readString(ca)))
                .containsExactly(authority.chain().getFirst(), next.chain().getFirst());
    }

    @Test
    void keepsTheOldCertificatesUntilTheNewOnesAreConfirmed() throws IOException {
        String before = Files.readString(client());
        done(files.writable());
        done(files.keep(renewed, renewedServer));

        start();

        assertThat(Files.readString(client())).isEqualTo(before);
        assertThat(files.unconfirmed()).hasValueSatisfying(waiting -> {
            assertThat(waiting.chainPem()).isEqualTo(renewed);
            assertThat(waiting.identity().clientChain()).startsWith(leaf(renewed));
        });

        done(files.adopt());

        assertThat(Files.readString(client())).isEqualTo(renewed);
        assertThat(Files.readString(server())).isEqualTo(renewedServer);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(client())))
                .isEqualTo("rw-r-----");
        assertThat(identity.get().clientChain()).startsWith(leaf(renewed));
        assertThat(files.unconfirmed()).isEmpty();
    }

    @Test
    void completesAnInterruptedRenewalAtTheNextStart() throws IOException {
        done(files.keep(renewed, renewedServer));
        Files.move(folder.resolve("client.cert.renewed"), client(), java.nio.file.StandardCopyOption.REPLACE_EXISTING);

        start();

        assertThat(files.unconfirmed()).isEmpty();
        assertThat(Files.readString(server())).isEqualTo(renewedServer);
        assertThat(identity.get().serverChains().get(0).leaf()).isEqualTo(leaf(renewedServer));
    }

    @Test
    void discardedCertificatesLeaveNoFiles() {
        done(files.keep(renewed, renewedServer));

        done(files.discard());

        assertThat(files.unconfirmed()).isEmpty();
        assertThat(folder).isDirectoryNotContaining("glob:**.renewed");
    }

    @Test
    void refusesToRenewCertificatesInsideTheNodeFile() throws IOException {
        try (ReloadingIdentity inline = ReloadingIdentity.start(new IdentityConfig(
                "pem:" + Files.readString(client()),
                "pem:" + Pem.write(keys.getPrivate()),
                "pem:" + Files.readString(server()),
                null,
                null,
                List.of()))) {
            CompletionStage<Void> writable = RouterCertificateFiles.open(inline).writable();

            assertThatThrownBy(() -> done(writable))
                    .hasMessageContaining("identity.cert")
                    .hasMessageContaining("expected: a file path");
        }
    }

    private Path client() {
        return folder.resolve("client.cert");
    }

    private Path server() {
        return folder.resolve("server.cert");
    }

    private static X509Certificate leaf(String pem) {
        return Pem.certificates(pem).get(0);
    }

    private static void done(CompletionStage<Void> work) {
        work.toCompletableFuture().join();
    }
}
