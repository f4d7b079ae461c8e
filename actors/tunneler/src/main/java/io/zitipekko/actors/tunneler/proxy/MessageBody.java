package io.zitipekko.actors.tunneler.proxy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.zitipekko.transport.http.BadMessageException;
import io.zitipekko.transport.http.HttpHead;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.util.ByteString;
import org.apache.pekko.util.ByteStringBuilder;
import org.jspecify.annotations.Nullable;

/** Passes the body of one HTTP message, and finds its end (RFC 9112 sections 6 and 7). No malformed line passes. */
public final class MessageBody {
    private static final int MAX_LINE = 4_096;
    private static final Pattern SIZE = Pattern.compile("(\\p{XDigit}{1,15})[ \\t]*+(?:;[^\\r]*+)?\\r");
    private static final Pattern LENGTH = Pattern.compile("[0-9]{1,18}");
    private static final Pattern TRAILER = Pattern.compile(HttpHead.TOKEN + ":[^\\x00\\r]*+\\r");
    private static final long ENDLESS = Long.MAX_VALUE;
    private static final int MAX_TRAILERS = 32;

    /** What follows the bytes that are {@link #left}. */
    private enum Next {
        SIZE,
        CHUNK_END,
        TRAILER,
        NOTHING
    }

    /** The bytes for the next hop, and those that follow the body. */
    public record Split(ByteString passed, ByteString rest) {}

    private final StringBuilder line = new StringBuilder();
    private final List<Map.Entry<String, String>> heldTrailers = new ArrayList<>(0);
    private final String header;
    private final boolean endsWithConnection;
    private long left;
    private Next next;
    private boolean withFraming = true;
    private boolean withExtras = true;
    /** Null in a request. */
    private HttpHead.@Nullable FieldRule trailers;

    private MessageBody(String header, long left, Next next) {
        this.header = header;
        this.endsWithConnection = left == ENDLESS;
        this.left = left;
        this.next = next;
    }

    /** Empty if a server could read the headers in another way. */
    public static Optional<MessageBody> ofRequest(HttpHead head, boolean http11) {
        if (head.has("transfer-encoding")) {
            return http11 && !head.has("content-length") && isChunked(head)
                    ? Optional.of(encoded(head))
                    : Optional.empty();
        }
        return head.has("content-length") ? ofLength(head) : Optional.of(none());
    }

    /** Like {@link #ofRequest}, with only what every server reads alike: no other coding, no chunk extension, no trailer. */
    public static Optional<MessageBody> ofStrictRequest(HttpHead head, boolean http11) {
        boolean plain = (!head.has("transfer-encoding")
                        || head.value("transfer-encoding").equalsIgnoreCase("chunked"))
                && !head.value("content-length").contains(",");
        Optional<MessageBody> body = plain ? ofRequest(head, http11) : Optional.empty();
        body.ifPresent(one -> one.withExtras = false);
        return body;
    }

    /** Empty if its length is invalid. Like browsers, it takes a bare LF for the end of a line, but passes none on. */
    public static Optional<MessageBody> ofResponse(HttpHead head, HttpHead.FieldRule trailers) {
        if (head.has("transfer-encoding") && !head.value("transfer-encoding").equalsIgnoreCase("identity")) {
            MessageBody body = encoded(head);
            body.trailers = trailers;
            return Optional.of(body);
        }
        return head.has("content-length") ? ofLength(head) : Optional.of(endless());
    }

    public static MessageBody none() {
        return new MessageBody("", 0, Next.NOTHING);
    }

    static MessageBody endless() {
        return new MessageBody("", ENDLESS, Next.NOTHING);
    }

    private static boolean isChunked(HttpHead head) {
        List<String> codings = head.members("transfer-encoding");
        return !codings.isEmpty() && codings.indexOf("chunked") == codings.size() - 1;
    }

    private static MessageBody encoded(HttpHead head) {
        String header = "Transfer-Encoding: " + String.join(", ", head.members("transfer-encoding")) + "\r\n";
        return isChunked(head) ? new MessageBody(header, 0, Next.SIZE) : new MessageBody(header, ENDLESS, Next.NOTHING);
    }

    private static Optional<MessageBody> ofLength(HttpHead head) {
        List<String> lengths =
                head.members("content-length").stream().distinct().toList();
        return lengths.size() == 1 && LENGTH.matcher(lengths.getFirst()).matches()
                ? Optional.of(Long.parseLong(lengths.getFirst()))
                        .map(length -> new MessageBody("Content-Length: " + length + "\r\n", length, Next.NOTHING))
                : Optional.empty();
    }

    /** The line that tells the next hop the same end; empty if there is none. */
    public String header() {
        return header;
    }

    /** Passes only the data of chunks, which HTTP/1.0 and HTTP/2 do not know. */
    public void unchunk() {
        withFraming = false;
    }

    /** The first trailers, after {@link #unchunk}. Their names are in lower case. */
    public List<Map.Entry<String, String>> heldTrailers() {
        return List.copyOf(heldTrailers);
    }

    public boolean isComplete() {
        return left == 0 && next == Next.NOTHING;
    }

    public boolean endsWithConnection() {
        return endsWithConnection;
    }

    public Split read(ByteString received, Function<String, BadMessageException> faulty) throws BadMessageException {
        if (next == Next.NOTHING) {
            int data = (int) Math.min(left, received.size());
            left -= data;
            return new Split(received.take(data), received.drop(data));
        }
        byte[] bytes = received.toArrayUnsafe();
        ByteStringBuilder passed = new ByteStringBuilder();
        int end = 0;
        while (end < bytes.length && !isComplete()) {
            if (left > 0) {
                int data = (int) Math.min(left, bytes.length - end);
                passed.putBytes(bytes, end, data);
                left -= data;
                end += data;
            } else if (!readFraming((char) (bytes[end++] & 0xff), passed)) {
                throw faulty.apply("a chunk of the body is malformed");
            }
        }
        return new Split(passed.result(), received.drop(end));
    }

    private boolean isChanged(String trailer) {
        String[] field = trailer.split(":", 2);
        return trailers != null
                && !field[1].trim().equals(trailers.apply(field[0].toLowerCase(Locale.ROOT), field[1].trim()));
    }

    private boolean readFraming(char c, ByteStringBuilder passed) {
        if (c != '\n') {
            return line.append(c).length() <= MAX_LINE;
        }
        String text = trailers == null || line.indexOf("\r") >= 0 ? line.toString() : line + "\r";
        line.setLength(0);
        Matcher size = SIZE.matcher(text);
        if (next == Next.SIZE && size.matches()) {
            left = Long.parseLong(size.group(1), 16);
            next = left == 0 ? Next.TRAILER : Next.CHUNK_END;
            text = withExtras ? text : Long.toHexString(left) + "\r";
        } else if (next != Next.SIZE && text.equals("\r")) {
            next = next == Next.CHUNK_END ? Next.SIZE : Next.NOTHING;
        } else if (next != Next.TRAILER || !TRAILER.matcher(text).matches()) {
            return false;
        } else if (!withExtras || isChanged(text)) {
            return true;
        } else if (!withFraming && heldTrailers.size() < MAX_TRAILERS) {
            String[] field = text.split(":", 2);
            heldTrailers.add(Map.entry(field[0].toLowerCase(Locale.ROOT), field[1].trim()));
        }
        if (withFraming) {
            passed.putBytes((text + "\n").getBytes(ISO_8859_1));
        }
        return true;
    }
}
