package io.zitipekko.transport.dial;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.typesafe.config.ConfigFactory;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.javadsl.BidiFlow;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.params.provider.MethodSource;

/** What an HTTP proxy answers to CONNECT: a {@link DialException}, or exactly the bytes behind a head with status 2xx. */
class ProxyTunnelFuzzTest {
    private static final ActorSystem SYSTEM = ActorSystem.create(
            "fuzz", ConfigFactory.parseString("pekko.actor.provider = local").withFallback(ConfigFactory.load()));

    @AfterAll
    static void stop() {
        SYSTEM.terminate();
    }

    static Stream<byte[]> answers() {
        return Stream.of(
                        "HTTP/1.1 200 OK\r\nVia: p\r\n\r\nfirst bytes",
                        "HTTP/1.0 407 No\r\nProxy-Authenticate: Digest, Basic realm=x\r\n\r\n",
                        "HTTP/1.1 200",
                        "\r\n\r\n")
                .map(text -> text.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    @MethodSource("answers")
    @FuzzTest
    void onlyTheBytesBehindASuccessPass(byte[] bytes) {
        ByteString answer = ByteString.fromArray(bytes);
        Source<ByteString, ?> pieces =
                Source.range(0, bytes.length / 100).map(i -> answer.slice(100 * i, 100 * i + 100));
        ProxyTunnel tunnel = new ProxyTunnel(new HttpProxy("proxy.test", 3128, Optional.empty()), "router.test", 3022);
        try {
            ByteString passed = Source.<ByteString>empty()
                    .via(BidiFlow.fromGraph(tunnel).join(Flow.fromSinkAndSource(Sink.ignore(), pieces)))
                    .runFold(ByteString.emptyByteString(), ByteString::concat, SYSTEM)
                    .toCompletableFuture()
                    .join();

            String text = new String(bytes, StandardCharsets.ISO_8859_1);
            assertThat(text).containsPattern("^HTTP/1.[01] 2");
            assertThat(passed.toArray())
                    .isEqualTo(Arrays.copyOfRange(bytes, text.indexOf("\r\n\r\n") + 4, bytes.length));
        } catch (CompletionException refused) {
            assertThat(refused.getCause()).isInstanceOf(DialException.class);
        }
    }
}
