package io.zitipekko.node.agent;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoopbackSocketTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final AtomicInteger served = new AtomicInteger();
    private Path file;
    private ProcessSocket socket;
    /** Process id, port, and the secrets of client and process. */
    private String[] content;

    @BeforeEach
    void listen(@TempDir Path folder) throws IOException {
        file = folder.resolve("port");
        socket = LoopbackSocket.listen(
                file,
                request -> {
                    ProcessRequests.read(request, ProcessSocket.MARK.length);
                    ProcessRequests.write(
                            request, "got " + ProcessRequests.read(request, 1).get());
                    served.incrementAndGet();
                },
                PATIENCE);
        content = Files.readString(file).split(" ", -1);
    }

    @AfterEach
    void close() {
        socket.close();
    }

    private String ask() throws IOException {
        return LoopbackSocket.text(file, PATIENCE, new byte[] {7});
    }

    @Test
    void onlyTheOwnerCanReadWhatARequestNeeds() throws IOException {
        assertThat(ask()).startsWith("got 7");
        assertThat(Files.getPosixFilePermissions(file)).isSubsetOf(ProcessSocket.OWNER_ONLY);
    }

    @Test
    void aClientWithoutTheSecretLearnsNothing() throws IOException {
        try (Socket client = new Socket("127.0.0.1", Integer.parseInt(content[1]))) {
            client.getOutputStream().write("0".repeat(32).getBytes(US_ASCII));
            client.shutdownOutput();

            assertThat(client.getInputStream()).isEmpty();
        }
    }

    @Test
    void anotherProgramAtThePortGetsNoRequest() throws IOException {
        content[3] = "0".repeat(32);
        Files.writeString(file, String.join(" ", content));

        assertThatThrownBy(this::ask).isInstanceOf(ConnectException.class);
        assertThat(served).hasValue(0);
    }

    @Test
    void theFileOfAKilledProcessLeadsNowhere() throws IOException {
        content[0] = "999999999";
        Files.writeString(file, String.join(" ", content));

        assertThatThrownBy(this::ask).isInstanceOf(ConnectException.class);
    }
}
