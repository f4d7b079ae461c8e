package io.zitipekko.transport.http;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.pekko.util.ByteIterator;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** The start line and header fields of one HTTP/1.1 message (RFC 9112), read as its bytes arrive. */
public final class HttpHead {
    public static final int MAX_REQUEST = 32 << 10;
    private static final int MAX_RESPONSE = 256 << 10;
    public static final String TOKEN = "[\\w!#$%&'*+.^`|~-]++";

    private static final Pattern REQUEST = Pattern.compile("(" + TOKEN + ") ([^\\x00-\\x20]++) HTTP/1\\.([0-9])");
    private static final Pattern FIELD = Pattern.compile("(" + TOKEN + ")([ \\t]*+):([^\\x00\\r]*+)");
    private static final Set<String> HOP_BY_HOP = Set.of(
            "connection",
            "content-length",
            "transfer-encoding",
            "keep-alive",
            "proxy-connection",
            "proxy-authorization",
            "proxy-authenticate",
            "te",
            "upgrade");

    /** @param key the name in lower case */
    private record Field(String name, String key, String value) {}

    public record RequestLine(String method, String target, boolean http11) {}

    /** Decides about each field that is forwarded. */
    @FunctionalInterface
    public interface FieldRule {
        FieldRule ALL = (_, value) -> value;

        /**
         * @param name in lower case
         * @return its value for the next hop; null to leave it out
         */
        @Nullable
        String apply(String name, String value);
    }

    private final boolean request;
    private final boolean strict;
    private final int max;
    private final StringBuilder line = new StringBuilder();
    private final List<Field> fields = new ArrayList<>();
    private String startLine = "";
    private int length;
    private boolean mayFold;
    private boolean skipped;

    private HttpHead(boolean request, boolean strict, int max) {
        this.max = max;
        this.request = request;
        this.strict = strict;
    }

    public static HttpHead ofRequest() {
        return ofRequest(MAX_REQUEST);
    }

    /** @param max the longest head, in bytes */
    public static HttpHead ofRequest(int max) {
        return new HttpHead(true, false, max);
    }

    /** For requests from strangers. It repairs nothing: no line ends with a bare LF, or has a control character. */
    public static HttpHead ofStrictRequest() {
        return new HttpHead(true, true, MAX_REQUEST);
    }

    public static HttpHead ofResponse() {
        return ofResponse(MAX_RESPONSE);
    }

    /** @param max the longest head, in bytes */
    public static HttpHead ofResponse(int max) {
        return new HttpHead(false, false, max);
    }

    /** Returns what follows the head, once that is complete. */
    public Optional<ByteString> read(ByteString bytes) throws BadMessageException {

        int before = length;
        for (ByteIterator next = bytes.iterator(); next.hasNext(); ) {
            if (++length > max) {
                throw request
                        ? new BadMessageException(
                                BadMessageException.TOO_LARGE, "the headers are longer than " + max + " bytes")
                        : BadMessageException.ofServer("the server's headers are longer than " + max + " bytes");
            }
            char c = (char) (next.getByte() & 0xff);
            if (strict && !isAllowed(c)) {
                throw BadMessageException.ofClient("the request has a control character, or a line without CRLF");
            }
            if (c != '\n') {
                append(c);
            } else if (endLine()) {
                return Optional.of(bytes.drop(length - before));
            }
        }
        return Optional.empty();
    }

    private boolean isAllowed(char c) {
        return endsWithCr() ? c == '\n' : c == '\r' || c == '\t' || (c >= ' ' && c != 0x7f);
    }

    private boolean endsWithCr() {
        return !line.isEmpty() && line.charAt(line.length() - 1) == '\r';
    }

    /** A peer with another protocol may never end a line. */
    private void append(char c) throws BadMessageException {
        if (!strict
                && startLine.isEmpty()
                && line.isEmpty()
                && c != '\r'
                && !(request ? c >= 'A' && c <= 'z' : c == 'H' || c == 'h')) {
            throw request
                    ? BadMessageException.ofClient(
                            "the client speaks neither SOCKS5 nor HTTP: use http:// in the proxy's URL")
                    : BadMessageException.ofServer("the server does not speak HTTP: is the URL's scheme right?");
        }
        line.append(c);
    }

    /** Returns whether it was the last one. Empty lines before the start line are ignored (section 2.2). */
    private boolean endLine() throws BadMessageException {
        String text = line.substring(0, line.length() - (endsWithCr() ? 1 : 0));
        line.setLength(0);
        if (startLine.isEmpty()) {
            startLine = text;
            return false;
        }
        if (text.isEmpty()) {
            return true;
        }
        // A response may have a blank before a colon, and folded lines. A request may not (section 5).
        if (!request && mayFold && (text.charAt(0) == ' ' || text.charAt(0) == '\t')) {
            Field folded = fields.remove(fields.size() - 1);
            text = folded.name + ":" + folded.value + " " + text.trim();
        }
        Matcher field = FIELD.matcher(text);
        mayFold = field.matches();
        // Browsers skip a line that is no field. With a NUL or a bare CR, they disagree about where it ends.
        if (!request && !mayFold && text.indexOf('\r') < 0 && text.indexOf(0) < 0) {
            skipped = true;
            return false;
        }
        if (!mayFold || request && !field.group(2).isEmpty()) {
            throw request
                    ? BadMessageException.ofClient("a header is malformed")
                    : BadMessageException.ofServer("a header of the server is malformed");
        }
        fields.add(new Field(
                field.group(1),
                field.group(1).toLowerCase(Locale.ROOT),
                field.group(3).trim()));
        return false;
    }

    public String startLine() {
        return startLine;
    }

    public RequestLine requestLine() throws BadMessageException {
        Matcher parts = REQUEST.matcher(startLine);
        if (!parts.matches()) {
            throw BadMessageException.ofClient("the request line is not HTTP/1.1");
        }
        return new RequestLine(parts.group(1), parts.group(2), !parts.group(3).equals("0"));
    }

    /** @param name in lower case, as for all methods here */
    public List<String> values(String name) {
        List<String> values = new ArrayList<>(0);
        for (Field field : fields) {
            if (field.key.equals(name)) {
                values.add(field.value);
            }
        }
        return values;
    }

    /** In their order, with the names in lower case. */
    public void forEach(BiConsumer<String, String> action) {
        fields.forEach(field -> action.accept(field.key, field.value));
    }

    /** Of all fields with this name, joined by commas. */
    public String value(String name) {
        return String.join(",", values(name));
    }

    public boolean has(String name) {
        return !values(name).isEmpty();
    }

    /** The members of a list, in lower case. */
    public List<String> members(String name) {
        String value = value(name);
        return value.isEmpty()
                ? List.of()
                : Stream.of(value.toLowerCase(Locale.ROOT).split(","))
                        .map(String::trim)
                        .filter(member -> !member.isEmpty())
                        .toList();
    }

    /** Whether its sender lets another message follow (section 9.3). A skipped line may have meant another length. */
    public boolean isPersistent(boolean http11) {
        return http11
                && !skipped
                && !members("connection").contains("close")
                && !members("proxy-connection").contains("close");
    }

    /** The lines for the next hop (RFC 9110 section 7.6), without the empty one. The caller adds those of the framing. */
    public String forwarded(boolean http11, FieldRule rule) {
        return endToEnd(rule) + (http11 ? "Via: 1.1" : "Via: 1.0") + " ziti-pekko\r\n";
    }

    /** The same without Via. */
    public String endToEnd(FieldRule rule) {
        List<String> named = members("connection");
        Set<String> ofConnection = named.isEmpty() ? Set.of() : new HashSet<>(named);
        StringBuilder lines = new StringBuilder(length + 32);
        for (Field field : fields) {
            String value = HOP_BY_HOP.contains(field.key) || ofConnection.contains(field.key)
                    ? null
                    : rule.apply(field.key, field.value);
            if (value != null) {
                lines.append(field.name).append(": ").append(value).append("\r\n");
            }
        }
        return lines.toString();
    }
}
