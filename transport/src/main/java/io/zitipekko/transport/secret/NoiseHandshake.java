package io.zitipekko.transport.secret;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One end of {@code Noise_NNpsk0_25519_ChaChaPoly_SHA256}, by revision 34 of the Noise Protocol Framework.
 *
 * <pre>
 * -&gt; psk, e
 * &lt;- e, ee
 * </pre>
 *
 * The initiator writes and then reads, the responder reads and then writes. Both then call {@link #split}. The first
 * message can be replayed, so the responder must notice that by other means. Thread-safe.
 */
public final class NoiseHandshake {
    public static final int PSK_BYTES = 32;
    public static final int TAG_BYTES = ChaChaPoly.TAG_BYTES;
    /** The length of a message with an empty payload: an ephemeral key and a tag. */
    public static final int MESSAGE_BYTES = KeyExchange.PUBLIC_KEY_BYTES + TAG_BYTES;

    private static final byte[] NAME = "Noise_NNpsk0_25519_ChaChaPoly_SHA256".getBytes(StandardCharsets.US_ASCII);

    private static final byte[] EMPTY = {};
    /** In this pattern each key encrypts one payload, so the nonce is always 0. */
    private static final byte[] NONCE = new byte[12];

    private final MessageDigest sha256;

    // The specification's h, ck, k, e and re.
    private byte[] hash;
    private byte[] chainingKey;
    private byte[] key = EMPTY;
    private @Nullable KeyExchange own;
    private byte @Nullable [] remote;

    private boolean initiator;
    private boolean ended;

    /** @param prologue both ends must have the same */
    public NoiseHandshake(byte[] psk, byte[] prologue) {
        if (psk.length != PSK_BYTES) {
            throw new IllegalArgumentException("PSK of " + psk.length + " bytes (expected: " + PSK_BYTES + ")");
        }
        Libsodium.require();
        try {
            sha256 = MessageDigest.getInstance("SHA-256");

        } catch (GeneralSecurityException e) {
            throw new AssertionError("every JDK has SHA-256", e);
        }
        hash = sha256.digest(NAME);
        chainingKey = hash.clone();
        mixHash(prologue);
        // MixKeyAndHash(psk). Its third output would be k, which the token e replaces before any use.
        byte[][] mixed = hkdf(psk);
        chainingKey = mixed[0];
        mixHash(mixed[1]);
    }

    /**
     * This end's message.
     *
     * @param ephemeral new for each exchange; the caller closes it after {@link #split}
     * @throws SecretStreamException if the initiator's key is a weak one
     */
    public synchronized byte[] write(KeyExchange ephemeral, byte[] payload) {
        require(own == null);
        own = ephemeral;
        initiator = remote == null;
        // Stays set if the key is refused.
        ended = true;
        byte[] publicKey = ephemeral.publicKey();
        mixEphemeral(publicKey);
        byte[] sealed = ChaChaPoly.seal(key, NONCE, hash, payload);
        mixHash(sealed);
        ended = false;
        byte[] message = Arrays.copyOf(publicKey, publicKey.length + sealed.length);
        System.arraycopy(sealed, 0, message, publicKey.length, sealed.length);
        return message;
    }

    /** The payload of the other end's message. Empty if the message is not genuine, which ends the handshake. */
    public synchronized Optional<byte[]> read(byte[] message) {
        require(remote == null);
        ended = true;
        if (message.length < MESSAGE_BYTES) {
            return Optional.empty();
        }
        byte[] publicKey = Arrays.copyOf(message, KeyExchange.PUBLIC_KEY_BYTES);
        remote = publicKey;
        try {
            mixEphemeral(publicKey);
        } catch (SecretStreamException weakKey) {
            return Optional.empty();
        }
        byte[] sealed = Arrays.copyOfRange(message, publicKey.length, message.length);
        Optional<byte[]> payload = ChaChaPoly.open(key, NONCE, hash, sealed);
        mixHash(sealed);
        ended = payload.isEmpty();
        return payload;
    }

    /** The keys of the connection, after both messages. Ends the handshake. */
    public synchronized SessionKeys split() {
        require(own != null && remote != null);
        ended = true;
        byte[][] keys = hkdf(EMPTY);
        wipe(key);
        return new SessionKeys(keys[initiator ? 1 : 0], keys[initiator ? 0 : 1], true);
    }

    private void require(boolean inOrder) {
        if (ended || !inOrder) {
            throw new IllegalStateException("the Noise handshake has ended, or this step is out of order");
        }
    }

    /** The token e, and in the second message also ee. */
    private void mixEphemeral(byte[] publicKey) {
        mixHash(publicKey);
        mixKey(publicKey);
        if (own != null && remote != null) {
            byte[] shared = own.sharedSecret(remote);
            mixKey(shared);
            wipe(shared);
        }
    }

    private void mixHash(byte[] data) {
        sha256.update(hash);
        hash = sha256.digest(data);
    }

    private void mixKey(byte[] material) {
        byte[][] mixed = hkdf(material);
        chainingKey = mixed[0];
        key = mixed[1];
    }

    /** The first two outputs of HKDF. Wipes the chaining key, which the caller replaces. */
    private byte[][] hkdf(byte[] material) {
        byte[][] keys = KeyDerivation.noise(chainingKey, material);
        wipe(chainingKey);
        return keys;
    }

    private static void wipe(byte[] secret) {
        Arrays.fill(secret, (byte) 0);
    }
}
