package io.zitipekko.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.sdk.socket.ZitiSocketFactory;
import io.zitipekko.sdk.socket.ZitiSockets;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.pem.Pem;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZitiIdentityFileTest {
    @ParameterizedTest
    @CsvSource({
        "https://c:1280//edge/client/v1, https://c:1280/edge/client/v1",
        "https://c:1280//, https://c:1280/edge/client/v1",
        "https://c:1280/my%20site/edge/client/v1//, https://c:1280/my%20site/edge/client/v1"
    })
    void theClientApiIsAtTheHostOfTheFile(URI written, URI meant) {
        assertThat(ZitiIdentityFile.clientApi(written)).isEqualTo(meant);
    }

    @Test
    void readsTheFilesOfAllSdks() {
        String go = """
                {"ztAPI":"https://c:1280/edge/client/v1","ztAPIs":null,"configTypes":null,"enableHa":false,
                 "id":{"cert":"pem:C","key":"pem:K","ca":"pem:A"},"somethingNew":{"a":1}}""";
        String java = """
                {"ztAPI":"https://c:1280/edge/client/v1","ztAPIs":["https://d:1280/edge/client/v1"],
                 "id":{"key":"-----BEGIN K","cert":"-----BEGIN C","ca":"-----BEGIN A"}}""";
        String c = """
                {"ztAPI":"https://c:1280","id":{"cert":"file:///c","key":"file:///k"},"configTypes":["all"]}""";

        assertThat(ZitiIdentityFile.parse(go).controllers())
                .containsExactly(URI.create("https://c:1280/edge/client/v1"));
        assertThat(ZitiIdentityFile.parse(java).controllers())
                .containsExactly(
                        URI.create("https://d:1280/edge/client/v1"), URI.create("https://c:1280/edge/client/v1"));
        assertThat(ZitiIdentityFile.parse(c).configTypes()).containsExactly("all");
        assertThat(ZitiIdentityFile.clientApi(
                        ZitiIdentityFile.parse(c).controllers().get(0)))
                .hasToString("https://c:1280/edge/client/v1");
    }

    @Test
    void readsBackWrittenFiles() {
        ZitiIdentityFile file = ZitiIdentityFile.parse(
                "{\"ztAPIs\":[\"https://c:1/edge/client/v1\"],\"id\":{\"cert\":\"pem:C\",\"key\":\"pem:K\",\"ca\":\"pem:A\"}}");

        assertThat(ZitiIdentityFile.parse(file.toJson())).isEqualTo(file);
    }

    /** The errors are in the language of this run. CI runs the tests in Turkish. */
    @Test
    @DisabledOnOs(OS.WINDOWS)
    void anApplicationGetsTheErrorsOfFilesInEnglish(@TempDir Path folder) throws Exception {
        Path belowAFile = Files.createFile(folder.resolve("file")).resolve("alice.json");

        assertThatThrownBy(() -> ZitiIdentityFile.read(folder)).hasMessageContaining("Is a directory");
        assertThatThrownBy(() -> ZitiIdentityFile.read(belowAFile, new char[0]))
                .isInstanceOf(FileSystemException.class)
                .hasMessage(belowAFile + ": Not a directory");
        assertThatThrownBy(() -> ZitiIdentityFile.read(folder.resolve("missing")))
                .isInstanceOf(NoSuchFileException.class);
    }

    @Test
    void readsTheKeyStoresOfOpenZitisSdkForJava(@TempDir Path folder) throws Exception {
        TestKeys keys = new TestKeys();
        X509Certificate root = keys.authority.chain().get(0);
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry(
                "ziti://ctrl.example.net:1280/CN=alice smith",
                keys.clientKeys.getPrivate(),
                "secret".toCharArray(),
                new Certificate[] {keys.clientLeaf});
        store.setCertificateEntry("ziti://ctrl.example.net:1280/CN=alice smith-ca-1", root);
        Path file = folder.resolve("alice.p12");
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, "secret".toCharArray());
        }

        ZitiIdentityFile identity = ZitiIdentityFile.read(file, "secret".toCharArray());

        assertThat(identity.controllers()).containsExactly(URI.create("https://ctrl.example.net:1280"));
        assertThat(identity.ca()).isEqualTo("pem:" + Pem.write(root));
        Identity loaded = Identity.load(identity.identityConfig().orElseThrow());
        assertThat(loaded.clientChain()).containsExactly(keys.clientLeaf);
        assertThatThrownBy(() -> ZitiIdentityFile.read(file))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("alice.p12 is a key store");
        assertThatThrownBy(() -> ZitiIdentityFile.read(file, "wrong".toCharArray()))
                .isInstanceOf(IOException.class);
    }

    @Test
    void neverPrintsTheKey() {
        ZitiIdentityFile file = ZitiIdentityFile.parse(
                "{\"ztAPI\":\"https://c:1\",\"id\":{\"cert\":\"pem:C\",\"key\":\"pem:TOPSECRET\"}}");

        assertThat(file.toString()).doesNotContain("TOPSECRET");
        assertThatThrownBy(() -> ZitiIdentityFile.parse("{\"id\":{\"key\":\"TOPSECRET\""))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageNotContaining("TOPSECRET")
                .hasNoCause();
    }

    @Test
    void refusesAFileThatIsNestedTooDeep() {
        assertThatThrownBy(() -> ZitiIdentityFile.parse("[".repeat(100_000)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("unreadable JSON");
    }

    @Test
    void aFileWithoutControllerOrWithHalfAKeyPairIsRefused() {
        assertThatThrownBy(() -> ZitiIdentityFile.parse("{}")).hasMessageContaining("ztAPI");
        assertThatThrownBy(() -> ZitiIdentityFile.parse("{\"ztAPI\":\"https://c\",\"id\":{\"cert\":\"x\"}}"))
                .hasMessageContaining("both or none");
        assertThatThrownBy(() -> ZitiIdentityFile.parse("{\"ztAPI\":\"http://c\"}"))
                .hasMessageContaining("https://");
    }

    @Test
    void aSecretInPlaceOfAPathStaysOutOfTheError() {
        for (String secret : List.of("eyJhbGciOiJFUzI1NiJ9.e30.c2VjcmV0", "{\"key\":\"BEGIN PRIVATE KEY c2VjcmV0\"}")) {
            Path file = Path.of(secret);
            for (ThrowingCallable call : List.<ThrowingCallable>of(
                    () -> ZitiIdentityFile.read(file),
                    () -> ZitiIdentityFile.read(file, new char[0]),
                    () -> ZitiSockets.connect(file),
                    () -> new ZitiSocketFactory(secret))) {
                assertThatThrownBy(call)
                        .hasMessageContaining("pass its path")
                        .hasMessageNotContaining("c2VjcmV0")
                        .hasNoCause();
            }
        }
    }

    @Test
    void aTokenInPlaceOfAnIdentityIsToldWhatToDo() {
        assertThatThrownBy(() -> ZitiIdentityFile.parse("eyJhbGciOiJFUzI1NiJ9.e30.c2ln\n"))
                .hasMessageContaining("enroll it");
    }
}
