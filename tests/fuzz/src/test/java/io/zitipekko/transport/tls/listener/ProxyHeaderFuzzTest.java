package io.zitipekko.transport.tls.listener;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.zitipekko.fuzz.Bounds;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.params.provider.MethodSource;

/** The first bytes of a load balancer's connection. */
class ProxyHeaderFuzzTest {
    private static final Optional<ProxyHeader> REFUSED = Optional.of(new ProxyHeader(-1, Optional.empty()));

    static Stream<byte[]> headers() {
        return Stream.of(
                        "PROXY TCP4 203.0.113.7 192.0.2.1 4711 443\r\n\26\3\1",
                        "PROXY TCP6 2001:db8::7 ::1 4711 443\r\n",
                        "PROXY UNKNOWN\r\n",
                        "\r\n\r\n\0\r\nQUIT\n \0\0\0",
                        "\r\n\r\n\0\r\nQUIT\n!\21\0\17abcdefghijkl\4\0\0\26",
                        "\r\n\r\n\0\r\nQUIT\n!!\0$" + "a".repeat(36),
                        "\26\3\1\0\0")
                .map(text -> text.getBytes(StandardCharsets.ISO_8859_1));
    }

    @MethodSource("headers")
    @FuzzTest
    void aHeaderIsBoundedAndMeansTheSameHoweverItArrives(byte[] bytes) {
        Bounds.hold(bytes.length, () -> {
            ByteString all = ByteString.fromArray(bytes);
            Optional<ProxyHeader> whole = parsed(all);
            assertThat(whole.map(ProxyHeader::length).orElse(bytes.length))
                    .isLessThanOrEqualTo(Math.min(bytes.length, ProxyHeader.MAX_LENGTH));
            assertThat(parsed(all.take(bytes.length / 2))).isIn(Optional.empty(), whole);
            whole.filter(header -> header.length() > 0)
                    .ifPresent(header ->
                            assertThat(parsed(all.take(header.length()))).isEqualTo(whole));
        });
    }

    private static Optional<ProxyHeader> parsed(ByteString bytes) {
        try {
            return ProxyHeader.parse(bytes);
        } catch (ProtocolException _) {
            return REFUSED;
        }
    }
}
