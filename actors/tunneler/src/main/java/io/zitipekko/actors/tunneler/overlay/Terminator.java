package io.zitipekko.actors.tunneler.overlay;

import java.util.Optional;

/** A hosted terminator. One caller at a time changes it. */
public interface Terminator {
    /** Changes anything but the service's id and the instance id. Open circuits stay. */
    void update(Binding binding);

    /** Tells the controllers the result of a health check whose action is {@code send event}. */
    void reportHealth(boolean passed);

    /** Why no client can reach it now; empty once the network has it. Any thread may ask. */
    Optional<String> problem();

    /** Removes it. Open circuits stay. */
    void close();
}
