package io.zitipekko.actors.tunneler.dial;

import io.zitipekko.actors.tunneler.config.DialOptions;
import io.zitipekko.actors.tunneler.config.Intercept;
import io.zitipekko.actors.tunneler.overlay.ServedIdentity;
import io.zitipekko.actors.tunneler.overlay.Service;
import java.util.Optional;

/**
 * A service that an identity may dial.
 *
 * @param intercept empty if it has no usable config for that, or if the engine does not intercept
 * @param problem why a config cannot be used
 */
public record DialedService(
        ServedIdentity identity,
        Service service,
        DialOptions options,
        Optional<Intercept> intercept,
        Optional<String> problem) {
    static DialedService of(ServedIdentity identity, Service service, boolean intercepts) {
        DialOptions options = DialOptions.NONE;
        try {
            options = DialOptions.read(service.configs());
            Optional<Intercept> intercept = intercepts ? Intercept.read(service.configs()) : Optional.empty();
            return new DialedService(identity, service, options, intercept, Optional.empty());
        } catch (IllegalArgumentException e) {
            return new DialedService(
                    identity, service, options, Optional.empty(), Optional.of(String.valueOf(e.getMessage())));
        }
    }

    public String name() {
        return service.name();
    }

    @Override
    public String toString() {
        return "service " + name() + " of " + identity.key();
    }
}
