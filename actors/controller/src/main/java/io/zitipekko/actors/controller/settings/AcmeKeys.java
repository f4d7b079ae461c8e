package io.zitipekko.actors.controller.settings;

import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.List;

/** The keys of a public name whose certificates come from an ACME server. */
public interface AcmeKeys {
    /** What the controllers still have to do for the last replacement, for users. Does not block. */
    List<String> pending();

    /**
     * Blocks.
     *
     * @throws IOException with what the CA has said
     */
    void revoke(X509Certificate certificate) throws IOException, InterruptedException;
}
