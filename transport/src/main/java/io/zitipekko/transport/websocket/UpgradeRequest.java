package io.zitipekko.transport.websocket;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.apache.pekko.util.ByteString;

/** The HTTP request that opens a websocket, and the answer to it (RFC 6455 section 4.2). */
final class UpgradeRequest {
    /** More than any browser sends with its cookies. */
    static final int LONGEST = 16 << 10;

    private static final String PATH = "/ws";
    private static final String KEY_SUFFIX = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
    private static final int KEY_BYTES = 16;

    /** @param accepted whether the websocket is open after the answer; otherwise the connection closes */
    record Answer(boolean accepted, ByteString bytes) {}

    private UpgradeRequest() {}

    /** @param head request line and headers, up to the empty line */
    static Answer answer(String head) {
        String[] lines = head.split("\r\n", -1);
        String[] request = lines[0].split(" ", -1);
        if (request.length != 3 || !request[2].startsWith("HTTP/1.")) {
            return refuse("400 Bad Request", "This is not an HTTP request");
        }
        int query = request[1].indexOf('?');
        if (!(query < 0 ? request[1] : request[1].substring(0, query)).equals(PATH)) {
            return refuse("404 Not Found", "Only " + PATH + " is served here");
        }
        Map<String, String> headers = new HashMap<>();
        for (int i = 1; i < lines.length; i++) {
            int colon = lines[i].indexOf(':');
            if (colon > 0) {
                headers.merge(
                        lines[i].substring(0, colon).toLowerCase(Locale.ROOT),
                        lines[i].substring(colon + 1).strip(),
                        (first, next) -> first + "," + next);
            }
        }
        String key = headers.getOrDefault("sec-websocket-key", "");
        if (!request[0].equals("GET")
                || !names(headers, "upgrade", "websocket")
                || !names(headers, "connection", "upgrade")
                || !headers.getOrDefault("sec-websocket-version", "").equals("13")
                || !isKey(key)) {
            return refuse(
                    "426 Upgrade Required\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13",
                    "This path requires websocket version 13");
        }
        return new Answer(
                true,
                ByteString.fromString("HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\n"
                        + "Connection: Upgrade\r\nSec-WebSocket-Accept: " + accept(key) + "\r\n\r\n"));
    }

    static Answer tooLong() {
        return refuse("431 Request Header Fields Too Large", "The headers are longer than " + LONGEST + " bytes");
    }

    private static boolean names(Map<String, String> headers, String header, String wanted) {
        for (String value : headers.getOrDefault(header, "").split(",", -1)) {
            if (value.strip().equalsIgnoreCase(wanted)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isKey(String key) {
        try {
            return Base64.getDecoder().decode(key).length == KEY_BYTES;
        } catch (IllegalArgumentException notBase64) {
            return false;
        }
    }

    private static String accept(String key) {
        try {
            byte[] digest =
                    MessageDigest.getInstance("SHA-1").digest((key + KEY_SUFFIX).getBytes(StandardCharsets.US_ASCII));
            return Base64.getEncoder().encodeToString(digest);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java runtime has SHA-1", e);
        }
    }

    private static Answer refuse(String status, String text) {
        return new Answer(
                false,
                ByteString.fromString("HTTP/1.1 " + status + "\r\nContent-Type: text/plain\r\nContent-Length: "
                        + (text.length() + 1) + "\r\nConnection: close\r\n\r\n" + text + "\n"));
    }
}
