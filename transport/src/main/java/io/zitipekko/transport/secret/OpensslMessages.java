package io.zitipekko.transport.secret;

import com.sun.jna.Memory;
import com.sun.jna.Pointer;
import io.zitipekko.transport.provider.NativeCryptography;
import io.zitipekko.transport.text.Cause;
import java.lang.ref.Cleaner;
import java.nio.ByteOrder;
import java.security.MessageDigest;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Encrypts and decrypts large messages by the system's OpenSSL, if there is one and the process has asked for native
 * code. It takes half of libsodium's time and
 * gives the same result.
 *
 * <p>A message of a secret stream is the AEAD of RFC 8439 section 2.8 over a block of {@value #BLOCK} bytes and the
 * plain text. The first byte of the block is the tag, and only this byte is sent. The padding differs from the RFC, but
 * this makes no difference for lengths that are a multiple of 8. libsodium handles everything else: other lengths,
 * short messages, tags other than 0, and the change to a new key. It also owns the state.
 * <pre>
 *   state:    key (32) | counter (4) | nonce (8)
 *   message:  tag (1)  | plain text  | MAC (16)
 * </pre>
 *
 * Each thread has its own instance, because keys pass through its memory. No key is left there after a call.
 */
final class OpensslMessages {
    private static final Logger LOG = LoggerFactory.getLogger(OpensslMessages.class);
    private static final Cleaner CLEANER = Cleaner.create();

    /** For shorter messages the calls cost more than they save. */
    private static final int SMALLEST = 8 << 10;

    private static final int MULTIPLE = 8;
    private static final int BLOCK = 64;
    private static final int MAC = 16;
    private static final int COUNTER = Libsodium.KEY_BYTES;
    private static final int NONCE = COUNTER + 4;

    /** The thread's reference keeps an instance from being freed during a call. */
    private static final ThreadLocal<OpensslMessages> OF_THREAD = ThreadLocal.withInitial(OpensslMessages::new);

    private final long context;
    private final Memory memory = new Memory(2 * BLOCK + Integer.BYTES);
    /** A block of zeros. */
    private final long zeros = Pointer.nativeValue(memory);
    /**
     * Receives the encrypted block of the tag. Since the tag is 0, its key stream and its encrypted form are the same.
     */
    private final long block = zeros + BLOCK;
    /** Receives the number of bytes that the last call wrote. */
    private final long moved = block + BLOCK;

    /** Loads OpenSSL at the first use. */
    private static final class Library {
        static final boolean USABLE = isUsable();
    }

    private OpensslMessages() {
        long fresh = Libcrypto.EVP_CIPHER_CTX_new();
        require(fresh != 0);
        context = fresh;
        CLEANER.register(this, () -> Libcrypto.EVP_CIPHER_CTX_free(fresh));
        memory.clear();
        require(Libcrypto.EVP_CipherInit_ex(context, Libcrypto.EVP_chacha20_poly1305(), 0, 0, 0, 1) == 1);
    }

    /** Whether this process may use OpenSSL, and can. The first call loads it. */
    static boolean isAvailable() {
        return NativeCryptography.isAskedFor() && Library.USABLE;
    }

    static OpensslMessages ofThisThread() {
        return OF_THREAD.get();
    }

    /** Whether this class can handle the next message of this stream, given the length of its plain text. */
    static boolean suits(Pointer state, int length) {
        // After the last value of the counter libsodium changes the key.
        return length >= SMALLEST && length % MULTIPLE == 0 && state.getInt(COUNTER) != -1 && isAvailable();
    }

    /** Encrypts {@code length} bytes with the tag 0. */
    void encrypt(Pointer state, Memory plain, int length, Memory message) {
        long out = Pointer.nativeValue(message);
        try {
            begin(state, true);
            update(block, zeros, BLOCK);
            message.setByte(0, memory.getByte(BLOCK));
            update(out + 1, Pointer.nativeValue(plain), length);
            require(Libcrypto.EVP_CipherFinal_ex(context, block, moved) == 1
                    && Libcrypto.EVP_CIPHER_CTX_ctrl(context, Libcrypto.EVP_CTRL_AEAD_GET_TAG, MAC, out + 1 + length)
                            == 1);
            advance(state, message.getLong(1L + length));
        } finally {
            forget();
        }
    }

    /**
     * Decrypts a message whose plain text has {@code length} bytes.
     *
     * @return false when the message is forged, not the next one, or has a tag other than 0; the state is then
     *     unchanged
     */
    boolean decrypt(Pointer state, Memory message, int length, Memory plain) {
        long in = Pointer.nativeValue(message);
        try {
            begin(state, true);
            update(block, zeros, BLOCK);
            if (message.getByte(0) != memory.getByte(BLOCK)) {
                return false;
            }
            begin(state, false);
            require(Libcrypto.EVP_CIPHER_CTX_ctrl(context, Libcrypto.EVP_CTRL_AEAD_SET_TAG, MAC, in + 1 + length) == 1);
            update(block, block, BLOCK);
            update(Pointer.nativeValue(plain), in + 1, length);
            if (Libcrypto.EVP_CipherFinal_ex(context, block, moved) != 1) {
                // The plain text was written before the MAC was checked, so wipe it.
                plain.setMemory(0, length, (byte) 0);
                return false;
            }
            advance(state, message.getLong(1L + length));
            return true;
        } finally {
            forget();
        }
    }

    private void begin(Pointer state, boolean encrypts) {
        long key = Pointer.nativeValue(state);
        require(Libcrypto.EVP_CipherInit_ex(context, 0, 0, key, key + COUNTER, encrypts ? 1 : 0) == 1);
    }

    private void update(long out, long in, int length) {
        require(Libcrypto.EVP_CipherUpdate(context, out, moved, in, length) == 1 && memory.getInt(2 * BLOCK) == length);
    }

    /** @param mac the first eight bytes of the MAC */
    private static void advance(Pointer state, long mac) {
        state.setLong(NONCE, state.getLong(NONCE) ^ mac);
        state.setInt(COUNTER, state.getInt(COUNTER) + 1);
    }

    private void forget() {
        memory.clear();
        require(Libcrypto.EVP_CipherInit_ex(context, 0, 0, zeros, zeros, 1) == 1);
    }

    private static void require(boolean done) {
        if (!done) {
            throw new SecretStreamException("OpenSSL's ChaCha20-Poly1305 failed");
        }
    }

    /** Whether OpenSSL is available and gives the same results as libsodium. */
    private static boolean isUsable() {
        try {
            if (ByteOrder.nativeOrder() != ByteOrder.LITTLE_ENDIAN) {
                return false;
            }
            boolean agrees = agrees();
            if (!agrees) {
                LOG.warn("OpenSSL's ChaCha20-Poly1305 differs from libsodium's, so libsodium is used for all"
                        + " encryption");
            }
            return agrees;
        } catch (LinkageError | SecretStreamException e) {
            LOG.debug("using libsodium for all encryption, because OpenSSL 3 is not available: {}", Cause.text(e));
            return false;
        }
    }

    private static boolean agrees() {
        int length = SMALLEST;
        byte[] key = new byte[Libsodium.KEY_BYTES];
        byte[] header = new byte[Libsodium.HEADER_BYTES];
        Arrays.fill(key, (byte) 7);
        try (Memory one = new Memory(Libsodium.STATE_BYTES);
                Memory other = new Memory(Libsodium.STATE_BYTES);
                Memory plain = new Memory(length);
                Memory theirs = new Memory(length + Libsodium.OVERHEAD);
                Memory ours = new Memory(length + Libsodium.OVERHEAD)) {
            plain.setMemory(0, length, (byte) 1);
            Libsodium.crypto_secretstream_xchacha20poly1305_init_pull(one, header, key);
            Libsodium.crypto_secretstream_xchacha20poly1305_init_pull(other, header, key);
            OpensslMessages messages = ofThisThread();
            for (int i = 0; i < 2; i++) {
                Libsodium.crypto_secretstream_xchacha20poly1305_push(
                        one, theirs, null, plain, length, null, 0, (byte) 0);
                messages.encrypt(other, plain, length, ours);
                if (!MessageDigest.isEqual(bytes(theirs), bytes(ours))
                        || !MessageDigest.isEqual(bytes(one), bytes(other))) {
                    return false;
                }
            }
            return true;
        }
    }

    private static byte[] bytes(Memory memory) {
        return memory.getByteArray(0, (int) memory.size());
    }
}
