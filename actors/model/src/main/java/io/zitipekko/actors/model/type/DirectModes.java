package io.zitipekko.actors.model.type;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.entity.DirectMode;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.id.DirectModeId;
import io.zitipekko.transport.channel.message.CapabilityLevel;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Whether a network has direct paths on. They are off without an entity, because their ends learn each other's addresses. */
public final class DirectModes {
    public static final EntityType<DirectMode> TYPE = EntityType.named(
                    "direct-modes", DirectMode.class, DirectModeId::new)
            .since(CapabilityLevel.DIRECT)
            .build();

    private static final DirectModeId ID = new DirectModeId("direct");

    private DirectModes() {}

    public static boolean isOn(Entities entities) {
        return entities.count(TYPE) > 0;
    }

    /** No change if the network is as wanted. */
    public static List<Change> turn(boolean on, Entities entities, Instant now) {
        if (on == isOn(entities)) {
            return List.of();
        }
        return List.of(
                on
                        ? new Change.Put<>(TYPE, new DirectMode(ID, Entity.Meta.created(now, Map.of())), null)
                        : new Change.Delete(TYPE, ID));
    }
}
