package io.zitipekko.transport.secret;

import com.sun.jna.Pointer;
import io.zitipekko.transport.provider.SodiumLibrary;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The functions of libsodium that the end-to-end encryption needs. They are mapped directly to the library that
 * lazysodium ships, because lazysodium's own mapping copies the state in and out for each chunk. Lengths are
 * {@code unsigned long long}. Buffers are addresses, or arrays where speed does not matter. Functions with a result
 * return 0 for success.
 */
final class Libsodium {
    static final int KEY_BYTES = 32;
    static final int HEADER_BYTES = 24;
    static final int STATE_BYTES = 52;
    /** The difference in length between an encrypted message and its plain text. */
    static final int OVERHEAD = 17;

    /** Why there is no library; null when it works. An error of the initializer would end an application's JVM. */
    private static final @Nullable String PROBLEM = load();

    private Libsodium() {}

    /** @throws SecretStreamException when this machine cannot load the library; the message tells the remedy */
    static void require() {
        if (PROBLEM != null) {
            throw new SecretStreamException(PROBLEM);
        }
    }

    /** Whether this machine can load the library. */
    static boolean isUsable() {
        return PROBLEM == null;
    }

    private static @Nullable String load() {
        try {
            SodiumLibrary.link(Libsodium.class);
            // Initializes this copy of the library. Without it libsodium runs its slow reference code. The result 1
            // means that it was initialized before.
            return sodium_init() < 0
                    ? "libsodium cannot be initialized: its random source or memory is not available"
                    : null;
        } catch (IOException | LinkageError e) {
            return "libsodium cannot be loaded, so end-to-end encryption is unavailable. Install it (Alpine:"
                    + " apk add libsodium; Debian: apt install libsodium23; Windows on ARM: use a JDK for x64), or"
                    + " make the temp folder writable and executable (no 'noexec'): " + e.getMessage();
        }
    }

    static native int sodium_init();

    static native int crypto_kx_keypair(byte[] publicKey, byte[] secretKey);

    static native int crypto_kx_seed_keypair(byte[] publicKey, byte[] secretKey, byte[] seed);

    static native int crypto_kx_client_session_keys(
            byte[] rx, byte[] tx, byte[] clientPublic, byte[] clientSecret, byte[] serverPublic);

    static native int crypto_kx_server_session_keys(
            byte[] rx, byte[] tx, byte[] serverPublic, byte[] serverSecret, byte[] clientPublic);

    static native int crypto_scalarmult_curve25519(byte[] shared, byte[] secretKey, byte[] publicKey);

    static native int crypto_aead_chacha20poly1305_ietf_encrypt(
            byte[] cipher,
            @Nullable Pointer cipherLength,
            byte[] message,
            long messageLength,
            byte[] additional,
            long additionalLength,
            @Nullable Pointer unused,
            byte[] nonce,
            byte[] key);

    static native int crypto_aead_chacha20poly1305_ietf_decrypt(
            byte[] message,
            @Nullable Pointer messageLength,
            @Nullable Pointer unused,
            byte[] cipher,
            long cipherLength,
            byte[] additional,
            long additionalLength,
            byte[] nonce,
            byte[] key);

    static native int crypto_secretstream_xchacha20poly1305_init_push(Pointer state, byte[] header, byte[] key);

    static native int crypto_secretstream_xchacha20poly1305_init_pull(Pointer state, byte[] header, byte[] key);

    static native int crypto_secretstream_xchacha20poly1305_push(
            Pointer state,
            Pointer cipher,
            @Nullable Pointer cipherLength,
            Pointer message,
            long messageLength,
            @Nullable Pointer additional,
            long additionalLength,
            byte tag);

    static native int crypto_secretstream_xchacha20poly1305_pull(
            Pointer state,
            Pointer message,
            @Nullable Pointer messageLength,
            byte[] tag,
            Pointer cipher,
            long cipherLength,
            @Nullable Pointer additional,
            long additionalLength);
}
