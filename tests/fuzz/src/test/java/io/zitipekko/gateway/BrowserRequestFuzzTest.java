package io.zitipekko.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.zitipekko.actors.controller.session.browser.BrowserCookie;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.type.web.WebApp;
import io.zitipekko.actors.model.type.web.WebOptions;
import io.zitipekko.actors.tunneler.proxy.MessageBody;
import io.zitipekko.fuzz.Bounds;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.http.BadMessageException;
import io.zitipekko.transport.http.HttpHead;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.util.ByteString;
import org.apache.pekko.util.ByteStringBuilder;
import org.junit.jupiter.params.provider.MethodSource;

/** What strangers and browsers send to the web gateway. */
class BrowserRequestFuzzTest {
    private static final String ORIGIN = "https://a.b";
    private static final Forwarding FORWARDING = new Forwarding(
            new WebApp(Samples.service("a"), "a", false, new HostPort("c", 80), "", List.of(), WebOptions.NONE),
            ORIGIN,
            Map.of());

    /** @param bytes all that the app gets */
    private record Passed(ByteString bytes, ByteString rest, boolean complete) {}

    static Stream<byte[]> requests() {
        return Stream.of(
                        "GET /.ziti/login?ticket=a&path=%2F HTTP/1.1\r\nHost: a.b\r\nCookie: __Host-ziti-app=a; b=c\r\nReferer: https://c/\r\n\r\n",
                        "GET / HTTP/1.1\r\nHost: A.b:443\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nZiti_Assertion: a\r\n\r\ndata",
                        "PUT /c HTTP/1.1\r\nHost: a.b\r\nTransfer-Encoding: chunked\r\n\r\n01;x\r\na\r\n0\r\nSum: 1\r\n\r\nGET",
                        "PUT / HTTP/1.0\r\nHost: a.b\r\nContent-Length: 2\r\n\r\nabc")
                .map(text -> text.getBytes(StandardCharsets.ISO_8859_1));
    }

    @MethodSource("requests")
    @FuzzTest
    void theAppGetsOneRequestWithOneAssertionHoweverTheBytesArrive(byte[] bytes) {
        Bounds.hold(bytes.length, () -> {
            Optional<Passed> whole = passed(ByteString.fromArray(bytes), Math.max(1, bytes.length));
            assertThat(passed(ByteString.fromArray(bytes), 3)).isEqualTo(whole);
            // Our own headers may bring a head past the limit.
            whole.filter(first -> first.complete() && bytes.length < HttpHead.MAX_REQUEST / 2)
                    .ifPresent(first -> {
                        String head = first.bytes()
                                .decodeString(StandardCharsets.ISO_8859_1)
                                .split("\r\n\r\n", 2)[0];
                        assertThat(head.lines().filter(line -> line.matches("(?is)ziti[^a-z0-9: ]assertion:.*")))
                                .containsExactly("Ziti-Assertion: jwt");
                        assertThat(passed(first.bytes(), first.bytes().size()))
                                .hasValueSatisfying(again -> assertThat(
                                                again.complete() && again.rest().isEmpty())
                                        .isTrue());
                    });
        });
    }

    private static Optional<Passed> passed(ByteString bytes, int partLength) {
        HttpHead head = HttpHead.ofStrictRequest();
        try {
            for (ByteString left = bytes; left.nonEmpty(); left = left.drop(partLength)) {
                Optional<ByteString> rest = head.read(left.take(partLength));
                if (rest.isPresent()) {
                    return Optional.of(passed(
                            BrowserRequest.of(head, ORIGIN), rest.get().concat(left.drop(partLength)), partLength));
                }
            }
            return Optional.empty();
        } catch (BadMessageException refused) {
            return Optional.empty();
        }
    }

    private static Passed passed(BrowserRequest request, ByteString body, int partLength) throws BadMessageException {
        assertThat(request.cookie(BrowserCookie.APP).orElse("") + request.sender())
                .doesNotContain("\r", "\n");
        assertThat(request.parameter("path").length())
                .isLessThan(request.line().target().length());
        ByteStringBuilder passed =
                new ByteStringBuilder().append(FORWARDING.request(request, InetAddress.getLoopbackAddress(), "jwt"));
        ByteString rest = ByteString.emptyByteString();
        for (ByteString left = body; left.nonEmpty(); left = left.drop(partLength)) {
            MessageBody.Split split = request.body().read(left.take(partLength), BadMessageException::ofClient);
            passed.append(split.passed());
            rest = rest.concat(split.rest());
        }
        return new Passed(passed.result(), rest, request.body().isComplete());
    }
}
