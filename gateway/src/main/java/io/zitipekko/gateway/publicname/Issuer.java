package io.zitipekko.gateway.publicname;

import java.io.IOException;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A CA that issues certificates for one name. Its methods block, and their failures say what the CA has said. */
interface Issuer {
    /**
     * When the CA wants a certificate to be renewed (RFC 9773).
     *
     * @param askAgain when this may have changed
     */
    record Window(Instant start, Instant end, Optional<Instant> askAgain) {}

    /** The CA wants no further request until some time. */
    final class RateLimited extends IOException {
        private static final long serialVersionUID = 1;

        final Instant until;

        RateLimited(String message, Instant until) {
            super(message);
            this.until = until;
        }
    }

    /** Empty if the CA suggests none. */
    Optional<Window> window(X509Certificate certificate) throws IOException, InterruptedException;

    /** Another controller has got the name's first certificate. */
    default void issuedElsewhere(X509Certificate first) throws IOException {}

    /** Returns the chain, leaf first. */
    List<X509Certificate> issue(KeyPair keys, Optional<X509Certificate> replaced)
            throws IOException, InterruptedException;
}
