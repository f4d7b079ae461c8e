package io.zitipekko.sdk.edge;

import io.zitipekko.sdk.Internal;

/** Hears of changes in the paths to routers, on a dispatcher's thread. It must not block. */
@Internal
public interface PathListener {
    /**
     * A router answers again after silence or a loss. It may not have accepted the session yet.
     *
     * @param busy whether the router has been slow, which would explain other missing answers, too
     */
    default void onPathBack(boolean busy) {}

    /** A channel for hosting at this router has taken the place of a lost one. */
    default void onHostingAgain(String router) {}

    /** A login has replaced the API session. Channels of the former one stay while they are in use. */
    default void onNewSession(String identityId) {}

    /** A router drains or is silent, and no other one is connected for dialing. */
    default void onRouterWanted() {}
}
