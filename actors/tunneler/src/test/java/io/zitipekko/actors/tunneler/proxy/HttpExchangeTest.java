package io.zitipekko.actors.tunneler.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.transport.http.BadMessageException;
import io.zitipekko.transport.http.HttpHead;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In each message, '|' is CRLF and '^' is a bare LF. */
class HttpExchangeTest {
    private final HttpExchange exchange = new HttpExchange(
            new HttpHead.RequestLine("GET", "/", true),
            true,
            false,
            MessageBody.none(),
            (name, value) -> name.equals("set-cookie") ? null : value,
            (status, _) -> ByteString.fromString(status));

    private String passed(String response) throws BadMessageException {
        return exchange.toClient(
                        ByteString.fromString(response.replace("|", "\r\n").replace('^', '\n')))
                .utf8String()
                .replace("\r\n", "|")
                .replaceFirst("Via: [^|]*\\|", "");
    }

    @ParameterizedTest
    @CsvSource({
        "HTTP/1.1 200 OK|A: b|charset=utf-8| more|B c: d|: e|Content-Length: 1||a, HTTP/1.1 200 OK|A: b|Content-Length: 1||a",
        "HTTP/1.1 200OK|Transfer-Encoding: identity|Content-Length: 1||a, HTTP/1.1 200 OK|Content-Length: 1||a",
        "http/1.0  200|Content-Length: 1||a, HTTP/1.1 200 |Content-Length: 1||a",
        "HTTP/1.1 200 OK^Transfer-Encoding: chunked^^1^a^0^^, HTTP/1.1 200 OK|Transfer-Encoding: chunked||1|a|0||",
        "HTTP/1.1 200 OK|Transfer-Encoding: chunked||0|Set-Cookie: a|B: c||, HTTP/1.1 200 OK|Transfer-Encoding: chunked||0|B: c||"
    })
    void anOddResponseIsPassedOnInItsUsualForm(String response, String usual) throws BadMessageException {
        assertThat(passed(response)).isEqualTo(usual);
        assertThat(exchange.isOver()).isTrue();
    }

    @Test
    void aServerWhoseLineWasSkippedGetsNoFurtherRequest() throws BadMessageException {
        passed("HTTP/1.1 200 OK|Transfer Encoding: chunked|Content-Length: 1||a");

        assertThat(exchange.keepsServer()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "HTTP/1.1 200 OK|odd\rContent-Length: 1||a",
                "HTTP/1.1 200 OK|Content-Length: 1|Content-Length: 2||a",
                "HTTP/1.1 2000 OK||"
            })
    void anAmbiguousResponseIsRefused(String response) {
        assertThatThrownBy(() -> passed(response)).isInstanceOf(BadMessageException.class);
    }
}
