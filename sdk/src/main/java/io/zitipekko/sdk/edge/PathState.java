package io.zitipekko.sdk.edge;

import java.util.Optional;

/** The channel of a {@link RouterPath}, whose comment draws the transitions. */
sealed interface PathState {
    default Optional<EdgeChannel> current() {
        return this instanceof Open open ? Optional.of(open.channel()) : Optional.empty();
    }

    enum NoChannel implements PathState {
        /** There has never been one. */
        UNUSED,
        /** The last one was silent. */
        LOST,
        /** The last one was closed while it worked. */
        CLOSED
    }

    sealed interface Open extends PathState {
        EdgeChannel channel();
    }

    record Working(EdgeChannel channel) implements Open {}

    /** A probe has waited too long. */
    sealed interface Silent extends Open {}

    /** The way to the router may be lost, so attempts look for another one. */
    record Suspect(EdgeChannel channel) implements Silent {}

    /** The router is probably overloaded, so no attempt starts. */
    record Busy(EdgeChannel channel) implements Silent {}
}
