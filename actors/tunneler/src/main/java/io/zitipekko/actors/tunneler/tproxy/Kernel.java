package io.zitipekko.actors.tunneler.tproxy;

import java.io.IOException;

/** The kernel's side of interception. Calls block, and must not overlap. */
interface Kernel {
    /** Makes the rules match the wanted state. Also restores what somebody else has removed. */
    Surroundings converge(Wanted wanted) throws IOException;

    /** Removes all rules. */
    void close();
}
