package io.zitipekko.transport.tls.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.stream.javadsl.Tcp;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LastBytesTest {
    private static final ByteString PIECE = ByteString.fromArray(new byte[64 << 10]);

    private final ActorSystem system = ActorSystem.create("last-bytes");
    private final LastBytes lastBytes = new LastBytes(system, Duration.ofSeconds(1));
    private final CompletableFuture<Socket> over = new CompletableFuture<>();

    @AfterEach
    void stop() {
        TestKit.shutdownActorSystem(system);
    }

    /** A server that sends for this time, then ends its stream. */
    private Socket connect(Duration sends) throws Exception {
        Tcp.ServerBinding binding = Tcp.get(system)
                .bind("127.0.0.1", 0, 10, List.of(lastBytes), true, Optional.empty())
                .to(Sink.foreach(connection -> {
                    Socket socket = lastBytes.socketOf(connection.remoteAddress(), connection.localAddress());
                    if (socket == null) {
                        over.completeExceptionally(new AssertionError("Pekko gave the option no socket"));
                    }
                    Flow.fromSinkAndSourceMat(
                                    Sink.<ByteString>cancelled(),
                                    Source.repeat(PIECE).takeWithin(sends).watchTermination(Keep.right()),
                                    Keep.right())
                            .joinMat(connection.flow(), Keep.left())
                            .run(system)
                            .thenRun(() -> lastBytes.whenSent(socket, () -> over.complete(socket)));
                }))
                .run(system)
                .toCompletableFuture()
                .get(60, TimeUnit.SECONDS);
        return new Socket(
                binding.localAddress().getAddress(), binding.localAddress().getPort());
    }

    @Test
    void resetsASocketWhosePeerHasEndedItsSideAndReadsNothing() throws Exception {
        try (Socket client = connect(Duration.ofMillis(500))) {
            client.shutdownOutput();

            Socket server = over.get(60, TimeUnit.SECONDS);
            await().until(server::isClosed);

            assertThatThrownBy(() -> client.getInputStream().readAllBytes()).isInstanceOf(IOException.class);
        }
    }

    @Test
    void leavesASocketWhosePeerTakesEverything() throws Exception {
        try (Socket client = connect(Duration.ofMillis(100))) {
            client.shutdownOutput();

            assertThat(client.getInputStream().readAllBytes().length).isPositive();

            assertThat(over.get(60, TimeUnit.SECONDS).isClosed()).isTrue();
        }
    }
}
