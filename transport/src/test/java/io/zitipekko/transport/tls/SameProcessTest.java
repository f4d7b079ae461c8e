package io.zitipekko.transport.tls;

import static io.zitipekko.transport.tls.TlsTestSystem.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.transport.identity.TestPki;
import io.zitipekko.transport.identity.trust.PresentedCertificates;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A dialer sends numbered elements to a counting server. The line between them stands for TLS, and holds some back. */
class SameProcessTest {
    private static final TestPki PKI = new TestPki("net");
    private static final X509Certificate OWN = PKI.node("router").clientChain().getFirst();
    private static final int COUNT = 3000;
    private static final int BEFORE_HANDSHAKE = 20;

    private static ActorSystem system;

    @BeforeAll
    static void start() {
        system = TlsTestSystem.start();
    }

    @AfterAll
    static void stop() {
        TlsTestSystem.stop(system);
    }

    /** Returns the number of elements that took the line. */
    private static int send(int port, boolean ofServer, X509Certificate presented) {
        InetSocketAddress client = new InetSocketAddress(InetAddress.getLoopbackAddress(), 50_000);
        InetSocketAddress server = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        List<ByteString> elements = IntStream.range(0, COUNT)
                .mapToObj(number -> ByteString.fromString(number + " ".repeat(1000)))
                .toList();
        CompletableFuture<TlsPeer> handshake = new CompletableFuture<>();
        CompletableFuture<List<ByteString>> received = new CompletableFuture<>();
        AtomicInteger onTheLine = new AtomicInteger();
        Runnable end = SameProcess.allowAt(ofServer ? port : 0);
        Flow<ByteString, ByteString, CompletionStage<TlsPeer>> line = Flow.of(ByteString.class)
                .map(bytes -> {
                    if (onTheLine.incrementAndGet() == BEFORE_HANDSHAKE) {
                        handshake.complete(new TlsPeer(server, client, "", PresentedCertificates.NONE));
                    }
                    return bytes;
                })
                .async()
                .via(SameProcess.accepting(
                        new TlsPeer(client, server, "", new PresentedCertificates(List.of(presented))),
                        Flow.fromSinkAndSource(
                                Sink.<ByteString>seq().mapMaterializedValue(all -> all.thenAccept(received::complete)),
                                Source.<ByteString>empty())))
                .mapMaterializedValue(_ -> handshake);
        end.run();

        Source.from(elements).via(SameProcess.dialing(line, () -> OWN)).run(system);

        assertThat(await(received)).isEqualTo(elements);
        return onTheLine.get();
    }

    @Test
    void pairedEndsLeaveTheLineAndLoseNeitherOrderNorTheLastBytes() {
        assertThat(send(1, true, OWN)).isBetween(BEFORE_HANDSHAKE, COUNT - 1);
    }

    @Test
    void onlyTheRouterOfAServerPairs() {
        assertThat(send(2, false, OWN)).isEqualTo(COUNT);
    }

    @Test
    void anotherClientThatClaimsTheSameAddressDoesNotPair() {
        assertThat(send(3, true, PKI.node("other").clientChain().getFirst())).isEqualTo(COUNT);
    }
}
