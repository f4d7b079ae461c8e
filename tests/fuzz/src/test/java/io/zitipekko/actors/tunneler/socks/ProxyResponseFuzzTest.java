package io.zitipekko.actors.tunneler.socks;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.zitipekko.actors.tunneler.proxy.HttpExchange;
import io.zitipekko.actors.tunneler.proxy.MessageBody;
import io.zitipekko.fuzz.Bounds;
import io.zitipekko.transport.http.BadMessageException;
import io.zitipekko.transport.http.HttpHead;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.apache.pekko.util.ByteString;
import org.apache.pekko.util.ByteStringBuilder;
import org.junit.jupiter.params.provider.MethodSource;

/** What servers answer through the HTTP proxy. */
class ProxyResponseFuzzTest {
    static Stream<byte[]> responses() {
        return Stream.of(
                        "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 200 OK\r\nContent-Length: 2\r\nA : b\r\n c\r\n\r\nabc",
                        "HTTP/1.1 200\r\nTransfer-Encoding: chunked\r\n\r\n1;x\r\na\r\n0\r\nSum: 1\r\n\r\n",
                        "HTTP/1.0 101 Switching\nUpgrade: websocket\n\ndata")
                .map(text -> text.getBytes(StandardCharsets.ISO_8859_1));
    }

    @MethodSource("responses")
    @FuzzTest
    void aResponseDoesNotDependOnHowItsBytesArrive(byte[] bytes) {
        Bounds.hold(bytes.length, () -> assertThat(response(bytes, 3)).isEqualTo(response(bytes, bytes.length)));
    }

    private static ByteString response(byte[] bytes, int partLength) {
        HttpExchange exchange = new HttpExchange(
                new HttpHead.RequestLine("GET", "/", true),
                true,
                true,
                MessageBody.none(),
                HttpHead.FieldRule.ALL,
                (status, _) -> ByteString.fromString(status));
        return passed(ByteString.fromArray(bytes), partLength, exchange::toClient);
    }

    interface Direction {
        ByteString pass(ByteString part) throws BadMessageException;
    }

    static ByteString passed(ByteString bytes, int partLength, Direction direction) {
        ByteStringBuilder passed = new ByteStringBuilder();
        try {
            for (ByteString left = bytes; left.nonEmpty(); left = left.drop(partLength)) {
                passed.append(direction.pass(left.take(partLength)));
            }
            return passed.result();
        } catch (BadMessageException e) {
            return ByteString.fromString(e.status);
        }
    }
}
