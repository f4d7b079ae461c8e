package io.zitipekko.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.zitipekko.sdk.session.RenewedCertificates.Renewed;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.identity.pem.PinnedFile;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class StoredIdentityTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    Path folder;

    private final String oldRoot = authority("old");
    private final String newRoot = authority("new");

    private static String authority(String name) {
        return Pem.write(CertificateAuthority.selfSignedRoot(
                        CertificateSubject.commonName(name), KeyPairs.p256(), "example.net", Duration.ofDays(9))
                .chain());
    }

    @Test
    void onlyCertificateAndAuthoritiesChangeInTheFileAndOnlyOnceTheyCount() throws IOException {
        Path file = folder.resolve("alice.json");
        String before = JSON.createObjectNode()
                .put("ztAPI", "https://ctrl.example.net:1280/edge/client/v1")
                .put("enableHa", true)
                .set(
                        "id",
                        JSON.createObjectNode()
                                .put("key", "pem:the key")
                                .put("cert", "pem:" + oldRoot)
                                .put("ca", "pem:" + oldRoot)
                                .put("other", 7))
                .toString();
        Files.writeString(file, before);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
        StoredIdentity stored = new StoredIdentity(file);
        stored.check(false);

        stored.keep(new Renewed(newRoot, Optional.empty(), newRoot));
        assertThat(Files.readString(file)).as("not confirmed yet").isEqualTo(before);
        assertThat(stored.waiting()).isPresent();
        stored.adopt();

        JsonNode after = JSON.readTree(Files.readString(file));
        assertThat(after.path("enableHa").asBoolean()).isTrue();
        assertThat(after.path("id").path("other").asInt()).isEqualTo(7);
        assertThat(after.path("id").path("key").asText()).isEqualTo("pem:the key");
        assertThat(after.path("id").path("cert").asText()).isEqualTo("pem:" + newRoot);
        assertThat(Pem.certificates(after.path("id").path("ca").asText().substring(4)))
                .as("the root before, and the one to come")
                .hasSize(2);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-r-----");
        assertThat(stored.waiting()).isEmpty();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void nothingIsRenewedWhileASandboxHidesOneOfTheFiles() throws IOException {
        Path key = Files.writeString(folder.resolve("job.key"), "the key");
        var identity = JSON.createObjectNode();
        identity.putObject("id").put("key", key.toString()).put("cert", "pem:" + oldRoot);
        StoredIdentity stored = new StoredIdentity(Files.writeString(folder.resolve("job.json"), identity.toString()));

        Closeable pin = PinnedFile.pin(key);
        try (pin) {
            assertThatThrownBy(() -> stored.check(true)).hasMessageContaining("'exec' hides it");
            assertThatThrownBy(() -> stored.keep(new Renewed(newRoot, Optional.empty(), "")))
                    .hasMessageContaining("'exec' hides it");
        }
        stored.check(true);
    }

    @Test
    void newControllersAreAddedAndNothingElseChanges() throws IOException {
        Path file = identityOf("https://ctrl1.example.net:1280");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r--r-----"));

        new StoredIdentity(file).useControllers(List.of(api("ctrl2"), api("ctrl1"), api("ctrl2"), api("ctrl3")));

        JsonNode after = JSON.readTree(Files.readString(file));
        assertThat(after.path("ztAPI").asText()).isEqualTo("https://ctrl1.example.net:1280");
        assertThat(ZitiIdentityFile.read(file).controllers())
                .containsExactly(URI.create("https://ctrl1.example.net:1280"), api("ctrl2"), api("ctrl3"));
        assertThat(after.path("enableHa").asBoolean()).isTrue();
        assertThat(after.path("id")).isEqualTo(JSON.readTree("{\"key\":\"pem:k\",\"cert\":\"pem:c\",\"other\":7}"));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("r--r-----");
        try (Stream<Path> files = Files.list(folder)) {
            assertThat(files).containsExactly(file);
        }
    }

    @Test
    void aRemovedControllerLeavesTheFileButTheAddressOfAProxyStays() throws IOException {
        Path file = identityOf("https://proxy.example.net/ziti");
        StoredIdentity stored = new StoredIdentity(file);
        stored.useControllers(List.of(api("ctrl1"), api("ctrl2")));

        stored.useControllers(List.of(api("ctrl2"), api("ctrl3")));

        assertThat(ZitiIdentityFile.read(file).controllers())
                .containsExactly(api("ctrl2"), api("ctrl3"), URI.create("https://proxy.example.net/ziti"));
    }

    @Test
    void controllersWaitWhileTheCertificateIsBeingReplaced() throws IOException {
        Path file = identityOf("https://ctrl1.example.net:1280");
        String before = Files.readString(file);
        new StoredIdentity(file).keep(new Renewed(newRoot, Optional.empty(), ""));
        StoredIdentity other = new StoredIdentity(file);

        other.useControllers(List.of(api("ctrl1"), api("ctrl2")));
        assertThat(Files.readString(file)).isEqualTo(before);

        other.adopt();
        other.useControllers(List.of(api("ctrl1"), api("ctrl2")));
        assertThat(ZitiIdentityFile.read(file).controllers()).hasSize(2);
        assertThat(ZitiIdentityFile.read(file).cert()).isEqualTo("pem:" + newRoot);
    }

    @Test
    void aFileThatCannotBeChangedIsNoFault() {
        new StoredIdentity(folder.resolve("gone.json")).useControllers(List.of(api("ctrl1"), api("ctrl2")));

        assertThat(folder).isEmptyDirectory();
    }

    private static URI api(String controller) {
        return URI.create("https://" + controller + ".example.net:1280/edge/client/v1");
    }

    private Path identityOf(String controller) throws IOException {
        return Files.writeString(
                folder.resolve("alice.json"),
                "{\"ztAPI\":\"" + controller
                        + "\",\"enableHa\":true,\"id\":{\"key\":\"pem:k\",\"cert\":\"pem:c\",\"other\":7}}");
    }

    @Test
    void aCertificateInAFileOfItsOwnIsReplacedThere() throws IOException {
        Path certificate = folder.resolve("alice.cert");
        Path file = folder.resolve("alice.json");
        Files.writeString(certificate, oldRoot);
        Files.writeString(
                file,
                "{\"ztAPI\":\"https://ctrl.example.net\",\"id\":{\"key\":\"file:k\",\"cert\":\"file:" + certificate
                        + "\"}}");
        String before = Files.readString(file);
        StoredIdentity stored = new StoredIdentity(file);

        stored.keep(new Renewed(newRoot, Optional.empty(), ""));
        stored.adopt();

        assertThat(Files.readString(certificate)).isEqualTo(newRoot);
        assertThat(Files.readString(file)).isEqualTo(before);
    }

    @Test
    void namesInAnyLetterCaseAndAByteOrderMarkAreUnderstood() throws IOException {
        Path file = folder.resolve("alice.json");
        Files.writeString(
                file,
                "\uFEFF"
                        + JSON.createObjectNode()
                                .put("ZTAPI", "https://ctrl.example.net")
                                .set(
                                        "ID",
                                        JSON.createObjectNode()
                                                .put("Key", "pem:the key")
                                                .put("Cert", "pem:" + oldRoot)
                                                .put("CA", "pem:" + oldRoot)));
        StoredIdentity stored = new StoredIdentity(file);
        stored.check(true);

        stored.keep(new Renewed(newRoot, Optional.of("next"), newRoot));
        stored.adopt();

        JsonNode id = JSON.readTree(Files.readString(file)).path("ID");
        assertThat(id.properties()).hasSize(3);
        assertThat(id.path("Cert").asText()).isEqualTo("pem:" + newRoot);
        assertThat(id.path("Key").asText()).isEqualTo("pem:next");
        assertThat(Pem.certificates(id.path("CA").asText().substring(4))).hasSize(2);
    }

    @Test
    void aReplacementThatWasInterruptedIsCompleteAtTheNextStart() throws IOException {
        Path certificate = folder.resolve("alice.cert");
        Path key = folder.resolve("alice.key");
        Path file = folder.resolve("alice.json");
        Files.writeString(certificate, oldRoot);
        Files.writeString(key, "old key");
        Files.writeString(
                file,
                "{\"ztAPI\":\"https://ctrl.example.net\",\"id\":{\"key\":\"" + key + "\",\"cert\":\"" + certificate
                        + "\"}}");
        new StoredIdentity(file).keep(new Renewed(newRoot, Optional.of("new key"), ""));

        // The process ends after it has replaced the first file.
        Files.move(
                folder.resolve("alice.cert.renewed"), certificate, java.nio.file.StandardCopyOption.REPLACE_EXISTING);

        StoredIdentity next = new StoredIdentity(file);
        ZitiIdentityFile waiting = next.waiting().orElseThrow();
        assertThat(Files.readString(Path.of(String.valueOf(waiting.cert())))).isEqualTo(newRoot);
        assertThat(Files.readString(Path.of(String.valueOf(waiting.key())))).isEqualTo("new key");
        next.adopt();
        assertThat(Files.readString(key)).isEqualTo("new key");
        assertThat(next.waiting()).isEmpty();
    }

    @Test
    void ofTwoProcessesThatRenewAtOnceTheConfirmedOneStoresItsCertificate() throws IOException {
        String other = authority("other");
        Path file = folder.resolve("alice.json");
        Files.writeString(
                file, "{\"ztAPI\":\"https://ctrl.example.net\",\"id\":{\"key\":\"pem:k\",\"cert\":\"pem:old\"}}");
        StoredIdentity refused = new StoredIdentity(file);
        StoredIdentity confirmed = new StoredIdentity(file);

        refused.keep(new Renewed(other, Optional.empty(), ""));
        confirmed.keep(new Renewed(newRoot, Optional.empty(), ""));
        refused.discard();
        confirmed.adopt();
        assertThat(ZitiIdentityFile.read(file).cert()).isEqualTo("pem:" + newRoot);

        confirmed.keep(new Renewed(oldRoot, Optional.empty(), ""));
        refused.keep(new Renewed(other, Optional.of("another key"), ""));
        confirmed.adopt();
        assertThat(ZitiIdentityFile.read(file).cert()).isEqualTo("pem:" + oldRoot);
        assertThat(ZitiIdentityFile.read(file).key()).isEqualTo("pem:k");
        assertThat(confirmed.waiting()).isEmpty();
    }

    @Test
    void anApplicationThatStoresItsOwnIdentityGetsNewRootsToo() {
        List<ZitiIdentityFile> renewed = new ArrayList<>();
        HandedIdentity handed = new HandedIdentity(
                new ZitiIdentityFile(
                        List.of(URI.create("https://ctrl.example.net")),
                        List.of(),
                        "pem:" + oldRoot,
                        "pem:key",
                        "pem:" + oldRoot),
                renewed::add);

        handed.keep(new Renewed(newRoot, Optional.empty(), newRoot));
        handed.adopt();

        assertThat(renewed).singleElement().satisfies(identity -> {
            assertThat(identity.key()).isEqualTo("pem:key");
            assertThat(identity.trust().certificates()).hasSize(2);
        });
    }
}
