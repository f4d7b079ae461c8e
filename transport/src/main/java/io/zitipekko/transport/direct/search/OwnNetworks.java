package io.zitipekko.transport.direct.search;

import io.zitipekko.transport.address.AddressRange;
import io.zitipekko.transport.address.IpLiteral;
import io.zitipekko.transport.linux.OwnSockets;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.nio.channels.DatagramChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The addresses that this machine offers, and those of a peer that it may try.
 *
 * @param attached the best first
 */
record OwnNetworks(List<Attached> attached) {
    private static final List<AddressRange> PRIVATE =
            ranges("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "fc00::/7");

    /** The tunneler's default pool is among them. */
    private static final List<AddressRange> SPECIAL = ranges(
            "0.0.0.0/8",
            "100.64.0.0/10",
            "127.0.0.0/8",
            "169.254.0.0/16",
            "192.0.0.0/24",
            "198.18.0.0/15",
            "224.0.0.0/3");

    private static final AddressRange GLOBAL_IPV6 = AddressRange.parse("2000::/3");

    record Attached(InetAddress address, AddressRange network) {}

    private static List<AddressRange> ranges(String... texts) {
        return Stream.of(texts).map(AddressRange::parse).toList();
    }

    /** @param towardRouter the address from which this process reaches its router */
    static OwnNetworks read(InetAddress towardRouter) throws IOException {
        List<NetworkInterface> devices = Collections.list(NetworkInterface.getNetworkInterfaces());
        // A machine with containers has more bridges than an offer has room.
        devices.sort(Comparator.comparing(
                        (NetworkInterface device) -> device.inetAddresses().noneMatch(towardRouter::equals))
                .thenComparing(NetworkInterface::getIndex));
        List<Attached> all = new ArrayList<>();
        if (towardRouter.isLoopbackAddress()) {
            all.add(new Attached(towardRouter, AddressRange.of(towardRouter)));
        }
        for (NetworkInterface device : devices) {
            // A TUN device belongs to a VPN or to an overlay, which may be this one.
            if (device.isUp() && !device.isLoopback() && (!device.isPointToPoint() || isUplink(device, towardRouter))) {
                List<InterfaceAddress> addresses = new ArrayList<>(device.getInterfaceAddresses());
                // The JDK lists the main address last.
                Collections.reverse(addresses);
                for (InterfaceAddress one : addresses) {
                    InetAddress address = IpLiteral.of(one.getAddress().getAddress());
                    int bits = 8 * address.getAddress().length;
                    int prefix = one.getNetworkPrefixLength();
                    if (!address.isLinkLocalAddress() && !address.isLoopbackAddress()) {
                        all.add(new Attached(
                                address, new AddressRange(address, prefix > 0 && prefix <= bits ? prefix : bits)));
                    }
                }
            }
        }
        return new OwnNetworks(all);
    }

    /** PPPoE and mobile modems are point-to-point devices too. */
    private static boolean isUplink(NetworkInterface device, InetAddress towardRouter) {
        return isPublic(towardRouter) && device.inetAddresses().anyMatch(towardRouter::equals);
    }

    static boolean isPublic(InetAddress address) {
        return address instanceof Inet4Address
                ? !isIn(PRIVATE, address) && !isIn(SPECIAL, address)
                : GLOBAL_IPV6.contains(address);
    }

    private static boolean isIn(List<AddressRange> ranges, InetAddress address) {
        return ranges.stream().anyMatch(range -> range.contains(address));
    }

    /** One address of each network. */
    List<InetAddress> offered() {
        return attached.stream()
                .map(Attached::network)
                .distinct()
                .limit(SearchNote.MAX_ADDRESSES)
                .flatMap(network -> attached.stream()
                        .filter(own -> own.network.equals(network))
                        .limit(1))
                .map(Attached::address)
                .toList();
    }

    boolean has(InetAddress address) {
        return attached.stream().anyMatch(own -> own.address.equals(address));
    }

    /**
     * The own address from which to try one of the peer's; empty if that must not be tried. Hosting providers block
     * machines that probe private networks.
     *
     * @param oneSite whether both ends have the same public address
     */
    Optional<InetAddress> pairedWith(InetAddress peer, boolean oneSite) {
        Optional<InetAddress> neighbor = attached.stream()
                .filter(own -> own.network.contains(peer))
                .map(Attached::address)
                .findFirst();
        if (neighbor.isPresent() || !(isPublic(peer) || (oneSite && isIn(PRIVATE, peer)))) {
            return neighbor;
        }
        return offered().stream()
                .filter(own -> !own.isLoopbackAddress() && own instanceof Inet4Address == peer instanceof Inet4Address)
                .min(Comparator.comparing(own -> isPublic(own) != isPublic(peer)));
    }

    /**
     * Whether packets for the peer would leave by an attached network. The route to what another process intercepts has a
     * loopback address as its source, and that into a VPN has the address of a TUN device. It sends nothing.
     */
    boolean leadTo(InetSocketAddress peer) {
        try (DatagramChannel route = DatagramChannel.open()) {
            OwnSockets.prepare(route, null);
            InetAddress source = ((InetSocketAddress) route.connect(peer).getLocalAddress()).getAddress();
            return source.isLoopbackAddress() ? peer.getAddress().isLoopbackAddress() : has(source);
        } catch (IOException | UnsupportedAddressTypeException noRoute) {
            return false;
        }
    }
}
