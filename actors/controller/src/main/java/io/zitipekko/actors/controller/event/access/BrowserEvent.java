package io.zitipekko.actors.controller.event.access;

import io.zitipekko.actors.controller.event.Event;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.id.ServiceId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A browser's session was first used from an address ({@code used}), or a person has logged out ({@code logout}). Only the
 * history takes these events.
 *
 * @param session null for a logout from the portal alone
 * @param app the service of the web app; null for a logout
 */
public record BrowserEvent(
        Instant at,
        String eventType,
        PersonId person,
        @Nullable IdentityId device,
        @Nullable ApiSessionId session,
        @Nullable ServiceId app,
        String remoteAddress)
        implements Event {

    @Override
    public String namespace() {
        return "browser";
    }
}
