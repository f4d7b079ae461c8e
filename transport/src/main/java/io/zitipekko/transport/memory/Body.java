package io.zitipekko.transport.memory;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * A view of bytes that may lie in an array of the {@link BufferPool}, which counts the array's views. Each view has one owner. The owner does one of three
 * things with a body, and does not use it afterwards:
 *
 * <ul>
 *   <li>It passes it on, to a method that says that it takes the body over.
 *   <li>It calls {@link #release}.
 *   <li>It calls {@link #toByteString}. The array then leaves the pool, so code that knows nothing of the pool is safe.
 * </ul>
 *
 * <p>Before the pool reuses an array, it zeroes it up to the end of its plain text. {@link #markNoPlainText} lets it skip that.
 *
 * <p>A <i>sealed</i> body is one whole end-to-end encrypted message. The receiver authenticates it, so a direct path may send it outside TLS.
 *
 * <p>A second holder, such as the queue of a socket beside the buffer for retransmissions, gets a body of its own from
 * {@link #share}. The array is free when the last one is released. After a release, any use of the bytes throws.
 * For an unpooled body all these calls are harmless, so callers need not check. Not thread-safe.
 */
public final class Body {
    public static final Body EMPTY = of(ByteString.emptyByteString());

    private final ByteString bytes;

    /** The array behind {@link #bytes}. Null if this body wraps a caller's ByteString, which is read-only. */
    private final byte @Nullable [] array;

    private final int offset;
    /**
     * The pool's record of the array; null unless it is pooled. At the last release, the pool wipes the array up to the record's
     * {@code plainUntil}, so this class keeps that at the end of all plain text.
     */
    private BufferPool.@Nullable Buffer buffer;

    private boolean released;
    private boolean sealed;

    private Body(ByteString bytes, byte @Nullable [] array, int offset, BufferPool.@Nullable Buffer buffer) {
        this.bytes = bytes;
        this.array = array;
        this.offset = offset;
        this.buffer = buffer;
    }

    public static Body of(ByteString bytes) {
        return new Body(bytes, null, 0, null);
    }

    /** Pooled if the length suits the pool. Fill it through {@link #writable}, and {@link #narrow} it to what was filled. */
    public static Body allocate(int length) {
        BufferPool.Size size = BufferPool.sizeFor(length);
        return size == null ? allocateUnpooled(length) : pooledView(size.take(), BufferPool.MARGIN, length);
    }

    /** Like {@link #allocate}, for bytes that an application will get. */
    public static Body allocateUnpooled(int length) {
        byte[] own = new byte[length];
        return new Body(ByteString.fromArrayUnsafe(own), own, 0, null);
    }

    /** The remaining bytes of a buffer. */
    public static Body copyOf(ByteBuffer source) {
        Body copy = allocate(source.remaining());
        copy.writable().put(source);
        return copy;
    }

    /** Fills the start of a buffer, as a channel does. */
    public interface Source {
        /** Returns the number of bytes, or -1 at the end. */
        int readInto(ByteBuffer room) throws IOException;
    }

    /** Reads straight into a pooled array, which may be far longer than the result. Null at the end. */
    public static @Nullable Body read(int maxLength, Source source) throws IOException {
        Body room = allocate(maxLength);
        try {
            int length = source.readInto(room.writable());
            if (room.buffer != null) {
                // Only what was read needs wiping.
                room.buffer.plainUntil = room.offset + Math.max(0, length);
            }
            return length < 0 ? null : room.share(0, length);
        } finally {
            room.release();
        }
    }

    /** The same bytes, copied to a smaller array if this one is much too long for them. Takes this body over. */
    public Body shrinkArray() {
        requireOwned();
        if (buffer == null || buffer.size == BufferPool.sizeFor(size())) {
            return this;
        }
        Body copy = copyOf(peek().asByteBuffer());
        release();
        return copy;
    }

    private static Body pooledView(BufferPool.Buffer buffer, int offset, int length) {
        buffer.plainUntil = Math.max(buffer.plainUntil, offset + length);
        return new Body(ByteString.fromArrayUnsafe(buffer.array, offset, length), buffer.array, offset, buffer);
    }

    public int size() {
        return bytes.size();
    }

    public boolean isEmpty() {
        return bytes.isEmpty();
    }

    public boolean isPooled() {
        return buffer != null;
    }

    public boolean isSealed() {
        return sealed;
    }

    /** Only the end-to-end cipher calls this. */
    public void markSealed() {
        sealed = true;
        markNoPlainText();
    }

    /** Says that these bytes are cipher text of any kind, such as TLS records. If the array holds nothing else, the pool need not wipe it. */
    public void markNoPlainText() {
        requireOwned();
        if (buffer != null && buffer.hasOneHolder() && coversAllPlainText(buffer)) {
            buffer.plainUntil = 0;
        }
    }

    /** Plain text never lies in the array's margin, which is only for a cipher's header. */
    private boolean coversAllPlainText(BufferPool.Buffer pooled) {
        return offset <= BufferPool.MARGIN && offset + size() >= pooled.plainUntil;
    }

    /** The bytes, valid only until the release. */
    public ByteString peek() {
        requireOwned();
        return bytes;
    }

    /** The bytes, valid for ever. */
    public ByteString toByteString() {
        requireOwned();
        if (buffer != null) {
            buffer.leavePool();
            buffer = null;
        }
        return bytes;
    }

    /** The view through which an allocated body is filled, valid only until the release. */
    public ByteBuffer writable() {
        requireOwned();
        return ByteBuffer.wrap(Objects.requireNonNull(array, "these bytes are somebody else's"))
                .slice(offset, size());
    }

    /** The same bytes for a second owner. */
    public Body share() {
        if (buffer == null) {
            return this;
        }
        Body second = share(0, size());
        second.sealed = sealed;
        return second;
    }

    /** A part for a second owner. */
    public Body share(int from, int until) {
        requireOwned();
        if (buffer != null) {
            buffer.hold();
        }
        return new Body(bytes.slice(from, until), array, offset + from, buffer);
    }

    /** Takes this body over, and returns a part of it. */
    public Body narrow(int from, int until) {
        Body part = share(from, until);
        release();
        return part;
    }

    /**
     * A body for a cipher's output. It reuses this array if this body is its only holder and the output fits, so the cipher works in
     * place. Release this body when the cipher is done.
     *
     * @param shift where the result begins, counted from this body's first byte
     */
    public Body roomForResult(int shift, int length) {
        requireOwned();
        BufferPool.Buffer own = buffer;
        int start = offset + shift;
        if (own == null
                || !own.hasOneHolder()
                || own.size != BufferPool.sizeFor(length)
                || start < 0
                || start + length > own.array.length) {
            return allocate(length);
        }
        own.hold();
        return pooledView(own, start, length);
    }

    /** The same bytes, for waiting in a queue: a slice of a caller's ByteString may be copied, so that it does not pin the rest. Takes this body over. */
    public Body compact() {
        requireOwned();
        return array != null ? this : of(OwnBytes.of(bytes));
    }

    /** Ends this ownership. Does nothing if the body is not pooled. */
    public void release() {
        requireOwned();
        if (buffer != null) {
            released = true;
            buffer.release();
        }
    }

    private void requireOwned() {
        if (released) {
            throw new IllegalStateException("a body of " + size() + " bytes was used after its release");
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Body body && peek().equals(body.peek());
    }

    @Override
    public int hashCode() {
        return peek().hashCode();
    }

    /** Leaves out the content, because it belongs to the users. */
    @Override
    public String toString() {
        return "Body[" + size() + " bytes]";
    }
}
