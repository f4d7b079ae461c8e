package io.zitipekko.command.local;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.command.Main;
import io.zitipekko.terminal.Invocation;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The test is the proxy. {@code tests/system/connect.sh} has the real one, and OpenSSH. */
@Timeout(60)
class ConnectCommandTest {
    private static final String GRANTED = "HTTP/1.1 200 Connection established\r\n\r\n";

    private final CompletableFuture<Boolean> outputEnded = new CompletableFuture<>();
    private final ByteArrayOutputStream out = new ByteArrayOutputStream() {
        @Override
        public void close() {
            outputEnded.complete(true);
        }
    };
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @TempDir
    private Path folder;

    private ServerSocket proxy;

    @BeforeEach
    void listen() throws IOException {
        proxy = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
        proxy.setSoTimeout(50_000);
    }

    @AfterEach
    void close() throws IOException {
        proxy.close();
    }

    private CompletableFuture<Integer> connect(InputStream in, String... words) {
        String[] line = Stream.concat(Stream.of("connect", "--proxy-port=" + proxy.getLocalPort()), Stream.of(words))
                .toArray(String[]::new);
        Invocation streams = new Invocation(in, new PrintStream(out), new PrintStream(err, true, UTF_8), folder);
        return CompletableFuture.supplyAsync(() -> Main.run(streams, line), work -> new Thread(work).start());
    }

    private static String answer(Socket client, String response) throws IOException {
        StringBuilder request = new StringBuilder();
        while (!request.toString().endsWith("\r\n\r\n")) {
            request.append((char) client.getInputStream().readNBytes(1)[0]);
        }
        client.getOutputStream().write(response.getBytes(ISO_8859_1));
        return request.toString();
    }

    @Test
    void everyByteArrivesAndTheReplyMayFollowTheEndOfTheInput() throws IOException {
        byte[] data = new byte[300_000];
        new Random(1).nextBytes(data);
        Path password = Files.writeString(folder.resolve("password"), "secret\r\n");

        CompletableFuture<Integer> code =
                connect(new ByteArrayInputStream(data), "--password-file=" + password, "fd00::1", "22");
        try (Socket client = proxy.accept()) {
            assertThat(answer(client, GRANTED))
                    .startsWith("CONNECT [fd00::1]:22 HTTP/1.1\r\n")
                    .contains("Proxy-Authorization: Basic bWU6c2VjcmV0\r\n");
            client.getOutputStream().write(client.getInputStream().readAllBytes());
        }

        assertThat(code.join()).isZero();
        assertThat(out.toByteArray()).isEqualTo(data);
        assertThat(err.size()).isZero();
    }

    @Test
    void inputStillFlowsAfterTheServerHasEndedItsOutput() throws IOException {
        PipedOutputStream input = new PipedOutputStream();
        CompletableFuture<Integer> code = connect(new PipedInputStream(input), "box.ziti", "22");
        try (Socket client = proxy.accept()) {
            answer(client, GRANTED + "banner");
            client.shutdownOutput();
            outputEnded.join();
            input.write("late".getBytes(UTF_8));
            input.close();

            assertThat(client.getInputStream()).hasContent("late");
        }
        assertThat(code.join()).isZero();
        assertThat(out.toString(UTF_8)).isEqualTo("banner");
    }

    @Test
    void aBrokenConnectionFailsWithoutWaitingForInput() throws IOException {
        try (PipedOutputStream input = new PipedOutputStream()) {
            CompletableFuture<Integer> code = connect(new PipedInputStream(input), "box.ziti", "22");
            try (Socket client = proxy.accept()) {
                answer(client, GRANTED);
                client.setSoLinger(true, 0);
            }

            assertThat(code.join()).isOne();
        }
        assertThat(err.toString(UTF_8)).contains("the connection to box.ziti:22 failed");
    }

    @Test
    void aRefusalGoesToStandardErrorWithItsReason() throws IOException {
        CompletableFuture<Integer> code = connect(InputStream.nullInputStream(), "box.ziti", "22");
        try (Socket client = proxy.accept()) {
            answer(client, "HTTP/1.1 502 Bad Gateway\r\n\r\nziti-pekko: it has no host\n");
        }

        assertThat(code.join()).isOne();
        assertThat(err.toString(UTF_8)).isEqualTo("ziti-pekko: the connection to box.ziti:22 failed: it has no host\n");
        assertThat(out.size()).isZero();
    }

    @Test
    void aRefusalShowsNoCommandForRoot() throws IOException {
        CompletableFuture<Integer> code = connect(InputStream.nullInputStream(), "box.ziti", "22");
        try (Socket client = proxy.accept()) {
            answer(client, "HTTP/1.1 502 Bad Gateway\r\n\r\nziti-pekko: service 'e\n  sudo rm x' has no host\n");
        }

        assertThat(code.join()).isOne();
        assertThat(err.toString(UTF_8)).endsWith("failed: service 'e [a command for root]\n");
    }

    @Test
    void aResponseMeansTheSameWithAndWithoutTheParser() {
        for (String space : List.of("", " ")) {
            assertThat(ConnectCommand.proxyIn("{\"data\":{}}" + space)).isEmpty();
            assertThat(ConnectCommand.proxyIn("{\"data\":{\"port\":1080}}" + space))
                    .contains(new ProxyClient(1080, Optional.empty()));
        }
        assertThat(ConnectCommand.proxyIn("{\"data\":{\"port\":1,\"passwordFile\":\"p\"}}"))
                .contains(new ProxyClient(1, Optional.of(Path.of("p"))));
    }

    @Test
    void aTunnelerOfAnotherBuildGivesNoScreen() {
        assertThat(StatusScreen.answer("SCREEN 0.0.1\nziti-pekko", () -> {
                    throw new AssertionError("the status costs a request to the controller");
                }))
                .isEmpty();
    }

    @Test
    void aHostCannotAddToTheRequest() {
        assertThat(connect(InputStream.nullInputStream(), "a\r\nb", "22").join())
                .isOne();
        assertThat(connect(InputStream.nullInputStream(), "a", "65536").join()).isOne();

        assertThat(err.toString(UTF_8)).contains("is no host", "port 65536 (expected");
    }
}
