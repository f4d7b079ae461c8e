package io.zitipekko.actors.router.edge.session;

import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.router.datamodel.RouterDataModel;

/**
 * Decides whether a session may dial or bind a service now, and gives the reason if not. Returns at once on any thread.
 */
@FunctionalInterface
public interface ServiceAccess {
    RouterDataModel.Access of(EdgeSession session, ServiceId service, PolicyType type);
}
