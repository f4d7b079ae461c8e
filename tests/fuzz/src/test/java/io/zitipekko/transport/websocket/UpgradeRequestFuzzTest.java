package io.zitipekko.transport.websocket;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.zitipekko.fuzz.Bounds;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.params.provider.MethodSource;

/** The HTTP request with which a browser opens a websocket. */
class UpgradeRequestFuzzTest {
    static Stream<byte[]> requests() {
        return Stream.of(
                        "GET /ws?a=b HTTP/1.1\r\nUpgrade: websocket\r\nConnection: keep-alive, Upgrade\r\n"
                                + "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==",
                        "GET /ws HTTP/1.1\r\nSec-WebSocket-Key: ?",
                        "GET / HTTP/1.0")
                .map(text -> text.getBytes(StandardCharsets.ISO_8859_1));
    }

    @MethodSource("requests")
    @FuzzTest
    void eachRequestGetsAnHttpAnswer(byte[] bytes) {
        Bounds.hold(bytes.length, () -> {
            new UpgradeRequest()
                    .read(ByteString.fromArray(bytes).concat(ByteString.fromString("\r\n\r\n")))
                    .ifPresentOrElse(
                            answer -> assertThat(answer.bytes().utf8String())
                                    .startsWith(answer.accepted() ? "HTTP/1.1 101 " : "HTTP/1.1 4"),
                            // Empty lines may come before a request.
                            () -> assertThat(new String(bytes, StandardCharsets.ISO_8859_1))
                                    .matches("[\r\n]*"));
        });
    }
}
