package io.zitipekko.sdk.device;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/**
 * Writes a Protobuf message field by field. Generated classes refuse to load when the application brings an older version
 * of the library, as it does with gRPC.
 */
final class ProtobufFields {
    private static final int VARINT = 0;
    private static final int LENGTH_DELIMITED = 2;

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    /** A field that occurs once. An empty text is its default, which is not written. */
    ProtobufFields text(int field, String value) {
        return value.isEmpty() ? this : element(field, value);
    }

    /** An element of a repeated field. */
    ProtobufFields element(int field, String value) {
        return delimited(field, value.getBytes(StandardCharsets.UTF_8));
    }

    ProtobufFields message(int field, ProtobufFields value) {
        return delimited(field, value.toBytes());
    }

    ProtobufFields flag(int field, boolean value) {
        if (value) {
            varint(field << 3 | VARINT);
            varint(1);
        }
        return this;
    }

    byte[] toBytes() {
        return bytes.toByteArray();
    }

    private ProtobufFields delimited(int field, byte[] value) {
        varint(field << 3 | LENGTH_DELIMITED);
        varint(value.length);
        bytes.writeBytes(value);
        return this;
    }

    private void varint(int value) {
        int rest = value;
        while (rest > 0x7f) {
            bytes.write(rest & 0x7f | 0x80);
            rest >>>= 7;
        }
        bytes.write(rest);
    }
}
