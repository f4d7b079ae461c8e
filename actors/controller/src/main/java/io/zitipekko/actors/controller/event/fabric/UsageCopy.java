package io.zitipekko.actors.controller.event.fabric;

import io.zitipekko.actors.controller.event.Event;
import java.time.Instant;

/** Usage that another controller writes to the outputs. Here, only the history reads it, for this controller's circuits. */
public record UsageCopy(UsageEvent usage) implements Event {
    @Override
    public Instant at() {
        return usage.at();
    }

    @Override
    public String namespace() {
        return "usageCopy";
    }

    @Override
    public String eventType() {
        return usage.eventType();
    }
}
