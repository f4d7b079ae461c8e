package io.zitipekko.actors.controller.diagnosis;

/** The state of a service for those who may not know its hosts. */
public enum Availability {
    /** A host is online, and no failure is known. */
    ONLINE,
    /** A host is online, but a check, or the latest connection or web request, has failed. */
    FAILING,
    /** Hosts are online, but the health check of each one fails. */
    SERVER_DOWN,
    /** No machine hosts it, and one says that its owner's limits are the cause. */
    BLOCKED,
    /** No machine hosts it, although one may be online. */
    DOWN
}
