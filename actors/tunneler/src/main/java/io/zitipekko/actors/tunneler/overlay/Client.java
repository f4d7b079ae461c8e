package io.zitipekko.actors.tunneler.overlay;

import io.zitipekko.transport.address.AddressText;
import java.net.InetSocketAddress;

/**
 * A program's TCP connection or UDP flow.
 *
 * @param source the program's address
 * @param destination the address that it has dialed; unresolved if it has given only a name, as SOCKS allows
 * @param hostname the name behind the destination; empty for none
 */
public record Client(Protocol protocol, InetSocketAddress source, InetSocketAddress destination, String hostname) {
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
