package io.zitipekko.transport.dial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.zitipekko.transport.Ipv6;
import io.zitipekko.transport.address.FreePorts;
import io.zitipekko.transport.dial.UdpSocket.Bound;
import io.zitipekko.transport.eventloop.EventLoopConfigurator;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.ActorAttributes;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.OverflowStrategy;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.SinkQueueWithCancel;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.stream.javadsl.SourceQueueWithComplete;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class UdpSocketTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final Duration PATIENCE = Duration.ofSeconds(25);

    private final ActorSystem system = ActorSystem.create("udp-test-" + UUID.randomUUID());

    @AfterEach
    void stop() {
        system.terminate();
    }

    /** Sends each datagram back. A question of one byte gets an answer that is too long for UDP. */
    private InetSocketAddress echo() throws Exception {
        return Flow.of(Datagram.class)
                .map(question -> question.data().size() == 1
                        ? new Datagram(question.peer(), ByteString.fromArray(new byte[70_000]))
                        : question)
                .joinMat(UdpSocket.bind(system, new InetSocketAddress(LOOPBACK, 0)), Keep.right())
                .run(system)
                .toCompletableFuture()
                .get()
                .address();
    }

    @Test
    void datagramsThatLeaveTogetherKeepTheirBoundariesAndTheirOrder() throws Exception {
        List<ByteString> sent = IntStream.range(0, 60)
                .mapToObj(number ->
                        ByteString.fromString(Character.toString('A' + number).repeat(number % 20 == 9 ? 1300 : 500)))
                .toList();
        try (DatagramSocket server = new DatagramSocket(0, LOOPBACK)) {
            server.setSoTimeout((int) PATIENCE.toMillis());
            Source.from(sent)
                    .via(UdpSocket.to(system, List.of(LOOPBACK), server.getLocalPort(), Optional.empty()))
                    .run(system);

            for (ByteString expected : sent) {
                DatagramPacket packet = new DatagramPacket(new byte[65_535], 65_535);
                server.receive(packet);
                assertThat(ByteString.fromArray(packet.getData(), 0, packet.getLength()))
                        .isEqualTo(expected);
            }
        }
    }

    private static boolean isAnswered(DatagramSocket sender, InetSocketAddress port) throws IOException {
        sender.setSoTimeout(200);
        sender.send(new DatagramPacket(new byte[2], 2, port));
        try {
            sender.receive(new DatagramPacket(new byte[2], 2));
            return true;
        } catch (SocketTimeoutException silent) {
            return false;
        }
    }

    @Test
    void anAnswerThatCannotBeSentHarmsNoOther() throws Exception {
        InetSocketAddress port = echo();

        try (DatagramSocket sender = new DatagramSocket(0, LOOPBACK)) {
            sender.send(new DatagramPacket(new byte[1], 1, port));
            sender.setSoTimeout((int) PATIENCE.toMillis());
            sender.send(new DatagramPacket(new byte[2], 2, port));
            DatagramPacket answer = new DatagramPacket(new byte[10], 10);
            sender.receive(answer);

            assertThat(answer.getLength()).isEqualTo(2);
        }
    }

    private CompletableFuture<Bound> opened(InetSocketAddress address) {
        return Source.<Datagram>maybe()
                .viaMat(UdpSocket.bind(system, address), Keep.right())
                .to(Sink.ignore())
                .run(system)
                .toCompletableFuture();
    }

    @Test
    void anAddressThatCannotBeOpenedIsToldWithTheReason() throws Exception {
        try (DatagramSocket other = new DatagramSocket(0, LOOPBACK)) {
            assertThat(opened(new InetSocketAddress(LOOPBACK, other.getLocalPort())))
                    .failsWithin(PATIENCE)
                    .withThrowableThat()
                    .withMessageContaining(":" + other.getLocalPort())
                    .withMessageContaining("the port is already in use");
        }
        // An address for documentation, which no machine has.
        assertThat(opened(new InetSocketAddress("192.0.2.1", 0)))
                .failsWithin(PATIENCE)
                .withThrowableThat()
                .withMessageContaining("192.0.2.1")
                .withMessageContaining("this machine has no such address");
    }

    @Test
    void aServerThatHasStoppedEndsItsSendersFlow() throws Exception {
        Pair<Pair<SourceQueueWithComplete<ByteString>, CompletionStage<TcpConnection>>, CompletionStage<Done>> sender;
        try (DatagramSocket server = new DatagramSocket(0, LOOPBACK)) {
            sender = Source.<ByteString>queue(1, OverflowStrategy.dropNew())
                    .viaMat(
                            UdpSocket.to(system, List.of(LOOPBACK), server.getLocalPort(), Optional.empty()),
                            Keep.both())
                    .toMat(Sink.ignore(), Keep.both())
                    .run(system);
            TcpConnection open = sender.first().second().toCompletableFuture().get();
            assertThat(open.local().getAddress()).isEqualTo(LOOPBACK);
            sender.first().first().offer(ByteString.fromString("hello"));
            DatagramPacket arrived = new DatagramPacket(new byte[10], 10);
            server.setSoTimeout((int) PATIENCE.toMillis());
            server.receive(arrived);
            assertThat(arrived.getPort()).isEqualTo(open.local().getPort());
            assertThat(sender.second().toCompletableFuture()).isNotDone();
        }

        await().atMost(PATIENCE).until(() -> {
            sender.first().first().offer(ByteString.fromString("are you there?"));
            return sender.second().toCompletableFuture().isCompletedExceptionally();
        });
    }

    @ParameterizedTest
    @CsvSource({"0.0.0.0, 127.0.0.1", "::, ::1"})
    void aServerOfThisMachineAnswersWithoutItsAddress(String any, String loopback) throws Exception {
        Ipv6.assumeFor(loopback);
        try (DatagramSocket server = new DatagramSocket(new InetSocketAddress(loopback, 0))) {
            CompletionStage<ByteString> answer = Source.single(ByteString.fromString("hello"))
                    .concat(Source.maybe())
                    .via(UdpSocket.to(
                            system, List.of(InetAddress.getByName(any)), server.getLocalPort(), Optional.empty()))
                    .runWith(Sink.head(), system);
            DatagramPacket arrived = new DatagramPacket(new byte[10], 10);
            server.setSoTimeout((int) PATIENCE.toMillis());
            server.receive(arrived);
            server.send(arrived);

            assertThat(answer.toCompletableFuture()).succeedsWithin(PATIENCE).isEqualTo(ByteString.fromString("hello"));
        }
    }

    @Test
    void aServersAddressFitsTheSourceAddress() throws Exception {
        Ipv6.assume();
        InetAddress v4 = InetAddress.getByName("127.0.0.1");
        InetAddress v6 = InetAddress.getByName("::1");

        assertThat(UdpServer.reachable(List.of(v4, v6), Optional.of(new InetSocketAddress(v6, 0))))
                .containsExactly(v6);
        assertThat(UdpServer.reachable(List.of(v4, v6), Optional.empty())).containsExactly(v4, v6);
    }

    @Test
    void aStreamOnTheEventLoopRunsOnTheThreadThatReceives() throws Exception {
        AtomicReference<String> thread = new AtomicReference<>("");
        InetSocketAddress port = Source.<Datagram>maybe()
                .viaMat(UdpSocket.bind(system, new InetSocketAddress(LOOPBACK, 0)), Keep.right())
                .to(Sink.foreach(_ -> thread.set(Thread.currentThread().getName())))
                .withAttributes(ActorAttributes.dispatcher(EventLoopConfigurator.DISPATCHER))
                .run(system)
                .toCompletableFuture()
                .get()
                .address();

        try (DatagramSocket sender = new DatagramSocket(0, LOOPBACK)) {
            await().atMost(PATIENCE).untilAsserted(() -> {
                sender.send(new DatagramPacket(new byte[1], 1, port));
                assertThat(thread.get()).contains("event-loop-selector");
            });
        }
    }

    @Test
    void onlySomeEmptyDatagramsWaitForASlowReader() throws Exception {
        Pair<CompletionStage<Bound>, SinkQueueWithCancel<Datagram>> socket = Source.<Datagram>maybe()
                .viaMat(UdpSocket.bind(system, new InetSocketAddress(LOOPBACK, 0)), Keep.right())
                .toMat(Sink.<Datagram>queue().withAttributes(Attributes.inputBuffer(1, 1)), Keep.both())
                .run(system);
        InetSocketAddress port = socket.first().toCompletableFuture().get().address();

        InetSocketAddress echo = echo();
        int waited = 0;
        try (DatagramSocket sender = new DatagramSocket(0, LOOPBACK)) {
            for (int i = 1; i <= 10_000; i++) {
                sender.send(new DatagramPacket(new byte[0], 0, port));
                if (i % 50 == 0) {
                    // Each answer takes a turn of the selector, so no backlog grows in the kernel's buffer.
                    await().atMost(PATIENCE)
                            .pollDelay(Duration.ZERO)
                            .pollInterval(Duration.ofMillis(1))
                            .pollInSameThread()
                            .until(() -> isAnswered(sender, echo));
                }
            }
            while (socket.second()
                    .pull()
                    .toCompletableFuture()
                    .get()
                    .orElseThrow()
                    .data()
                    .isEmpty()) {
                waited++;
                // Some of these are dropped until there is room.
                sender.send(new DatagramPacket(new byte[1], 1, port));
            }
        }

        assertThat(waited).isBetween(1, 2_000);
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1, ::1", "::1, 127.0.0.1"})
    void theFirstDatagramReachesAServerAtTheSecondAddressOfItsName(String first, String second) throws Exception {
        Ipv6.assume();
        List<InetAddress> addresses = List.of(InetAddress.getByName(first), InetAddress.getByName(second));
        try (DatagramSocket server = new DatagramSocket(new InetSocketAddress(second, 0));
                DatagramSocket refusing = new DatagramSocket(null)) {
            keepRefusing(refusing, new InetSocketAddress(first, server.getLocalPort()));
            CompletionStage<ByteString> answer = Source.single(ByteString.fromString("hello"))
                    .concat(Source.maybe())
                    .via(UdpSocket.to(system, addresses, server.getLocalPort(), Optional.empty()))
                    .runWith(Sink.head(), system);
            DatagramPacket arrived = new DatagramPacket(new byte[10], 10);
            server.setSoTimeout((int) PATIENCE.toMillis());
            server.receive(arrived);
            server.send(arrived);

            assertThat(answer.toCompletableFuture()).succeedsWithin(PATIENCE).isEqualTo(ByteString.fromString("hello"));
        }
    }

    /** Keeps other tests from the port. A socket that is connected to itself refuses everybody else. */
    private static void keepRefusing(DatagramSocket socket, InetSocketAddress address) throws IOException {
        try {
            socket.bind(address);
        } catch (BindException taken) {
            Assumptions.abort("another program has the port at the other address");
        }
        socket.connect(address);
    }

    @Test
    void aServerThatHasAnsweredIsNotLeftForItsNextAddress() {
        UdpServer server =
                new UdpServer(List.of(new InetSocketAddress("127.0.0.1", 1), new InetSocketAddress("::1", 1)));
        server.sending(ByteString.fromString("pay"));
        server.settle();

        assertThat(server.moveOn()).isFalse();
        assertThat(server.undelivered()).isEmpty();
    }

    @Test
    void aPortOnAllAddressesThatIsTakenIsToldWithTheReason() throws Exception {
        try (DatagramSocket other = new DatagramSocket(0, LOOPBACK)) {
            assertThat(opened(new InetSocketAddress(other.getLocalPort())))
                    .failsWithin(PATIENCE)
                    .withThrowableThat()
                    .withMessageContaining("the port is already in use");
        }
    }

    @Test
    void anAddressIsFreeAsSoonAsItsSocketIsReportedClosed() throws Exception {
        InetSocketAddress address = new InetSocketAddress(LOOPBACK, FreePorts.neighbors(1));
        for (int i = 0; i < 50; i++) {
            Pair<CompletableFuture<Optional<Datagram>>, CompletionStage<Bound>> socket = Source.<Datagram>maybe()
                    .viaMat(UdpSocket.bind(system, address), Keep.both())
                    .to(Sink.ignore())
                    .run(system);
            Bound bound = socket.second().toCompletableFuture().get();

            socket.first().complete(Optional.empty());

            assertThat(bound.closed()).succeedsWithin(PATIENCE);
        }
    }

    @Test
    void manySocketsShareTheSelectorsWhichStopWithTheSystem() throws Exception {
        try (DatagramSocket sender = new DatagramSocket(0, LOOPBACK)) {
            for (int i = 0; i < 100; i++) {
                InetSocketAddress port = echo();
                await().pollDelay(Duration.ZERO).atMost(PATIENCE).until(() -> isAnswered(sender, port));
            }
        }
        List<Thread> selectors = Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith(system.name() + "-ziti.event-loop-selector"))
                .toList();
        assertThat(selectors).hasSizeBetween(1, Runtime.getRuntime().availableProcessors());

        system.terminate();

        await().atMost(PATIENCE).until(() -> selectors.stream().noneMatch(Thread::isAlive));
    }
}
