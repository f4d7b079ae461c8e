package io.zitipekko.transport.tls.stage;

import static io.zitipekko.transport.tls.stage.ClientHello.take;

import io.zitipekko.transport.tls.stage.NegotiatedTls.Group;
import io.zitipekko.transport.tls.stage.NegotiatedTls.Version;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Learns version and group from the first bytes that a TLS server sends, because no {@code SSLEngine} tells the group.
 * TLS 1.3 names both in the ServerHello (RFC 8446 section 4.1.3), and TLS 1.2 its curve in the ServerKeyExchange (RFC
 * 8422 section 5.4). Only the finished handshake authenticates these bytes, so ask for the result after it.
 *
 * <p>It refuses nothing: that is the engine's job. What it cannot read stays unknown. It keeps at most one ServerHello,
 * and ignores all bytes once it has the answer. Not thread-safe.
 */
public final class ServerHelloReader {
    /** The largest key share has 1,665 bytes. */
    private static final int MAX_HELLO = 16 * 1024;

    private static final int CHANGE_CIPHER_SPEC_RECORD = 20;
    private static final int SERVER_HELLO = 2;
    private static final int SERVER_KEY_EXCHANGE = 12;
    private static final int NAMED_CURVE = 3;
    /** The curve's type and code. */
    private static final int CURVE_LENGTH = 3;

    private static final int EXTENSION_SUPPORTED_VERSIONS = 43;
    private static final int EXTENSION_KEY_SHARE = 51;
    /** The random value that makes a ServerHello a HelloRetryRequest. */
    private static final ByteBuffer RETRY = ByteBuffer.wrap(
            HexFormat.of().parseHex("cf21ad74e59a6111be1d8c021e65b891c2a211167abb8c5e079e09e2c8a8339c"));
    /** With other cipher suites a ServerKeyExchange has another format. */
    private static final Set<Integer> ECDHE_SUITES = Set.of(
            0xc009, 0xc00a, 0xc013, 0xc014, 0xc023, 0xc024, 0xc027, 0xc028, 0xc02b, 0xc02c, 0xc02f, 0xc030, 0xcca8,
            0xcca9);

    private final ByteBuffer recordHeader = ByteBuffer.allocate(5);
    private final ByteBuffer messageHeader = ByteBuffer.allocate(4);
    /** Bytes of the current record's content that are still to come. */
    private int recordLeft;
    /** Bytes of the current message's body that are still to come. */
    private int messageLeft;
    /** As much of the current message's body as matters. Null until its header is whole. */
    private @Nullable ByteBuffer body;

    private Version version = Version.UNKNOWN;
    private Group group = Group.UNKNOWN;
    private boolean done;

    /** Takes the server's next bytes, which may end anywhere. Does not move the buffer's position. */
    public void read(ByteBuffer fromServer) {
        ByteBuffer in = fromServer.duplicate();
        while (!done && in.hasRemaining()) {
            if (recordLeft == 0) {
                readRecordHeader(in);
            } else {
                ByteBuffer content = take(in, Math.min(recordLeft, in.remaining()));
                recordLeft -= content.remaining();
                while (!done && content.hasRemaining() && recordHeader.get(0) == RecordInput.HANDSHAKE_RECORD) {
                    readMessage(content);
                }
            }
        }
    }

    /** What the bytes so far have told. */
    public NegotiatedTls negotiated() {
        return new NegotiatedTls(version, group);
    }

    private void readRecordHeader(ByteBuffer in) {
        if (fill(recordHeader, in)) {
            recordLeft = recordHeader.clear().getShort(3) & 0xffff;
            int type = recordHeader.get(0);
            // A ChangeCipherSpec may follow a HelloRetryRequest. After a ServerHello, it is the last record in the
            // clear.
            done = type != RecordInput.HANDSHAKE_RECORD
                    && (type != CHANGE_CIPHER_SPEC_RECORD || version != Version.UNKNOWN);
        }
    }

    private void readMessage(ByteBuffer content) {
        ByteBuffer kept = body;
        if (kept == null) {
            if (!fill(messageHeader, content)) {
                return;
            }
            messageLeft = messageHeader.clear().getInt(0) & 0xffffff;
            kept = ByteBuffer.allocate(Math.min(messageLeft, needed(messageHeader.get(0))));
            body = kept;
        }
        ByteBuffer part = take(content, Math.min(messageLeft, content.remaining()));
        messageLeft -= part.remaining();
        fill(kept, part);
        if (messageLeft == 0) {
            body = null;
            try {
                onMessage(messageHeader.get(0), kept.flip());
            } catch (BufferUnderflowException malformed) {
                done = true;
            }
        }
    }

    private static int needed(int messageType) {
        return switch (messageType) {
            case SERVER_HELLO -> MAX_HELLO;
            case SERVER_KEY_EXCHANGE -> CURVE_LENGTH;
            default -> 0;
        };
    }

    private void onMessage(int type, ByteBuffer message) {
        if (version == Version.UNKNOWN) {
            if (type == SERVER_HELLO) {
                onHello(message);
            } else {
                done = true;
            }
        } else if (type == SERVER_KEY_EXCHANGE) {
            done = true;
            if (message.get() == NAMED_CURVE) {
                group = Group.of(number(message));
            }
        }
    }

    private void onHello(ByteBuffer hello) {
        int versionCode = number(hello);
        if (take(hello, RETRY.capacity()).equals(RETRY)) {
            return; // the real ServerHello follows
        }
        take(hello, hello.get() & 0xff); // session id
        int suite = number(hello);
        hello.get(); // compression method
        Group shared = Group.UNKNOWN;
        ByteBuffer extensions = take(hello, hello.hasRemaining() ? number(hello) : 0);
        while (extensions.hasRemaining()) {
            int type = number(extensions);
            ByteBuffer data = take(extensions, number(extensions));
            if (type == EXTENSION_SUPPORTED_VERSIONS) {
                versionCode = number(data);
            } else if (type == EXTENSION_KEY_SHARE) {
                shared = Group.of(number(data));
            }
        }
        version = Version.of(versionCode);
        group = version == Version.TLS_1_3 ? shared : Group.UNKNOWN;
        done = version != Version.TLS_1_2 || !ECDHE_SUITES.contains(suite);
    }

    /** Moves as many bytes as fit, and tells whether the target is full. */
    private static boolean fill(ByteBuffer target, ByteBuffer in) {
        return !target.put(take(in, Math.min(target.remaining(), in.remaining())))
                .hasRemaining();
    }

    private static int number(ByteBuffer in) {
        return in.getShort() & 0xffff;
    }
}
