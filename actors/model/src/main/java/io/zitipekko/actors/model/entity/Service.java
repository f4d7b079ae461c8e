package io.zitipekko.actors.model.entity;

import io.soabase.recordbuilder.core.RecordBuilder;
import io.zitipekko.actors.model.id.ConfigId;
import io.zitipekko.actors.model.id.ServiceId;
import java.util.List;
import java.util.Set;

/**
 * A name that clients dial and hosts serve (protocol/06 section 6.2). A fabric-only service is for the routers' own
 * listeners.
 *
 * @param name unique
 * @param terminatorStrategy {@code smartrouting}, {@code weighted}, {@code random}, {@code sticky}
 * @param configs at most one per config type
 * @param maxIdleTimeMillis 0: no limit
 * @param fabricOnly whether the edge does not know the service. No policy selects it, so no identity sees, dials or hosts
 *     it. Never changes. Services of earlier releases are known to the edge
 */
@RecordBuilder
public record Service(
        ServiceId id,
        Meta meta,
        String name,
        boolean encryptionRequired,
        String terminatorStrategy,
        Set<String> roleAttributes,
        List<ConfigId> configs,
        long maxIdleTimeMillis,
        boolean fabricOnly)
        implements Entity, ServiceBuilder.With {
    public Service {
        terminatorStrategy =
                terminatorStrategy == null || terminatorStrategy.isBlank() ? "smartrouting" : terminatorStrategy;
        roleAttributes = Immutable.attributes(roleAttributes);
        configs = Immutable.list(configs);
    }
}
