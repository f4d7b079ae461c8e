package io.zitipekko.actors.tunneler.resolver;

import io.zitipekko.actors.tunneler.dns.WantedNames;
import java.io.IOException;

/** One way to make the system ask our name server. The methods block, and are never called concurrently. */
interface Registration extends AutoCloseable {
    /**
     * Called every second, and when the names change. Registers, or repairs what others have undone.
     *
     * @return whether it changed anything
     */
    boolean keep(WantedNames names) throws IOException;

    /** A look-up did not reach us, so the next {@link #keep} must not rely on what it has done before. */
    default void doubt() {}

    /** Removes our entries. Also called after a failure. */
    @Override
    void close() throws IOException;
}
