package io.zitipekko.actors.router.tunnel.config;

import io.zitipekko.actors.model.entity.Precedence;
import io.zitipekko.actors.router.forwarder.RouteException;
import io.zitipekko.transport.address.AddressPattern;
import io.zitipekko.transport.control.RouteErrorCode;
import io.zitipekko.transport.dial.HttpProxy;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * One terminator that a service's config wants.
 *
 * @param proxy HTTP proxy through which the router reaches the server
 * @param instance template of the instance id; empty for none
 * @param named whether the instance id is the name of the router's identity
 * @param allowedSources the addresses from which a client may let the server see its connection
 */
public record HostTerminator(
        HostTarget target,
        Optional<HttpProxy> proxy,
        Duration connectTimeout,
        OptionalInt cost,
        Optional<Precedence> precedence,
        String instance,
        boolean named,
        List<HealthCheck> checks,
        List<AddressPattern> allowedSources) {
    public HostTerminator {
        checks = List.copyOf(checks);
        allowedSources = List.copyOf(allowedSources);
    }

    /**
     * The address from which the server must see this client's connection; empty for any.
     *
     * @throws RouteException when the client may not choose it
     */
    public Optional<InetSocketAddress> source(AppData client) {
        Optional<InetSocketAddress> wanted = client.source();
        wanted.map(source -> source.getAddress().getHostAddress()).ifPresent(address -> {
            if (allowedSources.stream()
                    .noneMatch(allowed -> allowed.precision(address).isPresent())) {
                throw new RouteException(
                        RouteErrorCode.GENERIC,
                        "source address '" + address
                                + "' is not in allowedSourceAddresses of the service's host config");
            }
        });
        return wanted;
    }
}
