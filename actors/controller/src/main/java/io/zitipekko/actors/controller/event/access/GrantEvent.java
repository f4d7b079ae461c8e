package io.zitipekko.actors.controller.event.access;

import io.zitipekko.actors.controller.event.Event;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.Grant;
import java.time.Instant;

/**
 * A grant began, got another end, or is over. {@code eventType}: {@code created}, {@code extended}, {@code shortened}, {@code ended} (early)
 * or {@code expired}.
 *
 * @param holderName of the grant's person or identity
 * @param author who made this change
 */
public record GrantEvent(
        Instant at, String eventType, Grant grant, String holderName, String serviceName, Proposal.Author author)
        implements Event {

    @Override
    public String namespace() {
        return "grant";
    }
}
