package io.zitipekko.transport.secret;

import com.sun.jna.Memory;
import com.sun.jna.Pointer;
import io.zitipekko.transport.memory.Body;
import java.lang.foreign.MemorySegment;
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
    public static final int LONG_MESSAGE = 256 << 10;

    /** A shorter stream would gain nothing by the change. */
    static final int AEGIS_FROM = 64 << 10;

    private static final ByteString AEGIS_OFFER = ByteString.fromString("aegis256");

    /** Comes before the other offer. After the change, the messages of two such ends are {@link DatagramBatches}. */
    private static final ByteString BATCHES_OFFER = ByteString.fromString("datagram");

    private static final SecureRandom RANDOM = new SecureRandom();

    /** The message starts with the key of AEGIS-256, which all later ones use. */
    private static final byte TAG_PUSH = 1;

    private static final byte TAG_FINAL = 3;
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

    /** The part of the overhead that comes before the cipher text. */
    int prefix() {
        return aegis == null ? 1 : 0;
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

    private static MemorySegment input(Body body) {
        return MemorySegment.ofBuffer(body.peek().asByteBuffer());
    }

    private static MemorySegment output(Body body) {
        return MemorySegment.ofBuffer(body.writable());
    }

    /** The sending direction. */
    public static final class Encryptor extends SecretStream {
        private final ByteString header;
        private boolean peerTakesAegis;
        private boolean peerTakesBatches;
        private long sent;

        /** Starts with a fresh random header and the sending key of {@code keys}. */
        public Encryptor(SessionKeys keys) {
            this(keys, false);
        }

        Encryptor(SessionKeys keys, boolean datagrams) {
            byte[] fresh = new byte[HEADER_BYTES];
            if (Libsodium.crypto_secretstream_xchacha20poly1305_init_push(state(), fresh, keys.send()) != 0) {
                fail("the encryption cannot be started");
            }
            if (offersAegis(keys)) {
                // These keys serve no other stream, so the header need not be random.
                ByteString offers = datagrams ? BATCHES_OFFER.concat(AEGIS_OFFER) : AEGIS_OFFER;
                offers.copyToArray(fresh, HEADER_BYTES - offers.size(), offers.size());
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
            peerTakesBatches = opposite.agreedOnBatches;
        }

        /** Whether the next message must be a batch of datagrams. */
        boolean sendsBatches() {
            return aegis != null && peerTakesBatches;
        }

        /** Whether the peer takes {@link SecretStream#LONG_MESSAGE} bytes in one message. */
        public boolean takesLongMessages() {
            return aegis != null;
        }

        /** Encrypts one message. On a verified connection it must not be empty. */
        public ByteString encrypt(ByteString plain) {
            return encrypt(Body.of(plain)).toByteString();
        }

        /** Like {@link #encrypt(ByteString)}, in place if that is possible. Takes the body over. */
        public Body encrypt(Body plain) {
            sent += plain.size();
            if (aegis != null || !peerTakesAegis || sent < AEGIS_FROM) {
                return encrypt(plain, (byte) 0);
            }
            byte[] key = new byte[AegisMessages.KEY_BYTES];
            RANDOM.nextBytes(key);
            byte[] message =
                    ByteString.fromArrayUnsafe(key).concat(plain.peek()).toArray();
            plain.release();
            Body change = encrypt(Body.of(ByteString.fromArrayUnsafe(message)), TAG_PUSH);
            Arrays.fill(message, (byte) 0);
            aegis = new AegisMessages(key);
            return change;
        }

        /** The last message of a verified connection. It is empty. */
        public ByteString end() {
            return encrypt(Body.EMPTY, TAG_FINAL).toByteString();
        }

        Body encrypt(Body plain, byte tag) {
            Pointer state = state();
            if (aegis != null && plain.isEmpty() && tag != TAG_FINAL) {
                throw new IllegalArgumentException("an empty message would end the stream");
            }
            Body sealed = plain.roomForResult(-prefix(), plain.size() + overhead());
            boolean done = aegis != null
                    ? aegis.seal(input(plain), output(sealed))
                    : StreamCiphers.push(state, input(plain), tag, output(sealed));
            plain.release();
            if (!done) {
                sealed.release();
                fail("the encryption failed");
            }
            sealed.markSealed();
            return sealed;
        }
    }

    /** The receiving direction. */
    public static final class Decryptor extends SecretStream {
        private final byte[] lastTag = new byte[1];
        /** Whether both ends have offered AEGIS-256. */
        private boolean agreed;

        private boolean agreedOnBatches;

        /**
         * Starts with the peer's header and the receiving key of {@code keys}.
         *
         * @throws SecretStreamException when the header is not {@value SecretStream#HEADER_BYTES} bytes long
         */
        public Decryptor(SessionKeys keys, ByteString header) {
            this(keys, header, false);
        }

        Decryptor(SessionKeys keys, ByteString header, boolean datagrams) {
            this(keys.receive(), header);
            agreed = header.takeRight(AEGIS_OFFER.size()).equals(AEGIS_OFFER) && offersAegis(keys);
            agreedOnBatches = agreed && datagrams && header.endsWith(BATCHES_OFFER.concat(AEGIS_OFFER));
        }

        /** Whether the next message is a batch of datagrams. */
        boolean receivesBatches() {
            return aegis != null && agreedOnBatches;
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
            return decrypt(Body.of(cipher), false).toByteString();
        }

        /**
         * Like {@link #decrypt(ByteString)}. Takes the body over.
         *
         * @param pooled whether the result may be pooled, and so be decrypted in place
         */
        public Body decrypt(Body cipher, boolean pooled) {
            try {
                Pointer state = state();
                int length = cipher.size() - overhead();
                if (length < 0) {
                    fail("encrypted message of " + cipher.size() + " bytes (expected: at least " + overhead() + ")");
                }
                Body plain = pooled ? cipher.roomForResult(prefix(), length) : Body.allocateUnpooled(length);
                if (!opened(state, input(cipher), output(plain))) {
                    plain.release();
                    fail("an encrypted message of " + cipher.size() + " bytes was altered or is out of order");
                }
                return agreed && aegis == null && lastTag[0] == TAG_PUSH ? changeToAegis(plain) : plain;
            } finally {
                cipher.release();
            }
        }

        private Body changeToAegis(Body message) {
            if (message.size() < AegisMessages.KEY_BYTES) {
                fail("the peer's change to AEGIS-256 has no key");
            }
            byte[] key = new byte[AegisMessages.KEY_BYTES];
            message.writable().get(0, key).put(0, new byte[key.length]);
            aegis = new AegisMessages(key);
            return message.narrow(key.length, message.size());
        }

        private boolean opened(Pointer state, MemorySegment sealed, MemorySegment plain) {
            if (aegis == null) {
                return StreamCiphers.pull(state, sealed, lastTag, plain);
            }
            boolean genuine = aegis.open(sealed, plain);
            lastTag[0] = genuine && plain.byteSize() == 0 ? TAG_FINAL : 0;
            return genuine;
        }
    }
}
