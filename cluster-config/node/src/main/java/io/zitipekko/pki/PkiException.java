package io.zitipekko.pki;

/** A certificate folder is unusable for the requested operation. The message is one line with the remedy. */
public final class PkiException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public PkiException(String message) {
        super(message);
    }
}
