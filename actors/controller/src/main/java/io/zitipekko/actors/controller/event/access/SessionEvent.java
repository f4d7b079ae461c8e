package io.zitipekko.actors.controller.event.access;

import io.zitipekko.actors.controller.event.Event;
import io.zitipekko.actors.model.entity.Session;
import java.time.Instant;

/**
 * A service session was created or deleted. {@code eventType}: {@code created}, {@code deleted}.
 *
 * @param stored false for the session of an access token. No controller stores it, so it has no event {@code deleted}
 */
public record SessionEvent(Instant at, String eventType, Session session, boolean stored) implements Event {

    @Override
    public String namespace() {
        return "session";
    }
}
