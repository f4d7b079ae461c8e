package io.zitipekko.command.up;

import io.zitipekko.actors.tunneler.allow.AllowList;
import io.zitipekko.command.tunnel.UpTunneler;
import java.io.IOException;

/** A way for {@code up} to join a network. The caller has locked the home, and has stored the limits. */
interface UpWay {
    UpHome home();

    /** Enrolls or logs in, unless the home needs neither. */
    void join() throws IOException;

    /** The limits that apply when it runs with the stored ones. */
    default AllowList effective(AllowList stored) {
        return stored;
    }

    /** Blocks until the tunneler or the router ends. Returns the exit code. */
    default int run(UpTunneler tunneler, AllowList limits) throws IOException {
        return tunneler.run(home().folder(), home().identities(), limits);
    }
}
