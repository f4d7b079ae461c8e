package io.zitipekko.gateway;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.actors.controller.session.browser.BrowserCookie;
import io.zitipekko.transport.http.BadMessageException;
import io.zitipekko.transport.http.HttpHead;
import java.util.List;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BrowserRequestTest {
    static final String ORIGIN = "https://wiki.example.com";

    /** @param head with '|' for each line's end, and without the empty line */
    static BrowserRequest request(String head) throws BadMessageException {
        HttpHead parsed = HttpHead.ofStrictRequest();
        assertThat(parsed.read(ByteString.fromString((head + "||").replace("|", "\r\n"), ISO_8859_1)))
                .isPresent();
        return BrowserRequest.of(parsed, ORIGIN);
    }

    static BrowserRequest get(String headers) throws BadMessageException {
        return request("GET / HTTP/1.1|Host: wiki.example.com|" + headers);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Content-Length: 1|Content-Length: 1",
                "Content-Length: 1, 1",
                "Content-Length: +1",
                "Content-Length: 0x1",
                "Content-Length:",
                "Content-Length: 1|Transfer-Encoding: chunked",
                "Transfer-Encoding: gzip, chunked",
                "Transfer-Encoding: chunked|Transfer-Encoding: chunked",
                "Transfer-Encoding: , chunked",
                "Transfer-Encoding: identity",
                "Transfer-Encoding:",
                "Transfer-Encoding: \u000bchunked",
                "Transfer-Encoding : chunked",
                "A: b| Transfer-Encoding: chunked",
                "A: b\nTransfer-Encoding: chunked",
                "A: b\rTransfer-Encoding: chunked",
                "A: \u0000",
                "A: \u007f",
                ": b",
                "Host: wiki.example.com"
            })
    void anAmbiguousHeaderIsRefused(String headers) {
        assertThatThrownBy(() -> get(headers))
                .isInstanceOfSatisfying(
                        BadMessageException.class, e -> assertThat(e.status).startsWith("400"));
    }

    @ParameterizedTest
    @CsvSource({
        "GET / HTTP/1.1, 400",
        "GET  / HTTP/1.1|Host: wiki.example.com, 400",
        "GET /a#b HTTP/1.1|Host: wiki.example.com, 400",
        "GET http://other/ HTTP/1.1|Host: wiki.example.com, 400",
        "GET https://wiki.example.com.evil.example/ HTTP/1.1|Host: wiki.example.com, 400",
        "GET https://wiki.example.cow/ HTTP/1.1|Host: wiki.example.com, 400",
        "OPTIONS * HTTP/1.1|Host: wiki.example.com, 400",
        "PRI * HTTP/2.0, 400",
        "POST / HTTP/1.0|Host: wiki.example.com|Transfer-Encoding: chunked, 400",
        "trace / HTTP/1.1|Host: wiki.example.com, 501",
        "CONNECT / HTTP/1.1|Host: wiki.example.com, 501",
        "GET / HTTP/1.1|Host: other.example.com, 421",
        "GET / HTTP/1.1|Host: wiki.example.com:8443, 421"
    })
    void aRequestForAnythingButAPathOfThisNameIsRefused(String head, String status) {
        assertThatThrownBy(() -> request(head))
                .isInstanceOfSatisfying(
                        BadMessageException.class, e -> assertThat(e.status).startsWith(status));
    }

    @Test
    void theHostMayHaveAnyCaseAndTheUsualPortAndBeInTheTarget() throws BadMessageException {
        BrowserRequest request =
                request("PROPFIND https://wiki.example.com/a?b=%2F&bb=%z HTTP/1.1|host:\tWIKI.example.com:443");

        assertThat(List.of(request.path(), request.parameter("b"), request.parameter("bb"), request.parameter("a")))
                .containsExactly("/a", "/", "", "");
    }

    @ParameterizedTest
    @CsvSource({
        "A: b, false",
        "Sec-Fetch-Site: none, false",
        "Sec-Fetch-Site: same-origin|Origin: null, false",
        "Origin: https://wiki.example.com, false",
        "Referer: https://wiki.example.com/page, false",
        "Sec-Fetch-Site: same-site|Origin: https://wiki.example.com, true",
        "Sec-Fetch-Site: cross-site, true",
        "Sec-Fetch-Site: future, true",
        "Origin: null, true",
        "Origin: https://wiki.example.com:8443, true",
        "Referer: https://wiki.example.com.evil.example/, true"
    })
    void onlyItsOwnPagesCountAsItsOwn(String headers, boolean elsewhere) throws BadMessageException {
        assertThat(get(headers).isFromElsewhere(ORIGIN)).isEqualTo(elsewhere);
    }

    @ParameterizedTest
    @CsvSource({
        "Sec-Fetch-Mode: navigate|Sec-Fetch-Dest: document, true",
        "Sec-Fetch-Mode: navigate|Sec-Fetch-Dest: empty, true",
        "Accept: text/html, true",
        "Accept: */*, false",
        "Accept: text/html|Upgrade: websocket, false",
        "Sec-Fetch-Mode: cors|Accept: text/html, false",
        "Sec-Fetch-Mode: navigate|Sec-Fetch-Dest: iframe, false",
        "Sec-Fetch-Mode: navigate|Sec-Fetch-Dest: object, false"
    })
    void onlyATabOpeningAUrlIsANavigation(String headers, boolean navigation) throws BadMessageException {
        assertThat(get(headers).isNavigation()).isEqualTo(navigation);
        assertThat(request("POST / HTTP/1.1|Host: wiki.example.com|" + headers).isNavigation())
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "'GET / HTTP/1.1|Upgrade: WebSocket|Connection: keep-alive, Upgrade', true",
        "GET / HTTP/1.1|Upgrade: websocket, false",
        "GET / HTTP/1.0|Upgrade: websocket|Connection: upgrade, false",
        "PUT / HTTP/1.1|Upgrade: websocket|Connection: upgrade, false",
        "'GET / HTTP/1.1|Upgrade: websocket, h2c|Connection: upgrade', false"
    })
    void onlyAWebSocketUpgrades(String head, boolean upgrades) throws BadMessageException {
        assertThat(request(head + "|Host: wiki.example.com").isWebSocket()).isEqualTo(upgrades);
    }

    @ParameterizedTest
    @CsvSource({
        "OPTIONS / HTTP/1.1|Access-Control-Request-Method: PUT, true",
        "OPTIONS / HTTP/1.1, false",
        "PUT / HTTP/1.1|Access-Control-Request-Method: PUT, false"
    })
    void onlyOptionsThatAskForAMethodAreAPreflight(String head, boolean preflight) throws BadMessageException {
        assertThat(request(head + "|Host: wiki.example.com").isPreflight()).isEqualTo(preflight);
    }

    @Test
    void aCookieCountsOnlyIfItCameOnce() throws BadMessageException {
        assertThat(get("Cookie: a=b; __Host-ziti-app=t").cookie(BrowserCookie.APP))
                .contains("t");
        assertThat(get("Cookie: __Host-ziti-app=t|Cookie: __Host-ziti-app=u").cookie(BrowserCookie.APP))
                .isEmpty();
    }

    @Test
    void aPageShowsTextAsText() {
        assertThat(Answer.refusal("403 Forbidden", "<script>&\r\n\u202e%s", true)
                        .bytes("GET")
                        .utf8String())
                .contains("<p>&lt;script&gt;&amp;???%s.</p>", "default-src 'none'");
        assertThat(Answer.refusal("403 Forbidden", "no", true).bytes("HEAD").utf8String())
                .endsWith("\r\n\r\n");
    }
}
