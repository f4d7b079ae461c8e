package io.zitipekko.transport.tls.stage;

import io.zitipekko.transport.memory.Body;
import io.zitipekko.transport.memory.Loans;
import java.nio.ByteBuffer;
import javax.net.ssl.SSLException;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Splits received bytes at the boundaries of TLS records. Holds one socket read and at most one unfinished record of
 * the read before. Only that record is ever copied.
 */
final class RecordInput {
    private static final int HEADER = 5;
    /** RFC 8446 section 5.2 and RFC 5246 section 6.2.3: 2^14 plus at most 2048. */
    private static final int MAX_CONTENT = 16 * 1024 + 2048;

    static final int HANDSHAKE_RECORD = 22;

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    /** The latest socket read, in read mode. */
    private ByteBuffer chunk = NOTHING;

    /** Owns the bytes of {@link #chunk}. */
    private Body read = Body.EMPTY;

    /** An unfinished record in write mode, or null. Its buffer gets the record's size as soon as this is known. */
    private @Nullable ByteBuffer partial;

    /** The completed record that was in {@link #partial}, in read mode, until it is consumed. */
    private @Nullable ByteBuffer joined;

    /** Adds a socket read. Allowed only after {@link #next} has returned null. */
    void add(ByteString bytes) {
        if (chunk.hasRemaining()) {
            throw new IllegalStateException("the previous read has not been consumed");
        }
        dropChunk();
        read = Loans.claim(bytes);
        chunk = bytes.asByteBuffer();
    }

    private void dropChunk() {
        chunk = NOTHING;
        read.release();
        read = Body.EMPTY;
    }

    /** The next bytes, which are no record. Null if none are left. Allowed only after a whole record. */
    @Nullable
    Body take(int maxLength) {
        int from = chunk.position();
        int until = from + Math.min(maxLength, chunk.remaining());
        Body bytes = until == from ? null : read.share(from, until);
        if (until == chunk.limit()) {
            dropChunk();
        } else {
            chunk.position(until);
        }
        return bytes;
    }

    /** What is left of the latest socket read. */
    int remaining() {
        return chunk.remaining();
    }

    /**
     * A buffer that begins with a complete record.
     *
     * @return null when more bytes are needed; the unfinished record is kept
     * @throws SSLException when a record has an impossible length
     */
    @Nullable
    ByteBuffer next() throws SSLException {
        if (joined != null) {
            if (joined.hasRemaining()) {
                return joined;
            }
            joined = null;
        }
        if (partial == null) {
            if (chunk.remaining() >= HEADER && chunk.remaining() >= recordLength(chunk, chunk.position())) {
                return chunk;
            }
            if (!chunk.hasRemaining()) {
                dropChunk();
                return null;
            }
            partial = ByteBuffer.allocate(HEADER);
        }
        return complete(partial);
    }

    private @Nullable ByteBuffer complete(ByteBuffer unfinished) throws SSLException {
        ByteBuffer record = unfinished;
        if (record.capacity() == HEADER) {
            moveFromChunk(record);
            if (record.hasRemaining()) {
                dropChunk();
                return null;
            }
            record = ByteBuffer.allocate(recordLength(record, 0)).put(record.flip());
            partial = record;
        }
        moveFromChunk(record);
        if (record.hasRemaining()) {
            dropChunk();
            return null;
        }
        partial = null;
        joined = record.flip();
        return joined;
    }

    private void moveFromChunk(ByteBuffer target) {
        int count = Math.min(target.remaining(), chunk.remaining());
        target.put(target.position(), chunk, chunk.position(), count);
        target.position(target.position() + count);
        chunk.position(chunk.position() + count);
    }

    /** Whether {@link #next} can still return bytes. */
    boolean hasUnread() {
        return chunk.hasRemaining() || (joined != null && joined.hasRemaining());
    }

    /** Drops all bytes. */
    void clear() {
        dropChunk();
        partial = null;
        joined = null;
    }

    /** Content type of the record at a buffer's position. */
    static int typeOf(ByteBuffer record) {
        return record.get(record.position()) & 0xff;
    }

    private static int recordLength(ByteBuffer buffer, int at) throws SSLException {
        int content = buffer.getShort(at + 3) & 0xffff;
        if (content > MAX_CONTENT) {
            throw new SSLException("record of " + content + " bytes (expected: at most " + MAX_CONTENT + ")");
        }
        return HEADER + content;
    }
}
