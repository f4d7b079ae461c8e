package io.zitipekko.actors.controller.event.access;

import io.zitipekko.actors.controller.event.Event;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.AccessRequest;
import java.time.Instant;

/**
 * An access request was made, or is no longer pending. {@code eventType}: {@code requested}, {@code approved}, {@code
 * denied}, {@code withdrawn}, {@code expired}, or {@code deleted} with its identity or service.
 *
 * @param personName empty if the identity that asked is no device
 * @param author who made this change
 */
public record AccessRequestEvent(
        Instant at,
        String eventType,
        AccessRequest request,
        String personName,
        String identityName,
        String serviceName,
        Proposal.Author author)
        implements Event {

    @Override
    public String namespace() {
        return "accessRequest";
    }
}
