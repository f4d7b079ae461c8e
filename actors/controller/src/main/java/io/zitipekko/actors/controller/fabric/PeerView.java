package io.zitipekko.actors.controller.fabric;

import io.zitipekko.actors.controller.status.RouterStatus;
import io.zitipekko.actors.model.id.RouterId;
import java.util.Optional;

/** Read-only view of the other controllers, and of how far this one is in sync with them. Lock-free. */
public interface PeerView {
    /** Whether the network has other controllers. */
    boolean present();

    /**
     * Whether this controller may not know yet which terminators, routers and links there are. Then "there is none" is
     * no answer.
     */
    boolean settling();

    /**
     * Whether this controller hears the leader, or leads, or has no others. Otherwise others may decide about the same
     * circuits and sessions.
     */
    boolean followed();

    /**
     * Whether another controller may open a circuit that this one cannot. This one may be cut off from the others and have an
     * old state, or a router may be connected to the others only.
     */
    boolean mayDoMore();

    /** Whether this controller hears the leader, and is not still catching up with it. */
    boolean upToDate();

    /**
     * Runs a decision about something that is not known here, as soon as this controller must know it: at once if it is
     * the only one. The decision must look again. Without a leader, or while this controller is still catching up, there
     * is none, because others may know more.
     */
    void whenSure(Runnable decision);

    /** A router that is connected to another controller, if possible as one that knows its addresses sees it. */
    Optional<RouterStatus> router(RouterId id);

    /** A controller to which the router is connected. */
    Optional<String> controllerOf(RouterId router);
}
