package io.zitipekko.actors.tunneler.tproxy;

import io.zitipekko.actors.tunneler.tproxy.Wanted.Entry;
import io.zitipekko.transport.address.AddressRange;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Says which new sockets get {@link IpFamily#client} as their source, which outlives every network. The kernel chooses the
 * source before nftables sees a packet, so routing rules repeat the choice of the {@link Ruleset}. With that source nothing
 * leaves the machine, so they select no more than is intercepted, and in doubt less.
 */
final class ClientRoutes {
    /** Linux tries the rules one by one, for each new socket of the machine. */
    static final int MAX_SELECTORS = 1_000;

    /** The highest port that a routing rule can name. */
    private static final int LAST_PORT = 65_534;

    private static final List<AddressRange> NOT_ROUTED = Stream.of("224.0.0.0/3", "ff00::/8", "fe80::/10")
            .map(AddressRange::parse)
            .toList();

    /**
     * @param match in the words of {@code ip rule}
     * @param withHoles whether the {@link #holes} are left out
     */
    record Selector(String match, boolean withHoles) {}

    private final IpFamily family;
    private final Wanted wanted;
    private final Surroundings surroundings;
    private final List<InetSocketAddress> nodes;
    private final List<AddressRange> holes;

    ClientRoutes(IpFamily family, Wanted wanted, Surroundings surroundings) {
        this.family = family;
        this.wanted = wanted;
        this.surroundings = surroundings;
        // A kubelet drops the untracked replies of our name server if they go to a loopback address.
        this.nodes = Stream.concat(wanted.exempt().stream(), wanted.nameServers().stream())
                .sorted(Comparator.comparingInt(InetSocketAddress::getPort))
                .toList();
        this.holes = Stream.of(
                        NOT_ROUTED.stream(),
                        wanted.fromMachine().stream(),
                        surroundings
                                .narrowerThan(
                                        wanted.entries().stream()
                                                        .anyMatch(entry -> IpFamily.of(entry.network()) == family
                                                                && entry.network()
                                                                        .isLikeDefaultRoute())
                                                ? 0
                                                : AddressRange.WIDEST_SUBNET)
                                .stream(),
                        nodes.stream().map(node -> AddressRange.of(node.getAddress())))
                .flatMap(networks -> networks)
                .filter(network -> IpFamily.of(network) == family && network.prefixLength() > 0)
                .distinct()
                .toList();
    }

    /** The parts of intercepted networks to which some sockets need the machine's address. */
    List<AddressRange> holes() {
        return holes;
    }

    List<Selector> selectors() {
        Set<Selector> selectors = new LinkedHashSet<>();
        for (AddressRange pool : family.outermost(wanted.pool())) {
            if (!isFromMachine(pool)) {
                selectors.add(new Selector("to " + pool + " dport 1-" + LAST_PORT, true));
            }
        }
        for (Entry entry : wanted.withoutNames().entries()) {
            AddressRange network = entry.network();
            if (selectors.size() < MAX_SELECTORS
                    && IpFamily.of(network) == family
                    && entry.sources().isEmpty()
                    && !isFromMachine(network)) {
                boolean withHoles = holes.stream().anyMatch(network::contains);
                selectors.addAll(select(entry, network, entry.lowPort(), entry.highPort(), withHoles));
                nodes.stream()
                        .map(InetSocketAddress::getAddress)
                        .filter(node -> network.contains(node) && !isDirect(network, node))
                        .distinct()
                        .forEach(node -> selectors.addAll(otherPorts(entry, node)));
            }
        }
        return selectors.stream().limit(MAX_SELECTORS).toList();
    }

    private boolean isFromMachine(AddressRange network) {
        return Stream.concat(NOT_ROUTED.stream(), wanted.fromMachine().stream())
                .anyMatch(wide -> wide.contains(network));
    }

    private boolean isDirect(AddressRange network, InetAddress node) {
        return isFromMachine(AddressRange.of(node))
                || (!network.isSingle()
                        && surroundings.narrowerThan(network.prefixLength()).stream()
                                .anyMatch(own -> own.contains(node)));
    }

    /** The machine of a controller, router or name server may have services too. */
    private List<Selector> otherPorts(Entry entry, InetAddress node) {
        List<Selector> selectors = new ArrayList<>();
        int low = entry.lowPort();
        for (InetSocketAddress exempt : nodes) {
            if (exempt.getAddress().equals(node) && exempt.getPort() >= low && exempt.getPort() <= entry.highPort()) {
                selectors.addAll(select(entry, AddressRange.of(node), low, exempt.getPort() - 1, false));
                low = exempt.getPort() + 1;
            }
        }
        selectors.addAll(select(entry, AddressRange.of(node), low, entry.highPort(), false));
        return selectors;
    }

    private List<Selector> select(Entry entry, AddressRange network, int low, int high, boolean withHoles) {
        int first = Math.max(1, low);
        int last = Math.min(LAST_PORT, high);
        if (first > last) {
            return List.of();
        }
        // Only its port tells a client's datagram from the reply of one of this machine's servers.
        String ports = (entry.protocol() == Wanted.Protocol.UDP ? " sport 32768-" + LAST_PORT : "") + " dport " + first
                + "-" + last;
        // By number, because a container may have no /etc/protocols.
        String protocol = " ipproto " + (entry.protocol() == Wanted.Protocol.UDP ? 17 : 6);
        // The deletion of a rule without a destination would hit any rule with the same ports.
        return (network.prefixLength() == 0 ? family.halves() : List.of(network.toString()))
                .stream()
                        .map(part -> new Selector("to " + part + protocol + ports, withHoles))
                        .toList();
    }
}
