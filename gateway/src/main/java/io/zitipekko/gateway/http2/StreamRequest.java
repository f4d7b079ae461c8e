package io.zitipekko.gateway.http2;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.apache.pekko.util.ByteString;

/** Writes the request of one stream as exactly one HTTP/1.1 request (RFC 9113 section 8). It does no I/O. */
final class StreamRequest {
    private static final Set<String> PSEUDO = Set.of(":method", ":scheme", ":authority", ":path");
    private static final Set<String> OF_CONNECTION =
            Set.of("connection", "keep-alive", "proxy-connection", "transfer-encoding", "upgrade");
    private static final Pattern NAME = Pattern.compile("[a-z0-9_!#$%&'*+.^`|~-]++");
    private static final Pattern LINE = Pattern.compile("[\\w!#$%&'*+.^`|~-]++ [/*][^\\x00-\\x20]*+");
    private static final Pattern LENGTH = Pattern.compile("[0-9]{1,18}");

    final String method;
    final String authority;
    final String cookies;
    /** Whether its client would repeat it after an idle HTTP/1.1 connection had closed. Browsers repeat any request. */
    final boolean repeatable;

    boolean wellFormed = true;
    boolean ended;
    /** Whether {@link #take} has given out its end. */
    boolean sent;

    /** Whether the client sends no data before an interim response. */
    private boolean expects;

    private String head;
    private ByteArrayOutputStream data = new ByteArrayOutputStream(0);
    /** The bytes that are still due; negative without a length. */
    private long left = -1;

    StreamRequest(FrameInput.Headers headers) {
        Map<String, String> pseudo = new HashMap<>();
        StringJoiner crumbs = new StringJoiner("; ");
        StringBuilder lines = new StringBuilder(headers.size());
        boolean regular = false;
        boolean browser = false;
        for (Map.Entry<String, String> field : headers.fields()) {
            String name = field.getKey();
            String value = field.getValue();
            wellFormed &= value.indexOf('\r') < 0 && value.indexOf('\n') < 0 && value.indexOf(0) < 0;
            if (PSEUDO.contains(name)) {
                wellFormed &= !regular && pseudo.put(name, value) == null;
                continue;
            }
            regular = true;
            expects |= name.equals("expect");
            browser |= name.equals("sec-fetch-mode");
            wellFormed &= NAME.matcher(name).matches() && !OF_CONNECTION.contains(name);
            switch (name) {
                case "cookie" -> crumbs.add(value);
                case "te" -> wellFormed &= value.equals("trailers");
                case "host" -> wellFormed &= value.equalsIgnoreCase(pseudo.computeIfAbsent(":authority", _ -> value));
                case "content-length" -> {
                    wellFormed &= left < 0 && LENGTH.matcher(value).matches();
                    left = wellFormed ? Long.parseLong(value) : 0;
                }
                default -> capitalized(name, lines).append(": ").append(value).append("\r\n");
            }
        }
        method = pseudo.getOrDefault(":method", "");
        authority = pseudo.getOrDefault(":authority", "");
        cookies = crumbs.toString();
        repeatable = browser || method.equals("GET") || method.equals("HEAD");
        ended = headers.last();
        String line = method + " " + pseudo.getOrDefault(":path", "");
        wellFormed &= pseudo.size() == PSEUDO.size() && LINE.matcher(line).matches();
        wellFormed &= !ended || left <= 0;
        head = line + " HTTP/1.1\r\nHost: " + authority + "\r\n" + lines
                + (cookies.isEmpty() ? "" : "Cookie: " + cookies + "\r\n")
                + (left >= 0 ? "Content-Length: " + left + "\r\n" : ended ? "" : "Transfer-Encoding: chunked\r\n")
                + "\r\n";
        left = ended ? 0 : left;
    }

    /** Some small servers know a header only as browsers spell it in HTTP/1.1. */
    private static StringBuilder capitalized(String name, StringBuilder lines) {
        for (int i = 0; i < name.length(); i++) {
            lines.append(i == 0 || name.charAt(i - 1) == '-' ? Character.toUpperCase(name.charAt(i)) : name.charAt(i));
        }
        return lines;
    }

    /** Returns false, and keeps nothing, if the body does not have its declared length. */
    boolean add(ByteString bytes, boolean last) {
        if (left >= 0 && (last ? bytes.size() != left : bytes.size() > left)) {
            return false;
        }
        left -= left < 0 ? 0 : bytes.size();
        ended = last;
        data.writeBytes(bytes.toArrayUnsafe());
        return true;
    }

    /** Whether {@link #take} has given out nothing yet. */
    boolean isUnsent() {
        return !head.isEmpty();
    }

    /** The bytes of the body that wait here. */
    int held() {
        return data.size();
    }

    /** The head waits for the first data, and the last part for the stream's end, because either may prove the length wrong. */
    boolean isReady() {
        return !sent && (ended || (left != 0 && (held() > 0 || (!head.isEmpty() && (left < 0 || expects)))));
    }

    ByteString take() {
        boolean chunk = left < 0 && held() > 0;
        ByteString next = ByteString.fromString(head + (chunk ? Integer.toHexString(held()) + "\r\n" : ""), ISO_8859_1)
                .concat(ByteString.fromArrayUnsafe(data.toByteArray()))
                .concat(ByteString.fromString((chunk ? "\r\n" : "") + (left < 0 && ended ? "0\r\n\r\n" : "")));
        head = "";
        data = new ByteArrayOutputStream(0);
        sent = ended;
        return next;
    }
}
