package io.zitipekko.actors.controller.event;

import java.time.Instant;

/** An event in the network, for operators and for audits. Events never contain secrets. */
public interface Event {
    Instant at();

    /** OpenZiti's event type name, e.g. {@code circuit}, {@code router}, {@code link}. */
    String namespace();

    /** The kind of event within that type, e.g. {@code created}. */
    String eventType();

    /** About the bytes of memory that this event needs in addition to those of a short one, always the same number. */
    default long weight() {
        return 0;
    }
}
