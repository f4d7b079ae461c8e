package io.zitipekko.actors.tunneler.tproxy;

import io.zitipekko.actors.tunneler.tproxy.Surroundings.OwnNetwork;
import io.zitipekko.transport.address.AddressRange;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the routes of other programs, as {@code ip route show} prints them. */
public final class MachineRoutes {
    private static final Pattern DESTINATION = Pattern.compile("^(?:[a-z]+ )?([0-9a-f]*[.:][0-9a-f.:/]*) ");
    private static final Pattern LINK = Pattern.compile(" dev (\\S+)");
    private static final Pattern GATEWAY = Pattern.compile("\\svia (?:inet6? )?([\\p{XDigit}:.]+) dev (\\S+)");
    private static final Pattern LEARNED = Pattern.compile(" dev (\\S+) proto (?:dhcp|ra)\\b");

    private MachineRoutes() {}

    /** The routes and addresses of this machine that share addresses with a pool. Blocks. */
    public static List<String> collisions(AddressRange pool) throws IOException {
        String show = "route show table all root %1$s\nroute show table all match %1$s\n".formatted(pool);
        return collisions(
                pool,
                RoutingCache.OF_THIS_MACHINE.get(
                        show, () -> Program.ip().run(show, IpFamily.of(pool).ipOption, "-oneline", "-batch", "-")));
    }

    static List<String> collisions(AddressRange pool, String routes) {
        return routes.lines()
                .filter(line -> !RoutingPlan.isOurs(line))
                // The interface that we make for systemd-resolved has the pool's first address.
                .filter(line -> !line.contains(" dev ziti-dns "))
                // These lead to no host.
                .filter(line -> !line.matches("(blackhole|unreachable|prohibit|throw) .*"))
                .filter(line -> destination(line)
                        .filter(routed -> pool.contains(routed) || routed.contains(pool))
                        .isPresent())
                .map(String::strip)
                .distinct()
                .toList();
    }

    /** Input for {@code ip -batch} whose output {@link #onLink} and {@link #uplinks} read. */
    static String showOnLink(IpFamily family) {
        return "route show\n";
    }

    /** The networks that need no gateway. Skips the lines of other commands. */
    static List<OwnNetwork> onLink(String routes) {
        return routes.lines()
                .filter(
                        line -> !line.matches(
                                "(?s)((local|blackhole|unreachable|prohibit|throw) |\\d+:\\s).*|.* (via|linkdown)\\b.*|.* dev (lo|ziti-dns) .*"))
                .flatMap(line -> {
                    Matcher link = LINK.matcher(line);
                    return destination(line)
                            .filter(network -> !network.address().isLinkLocalAddress() && link.find())
                            .map(network -> new OwnNetwork(network, link.group(1)))
                            .stream();
                })
                .toList();
    }

    /** The links that have a gateway, or that have got a route from their network, with those gateways. */
    static Map<String, List<AddressRange>> uplinks(String routes) {
        Map<String, List<AddressRange>> links = new HashMap<>();
        LEARNED.matcher(routes).results().forEach(route -> links.put(route.group(1), new ArrayList<>()));
        GATEWAY.matcher(routes)
                .results()
                .forEach(route -> AddressRange.tryParse(route.group(1))
                        .ifPresent(links.computeIfAbsent(route.group(2), _ -> new ArrayList<>())::add));
        return links;
    }

    private static Optional<AddressRange> destination(String route) {
        Matcher destination = DESTINATION.matcher(route);
        return destination.find()
                ? AddressRange.tryParse(destination.group(1)).filter(range -> !range.isLikeDefaultRoute())
                : Optional.empty();
    }
}
