package io.zitipekko.actors.tunneler.tproxy;

import java.io.IOException;
import java.util.List;

/** The kernel's side of interception. Calls block, and must not overlap. */
interface Kernel {
    /**
     * Makes the rules match the wanted state. Also restores what somebody else has removed.
     *
     * @return the routes of this machine that collide with the pool
     */
    List<String> converge(Wanted wanted) throws IOException;

    /** Removes all rules. */
    void close();
}
