package io.zitipekko.actors.model.type;

import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.EntityType.Key;
import io.zitipekko.actors.model.FeatureRules;
import io.zitipekko.actors.model.entity.Fleet;
import io.zitipekko.actors.model.id.FleetId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The entity type of fleets. */
public final class Fleets {
    public static final int MAX_ROUTERS = 10_000;
    /** Hosts in the progress of an operation. Its command writes the progress to the log every five seconds. */
    public static final int MAX_AWAITED_HOSTS = 500;

    public static final Key<Fleet> BY_NAME = new Key<>("name", fleet -> FieldRules.optional(fleet.name()));
    public static final Key<Fleet> BY_TOKEN = new Key<>("token", fleet -> FieldRules.optional(fleet.token()));

    public static final EntityType<Fleet> TYPE = EntityType.named("fleets", Fleet.class, FleetId::new)
            .unique(BY_NAME)
            .unique(BY_TOKEN)
            .sized("roleAttributes", fleet -> fleet.roleAttributes().size())
            .rulesWith(features -> (fleet, before, entities) -> check(fleet, before, entities, features))
            .build();

    private Fleets() {}

    private static void check(Fleet fleet, @Nullable Fleet before, Entities entities, FeatureRules features) {
        FieldRules.name(fleet.name());
        FieldRules.attributes("roleAttributes", fleet.roleAttributes());
        features.checkAllowedNames(fleet.allowedNames(), before == null ? List.of() : before.allowedNames(), entities);
        if (fleet.limit() < 1 || fleet.limit() > MAX_ROUTERS) {
            throw FieldRules.invalid("limit", fleet.limit(), "expected 1 to " + MAX_ROUTERS + " routers");
        }
    }
}
