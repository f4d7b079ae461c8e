package io.zitipekko.transport.direct;

import io.zitipekko.transport.secret.ChaChaPoly;
import io.zitipekko.transport.secret.SessionKeys;
import io.zitipekko.transport.xgress.CircuitId;
import io.zitipekko.transport.xgress.PathNotice;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import org.apache.pekko.util.ByteString;

/**
 * Seals the notes of one verified connection with ChaCha20-Poly1305, so that routers can neither read nor alter them
 * (protocol/02 section 20). Thread-safe.
 */
final class SealedNotes {
    enum Kind {
        /** The dialer begins an attempt. */
        FIRST,
        NEXT,
        /** The sender has given up the attempt, and the text says why. */
        FAILED
    }

    record Opened(Kind kind, int attempt, PathSearch.Note note) {}

    private static final byte[] LABEL = "ziti-pekko direct 1".getBytes(StandardCharsets.US_ASCII);
    private static final int KEY_BYTES = 32;
    private static final int NAME_BYTES = 12;
    private static final byte[] NOTHING = {};
    private static final int CLEAR_BYTES = PathNotice.SOURCE_BYTES + Long.BYTES;
    private static final int HEAD_BYTES = 2 * Short.BYTES + Integer.BYTES;
    /** Notes are padded to a multiple of this, so that their length says little about the addresses in them. */
    private static final int BLOCK = 128;

    private final byte[] key;
    private final CircuitId name;
    private final boolean dialer;
    // Guarded by this.
    private long sealed;
    private long opened;

    /** @param keys are only read */
    SealedNotes(SessionKeys keys, boolean dialer) {
        byte[] secret = keys.export(dialer, LABEL);
        this.key = Arrays.copyOf(secret, KEY_BYTES);
        this.name = new CircuitId(HexFormat.of().formatHex(secret, KEY_BYTES, KEY_BYTES + NAME_BYTES));
        this.dialer = dialer;
        Arrays.fill(secret, (byte) 0);
    }

    /** Names the connection on a direct path. */
    CircuitId name() {
        return name;
    }

    synchronized ByteString seal(Kind kind, int attempt, ByteString text) {
        if (text.size() > PathSearch.Notes.MAX_BYTES) {
            throw new IllegalArgumentException(
                    "a note of " + text.size() + " bytes (expected: at most " + PathSearch.Notes.MAX_BYTES + ")");
        }
        ByteBuffer plain = ByteBuffer.allocate(padded(text.size()))
                .putShort((short) kind.ordinal())
                .putShort((short) text.size())
                .putInt(attempt)
                .put(text.toArray());
        byte[] cipher = ChaChaPoly.seal(key, nonce(dialer, ++sealed), NOTHING, plain.array());
        return ByteString.fromArrayUnsafe(ByteBuffer.allocate(CLEAR_BYTES + cipher.length)
                .position(PathNotice.SOURCE_BYTES)
                .putLong(sealed)
                .put(cipher)
                .array());
    }

    private static int padded(int textBytes) {
        return (HEAD_BYTES + textBytes + BLOCK - 1) / BLOCK * BLOCK;
    }

    /** Empty for a note that is forged, repeated, overtaken or of an unknown kind. */
    synchronized Optional<Opened> open(ByteString body) {
        int plainBytes = body.size() - CLEAR_BYTES - ChaChaPoly.TAG_BYTES;
        if (plainBytes < BLOCK || plainBytes > padded(PathSearch.Notes.MAX_BYTES)) {
            return Optional.empty();
        }
        long number = body.drop(PathNotice.SOURCE_BYTES).asByteBuffer().getLong();
        if (number <= opened) {
            return Optional.empty();
        }
        ByteBuffer plain = ChaChaPoly.open(
                        key,
                        nonce(!dialer, number),
                        NOTHING,
                        body.drop(CLEAR_BYTES).toArray())
                .map(ByteBuffer::wrap)
                .orElse(null);
        if (plain == null) {
            return Optional.empty();
        }
        opened = number;
        int kind = Short.toUnsignedInt(plain.getShort());
        int length = Short.toUnsignedInt(plain.getShort());
        int attempt = plain.getInt();
        if (kind >= Kind.values().length || length > plain.remaining()) {
            return Optional.empty();
        }
        ByteString text = ByteString.fromArray(plain.array(), HEAD_BYTES, length);
        return Optional.of(new Opened(Kind.values()[kind], attempt, new PathSearch.Note(text, source(body))));
    }

    private static Optional<InetAddress> source(ByteString body) {
        try {
            return Optional.of(InetAddress.getByAddress(
                            body.take(PathNotice.SOURCE_BYTES).toArray()))
                    .filter(address -> !address.isAnyLocalAddress());
        } catch (UnknownHostException e) {
            throw new AssertionError("16 bytes are an address", e);
        }
    }

    private static byte[] nonce(boolean ofDialer, long number) {
        return ByteBuffer.allocate(Integer.BYTES + Long.BYTES)
                .putInt(ofDialer ? 0 : 1)
                .putLong(number)
                .array();
    }
}
