package io.zitipekko.transport.tls;

import static io.zitipekko.transport.tls.TlsTestSystem.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.TestPki;
import io.zitipekko.transport.memory.Body;
import io.zitipekko.transport.memory.Loans;
import io.zitipekko.transport.secret.KeyExchange;
import io.zitipekko.transport.secret.SecretStream;
import io.zitipekko.transport.secret.SecretStreamException;
import io.zitipekko.transport.tls.listener.ClientAuth;
import io.zitipekko.transport.tls.listener.TlsServerProtocol;
import io.zitipekko.transport.tls.stage.OutsideBodies;
import io.zitipekko.transport.tls.stage.TlsStage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.javadsl.BidiFlow;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three headers, each with a sealed body, cross a line that the test reads and damages. */
class OutsideBodiesTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final TestPki PKI = new TestPki("net");
    private static final Identity SERVER = PKI.node("server");
    private static final Identity CLIENT = PKI.node("client");
    private static final ByteString HEADER = ByteString.fromString("a header that nobody on the line may read");
    private static final int PLAIN = 40_000;
    private static final int SEALED = PLAIN + SecretStream.OVERHEAD;

    private static ActorSystem system;

    private final List<ByteString> bodies = new ArrayList<>();
    private final SecretStream.Decryptor decryptor;
    private ByteString line = ByteString.emptyByteString();

    OutsideBodiesTest() {
        try (KeyExchange dialer = KeyExchange.generate();
                KeyExchange host = KeyExchange.generate();
                var encryptor = new SecretStream.Encryptor(dialer.asDialer(host.publicKey()))) {
            decryptor = new SecretStream.Decryptor(host.asHost(dialer.publicKey()), encryptor.header());
            for (int i = 0; i < 3; i++) {
                bodies.add(encryptor.encrypt(ByteString.fromArray(new byte[PLAIN])));
            }
        }
    }

    @BeforeAll
    static void start() {
        system = TlsTestSystem.start();
    }

    @AfterAll
    static void stop() {
        TlsTestSystem.stop(system);
    }

    /** What the server's plain side gets until its stream ends or fails. */
    private ByteString cross(String agreed, boolean sealed, UnaryOperator<ByteString> damage, int piece) {
        TlsServerProtocol protocol = new TlsServerProtocol(
                Set.of(agreed), () -> SERVER, ClientAuth.REQUIRE, TlsServerProtocol::admitEveryone, _ -> Flow.create());
        Flow<ByteString, ByteString, ?> towardsServer = Flow.of(ByteString.class)
                .mapConcat(bytes -> {
                    line = line.concat(bytes);
                    ByteString passed = bytes.equals(bodies.get(1)) ? damage.apply(bytes) : bytes;
                    List<ByteString> pieces = new ArrayList<>();
                    for (int at = 0; at < passed.size(); at += piece) {
                        pieces.add(ByteString.fromArray(
                                passed.slice(at, at + piece).toArray()));
                    }
                    return pieces;
                });
        Source<ByteString, ?> messages = Source.from(bodies).map(bytes -> {
            Body body = Body.copyOf(bytes.asByteBuffer());
            if (sealed) {
                body.markSealed();
            }
            return Loans.lend(List.of(Body.of(HEADER), body));
        });
        var received = Flow.of(ByteString.class)
                .recoverWith(Throwable.class, Source::empty)
                .toMat(Sink.fold(ByteString.emptyByteString(), ByteString::concat), Keep.right());
        return await(Flow.fromSinkAndSource(Sink.<ByteString>ignore(), messages)
                .join(TlsStage.of(() -> SslEngines.client(CLIENT, "localhost", 1, List.of(OutsideBodies.ALPN)), TIMEOUT)
                        .atop(BidiFlow.fromFlows(towardsServer, Flow.<ByteString>create()))
                        .atop(TlsStage.server(
                                        hello -> SslEngines.server(
                                                protocol,
                                                agreed,
                                                SERVER.serverChains().getFirst(),
                                                hello.tls13()),
                                        TIMEOUT,
                                        TIMEOUT)
                                .reversed()))
                .joinMat(Flow.fromSinkAndSourceMat(received, Source.<ByteString>empty(), Keep.left()), Keep.right())
                .run(system));
    }

    private ByteString sent() {
        return bodies.stream().map(HEADER::concat).reduce(ByteString::concat).orElseThrow();
    }

    private boolean isOnTheLine(ByteString bytes) {
        return line.decodeString("ISO-8859-1").contains(bytes.decodeString("ISO-8859-1"));
    }

    @ParameterizedTest
    @ValueSource(ints = {7, 1000, 1 << 20})
    void sealedBodiesTravelOutsideTlsAndTheirHeadersInside(int piece) {
        assertThat(cross(OutsideBodies.ALPN, true, bytes -> bytes, piece)).isEqualTo(sent());

        assertThat(bodies).allMatch(this::isOnTheLine);
        assertThat(isOnTheLine(HEADER)).isFalse();
    }

    @Test
    void aBodyThatIsNotSealedStaysInTls() {
        assertThat(cross(OutsideBodies.ALPN, false, bytes -> bytes, 1000)).isEqualTo(sent());

        assertThat(bodies).noneMatch(this::isOnTheLine);
    }

    @Test
    void aPeerThatDoesNotNameTheProtocolGetsEverythingInTls() {
        assertThat(cross(TlsServerProtocol.NO_ALPN, true, bytes -> bytes, 1000)).isEqualTo(sent());

        assertThat(bodies).noneMatch(this::isOnTheLine);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14})
    void changedDroppedRepeatedOrReorderedBytesReachNoProgramAndForgeNoHeader(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int from = random.nextInt(SEALED / 2);
        int until = from + 1 + random.nextInt(SEALED / 4);
        ByteString received = cross(
                OutsideBodies.ALPN,
                true,
                body -> switch (seed % 5) {
                    case 0 ->
                        body.take(from)
                                .concat(ByteString.fromInts(~body.apply(from)))
                                .concat(body.drop(from + 1));
                    case 1 -> body.take(from).concat(body.drop(until));
                    case 2 -> body.take(until).concat(body.drop(from));
                    case 3 -> body.take(from).concat(body.drop(until)).concat(body.slice(from, until));
                    default -> bodies.getFirst();
                },
                1 + random.nextInt(30_000));

        List<ByteString> accepted = new ArrayList<>();
        try {
            for (int at = 0; at < received.size(); at += HEADER.size() + SEALED) {
                assertThat(received.slice(at, at + HEADER.size())).isEqualTo(HEADER);
                accepted.add(decryptor.decrypt(received.drop(at + HEADER.size()).take(SEALED)));
            }
        } catch (SecretStreamException refused) {
            assertThat(refused).hasMessageContaining("altered");
        }
        assertThat(accepted).containsExactly(ByteString.fromArray(new byte[PLAIN]));
    }
}
