package io.zitipekko.transport.channel.frame;

import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.ContentTypes;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.memory.Body;
import io.zitipekko.transport.memory.BufferPool;
import io.zitipekko.transport.memory.Loans;
import io.zitipekko.transport.memory.SharedMemory;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.apache.pekko.util.ByteString;
import org.apache.pekko.util.ByteStringBuilder;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the messages of one connection. A body is a slice of the received chunk or a rope of such slices. A chunk
 * that is {@linkplain Loans lent} is used again, so its bodies are copied, and a circuit's long ones to the pool. Lengths are added in 64 bits and checked before memory is allocated. Not thread-safe.
 */
public final class FrameDecoder {
    /** Smaller pieces of a body are copied together. A rope of tiny pieces would cost more memory than it carries. */
    private static final int CRUMB = 1024;
    /** Headers are allocated in steps while they arrive. The first step is no larger than this. */
    private static final int FIRST_HEADER_STEP = 16 * 1024;

    /**
     * Above this length, the bytes of an unfinished message count. The payloads of our own ends are shorter, so they
     * cost nothing here.
     */
    private static final int LONG = 32 * 1024;
    /** A decoder counts nothing if its limit is no higher, so that its owner need not call {@link #release}. */
    private static final int SHORT_LIMIT = 64 * 1024;

    private static final ArrivingMessages ARRIVING =
            new ArrivingMessages(SharedMemory.of(Runtime.getRuntime().maxMemory() / 2));

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private enum Part {
        PREFIX,
        VERSIONS,
        HEADERS,
        BODY
    }

    private final boolean versionReplies;
    private final ArrivingMessages arriving;
    private ArrivingMessages.@Nullable Sdk sdk;
    private FrameLimits limits;

    private Body chunk = Body.EMPTY;
    private ByteBuffer view = NOTHING;
    private int at;

    private Part part = Part.PREFIX;
    private byte[] partial = new byte[MessageFraming.PREFIX];
    private int partialLength;

    private int contentType;
    private int sequence;
    private int headersLength;
    private int bodyLength;
    private byte @Nullable [] headerBlock;
    private int headersHave;
    private Headers headers = Headers.EMPTY;
    private @Nullable ByteStringBuilder rope;
    /** Takes the place of the rope. */
    private @Nullable Body pooled;

    private int bodyHave;
    private int counted;

    private FrameDecoder(FrameLimits limits, boolean versionReplies, ArrivingMessages arriving) {
        this.limits = limits;
        this.versionReplies = versionReplies;
        this.arriving = arriving;
    }

    /** For the accepting side of a connection. */
    public static FrameDecoder forListener(FrameLimits limits) {
        return forListener(limits, ARRIVING);
    }

    static FrameDecoder forListener(FrameLimits limits, ArrivingMessages arriving) {
        return new FrameDecoder(limits, false, arriving);
    }

    /** For the dialing side, which may receive a {@link VersionReplyException}. */
    public static FrameDecoder forDialer(FrameLimits limits) {
        return new FrameDecoder(limits, true, ARRIVING);
    }

    /** Sets the limits of all following frames. */
    public void limit(FrameLimits newLimits) {
        limits = newLimits;
    }

    /**
     * Says that the peer is an SDK. Its connection ends when others need the memory of its unfinished message.
     *
     * @param end ends the connection; called from any thread
     */
    public void isSdk(Runnable end) {
        sdk = new ArrivingMessages.Sdk(end);
    }

    /**
     * Adds received bytes. Call it only after {@link #next} has returned {@code null}, when all earlier bytes are used.
     */
    public void feed(ByteString bytes) {
        if (remaining() != 0) {
            throw new IllegalStateException(remaining() + " bytes of the last chunk are not decoded yet");
        }
        chunk.release();
        chunk = Loans.claim(bytes);
        view = bytes.asByteBuffer().order(ByteOrder.LITTLE_ENDIAN);
        at = 0;
    }

    /**
     * The next whole message, or {@code null} when more bytes are needed.
     *
     * @throws FramingException when the bytes are no valid frame; the connection cannot be read any further
     */
    public @Nullable Message next() throws FramingException {
        if (part == Part.PREFIX) {
            prefix();
        }
        if (part == Part.VERSIONS) {
            versions();
        }
        if (part == Part.HEADERS) {
            headers();
        }
        Body body = part == Part.BODY ? body() : null;
        if (body == null) {
            // An idle connection must not keep its last chunk alive.
            dropChunk();
            return null;
        }
        part = Part.PREFIX;
        Message message = Message.received(contentType, sequence, headers, body);
        headers = Headers.EMPTY;
        return message;
    }

    private void dropChunk() {
        chunk.release();
        chunk = Body.EMPTY;
        view = NOTHING;
        at = 0;
    }

    private int remaining() {
        return view.limit() - at;
    }

    private void prefix() throws FramingException {
        if (partialLength == 0 && remaining() >= MessageFraming.PREFIX && view.getInt(at) == MessageFraming.MARKER) {
            begin(view, at);
            at += MessageFraming.PREFIX;
            return;
        }
        collect(MessageFraming.PREFIX);
        if (partialLength < 4) {
            return;
        }
        ByteBuffer have = ByteBuffer.wrap(partial).order(ByteOrder.LITTLE_ENDIAN);
        int marker = have.getInt(0);
        if (marker == MessageFraming.UNKNOWN_VERSION_MARKER && versionReplies) {
            part = Part.VERSIONS;
        } else if (marker != MessageFraming.MARKER) {
            throw new UnknownMarkerException(marker);
        } else if (partialLength == MessageFraming.PREFIX) {
            partialLength = 0;
            begin(have, 0);
        }
    }

    /** Moves bytes into {@link #partial} until it holds {@code wanted} bytes or the chunk is used up. */
    private void collect(int wanted) {
        int take = Math.min(wanted - partialLength, remaining());
        if (take > 0) {
            view.get(at, partial, partialLength, take);
            at += take;
            partialLength += take;
        }
    }

    private void begin(ByteBuffer in, int from) throws FramingException {
        contentType = in.getInt(from + 4);
        sequence = in.getInt(from + 8);
        long h = Integer.toUnsignedLong(in.getInt(from + 12));
        long b = Integer.toUnsignedLong(in.getInt(from + 16));
        if (h > limits.headers() || b > limits.body() || h + b > limits.total()) {
            throw new FramingException("message of type " + contentType + " with " + h + " bytes of headers and " + b
                    + " of body (limits here: " + limits.headers() + ", " + limits.body() + ", together "
                    + limits.total() + ")");
        }
        headersLength = (int) h;
        bodyLength = (int) b;
        headersHave = 0;
        bodyHave = 0;
        part = Part.HEADERS;
    }

    private void versions() throws FramingException {
        collect(8);
        if (partialLength < 8) {
            return;
        }
        int count = ByteBuffer.wrap(partial).order(ByteOrder.LITTLE_ENDIAN).getInt(4);
        if (count < 0 || count > MessageFraming.MAX_VERSIONS) {
            throw new FramingException("version reply with " + Integer.toUnsignedString(count)
                    + " versions (expected: at most " + MessageFraming.MAX_VERSIONS + ")");
        }
        int whole = 8 + 4 * count;
        if (partial.length < whole) {
            partial = Arrays.copyOf(partial, whole);
        }
        collect(whole);
        if (partialLength < whole) {
            return;
        }
        ByteBuffer reply = ByteBuffer.wrap(partial).order(ByteOrder.LITTLE_ENDIAN);
        List<Integer> versions = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            versions.add(reply.getInt(8 + 4 * i));
        }
        throw new VersionReplyException(versions);
    }

    private void headers() throws FramingException {
        byte[] block = headerBlock == null ? new byte[Math.min(headersLength, FIRST_HEADER_STEP)] : headerBlock;
        int take = Math.min(headersLength - headersHave, remaining());
        if (headersHave + take > block.length) {
            block = Arrays.copyOf(
                    block, (int) Math.min(headersLength, Math.max(2L * block.length, headersHave + take)));
        }
        view.get(at, block, headersHave, take);
        at += take;
        headersHave += take;
        if (headersHave < headersLength) {
            headerBlock = block;
            count();
            return;
        }
        headerBlock = null;
        try {
            headers = Headers.ofEncoded(block);
        } catch (IllegalArgumentException e) {
            throw new FramingException("message of type " + contentType + ": " + e.getMessage());
        }
        part = Part.BODY;
    }

    private @Nullable Body body() throws FramingException {
        int take = Math.min(bodyLength - bodyHave, remaining());
        if (take == 0 && bodyLength > 0) {
            return null;
        }
        if (bodyHave == 0
                && chunk.isPooled()
                && ContentTypes.isCircuitData(contentType)
                && bodyLength >= BufferPool.MIN_LENGTH
                && bodyLength <= BufferPool.MAX_LENGTH) {
            pooled = Body.allocate(bodyLength);
        }
        ByteString whole = null;
        if (pooled != null) {
            pooled.writable().put(bodyHave, view, at, take);
        } else if (take == bodyLength) {
            whole = piece(take);
        } else {
            rope = rope == null ? ByteString.createBuilder() : rope;
            if (take < CRUMB) {
                rope.putBytes(piece(take).toArray());
            } else {
                rope.append(piece(take));
            }
        }
        at += take;
        bodyHave += take;
        if (bodyHave < bodyLength) {
            count();
            return null;
        }
        finished();
        Body body = pooled != null ? pooled : Body.of(rope != null ? rope.result() : Objects.requireNonNull(whole));
        pooled = null;
        rope = null;
        return body;
    }

    /** The next bytes, valid for ever. */
    private ByteString piece(int length) {
        ByteString slice = chunk.peek().slice(at, at + length);
        return chunk.isPooled() ? slice.compact() : slice;
    }

    private void count() throws FramingException {
        int have = headersHave + (pooled == null ? bodyHave : bodyLength);
        if (have <= LONG || limits.total() <= SHORT_LIMIT) {
            return;
        }
        if (!arriving.grow(counted, have, sdk)) {
            throw new FramingException("message of type " + contentType + " with "
                    + (headersLength + (long) bodyLength)
                    + " bytes: not enough memory while other large messages are arriving");
        }
        counted = have;
    }

    private void finished() {
        if (counted != 0) {
            arriving.release(counted, sdk);
            counted = 0;
        }
    }

    /** Gives back the memory of an unfinished message. Call it when the connection ends. */
    public void release() {
        dropChunk();
        if (pooled != null) {
            pooled.release();
            pooled = null;
        }
        finished();
        if (sdk != null) {
            arriving.forget(sdk);
        }
    }
}
