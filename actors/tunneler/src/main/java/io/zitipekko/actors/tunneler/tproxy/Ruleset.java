package io.zitipekko.actors.tunneler.tproxy;

import static io.zitipekko.actors.tunneler.tproxy.Marks.ARRIVED;
import static io.zitipekko.actors.tunneler.tproxy.Marks.BORROWED;
import static io.zitipekko.actors.tunneler.tproxy.Marks.INTERCEPTED;
import static io.zitipekko.actors.tunneler.tproxy.Marks.LOOPED;
import static io.zitipekko.actors.tunneler.tproxy.Marks.OWN;
import static io.zitipekko.actors.tunneler.tproxy.Marks.REPLY;
import static java.util.stream.Collectors.joining;

import io.zitipekko.actors.tunneler.tproxy.TransparentListeners.Ports;
import io.zitipekko.actors.tunneler.tproxy.Wanted.Entry;
import io.zitipekko.transport.address.AddressRange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Writes the nftables commands that replace all rules of our table in one transaction.
 *
 * <pre>
 *   output ------+                            +-- (route back to lo) -- prerouting --+
 *                +-- choose -- wanted -- take +                                      +-- deliver
 *   prerouting --+  (from a LAN interface)    +--------------------------------------+
 * </pre>
 *
 * A flow's first packet decides, and conntrack remembers. So a change disturbs no open connection, and the replies of
 * this machine's servers are not intercepted even if their clients are in an intercepted network.
 */
final class Ruleset {
    static final String TABLE = "inet ziti_pekko";

    private static final String NOT_REMOTE = "{ local, broadcast, multicast }";

    /** Networks of one prefix length are equal or disjoint, so the elements of a group's set never overlap. */
    private record Group(IpFamily family, Wanted.Protocol protocol, int prefix, List<AddressRange> sources) {}

    private final Wanted wanted;
    private final Map<IpFamily, Ports> listeners;
    private final List<String> commands = new ArrayList<>();

    private Ruleset(Wanted wanted, Map<IpFamily, Ports> listeners) {
        this.wanted = wanted;
        this.listeners = listeners;
    }

    /** One line. The table must exist. Families without a listener are left out. */
    static String of(Wanted wanted, Map<IpFamily, Ports> listeners) {
        Ruleset rules = new Ruleset(wanted, listeners);
        rules.chains();
        rules.output();
        rules.prerouting();
        rules.choose();
        rules.wanted();
        rules.guards();
        return String.join("; ", rules.commands);
    }

    private void chains() {
        chain("output { type route hook output priority -150; }");
        chain("unrouted { type filter hook output priority -149; }");
        chain("prerouting { type filter hook prerouting priority -150; }");
        chain("postrouting { type filter hook postrouting priority -150; }");
        List.of("choose", "wanted", "take", "deliver").forEach(this::chain);
        commands.add("flush table " + TABLE);
    }

    private void output() {
        // A late reply finds its flow expired, and starts a new one in the other direction.
        rule("output", "meta mark " + REPLY + " ct mark set " + INTERCEPTED + " accept");
        for (IpFamily family : listeners.keySet()) {
            ruleWithSet(
                    "output",
                    "meta mark " + OWN + " ct direction original " + family.nft + " saddr",
                    family.outermost(wanted.hostSources()),
                    "ct mark set " + BORROWED);
        }
        rule("output", "meta mark " + OWN + " accept");
        rule("output", "ct mark " + BORROWED + " ct direction reply meta mark set " + LOOPED + " accept");
        rule("output", "jump choose");
    }

    private void prerouting() {
        rule("prerouting", "iif lo meta mark " + LOOPED + " ct mark " + INTERCEPTED + " goto deliver");
        rule("prerouting", "iif lo accept");
        rule("prerouting", "ct mark " + BORROWED + " ct direction reply meta mark set " + ARRIVED + " accept");
        for (String name : wanted.lanInterfaces()) {
            String from = "iifname \"" + name + "\" ";
            rule("prerouting", from + "jump choose");
            rule("prerouting", from + "meta mark " + LOOPED + " meta mark set " + ARRIVED + " goto deliver");
        }
        listeners.forEach((family, ports) -> {
            rule("deliver", "meta l4proto tcp " + family.tproxy(ports.tcp()));
            rule("deliver", "meta l4proto udp " + family.tproxy(ports.udp()));
        });
        rule("deliver", "drop");
    }

    private void choose() {
        rule("choose", "meta l4proto tcp ct mark " + INTERCEPTED + " ct direction original goto take");
        // UDP has no end, so a flow is released when its entry goes.
        rule("choose", "meta l4proto udp ct mark " + INTERCEPTED + " goto wanted");
        // Conntrack also calls a connection new that is older than conntrack itself.
        rule("choose", "ct state new tcp flags & (syn | ack) == syn goto wanted");
        rule("choose", "ct state new meta l4proto udp goto wanted");
        rule("take", "ct mark set " + INTERCEPTED + " meta mark set " + LOOPED);
    }

    private void wanted() {
        for (IpFamily family : listeners.keySet()) {
            List<String> exempt = wanted.exempt().stream()
                    .filter(address -> IpFamily.of(address.getAddress()) == family)
                    .map(address -> AddressRange.of(address.getAddress()) + " . " + address.getPort())
                    .distinct()
                    .toList();
            ruleWithSet("wanted", family.nft + " daddr . th dport", exempt, "return");
        }
        entries(true);
        // Only an entry for that very address takes traffic away from this machine's own servers.
        rule("wanted", "fib daddr type " + NOT_REMOTE + " return");
        for (IpFamily family : listeners.keySet()) {
            ruleWithSet("wanted", family.nft + " daddr", family.outermost(wanted.pool()), "goto take");
        }
        entries(false);
    }

    private void entries(boolean single) {
        Map<Group, Map<AddressRange, List<Entry>>> groups = new LinkedHashMap<>();
        for (Entry entry : wanted.entries()) {
            AddressRange network = entry.network();
            IpFamily family = IpFamily.of(network);
            List<AddressRange> sources = family.outermost(entry.sources());
            if (network.isSingle() == single
                    && listeners.containsKey(family)
                    && sources.isEmpty() == entry.sources().isEmpty()
                    && wanted.pool().stream().noneMatch(pool -> pool.contains(network))) {
                groups.computeIfAbsent(
                                new Group(family, entry.protocol(), network.prefixLength(), sources),
                                group -> new LinkedHashMap<>())
                        .computeIfAbsent(network, same -> new ArrayList<>())
                        .add(entry);
            }
        }
        groups.forEach((group, networks) -> {
            List<String> elements = new ArrayList<>();
            networks.forEach((network, same) -> merged(same).forEach(ports -> elements.add(network + " . " + ports)));
            String ip = group.family().nft;
            String from = group.sources().isEmpty() ? "" : ip + " saddr " + set(group.sources()) + " ";
            String protocol = group.protocol().name().toLowerCase(Locale.ROOT);
            ruleWithSet("wanted", from + ip + " daddr . " + protocol + " dport", elements, "goto take");
        });
    }

    private static List<String> merged(List<Entry> entries) {
        entries.sort(Comparator.comparingInt(Entry::lowPort));
        List<String> ranges = new ArrayList<>();
        for (int i = 0; i < entries.size(); ) {
            int low = entries.get(i).lowPort();
            int high = low;
            for (; i < entries.size() && entries.get(i).lowPort() <= high + 1; i++) {
                high = Math.max(high, entries.get(i).highPort());
            }
            ranges.add(low == high ? Integer.toString(low) : low + "-" + high);
        }
        return ranges;
    }

    private void guards() {
        // Other ports of a network that only RoutingPlan's last resort reaches must not lead to this machine's servers.
        for (IpFamily family : listeners.keySet()) {
            String unrouted = family.nft + " saddr " + family.loopback + " meta mark != " + LOOPED
                    + " ct state new fib daddr type != " + NOT_REMOTE;
            rule("unrouted", unrouted + " meta l4proto tcp reject with tcp reset");
            rule("unrouted", unrouted + " reject");
        }
        // If our routing rule is gone or overruled, what was meant for a service must not leave in the clear.
        rule("postrouting", "meta mark { " + LOOPED + ", " + ARRIVED + " } oif != lo drop");
    }

    private void chain(String definition) {
        commands.add("add chain " + TABLE + " " + definition);
    }

    private void rule(String chain, String rule) {
        commands.add("add rule " + TABLE + " " + chain + " " + rule);
    }

    private void ruleWithSet(String chain, String match, Collection<?> elements, String action) {
        if (!elements.isEmpty()) {
            rule(chain, match + " " + set(elements) + " " + action);
        }
    }

    private static String set(Collection<?> elements) {
        return elements.stream().map(Object::toString).collect(joining(", ", "{ ", " }"));
    }
}
