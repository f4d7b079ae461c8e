package io.zitipekko.actors.fleet;

import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.address.ListeningInterface;
import java.util.Optional;

/**
 * The port of a node for the actor cluster.
 *
 * @param host name or address of this node for the other members
 * @param bind interface to listen on, if the file names one
 */
public record FleetPort(String host, int port, Optional<String> bind) {
    /** {@code host:port}, with brackets around an IPv6 address. */
    public String address() {
        return new HostPort(host, port).toString();
    }

    String listensAt() {
        return bind.orElseGet(() -> ListeningInterface.of(host));
    }
}
