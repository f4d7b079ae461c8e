package io.zitipekko.actors.router.tunnel.host;

import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.router.tunnel.config.HostTerminator;
import io.zitipekko.actors.router.tunnel.health.Rank;

/**
 * A terminator of this router's tunneler.
 *
 * @param id chosen by this router; also its address
 * @param index its place in the service's config
 * @param encrypted whether the service requires end-to-end encryption
 * @param instance instance id; may be empty
 * @param configured its rank without health checks
 */
public record TunnelTerminator(
        String id,
        ServiceId service,
        String serviceName,
        int index,
        HostTerminator config,
        boolean encrypted,
        String instance,
        Rank configured) {
    TunnelTerminator withId(String newId) {
        return new TunnelTerminator(newId, service, serviceName, index, config, encrypted, instance, configured);
    }

    @Override
    public String toString() {
        return "service " + serviceName + " at " + config.target();
    }
}
