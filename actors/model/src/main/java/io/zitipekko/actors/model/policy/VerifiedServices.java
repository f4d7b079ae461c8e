package io.zitipekko.actors.model.policy;

import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.ConfigId;
import io.zitipekko.actors.model.type.ConfigTypes;
import io.zitipekko.actors.model.type.Configs;
import io.zitipekko.transport.verified.Verification;

/** Tells which services require verified connections. */
public final class VerifiedServices {
    private VerifiedServices() {}

    /** Whether the service has a config of the type {@value Verification#CONFIG_TYPE}. */
    public static boolean requires(Entities entities, Service service) {
        for (ConfigId id : service.configs()) {
            if (entities.get(Configs.TYPE, id)
                    .flatMap(config -> entities.get(ConfigTypes.TYPE, config.configTypeId()))
                    .filter(type -> type.name().equals(Verification.CONFIG_TYPE))
                    .isPresent()) {
                return true;
            }
        }
        return false;
    }
}
