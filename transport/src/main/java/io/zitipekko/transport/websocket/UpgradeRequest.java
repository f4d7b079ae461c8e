package io.zitipekko.transport.websocket;

import io.zitipekko.transport.http.BadMessageException;
import io.zitipekko.transport.http.HttpHead;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Optional;
import org.apache.pekko.util.ByteString;

/** Reads the HTTP request that opens a websocket, and answers it (RFC 6455 section 4.2). */
final class UpgradeRequest {
    /** More than any browser sends with its cookies. */
    static final int MAX_LENGTH = 16 << 10;

    private static final String PATH = "/ws";
    private static final String KEY_SUFFIX = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
    private static final int KEY_BYTES = 16;

    /**
     * @param accepted whether the websocket is open after the answer; otherwise the connection closes
     * @param rest what has followed the request
     */
    record Answer(boolean accepted, ByteString bytes, ByteString rest) {}

    private final HttpHead head = HttpHead.ofRequest(MAX_LENGTH);

    /** Empty until the request is complete. */
    Optional<Answer> read(ByteString bytes) {
        try {
            Optional<ByteString> rest = head.read(bytes);
            return rest.isEmpty() ? Optional.empty() : Optional.of(answer(head.requestLine(), rest.get()));
        } catch (BadMessageException e) {
            return Optional.of(refuse(
                    e.status,
                    e.status.equals(BadMessageException.TOO_LARGE)
                            ? "The headers are longer than " + MAX_LENGTH + " bytes"
                            : "This is not an HTTP request"));
        }
    }

    private Answer answer(HttpHead.RequestLine request, ByteString rest) {
        if (!request.target().split("\\?", 2)[0].equals(PATH)) {
            return refuse("404 Not Found", "Only " + PATH + " is served here");
        }
        String key = head.value("sec-websocket-key");
        if (!request.method().equals("GET")
                || !head.members("upgrade").contains("websocket")
                || !head.members("connection").contains("upgrade")
                || !head.value("sec-websocket-version").equals("13")
                || !isKey(key)) {
            return refuse(
                    "426 Upgrade Required\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13",
                    "This path requires websocket version 13");
        }
        return new Answer(
                true,
                ByteString.fromString("HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\n"
                        + "Connection: Upgrade\r\nSec-WebSocket-Accept: " + accept(key) + "\r\n\r\n"),
                rest);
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
                        + (text.length() + 1) + "\r\nConnection: close\r\n\r\n" + text + "\n"),
                ByteString.emptyByteString());
    }
}
