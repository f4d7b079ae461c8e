package io.zitipekko.transport.tls.engine;

import java.nio.ByteBuffer;
import javax.crypto.BadPaddingException;
import javax.net.ssl.SSLException;

/** AES-256-GCM by the library of {@link NativeTls}, on direct buffers that do not overlap. The JDK's is slow until it is compiled. */
public final class NativeGcm {
    public static final int KEY_BYTES = 32;
    public static final int NONCE_BYTES = 12;
    public static final int TAG_BYTES = 16;

    private NativeGcm() {}

    /** Whether the library is there, and the processor has instructions for AES. Otherwise ChaCha20 is faster. */
    public static boolean isFast() {
        return NativeTls.isAvailable() && ConscryptHooks.hasAesHardware();
    }

    /** Encrypts the remaining bytes, and appends the tag. */
    public static void seal(byte[] key, byte[] nonce, ByteBuffer plain, ByteBuffer sealed) {
        try {
            ConscryptHooks.gcm(true, key, nonce, plain, sealed);
        } catch (SSLException e) {
            throw new IllegalStateException("AES-GCM failed", e);
        }
    }

    /** Returns false if the remaining bytes are not genuine. */
    public static boolean open(byte[] key, byte[] nonce, ByteBuffer sealed, ByteBuffer plain) {
        try {
            ConscryptHooks.gcm(false, key, nonce, sealed, plain);
            return true;
        } catch (SSLException e) {
            if (e.getCause() instanceof BadPaddingException) {
                return false;
            }
            throw new IllegalStateException("AES-GCM failed", e);
        }
    }
}
