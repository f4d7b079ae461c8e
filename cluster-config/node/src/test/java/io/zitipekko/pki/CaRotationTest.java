package io.zitipekko.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.transport.identity.SpiffeId;
import io.zitipekko.transport.identity.pem.Pem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CaRotationTest {
    private static final String CA = "intermediate-ca";

    @TempDir
    Path root;

    private PkiFolder pki;
    private CaRotation rotation;
    private X509Certificate before;

    @BeforeEach
    void create() {
        pki = new PkiFolder(root);
        pki.createRoot("root-ca", "net");
        pki.createIntermediate("root-ca", CA, "net");
        pki.createNode(CA, "c1", "c1", List.of("c1.test"), List.of(), Optional.of(SpiffeId.controller("net", "c1")));
        before = pki.certificate(CA, "c1").orElseThrow();
        rotation = new CaRotation(root, CA);
    }

    @Test
    void aCertificateKeepsItsKeyNamesAndPathUnderTheNewCa() throws Exception {
        assertThat(rotation.underIssuer("root-ca", Optional.empty())).containsExactly(pki.chainFile(CA, "c1"));

        X509Certificate after = pki.certificate(CA, "c1").orElseThrow();
        after.verify(pki.authority(CA).certificate().getPublicKey());
        before.verify(Pem.certificates(Files.readString(rotation.oldCertificate()))
                .get(0)
                .getPublicKey());
        assertThat(after.getPublicKey()).isEqualTo(before.getPublicKey());
        assertThat(after.getSubjectAlternativeNames()).containsExactlyElementsOf(before.getSubjectAlternativeNames());
        assertThatThrownBy(() -> rotation.underIssuer("root-ca", Optional.empty()))
                .hasMessageContaining("left from the last rotation");
    }

    @Test
    void anInterruptedRotationDoesNotAdviseToDeleteTheOnlyKeys() throws Exception {
        Files.move(root.resolve(CA), rotation.oldFolder());

        assertThatThrownBy(() -> rotation.underIssuer("root-ca", Optional.empty()))
                .hasMessageContainingAll("was interrupted", "rename " + rotation.oldFolder());
    }

    @Test
    void aWrongCopyChangesNothing(@TempDir Path elsewhere) {
        new PkiFolder(elsewhere).createRoot(CA, "other");

        assertThatThrownBy(() -> rotation.toCopyIn(root.resolve("missing"))).hasMessageContaining("was not rotated");
        assertThatThrownBy(() -> rotation.toCopyIn(rotation.oldFolder())).hasMessageContaining("already in use");
        assertThatThrownBy(() -> rotation.toCopyIn(elsewhere.resolve(CA))).hasMessageContaining("another network");

        assertThat(pki.certificate(CA, "c1")).contains(before);
        assertThat(pki.keyFile(CA, CA)).exists();
        assertThat(rotation.oldFolder()).doesNotExist();
    }
}
