package io.zitipekko.transport.memory;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** Bytes that wait in a stage to be written. They stay in their bodies, each of which is released once it is used up. Not thread-safe. */
public final class BodyQueue {
    private final ArrayDeque<Body> bodies = new ArrayDeque<>(2);
    private int size;

    /** Claims the element, if it is on {@linkplain Loans loan}. */
    public void add(ByteString element) {
        for (Body part : Loans.claimParts(element)) {
            if (part.isEmpty()) {
                part.release();
            } else {
                bodies.add(part);
                size += part.size();
            }
        }
    }

    public int size() {
        return size;
    }

    public boolean isEmpty() {
        return size == 0;
    }

    /** Views of the first bytes, valid until they are dropped. */
    public ByteBuffer[] peek(int maxLength) {
        var views = new ArrayDeque<ByteBuffer>(4);
        int left = maxLength;
        for (var all = bodies.iterator(); left > 0 && all.hasNext(); ) {
            ByteString part = all.next().peek().take(left);
            part.getByteBuffers().forEach(views::add);
            left -= part.size();
        }
        return views.toArray(ByteBuffer[]::new);
    }

    /** Copies as many of the first bytes as fit, and drops none. */
    public void copyTo(ByteBuffer target) {
        for (var all = bodies.iterator(); target.hasRemaining() && all.hasNext(); ) {
            all.next().peek().copyToBuffer(target);
        }
    }

    /** The number of bytes before the first {@linkplain Body#isSealed sealed} body; all if there is none. */
    public int beforeSealed() {
        int length = 0;
        for (Body body : bodies) {
            if (body.isSealed()) {
                break;
            }
            length += body.size();
        }
        return length;
    }

    /** The length of the first sealed body; 0 if there is none. */
    public int firstSealedSize() {
        for (Body body : bodies) {
            if (body.isSealed()) {
                return body.size();
            }
        }
        return 0;
    }

    /** The first body, which the caller then owns. */
    public @Nullable Body poll() {
        Body first = bodies.poll();
        size -= first == null ? 0 : first.size();
        return first;
    }

    public void drop(int length) {
        size -= length;
        for (int left = length; left > 0; ) {
            Body first = bodies.remove();
            if (left < first.size()) {
                bodies.addFirst(first.narrow(left, first.size()));
                return;
            }
            left -= first.size();
            first.release();
        }
    }

    /** Moves the bytes to an array of their own, because the rest of a body keeps its whole array. */
    public void compact() {
        ByteBuffer own = ByteBuffer.allocate(size);
        copyTo(own);
        clear();
        add(ByteString.fromArrayUnsafe(own.array()));
    }

    public void clear() {
        drop(size);
    }
}
