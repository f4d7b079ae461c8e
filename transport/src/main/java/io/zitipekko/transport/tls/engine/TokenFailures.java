package io.zitipekko.transport.tls.engine;

import io.zitipekko.transport.pkcs11.Pkcs11Exception;
import java.util.Optional;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Why a token has not signed a handshake. BoringSSL reports only an internal error, and Conscrypt logs the cause with a
 * stack trace, at each attempt. This class takes it out of that log, for the handshake that runs on the same thread.
 */
final class TokenFailures {
    private static final ThreadLocal<@Nullable Pkcs11Exception> LAST = new ThreadLocal<>();
    /** A logger that nothing refers to loses its filter. */
    private static volatile @Nullable Logger watched;

    private TokenFailures() {}

    static void watch() {
        if (watched == null) {
            Logger upcalls = Logger.getLogger("org.conscrypt.CryptoUpcalls");
            upcalls.setFilter(entry -> {
                if (entry.getThrown() instanceof Pkcs11Exception failure) {
                    LAST.set(failure);
                    return false;
                }
                return true;
            });
            watched = upcalls;
        }
    }

    static Optional<Pkcs11Exception> take() {
        Pkcs11Exception failure = LAST.get();
        LAST.remove();
        return Optional.ofNullable(failure);
    }
}
