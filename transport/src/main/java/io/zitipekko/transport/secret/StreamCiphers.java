package io.zitipekko.transport.secret;

import static java.lang.foreign.MemorySegment.NULL;
import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import com.sun.jna.Pointer;
import io.zitipekko.transport.memory.BufferPool;
import io.zitipekko.transport.provider.SodiumLibrary;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/**
 * libsodium's functions that encrypt and decrypt a connection's messages. They work in the arrays themselves, which lazysodium and JNA would
 * copy in and out. Input and output may overlap so that each byte stays in its place. Each returns false if libsodium refuses.
 *
 * <p>The JDK's linker takes 9 MiB. So the secret stream's short messages take JNA, and a process without bulk data never loads it.
 */
final class StreamCiphers {
    private StreamCiphers() {}

    /** The secret stream's next message. */
    static boolean push(Pointer state, MemorySegment plain, byte tag, MemorySegment sealed) {
        requireRoom(sealed, plain.byteSize() + Libsodium.OVERHEAD);
        if (plain.byteSize() >= BufferPool.MIN_LENGTH) {
            return ChaCha.push(Libsodium.address(state), plain, tag, sealed);
        }
        byte[] out = new byte[(int) sealed.byteSize()];
        int result = Libsodium.crypto_secretstream_xchacha20poly1305_push(
                state, out, null, plain.toArray(JAVA_BYTE), plain.byteSize(), null, 0, tag);
        sealed.copyFrom(MemorySegment.ofArray(out));
        return result == 0;
    }

    /** @param tag gets the message's tag */
    static boolean pull(Pointer state, MemorySegment sealed, byte[] tag, MemorySegment plain) {
        requireRoom(plain, sealed.byteSize() - Libsodium.OVERHEAD);
        if (plain.byteSize() >= BufferPool.MIN_LENGTH) {
            return ChaCha.pull(Libsodium.address(state), sealed, MemorySegment.ofArray(tag), plain);
        }
        byte[] out = new byte[(int) plain.byteSize()];
        int result = Libsodium.crypto_secretstream_xchacha20poly1305_pull(
                state, out, null, tag, sealed.toArray(JAVA_BYTE), sealed.byteSize(), null, 0);
        plain.copyFrom(MemorySegment.ofArray(out));
        return result == 0;
    }

    /** Linked when it is first used. */
    private static final class ChaCha {
        private static final MethodHandle PUSH = SodiumLibrary.function(
                "crypto_secretstream_xchacha20poly1305_push",
                ADDRESS,
                ADDRESS,
                ADDRESS,
                ADDRESS,
                JAVA_LONG,
                ADDRESS,
                JAVA_LONG,
                JAVA_BYTE);
        private static final MethodHandle PULL = SodiumLibrary.function(
                "crypto_secretstream_xchacha20poly1305_pull",
                ADDRESS,
                ADDRESS,
                ADDRESS,
                ADDRESS,
                ADDRESS,
                JAVA_LONG,
                ADDRESS,
                JAVA_LONG);

        private ChaCha() {}

        static boolean push(MemorySegment state, MemorySegment plain, byte tag, MemorySegment sealed) {
            try {
                return (int) PUSH.invokeExact(state, sealed, NULL, plain, plain.byteSize(), NULL, 0L, tag) == 0;
            } catch (Throwable e) {
                throw failed(e);
            }
        }

        static boolean pull(MemorySegment state, MemorySegment sealed, MemorySegment tag, MemorySegment plain) {
            try {
                return (int) PULL.invokeExact(state, plain, NULL, tag, sealed, sealed.byteSize(), NULL, 0L) == 0;
            } catch (Throwable e) {
                throw failed(e);
            }
        }
    }

    static final class Aegis {
        static final String ENCRYPTION = "crypto_aead_aegis256_encrypt";

        private static final MethodHandle ENCRYPT = SodiumLibrary.function(
                ENCRYPTION, ADDRESS, ADDRESS, ADDRESS, JAVA_LONG, ADDRESS, JAVA_LONG, ADDRESS, ADDRESS, ADDRESS);
        private static final MethodHandle DECRYPT = SodiumLibrary.function(
                "crypto_aead_aegis256_decrypt",
                ADDRESS,
                ADDRESS,
                ADDRESS,
                ADDRESS,
                JAVA_LONG,
                ADDRESS,
                JAVA_LONG,
                ADDRESS,
                ADDRESS);

        private Aegis() {}

        static boolean encrypt(MemorySegment key, MemorySegment nonce, MemorySegment plain, MemorySegment sealed) {
            requireRoom(sealed, plain.byteSize() + AegisMessages.TAG_BYTES);
            try {
                return (int) ENCRYPT.invokeExact(sealed, NULL, plain, plain.byteSize(), NULL, 0L, NULL, nonce, key)
                        == 0;
            } catch (Throwable e) {
                throw failed(e);
            }
        }

        static boolean decrypt(MemorySegment key, MemorySegment nonce, MemorySegment sealed, MemorySegment plain) {
            requireRoom(plain, sealed.byteSize() - AegisMessages.TAG_BYTES);
            try {
                return (int) DECRYPT.invokeExact(plain, NULL, NULL, sealed, sealed.byteSize(), NULL, 0L, nonce, key)
                        == 0;
            } catch (Throwable e) {
                throw failed(e);
            }
        }
    }

    /** libsodium would write past the end of a shorter one. */
    private static void requireRoom(MemorySegment output, long length) {
        if (output.byteSize() != length) {
            throw new IllegalArgumentException("room for " + output.byteSize() + " bytes (expected: " + length + ")");
        }
    }

    private static RuntimeException failed(Throwable cause) {
        if (cause instanceof Error error) {
            throw error;
        }
        return new IllegalStateException("libsodium could not be called", cause);
    }
}
