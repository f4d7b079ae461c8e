package io.zitipekko.actors.tunneler.dns;

import java.io.IOException;
import java.nio.ByteOrder;
import java.util.Optional;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Framing;
import org.apache.pekko.util.ByteString;
import org.xbill.DNS.DNSInput;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;

/** Reads and changes DNS messages without encoding them again, so that forwarded ones stay as they are (RFC 1035). */
final class DnsBytes {
    static final int HEADER = 12;
    static final int MAX_MESSAGE = 65_535;

    private DnsBytes() {}

    static Optional<Message> parse(ByteString message) {
        try {
            return Optional.of(new Message(message.toArray()));
        } catch (IOException | IllegalArgumentException | IllegalStateException malformed) {
            // dnsjava reports some faulty records with unchecked exceptions.
            return Optional.empty();
        }
    }

    static ByteString of(Message message) {
        return ByteString.fromArrayUnsafe(message.toWire(MAX_MESSAGE));
    }

    static int id(ByteString message) {
        return uint16(message, 0);
    }

    static ByteString withId(ByteString message, int id) {
        return uint16(id).concat(message.drop(2)).compact();
    }

    static boolean isReply(ByteString message) {
        return (message.apply(2) & 0x80) != 0;
    }

    static boolean isTruncated(ByteString message) {
        return (message.apply(2) & 0x02) != 0;
    }

    static int rcode(ByteString message) {
        return message.apply(3) & 0x0f;
    }

    /** Whether the reply has the id and the question of the query. An error may come without the question. */
    static boolean answers(ByteString reply, ByteString query) {
        if (reply.size() < HEADER || !isReply(reply) || id(reply) != id(query)) {
            return false;
        }
        if (uint16(reply, 4) == 0) {
            return rcode(reply) != 0;
        }
        try {
            DNSInput ours = new DNSInput(query.toArray());
            DNSInput theirs = new DNSInput(reply.toArray());
            ours.jump(HEADER);
            theirs.jump(HEADER);
            return new Name(ours).equals(new Name(theirs)) && ours.readU32() == theirs.readU32();
        } catch (IOException | IllegalArgumentException malformed) {
            return false;
        }
    }

    /** Over TCP, the length precedes each message. */
    static ByteString framed(ByteString message) {
        return uint16(message.size()).concat(message);
    }

    static Flow<ByteString, ByteString, NotUsed> unframing(int maxBytes) {
        return Framing.lengthField(2, 0, maxBytes + 2, ByteOrder.BIG_ENDIAN).map(frame -> frame.drop(2));
    }

    private static int uint16(ByteString bytes, int at) {
        return (bytes.apply(at) & 0xff) << 8 | (bytes.apply(at + 1) & 0xff);
    }

    private static ByteString uint16(int value) {
        return ByteString.fromArrayUnsafe(new byte[] {(byte) (value >> 8), (byte) value});
    }
}
