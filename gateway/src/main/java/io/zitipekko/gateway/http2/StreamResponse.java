package io.zitipekko.gateway.http2;

import io.zitipekko.actors.tunneler.proxy.MessageBody;
import io.zitipekko.transport.http.BadMessageException;
import io.zitipekko.transport.http.HttpHead;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.pekko.http.impl.engine.http2.FrameEvent.ParsedHeadersFrame;
import org.apache.pekko.http.scaladsl.model.HttpEntity;
import org.apache.pekko.http.scaladsl.model.HttpHeader;
import org.apache.pekko.http.scaladsl.model.headers.RawHeader;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import scala.Option;
import scala.Tuple2;
import scala.jdk.javaapi.CollectionConverters;

/** Reads the HTTP/1.1 response for one stream. Only the gateway and the controller write these. It does no I/O. */
final class StreamResponse {
    private static final Set<String> OF_CONNECTION = Set.of("connection", "transfer-encoding");
    private static final int MAX_INTERIM = 8;

    private final int stream;
    private final boolean toHead;
    private HttpHead head = HttpHead.ofResponse();
    private int interims;

    /** Null until the final head is complete. */
    @Nullable
    MessageBody body;

    StreamResponse(int stream, String method) {
        this.stream = stream;
        this.toHead = method.equals("HEAD");
    }

    /** Returns the data of the body. */
    ByteString read(ByteString bytes, Consumer<ParsedHeadersFrame> interim) throws BadMessageException {
        while (body == null) {
            Optional<ByteString> rest = head.read(bytes);
            if (rest.isEmpty()) {
                return ByteString.emptyByteString();
            }
            bytes = rest.get();
            if (status().startsWith("1")) {
                if (++interims <= MAX_INTERIM) {
                    interim.accept(headers(false));
                }
                head = HttpHead.ofResponse();
            } else {
                body = toHead || hasNoContent()
                        ? MessageBody.none()
                        : MessageBody.ofResponse(head, HttpHead.FieldRule.ALL).orElseThrow();
                body.unchunk();
            }
        }
        return body.read(bytes, BadMessageException::ofServer).passed();
    }

    private String status() {
        return head.startLine().substring("HTTP/1.1 ".length(), "HTTP/1.1 200".length());
    }

    private boolean hasNoContent() {
        return status().equals("204") || status().equals("304");
    }

    /** The trailers of a complete body, as the multiplexer takes them. Empty if it has none. */
    Optional<HttpEntity.LastChunk> trailers() {
        List<HttpHeader> fields = body == null
                ? List.of()
                : body.heldTrailers().stream()
                        .filter(field -> !OF_CONNECTION.contains(field.getKey()))
                        .<HttpHeader>map(field -> new RawHeader(field.getKey(), field.getValue()))
                        .toList();
        return fields.isEmpty()
                ? Optional.empty()
                : Optional.of(new HttpEntity.LastChunk(
                        "", CollectionConverters.asScala(fields).toList()));
    }

    boolean keepsConnection() {
        return head.isPersistent(true);
    }

    ParsedHeadersFrame headers(boolean last) {
        List<Tuple2<String, Object>> fields = new ArrayList<>(List.of(new Tuple2<>(":status", status())));
        head.forEach((name, value) -> {
            // Some clients take a length without that much data for a broken stream.
            if (!OF_CONNECTION.contains(name) && !(name.equals("content-length") && hasNoContent())) {
                fields.add(new Tuple2<>(name, value));
            }
        });
        return new ParsedHeadersFrame(
                stream, last, CollectionConverters.asScala(fields).toList(), Option.empty());
    }
}
