package io.zitipekko.actors.tunneler.socks;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.zitipekko.transport.address.HostPort;
import java.net.InetSocketAddress;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.util.ByteString;

/**
 * The first request to an HTTP proxy (RFC 9112): CONNECT, a request for an absolute URL, or one for the PAC file. A
 * connection carries only one request, so a server never sees what a client means for another.
 *
 * <p>A web page can make a browser send a request to this port, but only one for a path. Those reach no service.
 */
final class HttpHandshake implements Handshake {
    static final int MAX_HEAD = 32 << 10;

    private static final String TOKEN = "[\\w!#$%&'*+.^`|~-]++";
    private static final Pattern REQUEST = Pattern.compile("(" + TOKEN + ") ([^\\x00-\\x20]++) (HTTP/1\\.[01])");
    private static final Pattern FIELD = Pattern.compile("(" + TOKEN + "):([^\\x00\\r]*+)");
    private static final Pattern URL = Pattern.compile("(?is)http://([^/?#]*+)(.*+)");
    private static final Pattern LOOPBACK = Pattern.compile("(?i)(127\\.0\\.0\\.1|localhost)(:[0-9]++)?");
    private static final Set<String> NOT_FORWARDED =
            Set.of("host", "connection", "keep-alive", "proxy-connection", "proxy-authorization", "te", "upgrade");
    private static final String BAD_REQUEST = "400 Bad Request";

    private record Field(String name, String value) {}

    private final Admission admission;
    private final Supplier<String> pacFile;
    private final StringBuilder line = new StringBuilder();
    private final List<String> lines = new ArrayList<>();
    private final List<Field> fields = new ArrayList<>();
    private int length;

    HttpHandshake(Admission admission, Supplier<String> pacFile) {
        this.admission = admission;
        this.pacFile = pacFile;
    }

    @Override
    public Step read(ByteString bytes) {
        byte[] part = bytes.take(MAX_HEAD - length).toArray();
        for (int i = 0; i < part.length; i++) {
            char c = (char) (part[i] & 0xff);
            if (length++ == 0 && (c < 'A' || c > 'Z')) {
                return end(BAD_REQUEST, "the client speaks neither SOCKS5 nor HTTP: use http:// in the proxy's URL");
            }
            if (c != '\n') {
                line.append(c);
                continue;
            }
            String text = line.toString();
            line.setLength(0);
            if (text.isEmpty() || text.equals("\r")) {
                return request(bytes.drop(i + 1));
            }
            lines.add(text.endsWith("\r") ? text.substring(0, text.length() - 1) : text);
        }
        return length < MAX_HEAD
                ? new Step.More(ByteString.emptyByteString())
                : end("431 Request Header Fields Too Large", "the headers are longer than " + MAX_HEAD + " bytes");
    }

    private Step request(ByteString early) {
        Matcher request = REQUEST.matcher(lines.get(0));
        if (!request.matches()) {
            return end(BAD_REQUEST, "the request line is not HTTP/1.1");
        }
        for (String text : lines.subList(1, lines.size())) {
            Matcher field = FIELD.matcher(text);
            if (!field.matches()) {
                return end(BAD_REQUEST, "a header is malformed");
            }
            fields.add(new Field(field.group(1), field.group(2).trim()));
        }
        if (!admission.trusted() && admission.password().isEmpty()) {
            return end("403 Forbidden", Admission.OTHER_USER);
        }
        if (request.group(2).startsWith("/")) {
            return own(request.group(2));
        }
        if (!admission.accepts(password())) {
            // A browser always tries without a password first.
            return new Step.End(
                    page("407 Proxy Authentication Required", "this proxy needs its password, with any user name"),
                    values("proxy-authorization").isEmpty() ? "" : "wrong password");
        }
        if (!request.group(1).equals("CONNECT")) {
            return forward(request, early);
        }
        ByteString granted = ByteString.fromString("HTTP/1.1 200 Connection established\r\n\r\n");
        return HostPort.tryParse(request.group(2))
                .flatMap(HttpHandshake::target)
                .<Step>map(target -> new Step.Connect(target, granted, early, UnaryOperator.identity()))
                .orElseGet(() -> end(BAD_REQUEST, "the target of CONNECT is invalid (expected: HOST:PORT)"));
    }

    /** The check of the host stops a page whose own name resolves to loopback. */
    private Step own(String path) {
        boolean pac = MessageDigest.isEqual(
                        path.getBytes(ISO_8859_1), admission.pacPath().getBytes(ISO_8859_1))
                && LOOPBACK.matcher(String.join(",", values("host"))).matches();
        return new Step.End(
                pac
                        ? response("200 OK", "application/x-ns-proxy-autoconfig", pacFile.get())
                        : page("404 Not Found", "this is a proxy, not a web server: enter it in the proxy settings"),
                "");
    }

    private Step forward(Matcher request, ByteString early) {
        Matcher url = URL.matcher(request.group(2));
        Optional<InetSocketAddress> target = url.matches() ? targetOfUrl(url.group(1)) : Optional.empty();
        if (target.isEmpty()) {
            return end(BAD_REQUEST, "the URL is invalid (expected: http://HOST[:PORT]/PATH, or CONNECT for https)");
        }
        Optional<RequestBody> body = RequestBody.of(values("content-length"), values("transfer-encoding"));
        if (body.isEmpty()) {
            return end(BAD_REQUEST, "the body's length is unclear (expected: one Content-Length, or chunked)");
        }
        Set<String> dropped = new HashSet<>(NOT_FORWARDED);
        for (String name : String.join(",", values("connection")).split(",", -1)) {
            dropped.add(name.trim().toLowerCase(Locale.ROOT));
        }
        // The server must find the same end of the body as we do.
        dropped.removeAll(Set.of("content-length", "transfer-encoding"));
        String path = url.group(2).startsWith("/") ? url.group(2) : "/" + url.group(2);
        StringBuilder head = new StringBuilder(request.group(1) + " " + path + " " + request.group(3) + "\r\nHost: "
                + url.group(1) + "\r\nConnection: close\r\n");
        fields.stream()
                .filter(field -> !dropped.contains(field.name().toLowerCase(Locale.ROOT)))
                .forEach(field -> head.append(field.name() + ": " + field.value() + "\r\n"));
        return new Step.Connect(
                target.get(),
                ByteString.emptyByteString(),
                ByteString.fromString(head + "\r\n", ISO_8859_1)
                        .concat(body.get().apply(early)),
                body.get());
    }

    private static Optional<InetSocketAddress> targetOfUrl(String authority) {
        // In a URL, an IPv6 address has brackets even without a port.
        return HostPort.tryParse(authority, 80)
                .filter(address -> authority.startsWith("[") || !address.host().contains(":"))
                .flatMap(HttpHandshake::target);
    }

    private static Optional<InetSocketAddress> target(HostPort address) {
        return Handshake.target(address.host(), address.port());
    }

    /** Empty unless the request has valid Basic credentials. */
    private byte[] password() {
        String[] words = String.join(",", values("proxy-authorization")).split(" +", 2);
        try {
            byte[] pair = words.length == 2 && words[0].equalsIgnoreCase("Basic")
                    ? Base64.getDecoder().decode(words[1])
                    : new byte[0];
            return Arrays.copyOfRange(pair, new String(pair, ISO_8859_1).indexOf(':') + 1, pair.length);
        } catch (IllegalArgumentException notBase64) {
            return new byte[0];
        }
    }

    private List<String> values(String name) {
        return fields.stream()
                .filter(field -> field.name().equalsIgnoreCase(name))
                .map(Field::value)
                .toList();
    }

    @Override
    public ByteString refused(Refusal refusal, String reason) {
        return page(refusal.http, reason);
    }

    private static Step end(String status, String reason) {
        return new Step.End(page(status, reason), reason);
    }

    /** A reason quotes peers, and curl prints it on a terminal. Its cause comes last, so it needs more room than in a log. */
    private static ByteString page(String status, String reason) {
        String text = reason.substring(0, Math.min(reason.length(), 2_000)).replaceAll("[\\p{Cc}\\p{Cf}]", "?");
        return response(status, "text/plain; charset=utf-8", "ziti-pekko: " + text + "\n");
    }

    /** The last two headers keep other sites from loading the PAC file as a script. */
    private static ByteString response(String status, String type, String body) {
        return ByteString.fromString("HTTP/1.1 " + status + "\r\nContent-Type: " + type + "\r\nContent-Length: "
                + body.getBytes(UTF_8).length
                + (status.startsWith("407") ? "\r\nProxy-Authenticate: Basic realm=\"ziti-pekko\"" : "")
                + "\r\nConnection: close\r\nCache-Control: no-store\r\nX-Content-Type-Options: nosniff"
                + "\r\nCross-Origin-Resource-Policy: same-origin\r\n\r\n" + body);
    }
}
