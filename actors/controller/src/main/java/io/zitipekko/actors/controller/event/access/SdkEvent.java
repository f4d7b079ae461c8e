package io.zitipekko.actors.controller.event.access;

import io.zitipekko.actors.controller.event.Event;
import io.zitipekko.actors.model.id.IdentityId;
import java.time.Instant;

/**
 * An identity opened its first connection to the network or lost its last one. {@code eventType}: {@code sdk-online},
 * {@code sdk-offline}.
 */
public record SdkEvent(Instant at, String eventType, IdentityId identityId) implements Event {
    @Override
    public String namespace() {
        return "sdk";
    }
}
