package io.zitipekko.api.http.server;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.util.ByteString;

/**
 * Escapes the letters of other alphabets in request lines, such as {@code ?filter=name="Zürich"}, and percent signs that begin no escape, such as
 * {@code ?filter=name="100%"}. Terraform's provider, curl and browsers send them as they are, and Pekko HTTP refuses them. An escape is longer than its letter, so a body must never be taken for a request line. This class therefore follows the
 * requests of a connection. At the first sign of a request whose end it cannot tell, it leaves the rest of the connection as it is. Not thread-safe.
 */
final class RequestLines {
    /** Enough for the header that tells the length of a body. */
    private static final int MAX_START_LENGTH = 64;

    private static final Pattern LENGTH = Pattern.compile("content-length:[ \t]*([0-9]{1,18})[ \t]*");

    /** The number of characters after the percent sign of an escape. */
    private static final int DIGITS = 2;

    private enum Part {
        LINE,
        HEADERS,
        BODY,
        /** Everything from here on. */
        UNKNOWN
    }

    private Part part = Part.LINE;
    private int previous;
    /** The start of the current header. */
    private final byte[] header = new byte[MAX_START_LENGTH];

    private int headerLength;
    /** A percent sign at the end of the last chunk, with the digit after it. The next chunk tells whether it begins an escape. */
    private ByteString undecided = ByteString.emptyByteString();
    /** The bytes of the body that have not arrived; -1 in a head that has told no length. */
    private long body = -1;

    /** The received bytes with escapes. Empty if the next chunk decides about all of them. */
    ByteString escape(ByteString chunk) {
        if (part == Part.UNKNOWN) {
            return chunk;
        }
        if (part == Part.BODY && chunk.size() < body) {
            body -= chunk.size();
            return chunk;
        }
        ByteString received = undecided.concat(chunk);
        undecided = ByteString.emptyByteString();
        byte[] in = received.toArrayUnsafe();
        ByteArrayOutputStream out = null;
        int copied = 0;
        int end = in.length;
        for (int at = 0; at < end && part != Part.UNKNOWN; at++) {
            if (part == Part.BODY) {
                int skipped = (int) Math.min(body, in.length - at);
                body -= skipped;
                at += skipped - 1;
                if (body == 0) {
                    next();
                }
            } else if (part == Part.LINE && in[at] == '%' && isCut(in, at)) {
                undecided = received.drop(at);
                end = at;
            } else if (part == Part.LINE && (in[at] < 0 || in[at] == '%' && digits(in, at) < DIGITS)) {
                out = out == null ? new ByteArrayOutputStream(in.length + 64) : out;
                out.write(in, copied, at - copied);
                out.writeBytes(
                        String.format(Locale.ROOT, "%%%02X", in[at] & 0xff).getBytes(StandardCharsets.US_ASCII));
                copied = at + 1;
                previous = 0;
            } else {
                read(in[at]);
            }
        }
        if (out == null) {
            return received.take(end);
        }
        out.write(in, copied, end - copied);
        return ByteString.fromArrayUnsafe(out.toByteArray());
    }

    /** The number of hexadecimal digits directly after a percent sign, at most those of an escape. */
    private static int digits(byte[] in, int percent) {
        int digits = 0;
        while (digits < DIGITS && percent + digits + 1 < in.length && HexFormat.isHexDigit(in[percent + digits + 1])) {
            digits++;
        }
        return digits;
    }

    /** Whether the bytes end where an escape may still become complete. */
    private static boolean isCut(byte[] in, int percent) {
        int digits = digits(in, percent);
        return digits < DIGITS && percent + digits + 1 == in.length;
    }

    private void next() {
        part = Part.LINE;
        body = -1;
        previous = 0;
    }

    /** Reads a byte of a request line or a header. */
    private void read(byte next) {
        if (previous == '\r' != (next == '\n')) {
            part = Part.UNKNOWN;
        } else if (next == '\n') {
            endLine();
        } else if (next != '\r' && part == Part.HEADERS) {
            if (headerLength < MAX_START_LENGTH) {
                header[headerLength] = next;
            }
            headerLength++;
        }
        previous = next;
    }

    private void endLine() {
        if (part == Part.LINE) {
            part = Part.HEADERS;
        } else if (headerLength > 0) {
            endHeader(new String(header, 0, Math.min(headerLength, MAX_START_LENGTH), StandardCharsets.ISO_8859_1)
                    .toLowerCase(Locale.ROOT));
        } else if (body > 0) {
            part = Part.BODY;
        } else {
            next();
        }
        headerLength = 0;
    }

    private void endHeader(String start) {
        if (start.startsWith("content-length")) {
            Matcher length = LENGTH.matcher(start);
            if (body < 0 && headerLength < MAX_START_LENGTH && length.matches()) {
                body = Long.parseLong(length.group(1));
            } else {
                part = Part.UNKNOWN;
            }
        } else if (start.startsWith("transfer-encoding")
                || start.startsWith("upgrade")
                || start.startsWith("expect")
                || start.charAt(0) <= ' ') {
            part = Part.UNKNOWN;
        }
    }
}
