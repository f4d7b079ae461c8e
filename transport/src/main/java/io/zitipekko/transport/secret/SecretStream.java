package io.zitipekko.transport.secret;

import com.sun.jna.Memory;
import com.sun.jna.Pointer;
import java.nio.ByteBuffer;
import org.apache.pekko.util.ByteString;

/**
 * One direction of an encrypted connection: XChaCha20-Poly1305 as a stream of messages (protocol/02 sections 15.2 to
 * 15.4). It starts with a header of {@value #HEADER_BYTES} bytes. Each message is {@value #OVERHEAD} bytes longer than
 * its plain text. An altered, missing, repeated or reordered message does not decrypt. Not thread-safe. {@link #close}
 * wipes the key.
 */
public abstract sealed class SecretStream implements AutoCloseable {
    public static final int HEADER_BYTES = Libsodium.HEADER_BYTES;
    public static final int OVERHEAD = Libsodium.OVERHEAD;

    private static final byte TAG_FINAL = 3;
    private static final int SCRATCH_BYTES = 64 << 10;

    // Native memory for input and output. It belongs to the thread, not to the connection, so thousands of idle
    // connections share a few buffers.
    private static final ThreadLocal<Scratch> SCRATCH =
            ThreadLocal.withInitial(() -> new Scratch(SCRATCH_BYTES + OVERHEAD));

    private final Memory state = new Memory(Libsodium.STATE_BYTES);
    private boolean closed;
    private boolean failed;

    private SecretStream() {}

    Pointer state() {
        if (closed) {
            throw new IllegalStateException("the secret stream is closed");
        }
        if (failed) {
            throw new SecretStreamException("the secret stream has already failed");
        }
        return state;
    }

    void fail(String reason) {
        failed = true;
        throw new SecretStreamException(reason);
    }

    /** The state for test vectors: 32 bytes of subkey, 12 bytes of nonce. */
    byte[] stateBytes() {
        return state().getByteArray(0, 44);
    }

    /** Wipes the key. Idempotent. */
    @Override
    public void close() {
        if (!closed) {
            closed = true;
            state.clear();
            state.close();
        }
    }

    @Override
    public String toString() {
        return getClass().getSimpleName() + "[hidden]";
    }

    private static Scratch scratch(int bytes) {
        return bytes <= SCRATCH_BYTES + OVERHEAD ? SCRATCH.get() : new Scratch(bytes);
    }

    /** The sending direction. */
    public static final class Encryptor extends SecretStream {
        private final ByteString header;

        /** Starts with a fresh random header and the sending key of {@code keys}. */
        public Encryptor(SessionKeys keys) {
            byte[] fresh = new byte[HEADER_BYTES];
            if (Libsodium.crypto_secretstream_xchacha20poly1305_init_push(state(), fresh, keys.send()) != 0) {
                fail("the encryption cannot be started");
            }
            this.header = ByteString.fromArrayUnsafe(fresh);
        }

        /** Starts with a given header, for test vectors. */
        Encryptor(byte[] key, byte[] header) {
            // Both directions derive the same state from a header.
            Libsodium.crypto_secretstream_xchacha20poly1305_init_pull(state(), header, key);
            this.header = ByteString.fromArray(header);
        }

        /** The stream header. The peer must receive it first, as a message of its own. */
        public ByteString header() {
            return header;
        }

        /** Encrypts one message. */
        public ByteString encrypt(ByteString plain) {
            return encrypt(plain, (byte) 0);
        }

        /** The last message of a verified connection. It is empty. */
        public ByteString end() {
            return encrypt(ByteString.emptyByteString(), TAG_FINAL);
        }

        ByteString encrypt(ByteString plain, byte tag) {
            int length = plain.size();
            Scratch scratch = scratch(length + OVERHEAD);
            try {
                scratch.load(plain);
                if (tag == 0 && OpensslMessages.suits(state(), length)) {
                    OpensslMessages.ofThisThread().encrypt(state(), scratch.input, length, scratch.output);
                } else if (Libsodium.crypto_secretstream_xchacha20poly1305_push(
                                state(), scratch.output, null, scratch.input, length, null, 0, tag)
                        != 0) {
                    fail("the encryption failed");
                }
                scratch.wipeInput(length);
                return scratch.result(length + OVERHEAD);
            } finally {
                scratch.release();
            }
        }
    }

    /** The receiving direction. */
    public static final class Decryptor extends SecretStream {
        private final byte[] lastTag = new byte[1];

        /**
         * Starts with the peer's header and the receiving key of {@code keys}.
         *
         * @throws SecretStreamException when the header is not {@value SecretStream#HEADER_BYTES} bytes long
         */
        public Decryptor(SessionKeys keys, ByteString header) {
            this(keys.receive(), header);
        }

        Decryptor(byte[] key, ByteString header) {
            if (header.size() != HEADER_BYTES) {
                close();
                throw new SecretStreamException("the peer's first message has " + header.size() + " bytes (expected: a "
                        + HEADER_BYTES + "-byte stream header; is the peer's side encrypted?)");
            }
            if (Libsodium.crypto_secretstream_xchacha20poly1305_init_pull(state(), header.toArray(), key) != 0) {
                fail("the peer's stream header is refused");
            }
        }

        /** Whether the peer has sent {@link Encryptor#end}. Classic peers never do (protocol/02 section 15.3). */
        public boolean hasEnded() {
            return lastTag[0] == TAG_FINAL;
        }

        /**
         * Decrypts the next message.
         *
         * @throws SecretStreamException when this is not the next, unaltered message of the stream; the stream is
         *     unusable afterwards
         */
        public ByteString decrypt(ByteString cipher) {
            int length = cipher.size();
            if (length < OVERHEAD) {
                fail("encrypted message of " + length + " bytes (expected: at least " + OVERHEAD + ")");
            }
            Scratch scratch = scratch(length);
            try {
                scratch.load(cipher);
                if (!opened(scratch, length - OVERHEAD)) {
                    fail("an encrypted message of " + length + " bytes was altered or is out of order");
                }
                ByteString plain = scratch.result(length - OVERHEAD);
                scratch.wipeOutput(length - OVERHEAD);
                return plain;
            } finally {
                scratch.release();
            }
        }

        /**
         * Decrypts a message into {@code scratch}. OpenSSL also refuses valid messages with other tags, so libsodium
         * then decides.
         */
        private boolean opened(Scratch scratch, int length) {
            return (OpensslMessages.suits(state(), length)
                            && OpensslMessages.ofThisThread().decrypt(state(), scratch.input, length, scratch.output))
                    || Libsodium.crypto_secretstream_xchacha20poly1305_pull(
                                    state(), scratch.output, null, lastTag, scratch.input, length + OVERHEAD, null, 0)
                            == 0;
        }
    }

    /** Native memory for one call: its input and its output. */
    private static final class Scratch {
        final Memory input;
        final Memory output;
        private final ByteBuffer inputView;

        Scratch(int bytes) {
            // Allocate at least one byte, because an empty message needs an address, too.
            this.input = new Memory(Math.max(1, bytes));
            this.output = new Memory(Math.max(1, bytes));
            this.inputView = input.getByteBuffer(0, input.size());
        }

        /**
         * Frees memory that was made for one long message. Otherwise it would wait for the garbage collector, which sees
         * only the heap.
         */
        void release() {
            if (input.size() > SCRATCH_BYTES + OVERHEAD) {
                input.close();
                output.close();
            }
        }

        void load(ByteString bytes) {
            inputView.clear();
            bytes.copyToBuffer(inputView);
        }

        ByteString result(int length) {
            byte[] out = new byte[length];
            output.read(0, out, 0, length);
            return ByteString.fromArrayUnsafe(out);
        }

        void wipeInput(int length) {
            input.setMemory(0, length, (byte) 0);
        }

        void wipeOutput(int length) {
            output.setMemory(0, length, (byte) 0);
        }
    }
}
