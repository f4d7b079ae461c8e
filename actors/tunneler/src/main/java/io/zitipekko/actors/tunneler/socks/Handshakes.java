package io.zitipekko.actors.tunneler.socks;

import io.zitipekko.actors.tunneler.dns.HostNames;
import io.zitipekko.actors.tunneler.proxy.Handshake;
import io.zitipekko.transport.address.AddressPattern;
import io.zitipekko.transport.address.IpLiteral;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.Supplier;

/** What the protocols of the local proxy share. */
final class Handshakes {
    private Handshakes() {}

    /** Chooses by the client's first byte: SOCKS begins with its version, HTTP with a letter. */
    static Handshake<InetSocketAddress> of(byte first, Admission admission, Supplier<String> pacFile) {
        return first == 4 || first == 5 ? new SocksHandshake(admission) : new HttpHandshake(admission, pacFile);
    }

    /** Empty unless the host is an IP address or a valid name. Never asks a name server. */
    static Optional<InetSocketAddress> target(String host, int port) {
        byte[] literal = AddressPattern.literal(host);
        return literal == null
                ? HostNames.normalized(host).map(name -> InetSocketAddress.createUnresolved(name, port))
                : Optional.of(target(literal, port));
    }

    /** @param address 4 or 16 bytes */
    static InetSocketAddress target(byte[] address, int port) {
        return new InetSocketAddress(IpLiteral.of(address), port);
    }
}
