package io.zitipekko.transport.tls.stage;

import io.zitipekko.transport.memory.Body;
import io.zitipekko.transport.memory.BodyQueue;
import io.zitipekko.transport.memory.BufferPool;
import java.nio.ByteBuffer;
import java.util.Arrays;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Lets long bodies that libsodium has sealed travel between the TLS records of a direct path, so that they are encrypted only once
 * (decision 56). Not thread-safe.
 *
 * <pre>
 *   | record: headers, 0 | record: headers, N | N bytes outside TLS | record: headers, 0 |
 * </pre>
 *
 * <p>The plain text of each record ends with the number of bytes that follow it outside. So the bytes on the line cannot
 * change where a body begins or ends, and all others must be records.
 */
public final class OutsideBodies {
    /** Both ends name this protocol in the handshake. Otherwise all bytes stay in TLS. */
    public static final String ALPN = "ziti-direct";

    /** Every engine puts this much into one record, together with the number. */
    private static final int MAX_RECORD_CONTENT = 16_000;

    /** Whether the first waiting body has been announced to the peer. */
    private boolean bodyDue;

    /** What is missing of the body that the peer has announced. */
    private int expected;

    OutsideBodies() {}

    /** Encrypts one record. After a record that announces a body, call {@link #takeDue} before anything else is written. */
    SSLEngineResult wrap(SSLEngine engine, BodyQueue waiting, ByteBuffer target) throws SSLException {
        int inside = waiting.beforeSealed();
        int length = Math.min(inside, MAX_RECORD_CONTENT);
        int outside = length == inside ? waiting.firstSealedSize() : 0;
        ByteBuffer[] content = waiting.peek(length);
        ByteBuffer[] record = Arrays.copyOf(content, content.length + 1);
        record[content.length] = ByteBuffer.allocate(Integer.BYTES).putInt(0, outside);
        SSLEngineResult result = engine.wrap(record, target);
        // The engine may have had a message of its own to send first.
        if (result.bytesConsumed() > 0) {
            if (result.bytesConsumed() != length + Integer.BYTES) {
                throw new SSLException("the engine has split a record of " + length + " bytes");
            }
            waiting.drop(length);
            bodyDue = outside > 0;
        }
        return result;
    }

    boolean isBodyDue() {
        return bodyDue;
    }

    /** The body that the last record has announced. */
    @Nullable
    Body takeDue(BodyQueue waiting) {
        bodyDue = false;
        return waiting.poll();
    }

    /** Takes the number from the end of a record, whose {@code length} decrypted bytes lie before the position. */
    void unwrapped(ByteBuffer plain, int length) throws SSLException {
        if (length == 0) {
            return;
        }
        int end = plain.position() - Integer.BYTES;
        int announced = length < Integer.BYTES ? -1 : plain.getInt(end);
        if (announced < 0 || announced > BufferPool.MAX_LENGTH) {
            throw new SSLException("a record announces " + announced + " bytes outside TLS (expected: 0 to "
                    + BufferPool.MAX_LENGTH + ")");
        }
        expected = announced;
        plain.position(end);
    }

    boolean isBodyExpected() {
        return expected > 0;
    }

    /** What has arrived of the announced body; null if nothing has. */
    @Nullable
    Body takeExpected(RecordInput input) {
        Body part = input.take(expected);
        expected -= part == null ? 0 : part.size();
        return part;
    }
}
