package io.zitipekko.transport.pkcs11;

import java.security.ProviderException;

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

    /** Whether a failure comes from the login at a token, such as by a wrong PIN. Retrying cannot help then. */
    public static boolean isOfLogin(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof Pkcs11Exception own) {
                return own.ofLogin;
            }
        }
        return false;
    }

    /** Whether the login failed. Another attempt could bring the token closer to its lockout. */
    boolean isOfLogin() {
        return ofLogin;
    }
}
