package io.zitipekko.actors.model.type;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.StrictMode;
import io.zitipekko.actors.model.id.StrictModeId;
import io.zitipekko.transport.channel.message.CapabilityLevel;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * Whether a network has the safer defaults that would break older command lines and programs. This is in the model, so that
 * it holds at every controller, after a start without {@code --strict}, and after a restore.
 */
public final class StrictModes {
    public static final EntityType<StrictMode> TYPE = EntityType.named(
                    "strict-modes", StrictMode.class, StrictModeId::new)
            .since(CapabilityLevel.GUARDED)
            .build();

    private static final StrictModeId ID = new StrictModeId("strict");

    private StrictModes() {}

    public static boolean isOn(Entities entities) {
        return entities.count(TYPE) > 0;
    }

    /** Empty unless the network is strict. */
    public static Optional<Instant> since(Entities entities) {
        return entities.get(TYPE, ID).map(mode -> mode.meta().createdAt());
    }

    /** Makes a network strict that is not. */
    public static Change on(Instant now) {
        return new Change.Put<>(TYPE, new StrictMode(ID, Entity.Meta.created(now, Map.of())), null);
    }

    public static Change off() {
        return new Change.Delete(TYPE, ID);
    }
}
