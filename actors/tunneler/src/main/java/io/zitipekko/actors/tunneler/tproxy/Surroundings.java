package io.zitipekko.actors.tunneler.tproxy;

import io.zitipekko.transport.address.AddressRange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What the rules must allow for on this machine.
 *
 * @param ownNetworks those on a link of this machine that lie in a wanted network, and that stay within direct reach
 * @param takenNetworks those that a service's subnet takes. An exit node still does not
 * @param filteredBridges the LAN interfaces that br_netfilter handles. TPROXY loses their packets' sockets
 */
public record Surroundings(List<OwnNetwork> ownNetworks, List<OwnNetwork> takenNetworks, List<String> filteredBridges) {
    public static final Surroundings NONE = new Surroundings(List.of(), List.of(), List.of());

    /** A network on the link of an interface. */
    public record OwnNetwork(AddressRange network, String link) {}

    /**
     * @param onLink all networks on the links of this machine
     * @param uplinks the links that lead to the world, with their gateways
     */
    static Surroundings of(Wanted wanted, List<OwnNetwork> onLink, Map<String, List<AddressRange>> uplinks) {
        List<AddressRange> wide = AddressRange.outermost(wanted.networks());
        List<AddressRange> subnets = AddressRange.outermost(wanted.withoutNames().entries().stream()
                .map(Wanted.Entry::network)
                .filter(network -> !network.isSingle() && !network.isLikeDefaultRoute())
                .toList());
        Set<OwnNetwork> direct = new LinkedHashSet<>();
        Set<OwnNetwork> taken = new LinkedHashSet<>();
        for (OwnNetwork own : onLink) {
            if (wanted.ownLan() == Wanted.OwnLan.AUTO && uplinks.containsKey(own.link()) && isIn(own, subnets)) {
                taken.add(own);
                uplinks.getOrDefault(own.link(), List.of()).stream()
                        .filter(own.network()::contains)
                        .forEach(gateway -> direct.add(new OwnNetwork(gateway, own.link())));
            } else if (isIn(own, wide)) {
                direct.add(own);
            }
        }
        return new Surroundings(
                List.copyOf(direct),
                List.copyOf(taken),
                wanted.lanInterfaces().stream()
                        .filter(Surroundings::isFilteredBridge)
                        .toList());
    }

    private static boolean isIn(OwnNetwork own, List<AddressRange> networks) {
        return networks.stream().anyMatch(network -> network.contains(own.network()));
    }

    /** The own networks that go before a wanted network with this prefix length, as in a routing table. They win a tie. */
    List<AddressRange> narrowerThan(int prefixLength) {
        return Stream.concat(
                        ownNetworks.stream(),
                        prefixLength < AddressRange.WIDEST_SUBNET ? takenNetworks.stream() : Stream.empty())
                .map(OwnNetwork::network)
                .filter(network -> network.prefixLength() >= prefixLength)
                .toList();
    }

    private static boolean isFilteredBridge(String name) {
        if (!isOn(Path.of("/proc/sys/net/bridge/bridge-nf-call-iptables"))) {
            return isOn(Path.of("/sys/class/net", name, "bridge/nf_call_iptables"));
        }
        // Unlike /sys, ip sees the network namespace of this process.
        try {
            return Program.ip()
                    .run("", "-oneline", "link", "show", "type", "bridge")
                    .contains(" " + name + ": ");
        } catch (IOException noBridges) {
            return false;
        }
    }

    private static boolean isOn(Path setting) {
        try {
            return Files.readString(setting).strip().equals("1");
        } catch (IOException noModule) {
            return false;
        }
    }
}
