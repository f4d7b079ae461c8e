package io.zitipekko.gateway;

import io.zitipekko.actors.controller.session.browser.BrowserCookie;
import io.zitipekko.actors.tunneler.proxy.MessageBody;
import io.zitipekko.transport.http.BadMessageException;
import io.zitipekko.transport.http.HttpHead;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The head of a request that every server reads in the same way, and what it says about the page that sent it. */
record BrowserRequest(HttpHead head, HttpHead.RequestLine line, MessageBody body) {
    private static final Pattern ORIGIN_OF_URL = Pattern.compile("(https?://[^/?#]*+).*+");
    /** Every browser's engine names Gecko. Safari loads videos under another name. */
    private static final Pattern BROWSER = Pattern.compile("Gecko|AppleCoreMedia");

    private static final Pattern OFFICE = Pattern.compile("Microsoft Office|ms-office");
    /** A service worker passes a navigation on without its destination. */
    private static final Set<String> TOP_LEVEL = Set.of("document", "empty", "");

    /**
     * @param origin of the name in the connection's TLS handshake
     * @throws BadMessageException if it is malformed or ambiguous, or is for another name
     */
    static BrowserRequest of(HttpHead head, String origin) throws BadMessageException {
        HttpHead.RequestLine given = head.requestLine();
        // RFC 9112 section 3.2.2.
        HttpHead.RequestLine line = given.target().regionMatches(true, 0, origin + "/", 0, origin.length() + 1)
                ? new HttpHead.RequestLine(given.method(), given.target().substring(origin.length()), given.http11())
                : given;
        if (!line.target().startsWith("/") || line.target().contains("#")) {
            throw BadMessageException.ofClient("the request's target is not a path");
        }
        // The answer to TRACE would show the assertion.
        if (line.method().equalsIgnoreCase("TRACE") || line.method().equalsIgnoreCase("CONNECT")) {
            throw new BadMessageException("501 Not Implemented", "the gateway forwards neither TRACE nor CONNECT");
        }
        if (head.values("host").size() != 1) {
            throw BadMessageException.ofClient("the request needs exactly one Host");
        }
        String named = "https://" + head.value("host");
        if (!named.equalsIgnoreCase(origin) && !named.equalsIgnoreCase(origin + ":443")) {
            throw new BadMessageException(
                    "421 Misdirected Request",
                    "the request's Host differs from " + origin + ", for which the connection was made");
        }
        MessageBody body = MessageBody.ofStrictRequest(head, line.http11())
                .orElseThrow(() -> BadMessageException.ofClient(
                        "the body's length is unclear (expected: one Content-Length, or chunked)"));
        return new BrowserRequest(head, line, body);
    }

    String path() {
        int query = line.target().indexOf('?');
        return query < 0 ? line.target() : line.target().substring(0, query);
    }

    /** With one character for each byte. Empty if it is missing or malformed. */
    String parameter(String name) {
        try {
            return Stream.of(line.target().substring(path().length()).split("[?&]"))
                    .filter(pair -> pair.startsWith(name + "="))
                    .findFirst()
                    .map(pair -> URLDecoder.decode(pair.substring(name.length() + 1), StandardCharsets.ISO_8859_1))
                    .orElse("");
        } catch (IllegalArgumentException malformed) {
            return "";
        }
    }

    Optional<String> cookie(BrowserCookie cookie) {
        return cookie.in(head.values("cookie"));
    }

    boolean isWebSocket() {
        return line.http11()
                && line.method().equals("GET")
                && head.value("upgrade").equalsIgnoreCase("websocket")
                && head.members("connection").contains("upgrade");
    }

    boolean isPreflight() {
        return line.method().equals("OPTIONS") && head.has("access-control-request-method");
    }

    /** Whether a person would see the answer as a page. */
    boolean wantsPage() {
        String mode = head.value("sec-fetch-mode");
        // A service worker that passes a navigation on may change its mode.
        boolean unsure = mode.isEmpty() || (mode.equals("same-origin") && head.has("upgrade-insecure-requests"));
        return unsure ? head.value("accept").contains("text/html") : mode.equals("navigate");
    }

    /** Whether a tab is opening this URL. Only that can go through a login, and only that may come from anywhere. */
    boolean isNavigation() {
        return line.method().equals("GET")
                && !head.has("upgrade")
                && wantsPage()
                && TOP_LEVEL.contains(head.value("sec-fetch-dest"));
    }

    /**
     * Whether no browser has sent it. A page can neither remove Sec-Fetch-Site nor change the User-Agent without sending its
     * origin. Node's fetch sends Sec-Fetch-Mode too, and PowerShell calls itself Mozilla, so neither counts.
     */
    boolean isOfProgram(String origin) {
        return !head.has("sec-fetch-site")
                && !BROWSER.matcher(head.value("user-agent")).find()
                && cookie(BrowserCookie.APP).isEmpty()
                && !isFromElsewhere(origin);
    }

    /** Whether a tab is posting a form to one of these paths. They are compared as text, so no other spelling matches. */
    boolean isFormTo(List<String> paths) {
        return line.method().equals("POST")
                && wantsPage()
                && TOP_LEVEL.contains(head.value("sec-fetch-dest"))
                && (paths.contains(path()) || paths.contains(line.target()));
    }

    /** Whether the browser is looking for a new version of an app's service worker. */
    boolean isForServiceWorker() {
        return line.method().equals("GET") && head.value("service-worker").equals("script");
    }

    /** Word, Excel and PowerPoint try a link themselves, and give it to the browser only if that works. */
    boolean isOfficeProbe() {
        return Set.of("GET", "HEAD", "OPTIONS").contains(line.method())
                && !head.has("sec-fetch-mode")
                && OFFICE.matcher(head.value("user-agent")).find();
    }

    /** Of the page that sent it. Frames and images have only a referrer. Empty if the browser does not tell. */
    String sender() {
        Matcher referrer = ORIGIN_OF_URL.matcher(head.value("referer"));
        return head.has("origin") ? head.value("origin") : referrer.matches() ? referrer.group(1) : "";
    }

    /**
     * Whether a page of another origin has made the browser send it. SameSite does not keep out a sibling, because all names
     * below one domain are one site.
     */
    boolean isFromElsewhere(String origin) {
        String site = head.value("sec-fetch-site");
        // Chromium's WebSockets, and browsers before 2023, tell only their origin.
        return site.isEmpty()
                ? !sender().isEmpty() && !sender().equals(origin)
                : !site.equals("same-origin") && !site.equals("none");
    }
}
