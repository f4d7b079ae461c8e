package io.zitipekko.actors.tunneler.tproxy;

import io.zitipekko.transport.address.AddressRange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * What the rules must allow for on this machine.
 *
 * @param ownNetworks those on a link of this machine that lie in a wanted network, and that stay within direct reach
 * @param filteredBridges the LAN interfaces that br_netfilter handles. TPROXY loses their packets' sockets
 */
public record Surroundings(List<OwnNetwork> ownNetworks, List<String> filteredBridges) {
    public static final Surroundings NONE = new Surroundings(List.of(), List.of());

    /** A network on the link of an interface. */
    public record OwnNetwork(AddressRange network, String link) {}

    /** @param onLink all networks on the links of this machine */
    static Surroundings of(Wanted wanted, List<OwnNetwork> onLink) {
        List<AddressRange> wide = AddressRange.outermost(wanted.networks());
        return new Surroundings(
                onLink.stream()
                        .filter(own -> wide.stream().anyMatch(network -> network.contains(own.network())))
                        .distinct()
                        .toList(),
                wanted.lanInterfaces().stream()
                        .filter(Surroundings::isFilteredBridge)
                        .toList());
    }

    /** The own networks that go before a wanted network with this prefix length, as in a routing table. They win a tie. */
    List<AddressRange> narrowerThan(int prefixLength) {
        return ownNetworks.stream()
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
