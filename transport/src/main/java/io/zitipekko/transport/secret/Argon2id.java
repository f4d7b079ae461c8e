package io.zitipekko.transport.secret;

import com.sun.jna.NativeLong;
import java.util.Optional;

/** libsodium's Argon2id. It takes a third of the time of one in Java, and its memory is not on the heap. */
public final class Argon2id {
    public static final int SALT_BYTES = 16;

    /** libsodium's number for Argon2id in version 1.3. */
    private static final int ALGORITHM = 2;

    private Argon2id() {}

    /** The hash with one lane. Empty if this machine cannot load the library, or lacks the memory. */
    public static Optional<byte[]> hash(byte[] password, byte[] salt, int passes, int kibibytes, int length) {
        if (salt.length != SALT_BYTES) {
            throw new IllegalArgumentException("a salt of " + salt.length + " bytes (expected: " + SALT_BYTES + ")");
        }
        byte[] out = new byte[length];
        return Libsodium.isUsable()
                        && Libsodium.LAZYSODIUM.crypto_pwhash(
                                        out,
                                        length,
                                        password,
                                        password.length,
                                        salt,
                                        passes,
                                        new NativeLong(kibibytes * 1024L),
                                        ALGORITHM)
                                == 0
                ? Optional.of(out)
                : Optional.empty();
    }
}
