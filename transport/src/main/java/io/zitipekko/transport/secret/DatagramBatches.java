package io.zitipekko.transport.secret;

import io.zitipekko.transport.memory.Body;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.util.ByteString;

/**
 * Several datagrams in one encrypted message, each behind its length of two bytes (protocol/02 section 15.10). A payload costs far
 * more than a datagram's bytes do. Not thread-safe.
 */
final class DatagramBatches {
    static final int MAX_DATAGRAM = 65_535;

    private final List<ByteString> gathered = new ArrayList<>();
    private int gatheredBytes;

    /** The datagrams of the last message that the reader has not taken yet. */
    private ByteString received = ByteString.emptyByteString();

    /** @throws IllegalArgumentException if the datagram is too long */
    void add(ByteString datagram) {
        if (datagram.size() > MAX_DATAGRAM) {
            throw new IllegalArgumentException(
                    "datagram of " + datagram.size() + " bytes (expected: at most " + MAX_DATAGRAM + ")");
        }
        gathered.add(datagram);
        gatheredBytes += Short.BYTES + datagram.size();
    }

    boolean hasGathered() {
        return gatheredBytes > 0;
    }

    /** A longer payload would hold up other connections on a slow line. */
    boolean isFull() {
        return gatheredBytes >= SecretStreamFlow.CHUNK;
    }

    /** The plain text of the next message. */
    Body take() {
        Body message = Body.allocate(gatheredBytes);
        ByteBuffer out = message.writable();
        gathered.forEach(datagram -> datagram.copyToBuffer(out.putShort((short) datagram.size())));
        dropGathered();
        return message;
    }

    void dropGathered() {
        gathered.clear();
        gatheredBytes = 0;
    }

    /** Call it only when the last message is used up. */
    void receive(ByteString message) {
        received = message;
    }

    boolean hasReceived() {
        return received.nonEmpty();
    }

    /** @throws SecretStreamException if the peer's message is malformed */
    ByteString next() {
        int length = received.size() < Short.BYTES ? 0 : (received.apply(0) & 0xff) << 8 | (received.apply(1) & 0xff);
        if (length == 0 || Short.BYTES + length > received.size()) {
            throw new SecretStreamException(
                    "the peer's batch has a datagram of " + length + " bytes, with " + received.size() + " bytes left");
        }
        // A datagram may wait for long, and must not keep the whole message.
        ByteString datagram = received.slice(Short.BYTES, Short.BYTES + length).compact();
        received = received.drop(Short.BYTES + length);
        return datagram;
    }
}
