package io.zitipekko.gateway.publicname;

import io.zitipekko.transport.identity.Identity;
import java.time.Duration;
import java.util.Optional;

/** The source of a public name's certificate. One thread calls {@link #look}, and any thread the others. */
interface PublicCertificate {
    /** The last one that was usable. It may have expired. */
    Optional<Identity> current();

    /** Why the last look has failed. */
    Optional<String> failure();

    /** Gets a new certificate if one is due. Blocks, and returns the time until the next look. */
    Duration look() throws InterruptedException;
}
