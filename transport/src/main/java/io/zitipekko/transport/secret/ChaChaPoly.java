package io.zitipekko.transport.secret;

import java.util.Optional;

/** libsodium's ChaCha20-Poly1305 (RFC 8439), for single short messages. */
public final class ChaChaPoly {
    public static final int TAG_BYTES = 16;

    private static final int NONCE_BYTES = 12;

    private ChaChaPoly() {}

    /** The cipher text, and then the tag. */
    public static byte[] seal(byte[] key, byte[] nonce, byte[] additional, byte[] plain) {
        require(key, nonce);
        byte[] sealed = new byte[plain.length + TAG_BYTES];
        Libsodium.LAZYSODIUM.crypto_aead_chacha20poly1305_ietf_encrypt(
                sealed, null, plain, plain.length, additional, additional.length, null, nonce, key);
        return sealed;
    }

    /** Empty if the message is not genuine. */
    public static Optional<byte[]> open(byte[] key, byte[] nonce, byte[] additional, byte[] sealed) {
        require(key, nonce);
        if (sealed.length < TAG_BYTES) {
            return Optional.empty();
        }
        byte[] plain = new byte[sealed.length - TAG_BYTES];
        int result = Libsodium.LAZYSODIUM.crypto_aead_chacha20poly1305_ietf_decrypt(
                plain, null, null, sealed, sealed.length, additional, additional.length, nonce, key);
        return result == 0 ? Optional.of(plain) : Optional.empty();
    }

    /** libsodium would read past the end of a shorter array. */
    private static void require(byte[] key, byte[] nonce) {
        Libsodium.require();
        if (key.length != Libsodium.KEY_BYTES || nonce.length != NONCE_BYTES) {
            throw new IllegalArgumentException(
                    "key of " + key.length + " and nonce of " + nonce.length + " bytes (expected: 32 and 12)");
        }
    }
}
