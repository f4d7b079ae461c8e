package io.zitipekko.actors.controller.event.access;

import io.zitipekko.actors.controller.event.Event;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.ApiSession;
import java.time.Instant;

/**
 * An API session was created or deleted. {@code eventType}: {@code created}, {@code deleted}. The event never contains
 * the session's token.
 */
public record ApiSessionEvent(Instant at, String eventType, ApiSession session, Proposal.Author author)
        implements Event {
    @Override
    public String namespace() {
        return "apiSession";
    }
}
