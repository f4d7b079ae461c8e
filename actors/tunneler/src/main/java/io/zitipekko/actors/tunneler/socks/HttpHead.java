package io.zitipekko.actors.tunneler.socks;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.pekko.util.ByteIterator;
import org.apache.pekko.util.ByteString;

/** The start line and header fields of one HTTP/1.1 message (RFC 9112), read as its bytes arrive. */
final class HttpHead {
    static final int MAX_REQUEST = 32 << 10;
    static final int MAX_RESPONSE = 256 << 10;
    static final String TOKEN = "[\\w!#$%&'*+.^`|~-]++";

    private static final Pattern FIELD = Pattern.compile("(" + TOKEN + ")([ \\t]*+):([^\\x00\\r]*+)");
    private static final Set<String> HOP_BY_HOP = Set.of(
            "connection",
            "keep-alive",
            "proxy-connection",
            "proxy-authorization",
            "proxy-authenticate",
            "te",
            "upgrade");

    private record Field(String name, String value) {}

    private final boolean request;
    private final StringBuilder line = new StringBuilder();
    private final List<Field> fields = new ArrayList<>();
    private String startLine = "";
    private int length;

    private HttpHead(boolean request) {
        this.request = request;
    }

    static HttpHead ofRequest() {
        return new HttpHead(true);
    }

    static HttpHead ofResponse() {
        return new HttpHead(false);
    }

    /** Returns what follows the head, once that is complete. */
    Optional<ByteString> read(ByteString bytes) throws BadMessageException {
        int max = request ? MAX_REQUEST : MAX_RESPONSE;
        int before = length;
        for (ByteIterator next = bytes.iterator(); next.hasNext(); ) {
            if (++length > max) {
                throw request
                        ? new BadMessageException(
                                "431 Request Header Fields Too Large", "the headers are longer than " + max + " bytes")
                        : BadMessageException.ofServer("the server's headers are longer than " + max + " bytes");
            }
            char c = (char) (next.getByte() & 0xff);
            if (c != '\n') {
                append(c);
            } else if (endLine()) {
                return Optional.of(bytes.drop(length - before));
            }
        }
        return Optional.empty();
    }

    /** A peer with another protocol may never end a line. */
    private void append(char c) throws BadMessageException {
        if (startLine.isEmpty() && line.isEmpty() && c != '\r' && !(request ? c >= 'A' && c <= 'z' : c == 'H')) {
            throw request
                    ? BadMessageException.ofClient(
                            "the client speaks neither SOCKS5 nor HTTP: use http:// in the proxy's URL")
                    : BadMessageException.ofServer("the server does not speak HTTP: is the URL's scheme right?");
        }
        line.append(c);
    }

    /** Returns whether it was the last one. Empty lines before the start line are ignored (section 2.2). */
    private boolean endLine() throws BadMessageException {
        String text = line.substring(0, line.length() - (line.toString().endsWith("\r") ? 1 : 0));
        line.setLength(0);
        if (startLine.isEmpty()) {
            startLine = text;
            return false;
        }
        if (text.isEmpty()) {
            return true;
        }
        // A response may have a blank before a colon, and folded lines. A request may not (section 5).
        if (!request && !fields.isEmpty() && (text.charAt(0) == ' ' || text.charAt(0) == '\t')) {
            Field folded = fields.remove(fields.size() - 1);
            text = folded.name + ":" + folded.value + " " + text.trim();
        }
        Matcher field = FIELD.matcher(text);
        if (!field.matches() || request && !field.group(2).isEmpty()) {
            throw request
                    ? BadMessageException.ofClient("a header is malformed")
                    : BadMessageException.ofServer("a header of the server is malformed");
        }
        fields.add(new Field(field.group(1), field.group(3).trim()));
        return false;
    }

    String startLine() {
        return startLine;
    }

    /** Of all fields with this name, joined by commas. */
    String value(String name) {
        return String.join(",", values(name).toList());
    }

    boolean has(String name) {
        return values(name).findAny().isPresent();
    }

    /** The members of a list, in lower case. */
    List<String> members(String name) {
        return Stream.of(value(name).toLowerCase(Locale.ROOT).split(","))
                .map(String::trim)
                .filter(member -> !member.isEmpty())
                .toList();
    }

    private Stream<String> values(String name) {
        return fields.stream()
                .filter(field -> field.name.equalsIgnoreCase(name))
                .map(Field::value);
    }

    /** Whether its sender lets another message follow (section 9.3). */
    boolean isPersistent(boolean http11) {
        return http11
                && !members("connection").contains("close")
                && !members("proxy-connection").contains("close");
    }

    /**
     * The lines for the next hop (RFC 9110 section 7.6), without the empty one. The caller adds those of the framing.
     *
     * @param replaced more names to leave out, in lower case
     */
    String forwarded(boolean http11, String... replaced) {
        Set<String> dropped = new HashSet<>(HOP_BY_HOP);
        dropped.addAll(members("connection"));
        dropped.addAll(List.of(replaced));
        dropped.addAll(List.of("content-length", "transfer-encoding"));
        StringBuilder lines = new StringBuilder();
        fields.stream()
                .filter(field -> !dropped.contains(field.name.toLowerCase(Locale.ROOT)))
                .forEach(field -> lines.append(field.name + ": " + field.value + "\r\n"));
        return lines + "Via: " + (http11 ? "1.1" : "1.0") + " ziti-pekko\r\n";
    }
}
