package io.zitipekko.transport.secret;

import com.goterl.lazysodium.Sodium;
import com.sun.jna.Pointer;
import io.zitipekko.transport.provider.SodiumLibrary;
import io.zitipekko.transport.system.NativeCode;
import io.zitipekko.transport.system.OperatingSystem;
import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * libsodium for the end-to-end encryption. Key exchange and Noise call lazysodium's API. Only the secret stream is mapped
 * here, so that its state stays in native memory.
 * Functions return 0 for success.
 */
final class Libsodium {
    static final int KEY_BYTES = 32;
    static final int HEADER_BYTES = 24;
    static final int STATE_BYTES = 52;
    /** The difference in length between an encrypted message and its plain text. */
    static final int OVERHEAD = 17;

    /** Usable after {@link #require}. lazysodium's own subclass would load the library again, and leave its file behind. */
    static final Sodium LAZYSODIUM = new Sodium() {};

    /** Why there is no library; null when it works. An error of the initializer would end an application's JVM. */
    private static final @Nullable String PROBLEM = load();

    private Libsodium() {}

    /** @throws SecretStreamException when this machine cannot load the library; the message tells the remedy */
    static void require() {
        if (PROBLEM != null) {
            throw new SecretStreamException(PROBLEM);
        }
    }

    static Optional<String> problem() {
        return Optional.ofNullable(PROBLEM);
    }

    /** Whether this machine can load the library. */
    static boolean isUsable() {
        return PROBLEM == null;
    }

    static MemorySegment address(Pointer memory) {
        return MemorySegment.ofAddress(Pointer.nativeValue(memory));
    }

    private static @Nullable String load() {
        try {
            SodiumLibrary.link(Sodium.class);
            SodiumLibrary.link(Libsodium.class);
            // Initializes this copy of the library. Without it libsodium runs its slow reference code. The result 1
            // means that it was initialized before.
            return LAZYSODIUM.sodium_init() < 0
                    ? "libsodium cannot be initialized: its random source or memory is not available"
                    : null;
        } catch (IOException | LinkageError e) {
            // JNA's text may have the whole class path, so it comes last.
            return "libsodium cannot be loaded, so end-to-end encryption is unavailable. " + NativeCode.remedy()
                    + (OperatingSystem.isLinux()
                            ? " Or install it (Alpine: apk add libsodium; Debian: apt install libsodium23)."
                            : "")
                    + " The cause: " + Cause.text(e);
        }
    }

    static native int crypto_secretstream_xchacha20poly1305_init_push(Pointer state, byte[] header, byte[] key);

    static native int crypto_secretstream_xchacha20poly1305_init_pull(Pointer state, byte[] header, byte[] key);

    static native int crypto_secretstream_xchacha20poly1305_push(
            Pointer state,
            byte[] cipher,
            @Nullable Pointer cipherLength,
            byte[] message,
            long messageLength,
            @Nullable Pointer additional,
            long additionalLength,
            byte tag);

    static native int crypto_secretstream_xchacha20poly1305_pull(
            Pointer state,
            byte[] message,
            @Nullable Pointer messageLength,
            byte[] tag,
            byte[] cipher,
            long cipherLength,
            @Nullable Pointer additional,
            long additionalLength);
}
