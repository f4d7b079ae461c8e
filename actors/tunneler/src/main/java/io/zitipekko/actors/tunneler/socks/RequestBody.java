package io.zitipekko.actors.tunneler.socks;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.util.ByteString;

/** Passes the body of one HTTP request unchanged, and cuts off what follows it. A malformed chunk ends the body. */
final class RequestBody implements UnaryOperator<ByteString> {
    private static final int MAX_LINE = 4_096;
    private static final Pattern SIZE = Pattern.compile("(\\p{XDigit}{1,15})[ \\t]*+(?:;[^\\r]*+)?\\r");

    /** What follows the bytes that are {@link #left}. */
    private enum Next {
        SIZE,
        CHUNK_END,
        TRAILER,
        NOTHING
    }

    private final StringBuilder line = new StringBuilder();
    private long left;
    private Next next;

    private RequestBody(long left, Next next) {
        this.left = left;
        this.next = next;
    }

    /** Takes the values of the two headers. Empty if a server could read them in another way. */
    static Optional<RequestBody> of(List<String> lengths, List<String> encodings) {
        if (!encodings.isEmpty()) {
            return lengths.isEmpty() && String.join(",", encodings).equalsIgnoreCase("chunked")
                    ? Optional.of(new RequestBody(0, Next.SIZE))
                    : Optional.empty();
        }
        String length = lengths.isEmpty() ? "0" : String.join(",", lengths);
        return length.matches("[0-9]{1,18}")
                ? Optional.of(new RequestBody(Long.parseLong(length), Next.NOTHING))
                : Optional.empty();
    }

    @Override
    public ByteString apply(ByteString received) {
        ByteString bytes = received.isCompact() ? received : received.compact();
        int end = 0;
        while (end < bytes.size() && (left > 0 || next != Next.NOTHING)) {
            if (left > 0) {
                int data = (int) Math.min(left, bytes.size() - end);
                left -= data;
                end += data;
            } else {
                readFraming((char) (bytes.apply(end++) & 0xff));
            }
        }
        return bytes.take(end);
    }

    private void readFraming(char c) {
        if (c != '\n') {
            next = line.append(c).length() > MAX_LINE ? Next.NOTHING : next;
            return;
        }
        String text = line.toString();
        line.setLength(0);
        Matcher size = SIZE.matcher(text);
        if (next == Next.SIZE && size.matches()) {
            left = Long.parseLong(size.group(1), 16);
            next = left == 0 ? Next.TRAILER : Next.CHUNK_END;
        } else if (next == Next.CHUNK_END && text.equals("\r")) {
            next = Next.SIZE;
        } else if (next != Next.TRAILER || text.length() < 2) {
            next = Next.NOTHING;
        }
    }
}
