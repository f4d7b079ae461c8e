package io.zitipekko.sdk.session;

import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.ZitiIdentityFile;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * Stores an identity's renewed certificate: first beside the old one, and in its place when the new one is valid. All
 * methods may block.
 */
@Internal
public interface RenewedCertificates {
    /**
     * A renewed certificate.
     *
     * @param chainPem certificate chain, leaf first
     * @param keyPem the new private key, or its URL in a token; empty when the key stays the same
     * @param ca authorities of the network; may be blank
     */
    record Renewed(String chainPem, Optional<String> keyPem, String ca) {
        /** Leaves out the key. */
        @Override
        public String toString() {
            return "Renewed[" + (keyPem.isPresent() ? "with a new key" : "with the same key") + "]";
        }
    }

    /** The stored identity that is in use; empty when it cannot be read. */
    Optional<ZitiIdentityFile> stored();

    /**
     * Checks that a renewed certificate can be stored.
     *
     * @param withKey whether it comes with a new key
     * @throws IOException when it cannot be stored
     */
    void check(boolean withKey) throws IOException;

    /** Stores a renewed certificate beside the old one. */
    void keep(Renewed renewed) throws IOException;

    /** Replaces the old certificate with the renewed one, because only the renewed one is valid. */
    void adopt() throws IOException;

    /**
     * Stores the controllers of the network, so that the identity also works after the old ones were replaced. Changes
     * nothing if they cannot be stored.
     *
     * @param present addresses of the client API, and first the address that answered last; not empty
     */
    default void useControllers(List<URI> present) {}

    /** Records that the controllers have SPIFFE ids. Changes nothing if that cannot be stored. */
    default void recordControllerIds() {}

    /** Deletes the renewed certificate, because the controller has rejected it. */
    void discard() throws IOException;
}
