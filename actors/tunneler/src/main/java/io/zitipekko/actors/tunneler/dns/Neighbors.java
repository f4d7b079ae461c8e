package io.zitipekko.actors.tunneler.dns;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;

/**
 * The clients that the name server answers: private addresses, and those on a network of this machine. So a listener on
 * a public address is no open resolver. Thread-safe.
 */
final class Neighbors {
    private static final long FRESH_NANOS = Duration.ofSeconds(10).toNanos();

    // Guarded by this.
    private List<InterfaceAddress> links = List.of();
    private long readAt = System.nanoTime() - FRESH_NANOS;

    boolean include(InetAddress client) {
        return isPrivate(client) || links().stream().anyMatch(link -> isOn(link, client));
    }

    /** Also 100.64.0.0/10 (RFC 6598) and fc00::/7 (RFC 4193). */
    private static boolean isPrivate(InetAddress address) {
        byte[] ip = address.getAddress();
        return address.isLoopbackAddress()
                || address.isSiteLocalAddress()
                || address.isLinkLocalAddress()
                || (ip.length == 4 ? ip[0] == 100 && (ip[1] & 0xc0) == 64 : (ip[0] & 0xfe) == 0xfc);
    }

    private static boolean isOn(InterfaceAddress link, InetAddress client) {
        byte[] own = link.getAddress().getAddress();
        byte[] other = client.getAddress();
        int differing = new BigInteger(1, own).xor(new BigInteger(1, other)).bitLength();
        return own.length == other.length && differing <= 8 * own.length - link.getNetworkPrefixLength();
    }

    private synchronized List<InterfaceAddress> links() {
        if (System.nanoTime() - readAt >= FRESH_NANOS) {
            readAt = System.nanoTime();
            try {
                links = NetworkInterface.networkInterfaces()
                        .flatMap(network -> network.getInterfaceAddresses().stream())
                        .toList();
            } catch (SocketException none) {
                links = List.of();
            }
        }
        return links;
    }
}
