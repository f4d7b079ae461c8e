package io.zitipekko.bodies.destination;

import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.address.TransportAddress;

/**
 * The server of one connection.
 *
 * @param protocol tcp or udp
 * @param host an IP address in its shortest form, or a name in lower case
 */
public record Destination(String protocol, String host, int port) {
    /** Of a connection on which the host answers DNS queries. No server has this port. */
    public static final Destination RESOLVER = new Destination("udp", "resolver", 0);

    public static Destination of(TransportAddress server) {
        return new Destination(server.type(), Addresses.of(server.host()).toString(), server.port());
    }

    /** As {@code expose --to} takes it. */
    @Override
    public String toString() {
        return (protocol.equals("tcp") ? "" : protocol + ":") + HostPort.bracketed(host) + ":" + port;
    }
}
