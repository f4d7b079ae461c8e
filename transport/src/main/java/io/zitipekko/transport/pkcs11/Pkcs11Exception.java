package io.zitipekko.transport.pkcs11;

import java.security.ProviderException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A token or its URL cannot be used. The message names the cause and the remedy, and never the PIN. */
public final class Pkcs11Exception extends ProviderException {
    private static final long serialVersionUID = 1L;

    private final boolean ofLogin;

    Pkcs11Exception(String message) {
        this(message, false);
    }

    Pkcs11Exception(String message, boolean ofLogin) {
        super(message);
        this.ofLogin = ofLogin;
    }

    /** The failure of a token among this failure and its causes. */
    public static Optional<Pkcs11Exception> in(@Nullable Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof Pkcs11Exception own) {
                return Optional.of(own);
            }
        }
        return Optional.empty();
    }

    /** Whether the login failed. Another attempt could bring the token closer to its lockout. */
    public boolean isOfLogin() {
        return ofLogin;
    }
}
