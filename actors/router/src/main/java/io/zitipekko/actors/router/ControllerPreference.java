package io.zitipekko.actors.router;

import java.util.Objects;

/** Selects a controller for a message (protocol/03 section 6.8). */
public sealed interface ControllerPreference {
    /** The controller that answers fastest at the moment. */
    ControllerPreference MAX_RESPONSIVE = new MostResponsive();
    /** For writes: the leader, or the most responsive controller if the leader is unknown or slow. */
    ControllerPreference LEADER = new Leader();

    /** Only this controller, because it owns a circuit or a legacy API session. */
    static ControllerPreference only(ControllerId controller) {
        return new Only(controller);
    }

    /** See {@link #MAX_RESPONSIVE}. */
    record MostResponsive() implements ControllerPreference {}

    /** See {@link #LEADER}. */
    record Leader() implements ControllerPreference {}

    /** See {@link #only}. */
    record Only(ControllerId controller) implements ControllerPreference {
        public Only {
            Objects.requireNonNull(controller, "controller");
        }
    }
}
