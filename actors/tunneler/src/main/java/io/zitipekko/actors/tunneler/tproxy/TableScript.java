package io.zitipekko.actors.tunneler.tproxy;

import static java.util.stream.Collectors.joining;

import io.zitipekko.transport.address.AddressRange;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Collects the nftables commands that replace all rules of one table. Its named sets keep their elements. */
final class TableScript {
    static final String SYN = "tcp flags & (syn | ack) == syn";
    static final String TCP_OR_UDP = "meta l4proto { tcp, udp }";

    private final String table;
    private final List<String> definitions = new ArrayList<>();
    private final List<String> rules = new ArrayList<>();

    TableScript(String table) {
        this.table = table;
    }

    void chains(String... definitions) {
        for (String definition : definitions) {
            this.definitions.add("add chain " + table + " " + definition);
        }
    }

    /** A set that rules fill. Memory is taken only for the elements that it has. */
    void dynamicSet(String name, String type) {
        definitions.add(
                "add set " + table + " " + name + " { type " + type + "; flags dynamic, timeout; size 1048576; }");
    }

    void rule(String chain, String rule) {
        rules.add("add rule " + table + " " + chain + " " + rule);
    }

    /** Adds nothing without elements. */
    void rule(String chain, String match, Collection<?> elements, String action) {
        if (!elements.isEmpty()) {
            rule(chain, match + " " + set(elements) + " " + action);
        }
    }

    /** A chain that ends the way of a packet, so that its sender learns of it at once. */
    void rejecting(String chain) {
        rule(chain, "meta l4proto tcp reject with tcp reset");
        rule(chain, "reject");
    }

    static String set(Collection<?> elements) {
        return elements.stream().map(Object::toString).collect(joining(", ", "{ ", " }"));
    }

    /** The elements for a match of address and port. */
    static List<String> endpoints(IpFamily family, Collection<InetSocketAddress> addresses) {
        return addresses.stream()
                .filter(address -> IpFamily.of(address.getAddress()) == family)
                .map(address -> AddressRange.of(address.getAddress()) + " . " + address.getPort())
                .distinct()
                .sorted()
                .toList();
    }

    /** One line. */
    @Override
    public String toString() {
        return String.join("; ", definitions) + "; flush table " + table + "; " + String.join("; ", rules);
    }
}
