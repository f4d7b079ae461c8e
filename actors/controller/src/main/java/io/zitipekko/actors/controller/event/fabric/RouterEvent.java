package io.zitipekko.actors.controller.event.fabric;

import io.zitipekko.actors.controller.event.Event;
import io.zitipekko.actors.model.id.RouterId;
import java.time.Instant;

/** A router connected or disconnected. {@code eventType}: {@code router-online}, {@code router-offline}. */
public record RouterEvent(Instant at, String eventType, RouterId routerId, String routerName, String reason)
        implements Event {
    @Override
    public String namespace() {
        return "router";
    }
}
