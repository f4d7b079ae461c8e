package io.zitipekko.sdk.watch;

import io.zitipekko.sdk.auth.ServiceDetail;
import java.util.List;

/**
 * The services of an identity, and how they differ from the previous element of the stream. Services are compared by id:
 * a renamed service is changed, and one that was deleted and created again is removed and added.
 *
 * @param services all services that the identity may dial or bind
 * @param added new services; all of them in the first element
 * @param changed the new state of services with another name, permission, config, encryption or posture check
 * @param removed the last state of services that are gone, or that the identity may no longer use
 */
public record ServiceChanges(
        List<ServiceDetail> services,
        List<ServiceDetail> added,
        List<ServiceDetail> changed,
        List<ServiceDetail> removed) {
    public ServiceChanges {
        services = List.copyOf(services);
        added = List.copyOf(added);
        changed = List.copyOf(changed);
        removed = List.copyOf(removed);
    }
}
