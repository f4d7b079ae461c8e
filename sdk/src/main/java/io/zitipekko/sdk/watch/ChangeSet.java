package io.zitipekko.sdk.watch;

import io.zitipekko.sdk.Internal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.Map;
import org.apache.pekko.util.ByteString;

/**
 * A router's ServiceChangeSet (protocol/02 section 14.2), reduced to a digest of each entity. It is read by hand, because
 * generated classes refuse to load when the application brings an older version of Protobuf.
 *
 * @param previousIndex -1 for the complete state
 * @param services digests by id; {@link #REMOVED} for a removed one
 * @param rules the same for policies and posture checks
 */
@Internal
public record ChangeSet(long index, long previousIndex, Map<String, Long> services, Map<String, Long> rules) {
    static final long REMOVED = 0;
    static final int MAX_ENTITIES = 200_000;

    private static final int MAX_ID_LENGTH = 128;
    private static final int OP_REMOVED = 2;

    /** @throws IllegalArgumentException when the message is malformed or has too many entities */
    public static ChangeSet of(ByteString body) {
        long index = 0;
        long previous = 0;
        Map<String, Long> services = new HashMap<>();
        Map<String, Long> rules = new HashMap<>();
        MessageDigest sha = sha256();
        for (Fields field = new Fields(body.asByteBuffer()); field.next(); ) {
            switch (field.number) {
                case 1 -> index = field.value;
                case 2 -> previous = field.value;
                case 3 -> entity(field.bytes, sha, "", services);
                case 4 -> entity(field.bytes, sha, "policy ", rules);
                case 5 -> entity(field.bytes, sha, "check ", rules);
                default -> {
                    // A field of a later release.
                }
            }
            if (services.size() + rules.size() > MAX_ENTITIES) {
                throw new IllegalArgumentException("change set with more than " + MAX_ENTITIES + " entities");
            }
        }
        return new ChangeSet(index, previous, services, rules);
    }

    boolean isComplete() {
        return previousIndex == -1;
    }

    private static void entity(ByteBuffer message, MessageDigest sha, String kind, Map<String, Long> digests) {
        String id = "";
        boolean removed = false;
        long digest = 0;
        for (Fields field = new Fields(message); field.next(); ) {
            if (field.number == 1) {
                removed = field.value == OP_REMOVED;
                continue;
            }
            if (field.number == 2) {
                if (field.bytes.remaining() > MAX_ID_LENGTH) {
                    throw new IllegalArgumentException("id of " + field.bytes.remaining() + " bytes in a change set");
                }
                id = StandardCharsets.UTF_8.decode(field.bytes.duplicate()).toString();
            }
            sha.update(ByteBuffer.allocate(16)
                    .putLong(field.number)
                    .putLong(field.value)
                    .flip());
            sha.update(field.bytes);
            // A sum, because OpenZiti's routers send repeated fields in any order.
            digest += ByteBuffer.wrap(sha.digest()).getLong();
        }
        digests.put(kind + id, removed ? REMOVED : digest | 1);
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }

    /** Steps through the fields of a Protobuf message. */
    private static final class Fields {
        private final ByteBuffer rest;
        int number;
        /** The value of a varint field, otherwise 0. */
        long value;
        /** The content of any other field, otherwise empty. */
        ByteBuffer bytes = ByteBuffer.allocate(0);

        Fields(ByteBuffer message) {
            this.rest = message;
        }

        boolean next() {
            if (!rest.hasRemaining()) {
                return false;
            }
            long tag = varint();
            int type = (int) (tag & 7);
            number = (int) (tag >>> 3);
            value = type == 0 ? varint() : 0;
            long length = switch (type) {
                case 0 -> 0;
                case 1 -> 8;
                case 2 -> varint();
                case 5 -> 4;
                default -> throw new IllegalArgumentException("wire type " + type + " in a change set");
            };
            if (length < 0 || length > rest.remaining()) {
                throw new IllegalArgumentException("field " + number + " of a change set is truncated");
            }
            bytes = rest.slice(rest.position(), (int) length);
            rest.position(rest.position() + (int) length);
            return true;
        }

        private long varint() {
            long result = 0;
            for (int shift = 0; shift < Long.SIZE && rest.hasRemaining(); shift += 7) {
                byte next = rest.get();
                result |= (long) (next & 0x7f) << shift;
                if (next >= 0) {
                    return result;
                }
            }
            throw new IllegalArgumentException("malformed number in a change set");
        }
    }
}
