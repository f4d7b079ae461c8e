package io.zitipekko.actors.tunneler.socks;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.zitipekko.actors.tunneler.proxy.Handshake;
import io.zitipekko.actors.tunneler.proxy.HttpExchange;
import io.zitipekko.actors.tunneler.proxy.MessageBody;
import io.zitipekko.actors.tunneler.proxy.Refusal;
import io.zitipekko.actors.tunneler.proxy.Step;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.http.BadMessageException;
import io.zitipekko.transport.http.HttpHead;
import java.net.InetSocketAddress;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.util.ByteString;

/**
 * The head of one request to an HTTP proxy (RFC 9112): CONNECT, a request for an absolute URL, or one for the PAC file.
 *
 * <p>A web page can make a browser send a request to this port, but only one for a path. Those reach no service.
 */
final class HttpHandshake implements Handshake<InetSocketAddress> {
    private static final Pattern URL = Pattern.compile("(?is)(?:http|ws)://([^/?#]*+)([^#]*+).*+");
    private static final Pattern LOOPBACK = Pattern.compile("(?i)(127\\.0\\.0\\.1|localhost)(:[0-9]++)?");

    private final Admission admission;
    private final Supplier<String> pacFile;
    private final HttpHead head = HttpHead.ofRequest();
    private String method = "";

    HttpHandshake(Admission admission, Supplier<String> pacFile) {
        this.admission = admission;
        this.pacFile = pacFile;
    }

    @Override
    public Step<InetSocketAddress> read(ByteString bytes) {
        try {
            Optional<ByteString> rest = head.read(bytes);
            return rest.isPresent() ? request(rest.get()) : new Step.More<>(ByteString.emptyByteString());
        } catch (BadMessageException e) {
            return end(e.status, String.valueOf(e.getMessage()));
        }
    }

    private Step<InetSocketAddress> request(ByteString rest) throws BadMessageException {
        HttpHead.RequestLine request = head.requestLine();
        method = request.method();
        if (!admission.trusted() && admission.password().isEmpty()) {
            return end("403 Forbidden", Admission.OTHER_USER);
        }
        if (request.target().startsWith("/")) {
            return own(request.target());
        }
        if (!admission.accepts(password())) {
            // A browser always tries without a password first.
            return new Step.End<>(
                    page(
                            method,
                            "407 Proxy Authentication Required",
                            "this proxy needs its password, with any user name"),
                    head.has("proxy-authorization") ? "wrong password" : "");
        }
        if (!method.equals("CONNECT")) {
            return forward(request, rest);
        }
        InetSocketAddress target = HostPort.tryParse(request.target())
                .flatMap(HttpHandshake::target)
                .orElseThrow(
                        () -> BadMessageException.ofClient("the target of CONNECT is invalid (expected: HOST:PORT)"));
        return Step.Connect.tunnel(target, ByteString.fromString("HTTP/1.1 200 Connection established\r\n\r\n"), rest);
    }

    /** The check of the host stops a page whose own name resolves to loopback. */
    private Step<InetSocketAddress> own(String path) {
        boolean pac = MessageDigest.isEqual(
                        path.getBytes(ISO_8859_1), admission.pacPath().getBytes(ISO_8859_1))
                && LOOPBACK.matcher(head.value("host")).matches();
        return new Step.End<>(
                pac
                        ? response(method, "200 OK", "application/x-ns-proxy-autoconfig", pacFile.get())
                        : page(
                                method,
                                "404 Not Found",
                                "this is a proxy, not a web server: enter it in the proxy settings"),
                "");
    }

    private Step<InetSocketAddress> forward(HttpHead.RequestLine request, ByteString rest) throws BadMessageException {
        boolean http11 = request.http11();
        Matcher url = URL.matcher(request.target());
        InetSocketAddress target = (url.matches() ? targetOfUrl(url.group(1)) : Optional.<InetSocketAddress>empty())
                .orElseThrow(() -> BadMessageException.ofClient(
                        "the URL is invalid (expected: http://HOST[:PORT]/PATH, or CONNECT for https)"));
        MessageBody body = MessageBody.ofRequest(head, http11)
                .orElseThrow(() -> BadMessageException.ofClient(
                        "the body's length is unclear (expected: one Content-Length, or chunked)"));
        String fields = head.forwarded(http11, without("host"));
        // RFC 9110 section 7.6.2.
        if (List.of("OPTIONS", "TRACE").contains(method)
                && head.value("max-forwards").matches("[0-9]{1,9}")) {
            int hops = Integer.parseInt(head.value("max-forwards"));
            if (hops == 0) {
                String status = method.equals("TRACE") ? "501 Not Implemented" : "200 OK";
                return new Step.End<>(page(method, status, "Max-Forwards ends at this proxy"), "");
            }
            fields = head.forwarded(http11, without("host", "max-forwards")) + "Max-Forwards: " + (hops - 1) + "\r\n";
        }
        // Over HTTP/2, a client would send this server its requests for others too.
        boolean upgrade = http11
                && head.has("upgrade")
                && head.members("connection").contains("upgrade")
                && !head.members("upgrade").contains("h2c");
        if (upgrade) {
            fields += "Connection: Upgrade\r\nUpgrade: " + head.value("upgrade") + "\r\n";
        }
        String path = url.group(2).isEmpty() && method.equals("OPTIONS")
                ? "*"
                : (url.group(2).startsWith("/") ? "" : "/") + url.group(2);
        String forwarded =
                method + " " + path + " HTTP/1.1\r\nHost: " + url.group(1) + "\r\n" + fields + body.header() + "\r\n";
        return new Step.Connect<>(
                target,
                ByteString.emptyByteString(),
                ByteString.fromString(forwarded, ISO_8859_1),
                rest,
                Optional.of(new HttpExchange(
                        request,
                        head.isPersistent(http11),
                        upgrade,
                        body,
                        HttpHead.FieldRule.ALL,
                        (status, reason) -> page(method, status, reason))));
    }

    private static HttpHead.FieldRule without(String... names) {
        return (name, value) -> Arrays.asList(names).contains(name) ? null : value;
    }

    private static Optional<InetSocketAddress> targetOfUrl(String authority) {
        // In a URL, an IPv6 address has brackets even without a port.
        return HostPort.tryParse(authority, 80)
                .filter(address -> authority.startsWith("[") || !address.host().contains(":"))
                .flatMap(HttpHandshake::target);
    }

    private static Optional<InetSocketAddress> target(HostPort address) {
        return Handshakes.target(address.host(), address.port());
    }

    /** Empty unless the request has valid Basic credentials. */
    private byte[] password() {
        String[] words = head.value("proxy-authorization").split(" +", 2);
        try {
            byte[] pair = words.length == 2 && words[0].equalsIgnoreCase("Basic")
                    ? Base64.getDecoder().decode(words[1])
                    : new byte[0];
            return Arrays.copyOfRange(pair, new String(pair, ISO_8859_1).indexOf(':') + 1, pair.length);
        } catch (IllegalArgumentException notBase64) {
            return new byte[0];
        }
    }

    @Override
    public ByteString refused(Refusal refusal, String reason) {
        return page(method, refusal.http, reason);
    }

    private Step<InetSocketAddress> end(String status, String reason) {
        return new Step.End<>(page(method, status, reason), reason);
    }

    /** A reason quotes peers, and curl prints it on a terminal. Its cause comes last, so it needs more room than in a log. */
    private static ByteString page(String method, String status, String reason) {
        String text = reason.substring(0, Math.min(reason.length(), 2_000)).replaceAll("[\\p{Cc}\\p{Cf}]", "?");
        return response(method, status, "text/plain; charset=utf-8", "ziti-pekko: " + text + "\n");
    }

    /** The last two headers keep other sites from loading the PAC file as a script. */
    private static ByteString response(String method, String status, String type, String body) {
        return ByteString.fromString("HTTP/1.1 " + status + "\r\nContent-Type: " + type + "\r\nContent-Length: "
                + body.getBytes(UTF_8).length
                + (status.startsWith("407") ? "\r\nProxy-Authenticate: Basic realm=\"ziti-pekko\"" : "")
                + "\r\nConnection: close\r\nCache-Control: no-store\r\nX-Content-Type-Options: nosniff"
                + "\r\nCross-Origin-Resource-Policy: same-origin\r\n\r\n" + (method.equals("HEAD") ? "" : body));
    }
}
