package io.zitipekko.command.edge.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.zitipekko.command.CommandLines;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/** Changes of an authority at a controller that removes a claim which the request does not mention, as OpenZiti's does. */
@ResourceLock(Resources.SYSTEM_PROPERTIES)
final class UpdateCaTest {
    private static final String CLAIM = "{\"location\":\"COMMON_NAME\",\"matcher\":\"ALL\"}";

    @TempDir
    Path folder;

    private final List<String> changes = new CopyOnWriteArrayList<>();
    private HttpsServer controller;

    @BeforeEach
    void logIn() throws Exception {
        CertificateAuthority authority = CertificateAuthority.selfSignedRoot(
                CertificateSubject.commonName("root"), KeyPairs.p256(), "test.domain", Duration.ofDays(1));
        KeyPair keys = KeyPairs.p256();
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        Certificate leaf = authority.issueServer(
                CertificateSubject.of(
                        "ctrl", keys.getPublic(), AlternativeNames.hosts(List.of("localhost"), List.of())),
                Duration.ofDays(1));
        store.setKeyEntry("ctrl", keys.getPrivate(), new char[0], new Certificate[] {leaf});
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(store, new char[0]);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        controller = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        controller.setHttpsConfigurator(new HttpsConfigurator(context));
        controller.createContext("/", this::answer);
        controller.start();
        Files.writeString(
                folder.resolve("ziti-pekko.json"),
                new ObjectMapper()
                        .writeValueAsString(Map.of(
                                "url",
                                "https://localhost:" + controller.getAddress().getPort(),
                                "token",
                                "t",
                                "caPem",
                                Pem.write(authority.certificate()))));
        System.setProperty(SavedLogin.FOLDER, folder.toString());
    }

    @AfterEach
    void stop() {
        System.clearProperty(SavedLogin.FOLDER);
        controller.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        String ca = "{\"id\":\"c1\",\"name\":\"third\",\"externalIdClaim\":" + CLAIM + "}";
        String path = exchange.getRequestURI().getPath();
        if (exchange.getRequestMethod().equals("PATCH")) {
            changes.add(body);
        }
        byte[] answer = ("{\"meta\":{},\"data\":" + (path.endsWith("/cas") ? "[" + ca + "]" : ca) + "}")
                .getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().add("Content-Type", "application/json");
        exchange.sendResponseHeaders(200, answer.length);
        exchange.getResponseBody().write(answer);
        exchange.close();
    }

    @Test
    void aNewNameOrTagLeavesTheClaimAsItIs() {
        assertThat(CommandLines.run("edge", "update", "ca", "third", "-n", "fourth"))
                .isZero();
        assertThat(CommandLines.run("edge", "update", "ca", "third", "--tags", "a=b"))
                .isZero();

        assertThat(changes)
                .containsExactly(
                        "{\"name\":\"fourth\",\"externalIdClaim\":{}}",
                        "{\"tags\":{\"a\":\"b\"},\"externalIdClaim\":{}}");
    }

    @Test
    void theClaimIsRemovedOnRequestOnly() {
        assertThat(CommandLines.run("edge", "update", "ca", "third", "--clear-external-id-claim"))
                .isZero();
        assertThat(CommandLines.run("edge", "update", "ca", "third")).isEqualTo(1);

        assertThat(changes).containsExactly("{\"externalIdClaim\":null,\"name\":\"third\"}");
    }
}
