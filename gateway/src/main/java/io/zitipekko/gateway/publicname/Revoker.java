package io.zitipekko.gateway.publicname;

import java.io.IOException;
import java.security.KeyPair;
import java.security.cert.X509Certificate;

/** Ends a CA's trust in keys. Its methods block and are safe to repeat, and their failures say what the CA has said. */
interface Revoker {
    /** Revokes a certificate as compromised, and proves that with its key. */
    void revoke(X509Certificate certificate, KeyPair keys) throws IOException, InterruptedException;

    /**
     * Revokes a certificate that this account has ordered, or whose names it has proved.
     *
     * @return false if the CA has no valid account with this key
     */
    boolean revokeAs(KeyPair account, X509Certificate certificate) throws IOException, InterruptedException;

    /** Revokes the certificates that the CA lists for an account, and deactivates it. */
    void close(KeyPair account) throws IOException, InterruptedException;
}
