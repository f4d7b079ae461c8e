package io.zitipekko.actors.controller.event.access;

import io.zitipekko.actors.controller.event.Event;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A person got or lost a device, or its login ends soon. {@code eventType}: {@code created}, {@code deleted}, {@code expiring}.
 *
 * @param remoteAddress where the request came from; empty if the controller itself made the change
 * @param host the device as its owner knows it
 * @param loginEnd null for a local person's device
 */
public record DeviceEvent(
        Instant at,
        String eventType,
        Identity device,
        Person person,
        String remoteAddress,
        String host,
        @Nullable Instant loginEnd)
        implements Event {

    @Override
    public String namespace() {
        return "device";
    }
}
