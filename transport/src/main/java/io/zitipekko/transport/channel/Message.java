package io.zitipekko.transport.channel;

import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.memory.Body;
import java.util.Objects;
import org.apache.pekko.util.ByteString;

/**
 * One framed message (protocol/01 section 4). Immutable. A received message has the peer's {@link #sequence}. The
 * channel gives each outgoing message its own when it queues it.
 *
 * <p>The body of a circuit's data may be pooled. It then belongs to whoever has taken the message or a copy with other headers: a channel
 * that has queued it, or the end of a circuit that has received it.
 */
public final class Message {
    private final int contentType;
    private final int sequence;
    private final Headers headers;
    private final Body body;

    private Message(int contentType, int sequence, Headers headers, Body body) {
        this.contentType = contentType;
        this.sequence = sequence;
        this.headers = Objects.requireNonNull(headers, "headers");
        this.body = Objects.requireNonNull(body, "body");
    }

    /** A message to send. */
    public static Message of(int contentType, Headers headers, ByteString body) {
        return of(contentType, headers, Body.of(body));
    }

    public static Message of(int contentType, Headers headers, Body body) {
        return new Message(contentType, 0, headers, body);
    }

    public static Message of(int contentType, Headers headers, byte[] body) {
        return of(contentType, headers, ByteString.fromArray(body));
    }

    public static Message of(int contentType, Headers headers, String body) {
        return of(contentType, headers, ByteString.fromString(body));
    }

    /** A message received from a peer. */
    public static Message received(int contentType, int sequence, Headers headers, ByteString body) {
        return received(contentType, sequence, headers, Body.of(body));
    }

    public static Message received(int contentType, int sequence, Headers headers, Body body) {
        return new Message(contentType, sequence, headers, body);
    }

    public Message withHeaders(Headers newHeaders) {
        return new Message(contentType, sequence, newHeaders, body);
    }

    /**
     * A copy for keeping in a queue: it does not hold on to the larger buffer that it was received in (see
     * {@link Body#compact}).
     */
    public Message compact() {
        return new Message(contentType, sequence, headers, body.compact());
    }

    public int contentType() {
        return contentType;
    }

    public int sequence() {
        return sequence;
    }

    public Headers headers() {
        return headers;
    }

    /** Valid for ever, so a pooled body leaves the pool. The data path uses {@link #content} instead. */
    public ByteString body() {
        return body.toByteString();
    }

    public Body content() {
        return body;
    }

    public byte[] bodyBytes() {
        return body.peek().toArray();
    }

    public String bodyText() {
        return body.peek().utf8String();
    }

    @Override
    public String toString() {
        return "Message[type " + contentType + ", seq " + sequence + ", " + headers + ", body " + body.size() + "]";
    }
}
