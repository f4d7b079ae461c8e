package io.zitipekko.actors.tunneler.resolver;

import io.zitipekko.actors.tunneler.dns.NameServer;
import io.zitipekko.actors.tunneler.dns.PoolRange;
import io.zitipekko.actors.tunneler.dns.WantedNames;
import io.zitipekko.transport.address.AddressRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The domains for which systemd-resolved is to ask us, as {@code resolvectl domain} takes them. */
final class RoutingDomains {
    /** systemd-resolved 252 takes 256 for one interface, but during a change it counts the old and the new ones. */
    static final int MAX = 128;

    private static final int MAX_SEARCHED = 16;

    private RoutingDomains() {}

    /**
     * The exact names if they fit. Otherwise parents stand for their names, and at worst the root for all.
     *
     * @param search the machine's search domains. systemd-resolved tries each only on its own link, so ours repeats those with services
     */
    static List<String> of(WantedNames names, PoolRange pool, List<String> search) {
        Set<String> domains = new TreeSet<>(names.plain());
        domains.addAll(names.domains());
        boolean singleLabels = names.plain().stream().anyMatch(name -> !name.contains("."));
        domains.removeIf(name -> !name.contains(".") && !names.domains().contains(name));
        names.withheld().stream()
                .filter(name -> name.contains("."))
                .forEach(name -> domains.add(name.startsWith("*.") ? name.substring(2) : name));
        List<String> searched = search.stream()
                .filter(names::hasNamesUnder)
                .distinct()
                .limit(MAX_SEARCHED)
                .toList();
        while (domains.size() >= MAX - searched.size()) {
            shorten(domains, MAX - searched.size());
        }
        searched.forEach(domains::remove);
        List<String> arguments = new ArrayList<>();
        // Without the tilde it is a search domain too.
        arguments.add((singleLabels ? "" : "~") + NameServer.OWN_DOMAIN);
        arguments.addAll(searched);
        domains.forEach(domain -> arguments.add("~" + domain));
        Stream.concat(
                        Stream.of(pool.reverseZones()),
                        AddressRange.outermost(names.networks()).stream().map(PoolRange::reverseZones))
                .map(zones -> zones.stream()
                        .map(zone -> "~" + zone)
                        .filter(zone -> !arguments.contains(zone))
                        .toList())
                .forEachOrdered(zones -> arguments.addAll(arguments.size() + zones.size() <= MAX ? zones : List.of()));
        return arguments;
    }

    /** Replaces the deepest names by their parents, the largest families first, until few enough are left. */
    private static void shorten(Set<String> domains, int limit) {
        int deepest = domains.stream().mapToInt(RoutingDomains::depth).max().orElseThrow();
        Map<String, List<String>> families = domains.stream()
                .filter(domain -> depth(domain) == deepest)
                .collect(Collectors.groupingBy(
                        domain -> deepest == 1 ? "." : domain.substring(domain.indexOf('.') + 1)));
        List<Map.Entry<String, List<String>>> largestFirst = new ArrayList<>(families.entrySet());
        largestFirst.sort(Comparator.comparingInt(family -> -family.getValue().size()));
        for (Map.Entry<String, List<String>> family : largestFirst) {
            if (domains.size() >= limit) {
                family.getValue().forEach(domains::remove);
                domains.add(family.getKey());
            }
        }
    }

    private static int depth(String domain) {
        return 1 + (int) domain.chars().filter(c -> c == '.').count();
    }
}
