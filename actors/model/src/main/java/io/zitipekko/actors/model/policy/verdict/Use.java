package io.zitipekko.actors.model.policy.verdict;

import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import java.util.Optional;

/**
 * What a login does with a service.
 *
 * @param router at its own end; empty where a router makes that check
 */
public record Use(ServiceId service, PolicyType type, Optional<RouterId> router) {
    public static Use of(ServiceId service, PolicyType type) {
        return new Use(service, type, Optional.empty());
    }

    public static Use over(RouterId router, ServiceId service, PolicyType type) {
        return new Use(service, type, Optional.of(router));
    }
}
