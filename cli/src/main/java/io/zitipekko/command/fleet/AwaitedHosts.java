package io.zitipekko.command.fleet;

import io.zitipekko.command.fleet.FleetSite.Before;
import io.zitipekko.command.fleet.FleetSite.Host;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The hosts that some routers had before an operation. An SDK takes another router when its own one restarts, and may
 * stay there. So a host is back when it has as many terminators as before, at any routers.
 */
final class AwaitedHosts {
    private final FleetSite site;
    private Map<Host, Integer> now = Map.of();

    AwaitedHosts(FleetSite site) {
        this.site = site;
    }

    /** The present hosts of this router, each with the number of its terminators at all routers. */
    Map<Host, Integer> at(String router) {
        // The last look was for other routers. Its numbers must not count for this one.
        now = Map.of();
        return site.terminators(site.hostsAt(router));
    }

    /** Asks for the present terminators of the hosts that these routers had. */
    void look(Collection<Before> routers) {
        now = site.terminators(routers.stream()
                .flatMap(router -> router.hosts().keySet().stream())
                .collect(Collectors.toSet()));
    }

    /** Whether the hosts of this router were back at the last look. False if they are not known. */
    boolean areBack(Before router) {
        return !router.hosts().isEmpty() && missing(router).isEmpty();
    }

    /** The names of the services whose hosts at this router lacked terminators at the last look. */
    List<String> missing(Before router) {
        return router.hosts().entrySet().stream()
                .filter(host -> now.getOrDefault(host.getKey(), 0) < host.getValue())
                .map(host -> host.getKey().serviceName())
                .distinct()
                .sorted()
                .toList();
    }
}
