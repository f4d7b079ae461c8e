package io.zitipekko.actors.router.edge.subscription;

/**
 * The requests of one SDK that {@link ServiceSubscriptions} has not handled yet. Later requests join the earlier ones,
 * so an SDK that sends very many has one message in the actor's mailbox. Thread-safe.
 */
public final class Subscription {
    /**
     * The requests together.
     *
     * @param anew whether an earlier subscription has ended
     * @param everything whether the SDK needs the complete state
     * @param states whether the SDK has missed a state of its posture checks
     */
    record Requested(boolean subscribed, boolean anew, boolean everything, boolean states) {}

    private static final Requested NOTHING = new Requested(false, false, false, false);

    private Requested requested = NOTHING;
    private boolean waiting;

    /** @return whether the actor needs a message, because it has none of this SDK */
    public synchronized boolean subscribe() {
        return request(new Requested(true, requested.anew(), true, true));
    }

    /** @return whether the actor needs a message */
    public synchronized boolean unsubscribe() {
        return request(new Requested(false, true, false, false));
    }

    /** @return whether the actor needs a message */
    public synchronized boolean resync() {
        return request(new Requested(requested.subscribed(), requested.anew(), requested.everything(), true));
    }

    private boolean request(Requested all) {
        requested = all;
        boolean first = !waiting;
        waiting = true;
        return first;
    }

    synchronized Requested take() {
        Requested taken = requested;
        requested = new Requested(taken.subscribed(), false, false, false);
        waiting = false;
        return taken;
    }
}
