package io.zitipekko.api.dashboard;

import io.zitipekko.api.dashboard.Snapshot.Controller;
import io.zitipekko.api.dashboard.Snapshot.Link;
import io.zitipekko.api.dashboard.Snapshot.Router;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The figures and the map of the network. The map is bounded; the counts tell what it leaves out. */
public record Overview(Counts counts, List<Controller> controllers, List<Router> routers, List<Link> links) {

    static final int MAX_ROUTERS = 600;

    /** Up to this many links are all drawn. */
    static final int ALL_LINKS = 200;

    /** Of more links, this many are drawn: broken and busy ones, or those of one router. */
    static final int CHOSEN_LINKS = 60;

    public record Counts(
            int routers,
            long routersOnline,
            int links,
            long linksUp,
            int services,
            int servicesHosted,
            int identities,
            long identitiesOnline,
            int people,
            long peopleOnline,
            int circuits) {

        static Counts of(Snapshot network) {
            return new Counts(
                    network.routers.size(),
                    network.routers.stream()
                            .filter(router -> router.state().equals("online"))
                            .count(),
                    network.links.size(),
                    network.links.size()
                            - network.links.stream()
                                    .takeWhile(link -> !link.up())
                                    .count(),
                    network.services.size(),
                    network.health.services().total()
                            - network.health.services().unhealthy(),
                    network.identities.size(),
                    network.identitiesOnline,
                    network.people.size(),
                    network.peopleOnline,
                    network.circuitCount);
        }
    }

    /** @param selected name of the router whose links matter most; empty for none */
    static Overview of(Snapshot network, String selected) {
        Set<String> drawn = network.routers.stream()
                .sorted(Comparator.comparing((Router router) -> router.problem().isEmpty())
                        .thenComparingInt(router -> -router.circuits()))
                .limit(MAX_ROUTERS)
                .map(Router::name)
                .collect(Collectors.toSet());
        boolean all = network.links.size() <= ALL_LINKS;
        return new Overview(
                Counts.of(network),
                network.controllers,
                network.routers.stream()
                        .filter(router -> drawn.contains(router.name()))
                        .toList(),
                network.links.stream()
                        .filter(link -> all || (selected.isEmpty() ? !link.idle() : link.touches(selected)))
                        .filter(link -> drawn.contains(link.source()) && drawn.contains(link.dest()))
                        .limit(all ? ALL_LINKS : CHOSEN_LINKS)
                        .toList());
    }
}
