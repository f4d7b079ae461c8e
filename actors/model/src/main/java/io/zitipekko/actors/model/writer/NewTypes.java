package io.zitipekko.actors.model.writer;

import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.type.Controllers;
import io.zitipekko.transport.channel.message.CapabilityLevel;
import java.util.Comparator;

/** Keeps entities of a new type away from controllers that do not know it, because these would stop taking part. */
final class NewTypes {
    private NewTypes() {}

    /** @throws ModelException if a controller has a level without this type */
    static void check(EntityType<?> type, Entities entities) {
        if (type.since() == CapabilityLevel.BASE) {
            return;
        }
        entities.all(Controllers.TYPE).stream()
                .filter(controller -> !controller.has(type.since()))
                .min(Comparator.comparing(controller -> controller.id().value()))
                .ifPresent(old -> {
                    throw new ModelException(
                            ModelException.Kind.INVALID,
                            "controller '" + old.id() + "' runs version " + old.version()
                                    + ", which does not support " + type
                                    + ": upgrade it first (expected: capability level "
                                    + type.since().number()
                                    + " or higher)");
                });
    }
}
