package io.zitipekko.transport.websocket;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.zitipekko.fuzz.Bounds;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.util.ByteString;
import org.apache.pekko.util.ByteStringBuilder;
import org.junit.jupiter.params.provider.MethodSource;

/** The frames that a browser sends, also before it is authenticated. */
class WebSocketFuzzTest {
    private record Decoded(ByteString data, List<String> controls, boolean refused) {}

    static Stream<byte[]> frames() {
        return Stream.of(
                        "8282 01020304 696b", // "hi"
                        "0281 01020304 69  8981 01020304 3e  8081 01020304 68", // a ping between two fragments
                        "82fe 007e 01020304" + "55".repeat(126),
                        "82ff 7fffffffffffffff 00000000 6869",
                        "8280 00000000  8a80 00000000  8882 00000000 03e8", // empty, pong, close
                        "82ff ffffffffffffffff 00000000",
                        "89fe 007e 00000000",
                        "8202 6869")
                .map(hex -> HexFormat.of().parseHex(hex.replace(" ", "")));
    }

    @MethodSource("frames")
    @FuzzTest
    void framesAreTheSameHoweverTheyAreCut(byte[] bytes) {
        Bounds.hold(bytes.length, () -> {
            Decoded whole = decode(bytes, Math.max(1, bytes.length));
            for (int step : new int[] {1, 7}) {
                Decoded cut = decode(bytes, step);

                assertThat(cut.refused()).isEqualTo(whole.refused());
                assertThat(cut.controls()).isEqualTo(whole.controls());
                // A refusal drops the data of its own chunk.
                assertThat(whole.refused() || cut.data().equals(whole.data())).isTrue();
            }
        });
        maskedDataComesBack(bytes);
    }

    private static void maskedDataComesBack(byte[] bytes) {
        ByteString data = ByteString.fromArray(bytes);
        byte[] head = ClientFrames.frame(ClientFrames.BINARY, data)
                .dropRight(bytes.length)
                .toArray();
        head[1] |= (byte) 0x80;
        byte[] mask = {1, 2, 3, (byte) bytes.length};
        byte[] masked = new byte[bytes.length];
        for (int i = 0; i < bytes.length; i++) {
            masked[i] = (byte) (bytes[i] ^ mask[i % mask.length]);
        }
        byte[] frame = ByteString.fromArray(head)
                .concat(ByteString.fromArray(mask))
                .concat(ByteString.fromArray(masked))
                .toArray();

        assertThat(decode(frame, 7)).isEqualTo(new Decoded(data, List.of(), false));
    }

    private static Decoded decode(byte[] bytes, int step) {
        List<String> controls = new ArrayList<>();
        ClientFrames frames = new ClientFrames(
                (type, content) -> controls.add(type + ":" + HexFormat.of().formatHex(content)));
        ByteStringBuilder data = ByteString.createBuilder();
        try {
            for (int at = 0; at < bytes.length; at += step) {
                data.putBytes(frames.read(ByteString.fromArray(bytes, at, Math.min(step, bytes.length - at)))
                        .toArray());
            }
            return new Decoded(data.result(), controls, false);
        } catch (WebSocketException refused) {
            return new Decoded(data.result(), controls, true);
        }
    }
}
