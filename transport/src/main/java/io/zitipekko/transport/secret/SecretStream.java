package io.zitipekko.transport.secret;

import com.sun.jna.Memory;
import com.sun.jna.Pointer;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.Arrays;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * One direction of an encrypted connection: XChaCha20-Poly1305 as a stream of messages (protocol/02 sections 15.2 to
 * 15.4). It starts with a header of {@value #HEADER_BYTES} bytes. Each message is {@value #OVERHEAD} bytes longer than
 * its plain text. An altered, missing, repeated or reordered message does not decrypt. Not thread-safe. {@link #close}
 * wipes the key.
 *
 * <p>Between verified ends that both have fast AES, a stream that carries much data changes to {@link AegisMessages}
 * (section 15.9). Each end offers that in its header. Nobody can add or remove the offer, because the header is part of the key.
 */
public abstract sealed class SecretStream implements AutoCloseable {
    public static final int HEADER_BYTES = Libsodium.HEADER_BYTES;
    public static final int OVERHEAD = Libsodium.OVERHEAD;

    /** The longest plain text that suits a peer who has offered AEGIS-256. */
    public static final int LONG_MESSAGE = 128 << 10;

    /** A shorter stream would gain nothing by the change. */
    static final int AEGIS_FROM = 64 << 10;

    private static final ByteString AEGIS_OFFER = ByteString.fromString("aegis256");
    private static final SecureRandom RANDOM = new SecureRandom();

    /** The message starts with the key of AEGIS-256, which all later ones use. */
    private static final byte TAG_PUSH = 1;

    private static final byte TAG_FINAL = 3;
    /** The change to AEGIS-256 is the longest usual message. */
    private static final int SCRATCH_BYTES = LONG_MESSAGE + AegisMessages.KEY_BYTES + OVERHEAD;

    // Native memory for input and output. It belongs to the thread, not to the connection, so thousands of idle
    // connections share a few buffers.
    private static final ThreadLocal<Scratch> SCRATCH = ThreadLocal.withInitial(() -> new Scratch(SCRATCH_BYTES));

    private final Memory state = new Memory(Libsodium.STATE_BYTES);
    private boolean closed;
    private boolean failed;
    /** Null until the change. */
    @Nullable
    AegisMessages aegis;

    private SecretStream() {}

    private static boolean offersAegis(SessionKeys keys) {
        return keys.marksEnd() && AegisMessages.isFast();
    }

    Pointer state() {
        if (closed) {
            throw new IllegalStateException("the secret stream is closed");
        }
        if (failed) {
            throw new SecretStreamException("the secret stream has already failed");
        }
        return state;
    }

    int overhead() {
        return aegis == null ? OVERHEAD : AegisMessages.TAG_BYTES;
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
            if (aegis != null) {
                aegis.close();
            }
        }
    }

    @Override
    public String toString() {
        return getClass().getSimpleName() + "[hidden]";
    }

    private static Scratch scratch(int bytes) {
        return bytes <= SCRATCH_BYTES ? SCRATCH.get() : new Scratch(bytes);
    }

    /** The sending direction. */
    public static final class Encryptor extends SecretStream {
        private final ByteString header;
        private boolean peerTakesAegis;
        private long sent;

        /** Starts with a fresh random header and the sending key of {@code keys}. */
        public Encryptor(SessionKeys keys) {
            byte[] fresh = new byte[HEADER_BYTES];
            if (Libsodium.crypto_secretstream_xchacha20poly1305_init_push(state(), fresh, keys.send()) != 0) {
                fail("the encryption cannot be started");
            }
            if (offersAegis(keys)) {
                // The first 16 bytes, which make the subkey, stay random. These keys serve no other stream anyway.
                AEGIS_OFFER.copyToArray(fresh, HEADER_BYTES - AEGIS_OFFER.size(), AEGIS_OFFER.size());
                Libsodium.crypto_secretstream_xchacha20poly1305_init_pull(state(), fresh, keys.send());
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

        /** Learns from the other direction whether the ends have agreed on AEGIS-256. */
        public void follow(Decryptor opposite) {
            peerTakesAegis = opposite.agreed;
        }

        /** Whether the peer takes {@link SecretStream#LONG_MESSAGE} bytes in one message. */
        public boolean takesLongMessages() {
            return aegis != null;
        }

        /** Encrypts one message. On a verified connection it must not be empty. */
        public ByteString encrypt(ByteString plain) {
            sent += plain.size();
            if (aegis != null || !peerTakesAegis || sent < AEGIS_FROM) {
                return encrypt(plain, (byte) 0);
            }
            byte[] key = new byte[AegisMessages.KEY_BYTES];
            RANDOM.nextBytes(key);
            ByteString change = encrypt(ByteString.fromArrayUnsafe(key).concat(plain), TAG_PUSH);
            aegis = new AegisMessages(key);
            return change;
        }

        /** The last message of a verified connection. It is empty. */
        public ByteString end() {
            return encrypt(ByteString.emptyByteString(), TAG_FINAL);
        }

        ByteString encrypt(ByteString plain, byte tag) {
            int length = plain.size();
            Scratch scratch = scratch(length + overhead());
            try {
                Pointer state = state();
                scratch.load(plain);
                if (aegis != null && length == 0 && tag != TAG_FINAL) {
                    throw new IllegalArgumentException("an empty message would end the stream");
                }
                boolean sealed = aegis != null
                        ? aegis.seal(scratch.input, length, scratch.output)
                        : Libsodium.crypto_secretstream_xchacha20poly1305_push(
                                        state, scratch.output, null, scratch.input, length, null, 0, tag)
                                == 0;
                if (!sealed) {
                    fail("the encryption failed");
                }
                scratch.wipeInput(length);
                return scratch.result(length + overhead());
            } finally {
                scratch.release();
            }
        }
    }

    /** The receiving direction. */
    public static final class Decryptor extends SecretStream {
        private final byte[] lastTag = new byte[1];
        /** Whether both ends have offered AEGIS-256. */
        private boolean agreed;

        /**
         * Starts with the peer's header and the receiving key of {@code keys}.
         *
         * @throws SecretStreamException when the header is not {@value SecretStream#HEADER_BYTES} bytes long
         */
        public Decryptor(SessionKeys keys, ByteString header) {
            this(keys.receive(), header);
            agreed = header.takeRight(AEGIS_OFFER.size()).equals(AEGIS_OFFER) && offersAegis(keys);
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
            int plainLength = length - overhead();
            if (plainLength < 0) {
                fail("encrypted message of " + length + " bytes (expected: at least " + overhead() + ")");
            }
            Scratch scratch = scratch(length);
            try {
                scratch.load(cipher);
                if (!opened(scratch, plainLength)) {
                    fail("an encrypted message of " + length + " bytes was altered or is out of order");
                }
                ByteString plain = scratch.result(plainLength);
                scratch.wipeOutput(plainLength);
                return agreed && aegis == null && lastTag[0] == TAG_PUSH ? changeToAegis(plain) : plain;
            } finally {
                scratch.release();
            }
        }

        private ByteString changeToAegis(ByteString message) {
            if (message.size() < AegisMessages.KEY_BYTES) {
                fail("the peer's change to AEGIS-256 has no key");
            }
            byte[] bytes = message.toArrayUnsafe();
            aegis = new AegisMessages(Arrays.copyOf(bytes, AegisMessages.KEY_BYTES));
            Arrays.fill(bytes, 0, AegisMessages.KEY_BYTES, (byte) 0);
            return message.drop(AegisMessages.KEY_BYTES);
        }

        /** Decrypts a message into {@code scratch}. */
        private boolean opened(Scratch scratch, int length) {
            Pointer state = state();
            if (aegis != null) {
                boolean genuine = aegis.open(scratch.input, length + AegisMessages.TAG_BYTES, scratch.output);
                lastTag[0] = genuine && length == 0 ? TAG_FINAL : 0;
                return genuine;
            }
            return Libsodium.crypto_secretstream_xchacha20poly1305_pull(
                            state, scratch.output, null, lastTag, scratch.input, length + OVERHEAD, null, 0)
                    == 0;
        }
    }

    /** Native memory for one call: its input and its output. */
    private static final class Scratch {
        final Memory input;
        final Memory output;
        final ByteBuffer inputView;
        final ByteBuffer outputView;

        Scratch(int bytes) {
            // Allocate at least one byte, because an empty message needs an address, too.
            this.input = new Memory(Math.max(1, bytes));
            this.output = new Memory(Math.max(1, bytes));
            this.inputView = input.getByteBuffer(0, input.size());
            this.outputView = output.getByteBuffer(0, output.size());
        }

        /**
         * Frees memory that was made for one long message. Otherwise it would wait for the garbage collector, which sees
         * only the heap.
         */
        void release() {
            if (input.size() > SCRATCH_BYTES) {
                input.close();
                output.close();
            }
        }

        void load(ByteString bytes) {
            inputView.clear();
            bytes.copyToBuffer(inputView);
            inputView.flip();
        }

        ByteString result(int length) {
            byte[] out = new byte[length];
            outputView.get(0, out);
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
