package io.zitipekko.transport.xgress;

import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.memory.Body;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.apache.pekko.util.ByteString;

/**
 * One payload of a circuit (protocol/04 section 2.3). The body is that of the message, not a copy.
 *
 * @param sequence counted from 0 for each direction
 * @param flags {@link PayloadFlags}
 * @param rttStamp 16 bits; 0 when the sender gave none
 * @param payloadHeaders only the headers that travel from end to end, under their channel numbers
 *     ({@link XgressHeader#PAYLOAD_FIRST} and up)
 */
public record Payload(
        CircuitId circuitId, int sequence, int flags, int rttStamp, Headers payloadHeaders, Body content) {
    public Payload {
        Objects.requireNonNull(circuitId, "circuitId");
        Objects.requireNonNull(payloadHeaders, "payloadHeaders");
        Objects.requireNonNull(content, "content");
    }

    public Payload(
            CircuitId circuitId, int sequence, int flags, int rttStamp, Headers payloadHeaders, ByteString body) {
        this(circuitId, sequence, flags, rttStamp, payloadHeaders, Body.of(body));
    }

    /** See {@link Message#body}. */
    public ByteString body() {
        return content.toByteString();
    }

    /**
     * Reads a message of type 1100.
     *
     * @throws IllegalArgumentException when the message has another type, no circuit id or no sequence
     */
    public static Payload from(Message message) {
        if (message.contentType() != XgressContentType.PAYLOAD) {
            throw new IllegalArgumentException("content type: " + message.contentType() + " (expected: 1100, payload)");
        }
        Headers headers = message.headers();
        OptionalLong sequence = headers.uint64(XgressHeader.SEQUENCE);
        if (sequence.isEmpty()) {
            throw new IllegalArgumentException("payload without a sequence (expected: 8 bytes in header 2257)");
        }
        CircuitId circuitId = CircuitId.of(message)
                .orElseThrow(() -> new IllegalArgumentException("payload without a circuit id (header 2256)"));
        return new Payload(
                circuitId,
                (int) sequence.getAsLong(),
                headers.int32(XgressHeader.FLAGS).orElse(0),
                headers.uint16(XgressHeader.RTT_STAMP).orElse(0),
                headers.filtered(XgressHeader::isPayloadHeader),
                message.content());
    }

    /**
     * A copy for keeping in a queue: it does not hold on to the larger buffer that it was received in (see
     * {@link Body#compact}).
     */
    public Payload compact() {
        return new Payload(circuitId, sequence, flags, rttStamp, payloadHeaders, content.compact());
    }

    /** Creates the message for a link or an SDK channel, with the current stamp. */
    public Message toMessage() {
        Headers.Builder headers = Headers.builder();
        payloadHeaders.forEach(headers::bytes);
        headers.string(XgressHeader.CIRCUIT_ID, circuitId.value());
        headers.uint64(XgressHeader.SEQUENCE, Integer.toUnsignedLong(sequence));
        if (flags != 0) {
            headers.int32(XgressHeader.FLAGS, flags);
        }
        headers.uint16(XgressHeader.RTT_STAMP, rttStamp);
        return Message.of(XgressContentType.PAYLOAD, headers.build(), content);
    }

    /** Whether any of these {@link PayloadFlags} is set. */
    public boolean has(int bits) {
        return PayloadFlags.has(flags, bits);
    }

    /** Payload header 0x10; 0 when absent. */
    public int edgeFlags() {
        return payloadHeaders.int32(XgressHeader.EDGE_FLAGS).orElse(0);
    }

    /** The capabilities of the sending end; empty when the payload has none. */
    public OptionalInt capabilities() {
        if (!payloadHeaders.has(XgressHeader.CAPABILITIES)) {
            return OptionalInt.empty();
        }
        byte[] value = payloadHeaders.bytes(XgressHeader.CAPABILITIES).orElseThrow();
        return value.length == 4 ? OptionalInt.of(ByteBuffer.wrap(value).getInt()) : OptionalInt.of(0);
    }

    /** Leaves out the content, because it belongs to the users. */
    @Override
    public String toString() {
        return "Payload[" + circuitId + ", seq " + sequence + ", flags " + flags + ", " + content.size() + " bytes]";
    }
}
