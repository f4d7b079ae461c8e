package io.zitipekko.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.sdk.enroll.Enrollment;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.Csr;
import io.zitipekko.transport.pki.KeyPairs;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The other tests have {@code bcpkix} for their CAs. An application has not, and may also exclude Conscrypt. */
final class WithoutNodeLibrariesTest {
    private static URLClassLoader libraries;

    /** Runs in {@link #libraries}. */
    public static final class Application {
        private Application() {}

        public static String enroll(String token) {
            return Identity.load(
                            Enrollment.withOneTimeToken(token).identityConfig().orElseThrow())
                    .token();
        }

        /** As a renewal that keeps its key. */
        public static String request(String key) {
            return Csr.create(
                            CertificateSubject.commonName("laptop"),
                            AlternativeNames.NONE,
                            KeyPairs.of(Pem.privateKey(key)))
                    .pem();
        }
    }

    @BeforeAll
    static void leaveOutLibraries() throws IOException {
        List<URL> kept = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            if (!new File(entry).getName().matches("(bcpkix|bcutil|protobuf-java|conscrypt|logback)-.*")) {
                kept.add(Path.of(entry).toUri().toURL());
            }
        }
        libraries = new URLClassLoader(kept.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        assertThatThrownBy(() -> libraries.loadClass("org.bouncycastle.pkcs.PKCS10CertificationRequest"))
                .isInstanceOf(ClassNotFoundException.class);
    }

    @AfterAll
    static void close() throws IOException {
        libraries.close();
    }

    @Test
    void anApplicationEnrolls() throws Exception {
        TestKeys keys = new TestKeys();
        try (FakeController controller = new FakeController(keys)) {
            String token = controller.enrollmentToken(
                    "ott", keys.serverKeys.getPrivate(), Instant.now().plusSeconds(600));

            assertThat(call("enroll", token)).isEqualTo("client-id");
        }
    }

    @Test
    void anApplicationRequestsACertificateWithAKeyInEachFormat() throws Exception {
        for (String file : List.of("ec256-p8.pem", "ec256-sec1.pem", "ec384-sec1.pem", "rsa-p1.pem", "rsa-p8.pem")) {
            try (InputStream key = Pem.class.getResourceAsStream("/pem/" + file)) {
                String request = call("request", new String(key.readAllBytes(), StandardCharsets.US_ASCII));

                assertThat(Csr.parse(request).commonName()).as(file).isEqualTo("laptop");
            }
        }
    }

    private static String call(String method, String argument) throws ReflectiveOperationException {
        return (String) libraries
                .loadClass(Application.class.getName())
                .getMethod(method, String.class)
                .invoke(null, argument);
    }
}
