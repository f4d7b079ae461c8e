package io.zitipekko.actors.controller.event.access;

import io.zitipekko.actors.controller.event.Event;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.IdentityId;
import java.time.Instant;

/**
 * An API session of access tokens got new tokens. The event never contains a token.
 *
 * @param eventType {@code created} by a log-in, {@code refreshed}, {@code exchanged}
 * @param remoteAddress address of the client
 * @param certified whether the client also got a certificate
 */
public record TokenSessionEvent(
        Instant at,
        String eventType,
        ApiSessionId sessionId,
        IdentityId identityId,
        String remoteAddress,
        boolean certified)
        implements Event {
    @Override
    public String namespace() {
        return "apiSession";
    }
}
