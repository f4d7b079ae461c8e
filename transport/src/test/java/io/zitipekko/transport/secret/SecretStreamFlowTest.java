package io.zitipekko.transport.secret;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zitipekko.transport.memory.Body;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.stream.BidiShape;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.GraphDSL;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretStreamFlowTest {
    private static ActorTestKit kit;

    private final KeyExchange dialer = KeyExchange.generate();
    private final KeyExchange host = KeyExchange.generate();

    @BeforeAll
    static void start() {
        kit = ActorTestKit.create();
    }

    @AfterAll
    static void stop() {
        kit.shutdownTestKit();
    }

    @Test
    void decryptsWhatThePeerEncrypted() throws Exception {
        // the host echoes; dialer ~> wire ~> host
        Flow<ByteString, ByteString, ?> echo =
                SecretStreamFlow.of(hostKeys()).reversed().join(Flow.create());

        List<ByteString> answers = Source.from(List.of(text("a"), text(""), text("bc")))
                .via(SecretStreamFlow.of(dialerKeys()).join(echo))
                .runWith(Sink.seq(), kit.system())
                .toCompletableFuture()
                .get(60, TimeUnit.SECONDS);

        assertThat(answers).containsExactly(text("a"), text("bc"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyAVerifiedPeerGetsLongPayloads(boolean verified) throws Exception {
        assumeTrue(AegisMessages.isFast(), "this machine has no fast AES");
        UnaryOperator<SessionKeys> kind = keys -> verified ? keys.verified(byte[]::clone) : keys;
        Flow<ByteString, Incoming, ?> peer = SecretStreamFlow.of(kind.apply(hostKeys()))
                .reversed()
                .join(Flow.<ByteString>create())
                .<Incoming>map(bytes -> new Incoming.Payload(Body.of(bytes)))
                .prepend(Source.<Incoming>single(new LongWhereTaken(kind.apply(dialerKeys()))));

        List<Integer> lengths = Source.single(ByteString.fromArray(new byte[1 << 20]))
                .via(SecretStreamFlow.OPENING.join(peer))
                .map(ByteString::size)
                .runWith(Sink.seq(), kit.system())
                .toCompletableFuture()
                .get(1, TimeUnit.MINUTES);

        assertThat(Collections.max(lengths)).isEqualTo(verified ? SecretStream.LONG_MESSAGE : SecretStreamFlow.CHUNK);
        assertThat(lengths.stream().mapToInt(Integer::intValue).sum()).isEqualTo(1 << 20);
    }

    /** A peer that offers no batches is one of the release before, or one that reads a stream of bytes. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void datagramsInARowShareAMessageOnlyIfBothEndsOfferThat(boolean offered) throws Exception {
        assumeTrue(AegisMessages.isFast(), "this machine has no fast AES");
        List<ByteString> datagrams = IntStream.range(0, 1000)
                .mapToObj(number -> text(number + " ".repeat(number)))
                .toList();
        List<Integer> wire = new CopyOnWriteArrayList<>();
        SessionKeys keys = hostKeys().verified(byte[]::clone);
        Flow<ByteString, ByteString, ?> echo = Flow.of(ByteString.class)
                .map(message -> {
                    wire.add(message.size());
                    return message;
                })
                .via((offered ? SecretStreamFlow.of(keys) : SecretStreamFlow.ofBytes(keys))
                        .reversed()
                        .join(Flow.<ByteString>create()));

        List<ByteString> answers = Source.from(datagrams)
                .via(SecretStreamFlow.of(dialerKeys().verified(byte[]::clone)).join(echo))
                .runWith(Sink.seq(), kit.system())
                .toCompletableFuture()
                .get(1, TimeUnit.MINUTES);

        assertThat(answers).isEqualTo(datagrams);
        assertThat(wire.size() < datagrams.size()).isEqualTo(offered);
    }

    @Test
    void aSingleDatagramWaitsForNoOther() throws Exception {
        assumeTrue(AegisMessages.isFast(), "this machine has no fast AES");
        Flow<ByteString, ByteString, ?> echo = SecretStreamFlow.of(hostKeys().verified(byte[]::clone))
                .reversed()
                .join(Flow.create());
        var ends = Source.<ByteString>queue(1)
                .via(SecretStreamFlow.of(dialerKeys().verified(byte[]::clone)).join(echo))
                .toMat(Sink.queue(), Keep.both())
                .run(kit.system());

        for (int round = 0; round < 10; round++) {
            ByteString datagram = text(Integer.toString(round).repeat(20_000));
            ends.first().offer(datagram);
            assertThat(ends.second().pull().toCompletableFuture().get(1, TimeUnit.MINUTES))
                    .contains(datagram);
        }
    }

    private record LongWhereTaken(SessionKeys keys) implements Incoming.End {
        @Override
        public int nextLength(int waiting, boolean takesLong) {
            return Math.min(waiting, takesLong ? SecretStream.LONG_MESSAGE : SecretStreamFlow.CHUNK);
        }

        @Override
        public boolean carriesDatagrams() {
            return false;
        }

        @Override
        public boolean dropsPayloads() {
            return false;
        }

        @Override
        public boolean endsByFailure() {
            return false;
        }

        @Override
        public RuntimeException truncated() {
            return SecretStreamException.truncated();
        }
    }

    @Test
    void verifiedEndsChangeToAegis() throws Exception {
        Assumptions.assumeTrue(AegisMessages.isFast(), "this machine has no fast AES");
        List<ByteString> sent = Collections.nCopies(8, ByteString.fromArray(new byte[SecretStreamFlow.CHUNK]));
        List<Integer> wire = new CopyOnWriteArrayList<>();
        Flow<ByteString, ByteString, ?> echo = SecretStreamFlow.ofBytes(
                        hostKeys().verified(byte[]::clone))
                .reversed()
                .join(Flow.<ByteString>create())
                .map(message -> {
                    wire.add(message.size());
                    return message;
                });

        List<ByteString> answers = Source.from(sent)
                .via(SecretStreamFlow.of(dialerKeys().verified(byte[]::clone)).join(echo))
                .runWith(Sink.seq(), kit.system())
                .toCompletableFuture()
                .get(60, TimeUnit.SECONDS);

        assertThat(answers).isEqualTo(sent);
        assertThat(wire).endsWith(SecretStreamFlow.CHUNK + AegisMessages.TAG_BYTES, AegisMessages.TAG_BYTES);
    }

    @Test
    void theHeaderGoesFirstAndEachElementIsOneMessage() throws Exception {
        List<ByteString> wire = run(Source.from(List.of(text("a"), text("bcd"))));

        assertThat(wire).extracting(ByteString::size).containsExactly(24, 18, 20);
    }

    @Test
    void theHeaderIsSentEvenIfNothingFollows() throws Exception {
        assertThat(run(Source.empty())).extracting(ByteString::size).containsExactly(24);
    }

    @Test
    void anEmptyWireEndsCleanly() throws Exception {
        assertThat(receive(Source.empty())).isEmpty();
    }

    @Test
    void failsOnEachMessageThatIsNotTheNextGenuineOne() throws Exception {
        List<ByteString> wire = run(Source.from(List.of(text("one"), text("two"), text("three"))));

        assertThat(receive(Source.from(wire))).containsExactly(text("one"), text("two"), text("three"));
        assertFails(List.of(wire.get(0), wire.get(2)));
        assertFails(List.of(wire.get(0), wire.get(1), wire.get(1)));
        assertFails(List.of(wire.get(0), wire.get(2), wire.get(1)));
        assertFails(List.of(wire.get(1), wire.get(2)));
        assertFails(List.of(wire.get(0), text("plain text, silently downgraded")));
    }

    private void assertFails(List<ByteString> wire) {
        assertThat(Source.from(wire)
                        .concat(Source.maybe())
                        .via(receiver())
                        .runWith(Sink.ignore(), kit.system())
                        .toCompletableFuture())
                .failsWithin(60, TimeUnit.SECONDS)
                .withThrowableThat()
                .withCauseInstanceOf(SecretStreamException.class);
    }

    /** The bytes that the dialer's side sends for this plain text. */
    private List<ByteString> run(Source<ByteString, ?> plain) throws Exception {
        return plain.viaMat(
                        SecretStreamFlow.of(dialerKeys())
                                .join(
                                        Flow.fromSinkAndSourceMat(
                                                Sink.<ByteString>seq(), Source.<ByteString>empty(), Keep.left()),
                                        Keep.right()),
                        Keep.right())
                .to(Sink.ignore())
                .run(kit.system())
                .toCompletableFuture()
                .get(60, TimeUnit.SECONDS);
    }

    private List<ByteString> receive(Source<ByteString, ?> wire) throws Exception {
        return wire.via(receiver())
                .runWith(Sink.seq(), kit.system())
                .toCompletableFuture()
                .get(60, TimeUnit.SECONDS);
    }

    /** The receiving half of the host's side. */
    private Flow<ByteString, ByteString, ?> receiver() {
        return Flow.fromGraph(GraphDSL.create(builder -> {
            BidiShape<ByteString, ByteString, ByteString, ByteString> stage =
                    builder.add(SecretStreamFlow.of(hostKeys()));
            builder.from(builder.add(Source.<ByteString>maybe())).toInlet(stage.in1());
            builder.from(stage.out1()).to(builder.add(Sink.<ByteString>ignore()));
            return FlowShape.of(stage.in2(), stage.out2());
        }));
    }

    private SessionKeys dialerKeys() {
        return dialer.asDialer(host.publicKey());
    }

    private SessionKeys hostKeys() {
        return host.asHost(dialer.publicKey());
    }

    private static ByteString text(String text) {
        return ByteString.fromString(text);
    }
}
