package io.zitipekko.config;

import io.zitipekko.actors.router.RouterSettings;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.dial.HttpProxy;
import io.zitipekko.transport.identity.IdentityConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A router's node file, checked as far as possible before the enrollment (protocol/07 sections 10 to 14).
 *
 * @param file the file itself
 * @param identity present or future location of the router's certificates
 * @param csr subject and names for the certificate request
 * @param endpoints addresses of the first controllers
 * @param endpointsFile file for the addresses that controllers announce
 * @param warnings one line for each key without effect
 * @param proxy the way to controllers and other routers; empty for direct connections
 */
public record RouterConfig(
        Path file,
        IdentityConfig identity,
        RouterSettings.Csr csr,
        List<TransportAddress> endpoints,
        Path endpointsFile,
        List<String> warnings,
        Optional<HttpProxy> proxy) {
    public RouterConfig(
            Path file,
            IdentityConfig identity,
            RouterSettings.Csr csr,
            List<TransportAddress> endpoints,
            Path endpointsFile,
            List<String> warnings) {
        this(file, identity, csr, endpoints, endpointsFile, warnings, Optional.empty());
    }
}
