package io.zitipekko.transport.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.zitipekko.transport.UncaughtExceptions;
import io.zitipekko.transport.eventloop.EventLoopConfigurator;
import io.zitipekko.transport.memory.SharedMemory;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.ActorAttributes;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.SinkQueueWithCancel;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The peer is the JDK's blocking socket. */
class SocketStageTest {
    private static final ActorSystem SYSTEM = ActorSystem.create("socket-stage");
    private static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    /** More than the kernel's buffers hold. */
    private static final ByteString HUGE = ByteString.fromArrayUnsafe(random(16 << 20));

    private Socket client;
    private AcceptedSocket accepted;

    @BeforeEach
    void connect() throws Exception {
        connect(SYSTEM);
    }

    private void connect(ActorSystem system) throws Exception {
        TcpListener listener = TcpListener.open(system, ANY_PORT, 1);
        client = new Socket(listener.address().getAddress(), listener.address().getPort());
        client.setSoTimeout((int) PATIENCE.toMillis());
        accepted = get(listener.connections().runWith(Sink.head(), system));
    }

    @AfterEach
    void close() throws IOException {
        client.close();
    }

    @AfterAll
    static void stop() {
        TestKit.shutdownActorSystem(SYSTEM);
    }

    private static byte[] random(int size) {
        byte[] bytes = new byte[size];
        new Random(1).nextBytes(bytes);
        return bytes;
    }

    private static <T> T get(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    /** Completes when the socket is closed. */
    private CompletionStage<Done> send(Source<ByteString, ?> bytes, Duration lastBytesTimeout) {
        return bytes.viaMat(accepted.flow(lastBytesTimeout), (_, socket) -> socket.closed())
                .to(Sink.cancelled())
                .run(SYSTEM);
    }

    @Test
    void echoesEverythingInOrderAndEndsAfterThePeer() throws Exception {
        accepted.flow().join(Flow.create()).run(SYSTEM);
        CompletableFuture<Void> written = CompletableFuture.runAsync(() -> {
            try {
                client.getOutputStream().write(HUGE.toArrayUnsafe());
                client.shutdownOutput();
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        });

        assertThat(client.getInputStream().readAllBytes()).isEqualTo(HUGE.toArrayUnsafe());
        get(written);
    }

    private Flow<ByteString, ByteString, SocketStage.Lifecycle> within(SharedMemory memory) {
        return Flow.fromGraph(new SocketStage(accepted::take, Optional.empty(), memory));
    }

    @Test
    void whatTheKernelRefusesCountsInTheMemoryUntilItIsWritten() throws Exception {
        SharedMemory memory = SharedMemory.of(1 << 30);
        Source.single(HUGE).via(within(memory)).runWith(Sink.ignore(), SYSTEM);

        await().atMost(PATIENCE).until(() -> memory.taken() > 0);
        assertThat(client.getInputStream().readAllBytes()).isEqualTo(HUGE.toArrayUnsafe());
        assertThat(memory.taken()).isZero();
    }

    @Test
    void withLittleMemoryItReadsShortElementsAndLosesNothing() throws Exception {
        ByteString sent = HUGE.take(1 << 20);
        AtomicLong longest = new AtomicLong();
        within(SharedMemory.of(SharedMemory.MIN_SHARE * 64))
                .join(Flow.of(ByteString.class).map(read -> {
                    longest.accumulateAndGet(read.size(), Math::max);
                    return read;
                }))
                .run(SYSTEM);
        CompletableFuture<Void> written = CompletableFuture.runAsync(() -> {
            try {
                client.getOutputStream().write(sent.toArray());
                client.shutdownOutput();
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        });

        assertThat(client.getInputStream().readAllBytes()).isEqualTo(sent.toArray());
        get(written);
        assertThat(longest.get()).isLessThanOrEqualTo(32 << 10);
    }

    @Test
    void aPeerThatStopsReadingWhileTheMemoryIsExhaustedIsReset() {
        SharedMemory memory = SharedMemory.of(1 << 20);

        CompletionStage<Done> ended = Source.single(HUGE).via(within(memory)).runWith(Sink.ignore(), SYSTEM);

        assertThatThrownBy(() -> get(ended)).hasMessageContaining("buffers of this process are full");
        await().atMost(PATIENCE).until(() -> memory.taken() == 0);
    }

    @Test
    void stillReadsAfterItHasEndedItsOwnDirection() throws Exception {
        CompletionStage<ByteString> received = Source.single(ByteString.fromString("question"))
                .via(accepted.flow())
                .runFold(ByteString.emptyByteString(), ByteString::concat, SYSTEM);

        assertThat(client.getInputStream().readAllBytes()).asString().isEqualTo("question");
        client.getOutputStream().write('!');
        client.close();

        assertThat(get(received).utf8String()).isEqualTo("!");
    }

    @Test
    void runsOnTheThreadOfItsSelector() {
        accepted.flow()
                .join(Flow.of(ByteString.class)
                        .map(_ -> ByteString.fromInts(
                                Thread.currentThread().getName().contains("selector") ? 1 : 0)))
                .withAttributes(ActorAttributes.dispatcher(EventLoopConfigurator.DISPATCHER))
                .run(SYSTEM);

        // A busy loop hands work to other threads, so not every answer comes from the selector.
        await().atMost(PATIENCE).until(() -> {
            client.getOutputStream().write(0);
            return client.getInputStream().read() == 1;
        });
    }

    @Test
    void takesNoMoreThanThePeerReads() throws Exception {
        AtomicLong taken = new AtomicLong();
        send(
                Source.repeat(HUGE.take(64 << 10)).map(piece -> {
                    taken.addAndGet(piece.size());
                    return piece;
                }),
                PATIENCE);

        client.getInputStream().skipNBytes(64 << 20);

        assertThat(taken.get()).isLessThan((64 + 48) << 20);
    }

    @Test
    void aFailureOfTheStreamResetsTheConnection() {
        send(Source.failed(new IllegalStateException("on purpose")), PATIENCE);

        assertThatThrownBy(() -> client.getInputStream().read()).isInstanceOf(SocketException.class);
    }

    @Test
    void deliversWhatArrivedBeforeAResetEvenIfAWriteMeetsTheResetFirst() throws Exception {
        client.getOutputStream().write('x');
        client.setSoLinger(true, 0);
        client.close();

        Pair<CompletionStage<Done>, SinkQueueWithCancel<ByteString>> run = Source.repeat(HUGE)
                .watchTermination(Keep.right())
                .via(accepted.flow())
                // The queue would read ahead, and drop its buffer at a failure.
                .recover(IOException.class, () -> ByteString.fromString("failed"))
                .toMat(Sink.queue(), Keep.both())
                .run(SYSTEM);

        assertThat(run.first()).failsWithin(PATIENCE);
        assertThat(get(run.second().pull())).contains(ByteString.fromString("x"));
        assertThat(get(run.second().pull())).contains(ByteString.fromString("failed"));
    }

    @Test
    void endsAfterAFailedWriteEvenIfNobodyReads() throws Exception {
        client.setSoLinger(true, 0);
        client.close();

        CompletionStage<Done> closed = Source.repeat(HUGE)
                .viaMat(accepted.flow(Duration.ofMillis(50)), (_, socket) -> socket.closed())
                .to(Sink.never())
                .run(SYSTEM);

        assertThat(closed).succeedsWithin(PATIENCE);
    }

    @Test
    void aStageThatInterruptsItsThreadDoesNotEndTheSelector() throws Exception {
        UncaughtExceptions.expect("socket-stage-", InterruptedException.class);
        accepted.flow()
                .join(Flow.of(ByteString.class).map(data -> {
                    Thread.currentThread().interrupt();
                    return data;
                }))
                .withAttributes(ActorAttributes.dispatcher(EventLoopConfigurator.DISPATCHER))
                .run(SYSTEM);

        for (int i = 0; i < 5; i++) {
            client.getOutputStream().write(i);
            assertThat(client.getInputStream().read()).isEqualTo(i);
        }
    }

    @Test
    void resetsAPeerThatDoesNotTakeTheLastBytes() throws Exception {
        client.shutdownOutput();

        get(send(Source.single(HUGE), Duration.ofMillis(50)));

        assertThatThrownBy(() -> client.getInputStream().readAllBytes()).isInstanceOf(SocketException.class);
    }

    @Test
    void waitsForAPeerThatTakesTheLastBytes() throws Exception {
        CompletionStage<Done> closed = send(Source.single(HUGE), PATIENCE);

        assertThat(client.getInputStream().readAllBytes()).hasSize(HUGE.size());
        get(closed);
    }

    @Test
    void aRefusedConnectionEnds() throws Exception {
        accepted.close();

        assertThat(client.getInputStream().read()).isEqualTo(-1);
    }

    @Test
    void theEndOfTheActorSystemClosesASocketWithoutAStream() throws Exception {
        ActorSystem other = ActorSystem.create("socket-stage-ends");
        client.close();
        connect(other);

        TestKit.shutdownActorSystem(other);

        assertThat(client.getInputStream().read()).isEqualTo(-1);
    }

    @Test
    void aListenerHoldsItsAddressUntilItIsClosed() throws Exception {
        // Another address than other tests use, so that none of them takes the port meanwhile.
        TcpListener listener = TcpListener.open(SYSTEM, new InetSocketAddress("127.0.0.11", 0), 1);
        CompletionStage<Done> ended = listener.connections().run(SYSTEM);
        assertThatThrownBy(() -> TcpListener.open(SYSTEM, listener.address(), 1))
                .isInstanceOf(BindException.class);

        get(listener.close());

        get(TcpListener.open(SYSTEM, listener.address(), 1).close());
        get(ended);
    }
}
