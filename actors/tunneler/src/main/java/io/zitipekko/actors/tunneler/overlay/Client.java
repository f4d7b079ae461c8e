package io.zitipekko.actors.tunneler.overlay;

import io.zitipekko.transport.address.AddressText;
import java.net.InetSocketAddress;

/**
 * A program's TCP connection or UDP flow.
 *
 * @param source the program's address
 * @param destination the address that it has dialed; unresolved if it has given only a name, as SOCKS allows
 * @param hostname the name behind the destination; empty for none
 * @param guest whether a web app must not take it for the device
 */
public record Client(
        Protocol protocol, InetSocketAddress source, InetSocketAddress destination, String hostname, boolean guest) {
    public Client(Protocol protocol, InetSocketAddress source, InetSocketAddress destination, String hostname) {
        this(protocol, source, destination, hostname, false);
    }

    public Client asGuest() {
        return new Client(protocol, source, destination, hostname, true);
    }

    /** The same client, as if it had dialed this name. */
    public Client at(String name) {
        return new Client(
                protocol,
                source,
                destination.isUnresolved()
                        ? InetSocketAddress.createUnresolved(name, destination.getPort())
                        : destination,
                name,
                guest);
    }

    /** A client that has dialed an IP address. */
    public Client(Protocol protocol, InetSocketAddress source, InetSocketAddress destination) {
        this(protocol, source, destination, "");
    }

    /** What the client has dialed, such as {@code tcp:db.example:5432}. */
    public String target() {
        return protocol.text() + ":"
                + (hostname.isEmpty() ? AddressText.of(destination) : hostname + ":" + destination.getPort());
    }
}
