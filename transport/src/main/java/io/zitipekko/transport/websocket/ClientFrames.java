package io.zitipekko.transport.websocket;

import java.util.Arrays;
import java.util.function.BiConsumer;
import org.apache.pekko.util.ByteString;

/**
 * Reads the frames of a client (RFC 6455 section 5). Data passes through as it arrives, so a frame of any length takes no more memory than its
 * received part. Not thread-safe.
 */
final class ClientFrames {
    static final int CONTINUATION = 0;
    static final int BINARY = 2;
    static final int CLOSE = 8;
    static final int PING = 9;
    static final int PONG = 10;

    private static final int MAX_HEADER_LENGTH = 14;
    private static final int MAX_CONTROL_LENGTH = 125;

    private final BiConsumer<Integer, byte[]> controls;
    private final byte[] header = new byte[MAX_HEADER_LENGTH];
    private int headerLength;
    private int maskAt;
    private int opcode;
    private long left;
    private long position;
    private boolean inMessage;
    private byte[] control = new byte[0];
    private int controlLength;

    /** @param controls receives the type and the content of each control frame */
    ClientFrames(BiConsumer<Integer, byte[]> controls) {
        this.controls = controls;
    }

    /**
     * The data in a received chunk, unmasked; empty if it has none.
     *
     * @throws WebSocketException if the client broke the protocol
     */
    ByteString read(ByteString chunk) {
        byte[] in = chunk.toArray();
        byte[] out = new byte[in.length];
        int length = 0;
        int at = 0;
        while (at < in.length) {
            if (left == 0 && !isHeaderComplete()) {
                header[headerLength++] = in[at++];
                if (headerLength == 2 && (header[1] & 0x80) == 0) {
                    throw new WebSocketException("a client frame is not masked");
                }
                if (isHeaderComplete()) {
                    begin();
                }
                continue;
            }
            int part = (int) Math.min(left, in.length - at);
            boolean data = opcode < CLOSE;
            byte[] target = data ? out : control;
            int to = data ? length : controlLength;
            for (int i = 0; i < part; i++) {
                target[to + i] = (byte) (in[at + i] ^ header[maskAt + (int) (position++ & 3)]);
            }
            at += part;
            left -= part;
            if (data) {
                length += part;
            } else {
                controlLength += part;
            }
            if (left == 0) {
                end();
            }
        }
        return length == 0 ? ByteString.emptyByteString() : ByteString.fromArrayUnsafe(Arrays.copyOf(out, length));
    }

    private boolean isHeaderComplete() {
        return headerLength >= 2 && headerLength == neededHeader();
    }

    private int neededHeader() {
        int length = header[1] & 0x7f;
        return 2 + (length == 127 ? 8 : length == 126 ? 2 : 0) + 4;
    }

    private void begin() {
        boolean last = (header[0] & 0x80) != 0;
        opcode = header[0] & 0x0f;
        if ((header[0] & 0x70) != 0) {
            throw new WebSocketException("a frame uses an extension that was not negotiated");
        }
        int wanted = header[1] & 0x7f;
        maskAt = headerLength - 4;
        left = wanted;
        if (wanted >= 126) {
            left = 0;
            for (int i = 2; i < maskAt; i++) {
                left = left << 8 | header[i] & 0xff;
            }
        }
        position = 0;
        if (left < 0) {
            throw new WebSocketException("a frame has a negative length");
        }
        if (opcode >= CLOSE) {
            if (!last || left > MAX_CONTROL_LENGTH || opcode > PONG) {
                throw new WebSocketException("a control frame of type " + opcode + " and length " + left);
            }
            control = new byte[(int) left];
            controlLength = 0;
        } else if (opcode != (inMessage ? CONTINUATION : BINARY)) {
            throw new WebSocketException(
                    "a frame of type " + opcode + " (expected: " + (inMessage ? "0" : "2, binary") + ")");
        } else {
            inMessage = !last;
        }
        if (left == 0) {
            end();
        }
    }

    private void end() {
        headerLength = 0;
        if (opcode >= CLOSE) {
            byte[] content = control;
            control = new byte[0];
            controls.accept(opcode, content);
        }
    }

    /** A frame of the server, which never masks. */
    static ByteString frame(int opcode, ByteString content) {
        int length = content.size();
        byte[] head;
        if (length <= MAX_CONTROL_LENGTH) {
            head = new byte[] {0, (byte) length};
        } else if (length <= 0xffff) {
            head = new byte[] {0, 126, (byte) (length >> 8), (byte) length};
        } else {
            head = new byte[] {
                0, 127, 0, 0, 0, 0, (byte) (length >> 24), (byte) (length >> 16), (byte) (length >> 8), (byte) length
            };
        }
        head[0] = (byte) (0x80 | opcode);
        return ByteString.fromArrayUnsafe(head).concat(content);
    }
}
