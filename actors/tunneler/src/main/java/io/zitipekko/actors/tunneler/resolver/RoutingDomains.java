package io.zitipekko.actors.tunneler.resolver;

import io.zitipekko.actors.tunneler.dns.NameServer;
import io.zitipekko.actors.tunneler.dns.PoolRange;
import io.zitipekko.actors.tunneler.dns.WantedNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The domains for which systemd-resolved is to ask us, as {@code resolvectl domain} takes them. */
final class RoutingDomains {
    /** systemd-resolved 252 takes 256 for one interface, but during a change it counts the old and the new ones. */
    static final int MAX = 128;

    private RoutingDomains() {}

    /** The exact names if they fit. Otherwise parents stand for their names, and at worst the root for all. */
    static List<String> of(WantedNames names, PoolRange pool) {
        Set<String> domains = new TreeSet<>(names.plain());
        domains.addAll(names.domains());
        boolean singleLabels = names.plain().stream().anyMatch(name -> !name.contains("."));
        domains.removeIf(name -> !name.contains(".") && !names.domains().contains(name));
        while (domains.size() >= MAX) {
            shorten(domains);
        }
        List<String> arguments = new ArrayList<>();
        // Without the tilde it is a search domain too.
        arguments.add((singleLabels ? "" : "~") + NameServer.OWN_DOMAIN);
        domains.forEach(domain -> arguments.add("~" + domain));
        if (arguments.size() + pool.reverseZones().size() <= MAX) {
            pool.reverseZones().forEach(zone -> arguments.add("~" + zone));
        }
        return arguments;
    }

    /** Replaces the deepest names by their parents, the largest families first, until few enough are left. */
    private static void shorten(Set<String> domains) {
        int deepest = domains.stream().mapToInt(RoutingDomains::depth).max().orElseThrow();
        Map<String, List<String>> families = domains.stream()
                .filter(domain -> depth(domain) == deepest)
                .collect(Collectors.groupingBy(
                        domain -> deepest == 1 ? "." : domain.substring(domain.indexOf('.') + 1)));
        List<Map.Entry<String, List<String>>> largestFirst = new ArrayList<>(families.entrySet());
        largestFirst.sort(Comparator.comparingInt(family -> -family.getValue().size()));
        for (Map.Entry<String, List<String>> family : largestFirst) {
            if (domains.size() >= MAX) {
                family.getValue().forEach(domains::remove);
                domains.add(family.getKey());
            }
        }
    }

    private static int depth(String domain) {
        return 1 + (int) domain.chars().filter(c -> c == '.').count();
    }
}
