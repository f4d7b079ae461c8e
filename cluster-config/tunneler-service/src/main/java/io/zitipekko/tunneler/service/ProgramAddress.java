package io.zitipekko.tunneler.service;

import io.zitipekko.actors.tunneler.config.Intercept;
import io.zitipekko.actors.tunneler.overlay.Client;
import io.zitipekko.actors.tunneler.overlay.Protocol;
import io.zitipekko.bodies.destination.DialedAddress;
import io.zitipekko.transport.address.IpLiteral;
import io.zitipekko.transport.address.TransportAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/** Makes the client that the engine would see if a program of this machine dialed an address. */
final class ProgramAddress {
    private ProgramAddress() {}

    /** The client comes from an address that the config allows, because nobody knows which one a program would have. */
    static Client client(String address, Intercept intercept) {
        return client(
                address,
                intercept.sources().isEmpty()
                        ? InetAddress.getLoopbackAddress()
                        : intercept.sources().getFirst().address());
    }

    static Client client(String address, InetAddress from) {
        TransportAddress to = DialedAddress.typed(address);
        InetSocketAddress source = new InetSocketAddress(from, 0);
        return IpLiteral.parse(to.host()).isPresent()
                ? new Client(Protocol.of(to.type()), source, new InetSocketAddress(to.host(), to.port()))
                : new Client(
                        Protocol.of(to.type()),
                        source,
                        InetSocketAddress.createUnresolved(to.host(), to.port()),
                        to.host());
    }
}
