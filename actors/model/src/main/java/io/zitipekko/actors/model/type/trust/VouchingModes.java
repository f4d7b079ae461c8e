package io.zitipekko.actors.model.type.trust;

import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.entity.VouchingMode;
import io.zitipekko.actors.model.id.VouchingModeId;

/** The entity type of the switch for trusted routers, which 0.7.0 has stored. Nothing writes it. */
public final class VouchingModes {
    public static final EntityType<VouchingMode> TYPE = EntityType.named(
                    "vouching-modes", VouchingMode.class, VouchingModeId::new)
            .build();

    private VouchingModes() {}
}
