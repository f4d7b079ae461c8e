package io.zitipekko.transport.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.transport.address.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.nio.charset.MalformedInputException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import javax.net.ssl.SSLHandshakeException;
import org.assertj.core.api.ThrowableAssert;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExplanationTest {
    private static String explained(ThrowingCallable call) {
        return Explanation.of(ThrowableAssert.catchThrowable(call));
    }

    @Test
    void explainsAMissingFile() {
        assertThat(explained(() -> Files.readString(Path.of("/nowhere/x"))))
                .isEqualTo("no such file or folder: /nowhere/x");
        assertThat(Explanation.of(new CompletionException(new AccessDeniedException("/secret"))))
                .isEqualTo("permission denied for /secret: change its owner or permissions");
        assertThat(Explanation.of(new MalformedInputException(1))).contains("not UTF-8");
    }

    @Test
    void explainsAFileInThePlaceOfAFolder(@TempDir Path folder) throws IOException {
        Path file = Files.createFile(folder.resolve("history"));

        assertThat(explained(() -> Files.createDirectories(file))).isEqualTo(file + " is not a folder: move it away");
        assertThat(explained(() -> Files.createFile(file))).isEqualTo(file + " already exists");
    }

    @Test
    void distinguishesAnUnknownHostFromAClosedPort() throws IOException {
        int port = FreePorts.neighbors(1);
        HttpClient http = HttpClient.newHttpClient();
        HttpRequest nothingThere =
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port)).build();
        HttpRequest noSuchHost = HttpRequest.newBuilder(URI.create("http://no-such-host.invalid:1"))
                .build();

        assertThat(explained(() -> http.send(nothingThere, HttpResponse.BodyHandlers.ofString())))
                .contains("nothing is listening there");
        assertThat(explained(() -> new Socket("127.0.0.1", port).close())).contains("nothing is listening there");
        assertThat(explained(() -> http.send(noSuchHost, HttpResponse.BodyHandlers.ofString())))
                .contains("unknown host");
    }

    @Test
    void distinguishesATakenPortFromAForbiddenOne() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(explained(
                            () -> new ServerSocket(taken.getLocalPort(), 1, InetAddress.getLoopbackAddress()).close()))
                    .contains("the port is already in use");
        }
        assertThat(Explanation.of(new BindException("Permission denied"))).contains("below 1024");
    }

    @Test
    void namesAMissingIpv6() throws IOException {
        try (SocketChannel withoutIpv6 = SocketChannel.open(StandardProtocolFamily.INET)) {
            assertThat(explained(() -> withoutIpv6.connect(new InetSocketAddress("::1", 1))))
                    .startsWith("this machine has no IPv6");
        }
    }

    @Test
    void explainsWhatIsWrongWithACertificate() {
        assertThat(Explanation.of(handshake("No subject alternative DNS name matching localhost found.")))
                .contains("for other names")
                .contains("localhost");
        assertThat(Explanation.of(new SSLHandshakeException("Unsupported or unrecognized SSL message")))
                .contains("does not speak TLS");
    }

    private static SSLHandshakeException handshake(String cause) {
        SSLHandshakeException failure = new SSLHandshakeException(cause);
        failure.initCause(new CertificateException(cause));
        return failure;
    }

    @Test
    void keepsOurOwnMessagesAndOmitsWrappers() {
        IOException cause = new ConnectException("Connection refused");

        assertThat(Explanation.of(new UncheckedIOException("cannot write a.json: disk full", cause)))
                .isEqualTo("cannot write a.json: disk full");
        assertThat(Explanation.of(new ExecutionException(new CompletionException(cause))))
                .contains("nothing is listening there");
        assertThat(Explanation.of(new IOException("request failed", new ClosedChannelException())))
                .isEqualTo("the peer closed the connection");
    }

    @Test
    void namesNoClasses() {
        assertThat(Explanation.of(new NullPointerException("Cannot invoke \"a.B.c()\"")))
                .doesNotContain("invoke")
                .contains("ZITI_PEKKO_DEBUG=1");
        assertThat(Explanation.of(new CompletionException(new IllegalStateException())))
                .doesNotContain("java");
    }

    @Test
    void aRefusedProtocolPointsToThePortAndToAProxy() {
        assertThat(Explanation.of(new SSLHandshakeException(
                        "(no_application_protocol) Received fatal alert: no_application_protocol")))
                .contains("check the port", "reverse proxy");
    }
}
