package io.zitipekko.transport.channel.frame;

import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.memory.Body;
import io.zitipekko.transport.memory.Loans;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Joins frames into one write. Copies headers and small bodies into one array of exactly the needed size. Appends
 * bodies of {@value #SLICED_FROM} bytes or more without copying. Its owner reuses it. Not thread-safe.
 */
public final class FrameBatch {
    /** Size of one write. When a batch reaches it, further messages go into the next write. */
    public static final int TARGET = 64 * 1024;

    static final int SLICED_FROM = 4096;

    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

    private final int target;
    private @Nullable Message[] messages = new Message[16];
    private int[] sequences = new int[16];
    private int count;
    private long bytes;
    private int copied;
    private boolean sliced;
    /** Headers that the channel adds to the message at {@link #extraIndex}. */
    private @Nullable Headers extra;

    private int extraIndex;

    /** A batch with the usual size of one write. */
    public FrameBatch() {
        this(TARGET);
    }

    private FrameBatch(int target) {
        this.target = target;
    }

    /** A batch that has room for one message only. */
    public static FrameBatch ofSingleMessages() {
        return new FrameBatch(1);
    }

    /** @param added headers to add to the message's own; at most one message of a batch may have some */
    public void add(Message message, int sequence, @Nullable Headers added) {
        if (count == sequences.length) {
            messages = Arrays.copyOf(messages, count * 2);
            sequences = Arrays.copyOf(sequences, count * 2);
        }
        int body = message.content().size();
        int head = MessageFraming.PREFIX + message.headers().encodedLength();
        if (added != null) {
            if (extra != null) {
                throw new IllegalStateException("a second message with added headers in one batch");
            }
            extra = added;
            extraIndex = count;
            head += added.encodedLength();
        }
        messages[count] = message;
        sequences[count++] = sequence;
        bytes += (long) head + body;
        copied += head;
        if (body < SLICED_FROM) {
            copied += body;
        } else {
            sliced = true;
        }
    }

    public boolean isEmpty() {
        return count == 0;
    }

    /** Whether another message may join this write. */
    public boolean hasRoom() {
        return bytes < target;
    }

    /** Returns the frames in the order added, as one of the {@link Loans}, and empties the batch. */
    public ByteString take() {
        byte[] out = new byte[copied];
        List<Body> rope = sliced ? new ArrayList<>() : null;
        int at = 0;
        int taken = 0;
        for (int i = 0; i < count; i++) {
            Message message = messages[i];
            Headers added = extra != null && extraIndex == i ? extra : Headers.EMPTY;
            at = writeHead(message, sequences[i], added, out, at);
            Body body = message.content();
            if (rope != null && body.size() >= SLICED_FROM) {
                rope.add(Body.of(ByteString.fromArrayUnsafe(out, taken, at - taken)));
                rope.add(body);
                taken = at;
            } else if (!body.isEmpty()) {
                at += body.peek().copyToArray(out, at, body.size());
                body.release();
            }
            messages[i] = null;
        }
        count = 0;
        bytes = 0;
        copied = 0;
        sliced = false;
        extra = null;
        if (rope == null) {
            return ByteString.fromArrayUnsafe(out);
        }
        if (at > taken) {
            rope.add(Body.of(ByteString.fromArrayUnsafe(out, taken, at - taken)));
        }
        return Loans.lend(rope);
    }

    private static int writeHead(Message message, int sequence, Headers added, byte[] out, int at) {
        Headers headers = message.headers();
        INT.set(out, at, MessageFraming.MARKER);
        INT.set(out, at + 4, message.contentType());
        INT.set(out, at + 8, sequence);
        INT.set(out, at + 12, headers.encodedLength() + added.encodedLength());
        INT.set(out, at + 16, message.content().size());
        return added.writeTo(out, headers.writeTo(out, at + MessageFraming.PREFIX));
    }
}
