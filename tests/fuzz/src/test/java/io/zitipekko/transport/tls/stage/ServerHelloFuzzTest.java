package io.zitipekko.transport.tls.stage;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.zitipekko.fuzz.Bounds;
import io.zitipekko.fuzz.WireVectors;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** The first bytes of a TLS server: nothing throws, and the result is the same however they are cut. */
class ServerHelloFuzzTest {
    private static final String RETRY = "cf21ad74e59a6111be1d8c021e65b891c2a211167abb8c5e079e09e2c8a8339c";
    private static final String RANDOM = "07".repeat(32);

    static Stream<byte[]> flights() {
        String tls13 = "160303 0038 02 000034 0303 %s 00 1301 00 000c 002b 0002 0304 0033 0002 11ec";
        return Stream.of(
                        tls13.formatted(RANDOM),
                        tls13.formatted(RETRY) + "140303 0001 01" + tls13.formatted(RANDOM),
                        "160303 0038 02 000026 0303" + RANDOM + "00 c02b 00 0b 000003 000000 0c 000003 03 0017",
                        "160303 0004 02 ffffff",
                        "160303 0000 150303 0002 0228")
                .map(WireVectors::bytes);
    }

    @MethodSource("flights")
    @FuzzTest
    void theResultIsTheSameHoweverTheBytesAreCut(byte[] bytes) {
        Bounds.hold(bytes.length, () -> {
            NegotiatedTls whole = read(bytes, Math.max(1, bytes.length));

            assertThat(List.of(read(bytes, 1), read(bytes, 7))).containsOnly(whole);
            assertThat(NegotiatedTls.parse(whole.toString())).isEqualTo(whole);
        });
    }

    private static NegotiatedTls read(byte[] bytes, int step) {
        ServerHelloReader reader = new ServerHelloReader();
        for (int at = 0; at < bytes.length; at += step) {
            reader.read(ByteBuffer.wrap(bytes, at, Math.min(step, bytes.length - at)));
        }
        return reader.negotiated();
    }
}
