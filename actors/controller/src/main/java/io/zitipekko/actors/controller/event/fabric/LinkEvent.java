package io.zitipekko.actors.controller.event.fabric;

import io.zitipekko.actors.controller.event.Event;
import io.zitipekko.actors.controller.status.LinkStatus;
import java.time.Instant;

/**
 * A link changed. {@code eventType}: {@code routerLinkNew}, {@code routerLinkDisconnectedDest}, {@code fault}, {@code duplicate},
 * {@code routerLinkRemoved}, {@code connectionsChanged}.
 */
public record LinkEvent(Instant at, String eventType, LinkStatus link, String reason) implements Event {
    @Override
    public String namespace() {
        return "link";
    }
}
