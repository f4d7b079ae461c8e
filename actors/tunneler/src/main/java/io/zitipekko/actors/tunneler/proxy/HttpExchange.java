package io.zitipekko.actors.tunneler.proxy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.zitipekko.actors.tunneler.proxy.MessageBody.Split;
import io.zitipekko.transport.http.BadMessageException;
import io.zitipekko.transport.http.HttpHead;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * One forwarded request after its head, and the response. It decides whether the client's and the server's connection may
 * carry another one. After an upgrade, it passes all bytes. It does no I/O, and its memory is bounded.
 */
public final class HttpExchange {
    private static final Pattern STATUS =
            Pattern.compile("(?i)HTTP/([0-9](?:\\.[0-9])?) ++([1-9][0-9]{2})(?![0-9]) ?([^\\x00\\r]*+)");

    /** The proxy's own response, in place of the server's. */
    @FunctionalInterface
    public interface ErrorPage {
        ByteString of(String status, String reason);
    }

    private final HttpHead.FieldRule fields;
    private final ErrorPage errors;
    private final String method;
    private final boolean http11;
    private final boolean mayUpgrade;
    private MessageBody request;
    private HttpHead head = HttpHead.ofResponse();
    /** Null until the final head is complete. */
    private @Nullable MessageBody response;

    private int finalStatus;
    private boolean upgraded;
    private boolean keepsClient;
    private boolean keepsServer;

    /**
     * @param persistent whether the client wants to send another request
     * @param fields for those of the response
     */
    public HttpExchange(
            HttpHead.RequestLine line,
            boolean persistent,
            boolean mayUpgrade,
            MessageBody request,
            HttpHead.FieldRule fields,
            ErrorPage errors) {
        this.fields = fields;
        this.errors = errors;
        this.method = line.method();
        this.http11 = line.http11();
        this.keepsClient = persistent;
        this.mayUpgrade = mayUpgrade;
        this.request = request;
    }

    /** What is left over belongs to the client's next request, which may be for another server. */
    public Split toServer(ByteString bytes) throws BadMessageException {
        return request.read(bytes, BadMessageException::ofClient);
    }

    public ByteString toClient(ByteString bytes) throws BadMessageException {
        ByteString heads = ByteString.emptyByteString();
        while (response == null) {
            Optional<ByteString> rest = head.read(bytes);
            if (rest.isEmpty()) {
                return heads;
            }
            bytes = rest.get();
            heads = heads.concat(ByteString.fromString(forwardedHead(), ISO_8859_1));
            head = HttpHead.ofResponse();
        }
        Split split = response.read(bytes, BadMessageException::ofServer);
        keepsServer &= split.rest().isEmpty();
        return heads.concat(split.passed());
    }

    private String forwardedHead() throws BadMessageException {
        Matcher line = STATUS.matcher(head.startLine());
        if (!line.matches()) {
            throw BadMessageException.ofServer("the server's status line is not HTTP/1.1");
        }
        boolean server11 = line.group(1).compareTo("1.0") > 0;
        int status = Integer.parseInt(line.group(2));
        String forwarded = "HTTP/1.1 " + status + " " + line.group(3) + "\r\n" + head.forwarded(server11, fields);
        if (status == 101) {
            return forwarded + upgrade();
        }
        if (status < 200) {
            return http11 ? forwarded + "\r\n" : "";
        }
        MessageBody declared = MessageBody.ofResponse(head, fields)
                .orElseThrow(() -> BadMessageException.ofServer("the server's Content-Length is invalid"));
        MessageBody body = method.equals("HEAD") || status == 204 || status == 304 ? MessageBody.none() : declared;
        boolean encoded = head.has("transfer-encoding");
        if (!http11) {
            body.unchunk();
        }
        // A server that answers early may or may not read the rest of the request.
        boolean delimited = request.isComplete() && !body.endsWithConnection();
        keepsClient &= delimited;
        keepsServer = delimited && head.isPersistent(server11) && !(encoded && head.has("content-length"));
        response = body;
        finalStatus = status;
        return forwarded
                + (encoded && !http11 ? "" : declared.header())
                + (keepsClient ? "\r\n" : "Connection: close\r\n\r\n");
    }

    private String upgrade() throws BadMessageException {
        if (!mayUpgrade || !request.isComplete()) {
            throw BadMessageException.ofServer("the server switches protocols out of turn");
        }
        upgraded = true;
        finalStatus = 101;
        request = MessageBody.endless();
        response = MessageBody.endless();
        return "Connection: Upgrade\r\n" + (head.has("upgrade") ? "Upgrade: " + head.value("upgrade") + "\r\n" : "")
                + "\r\n";
    }

    /** Call it when the server's data ends before {@link #isOver}. Fails unless that is how the response ends. */
    void serverEnded() throws BadMessageException {
        if (response == null || !response.endsWithConnection()) {
            throw BadMessageException.ofServer("the server closed the connection before its response was complete");
        }
        response = MessageBody.none();
    }

    /** From now on it is a tunnel. */
    boolean isUpgraded() {
        return upgraded;
    }

    /** Of the server's final response; 0 until it has begun. */
    int status() {
        return finalStatus;
    }

    boolean hasResponded() {
        return response != null;
    }

    public boolean isOver() {
        return response != null && response.isComplete();
    }

    boolean keepsClient() {
        return keepsClient;
    }

    boolean keepsServer() {
        return keepsServer;
    }

    ByteString page(BadMessageException failure) {
        return errors.of(failure.status, String.valueOf(failure.getMessage()));
    }
}
