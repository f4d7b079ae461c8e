package io.zitipekko.actors.tunneler.tproxy;

import io.zitipekko.transport.address.AddressRange;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * All that the kernel should intercept. Entries may overlap.
 *
 * @param pool networks that lead nowhere else: what no entry takes there is refused
 * @param exempt controllers, routers and upstream name servers, which are never intercepted
 * @param nameServers addresses whose queries we answer. They go before {@code exempt}
 * @param lanInterfaces the interfaces whose neighbors may use this machine as their gateway to services
 * @param hostSources addresses that this process may use as the source of its connections to servers
 * @param fromMachine networks whose clients keep an address of the machine as their source. See {@link ClientRoutes}
 */
public record Wanted(
        List<Entry> entries,
        List<AddressRange> pool,
        Set<InetSocketAddress> exempt,
        Set<InetSocketAddress> nameServers,
        List<String> lanInterfaces,
        List<AddressRange> hostSources,
        List<AddressRange> fromMachine,
        OwnLan ownLan) {

    public static final Wanted NOTHING =
            new Wanted(List.of(), List.of(), Set.of(), Set.of(), List.of(), List.of(), List.of(), OwnLan.AUTO);

    public Wanted {
        entries = List.copyOf(entries);
        pool = List.copyOf(pool);
        exempt = Set.copyOf(exempt);
        nameServers = Set.copyOf(nameServers);
        lanInterfaces = List.copyOf(lanInterfaces);
        hostSources = List.copyOf(hostSources);
        fromMachine = List.copyOf(fromMachine);
        lanInterfaces.forEach(Wanted::lanInterface);
        for (InetSocketAddress address : exempt) {
            if (address.isUnresolved()) {
                throw new IllegalArgumentException("exempt address: " + address + " (expected: an IP address)");
            }
        }
    }

    /** The pool, and the entries' networks that have more than one address. */
    List<AddressRange> networks() {
        return Stream.concat(pool.stream(), entries.stream().map(Entry::network))
                .filter(network -> !network.isSingle())
                .toList();
    }

    /** Without the entries in the pool, on which no route depends. */
    Wanted withoutNames() {
        List<Entry> others = entries.stream()
                .filter(entry -> pool.stream().noneMatch(range -> range.contains(entry.network())))
                .toList();
        return new Wanted(others, pool, exempt, nameServers, lanInterfaces, hostSources, fromMachine, ownLan);
    }

    /** Returns the name if it can be part of a rule. */
    public static String lanInterface(String name) {
        if (!name.matches("[A-Za-z0-9_.@+-]{1,15}") || name.equals("lo")) {
            throw new IllegalArgumentException("'" + name + "' (expected: a LAN interface, such as eth1)");
        }
        return name;
    }

    /** The way to a network on a link of this machine, if a service has it too. */
    public enum OwnLan {
        /**
         * A service's subnet takes the LAN that leads to the world, except for its gateways, because that may be a hotel's. An exit
         * node does not. Nor does a subnet take the machine's other links, such as Docker's bridge.
         */
        AUTO,
        DIRECT,
        INTERCEPT
    }

    /** What an entry intercepts. */
    public enum Protocol {
        TCP,
        UDP
    }

    /**
     * A range of ports in a network.
     *
     * @param sources only these senders are intercepted; empty for all
     */
    public record Entry(
            AddressRange network, Protocol protocol, int lowPort, int highPort, List<AddressRange> sources) {
        public Entry {
            sources = List.copyOf(sources);
            if (lowPort < 0 || lowPort > highPort || highPort > 65_535) {
                throw new IllegalArgumentException(
                        "port range: " + lowPort + "-" + highPort + " (expected: ascending, from 0 to 65535)");
            }
        }
    }
}
