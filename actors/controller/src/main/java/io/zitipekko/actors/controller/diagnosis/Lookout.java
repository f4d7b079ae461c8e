package io.zitipekko.actors.controller.diagnosis;

import io.zitipekko.actors.controller.fabric.FabricDirectory;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.destination.ServiceTargets;
import io.zitipekko.actors.model.entity.Outage;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.OutageId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Outages;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.bodies.HealthBody;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One look at what is down. A failed dial stays a server's last result until somebody dials again, so it tries such servers itself. */
record Lookout(ModelView view, FabricDirectory fabric, DialResults dials, Instant now) {
    /** Where no trial is possible, only users who keep failing show that a server is still down. */
    private static final Duration FRESH = Duration.ofMinutes(1);

    /** The services whose servers are to be tried. */
    Stream<Service> suspects() {
        return view.all(Services.TYPE).stream()
                .filter(service -> hasFailedSince(service, Instant.MIN)
                        || view.get(
                                        Outages.TYPE,
                                        Outages.id(
                                                Outage.Kind.SERVICE,
                                                service.id().value()))
                                .filter(Outage::failing)
                                .isPresent())
                // Hosts whose own checks fail will say when that ends.
                .filter(service -> Troubles.isOffered(ServerHealth.servers(view, fabric, service)));
    }

    private boolean hasFailedSince(Service service, Instant since) {
        List<List<Terminator>> servers = ServerHealth.servers(view, fabric, service);
        return !servers.isEmpty()
                && servers.stream().allMatch(server -> dials.last(server)
                        .filter(last -> last.failures() > 0 && last.failed().isAfter(since))
                        .isPresent())
                && !ServiceTargets.isChosenByClients(view, service);
    }

    Condition condition(HealthBody health, Set<String> members) {
        Troubles grouping = new Troubles(view, fabric);
        List<Trouble> troubles = grouping.of(
                health.controllers(),
                health.routers(),
                health.services(),
                service -> hasFailedSince(service, now.minus(FRESH)));
        Set<OutageId> troubled = troubles.stream()
                .map(trouble -> Outages.id(trouble.kind(), trouble.id()))
                .collect(Collectors.toSet());
        return new Condition(troubles, view.all(Outages.TYPE).stream().collect(Collectors.toMap(Outage::id, outage -> {
            Optional<Boolean> up =
                    switch (outage.kind()) {
                        case CONTROLLER ->
                            Optional.of(!troubled.contains(outage.id()))
                                    .filter(any -> members.contains(outage.subject()));
                        case ROUTER ->
                            view.get(EdgeRouters.TYPE, new RouterId(outage.subject()))
                                    .filter(router -> !router.disabled())
                                    .map(router -> !troubled.contains(outage.id()));
                        case HOST ->
                            view.get(Identities.TYPE, new IdentityId(outage.subject()))
                                    .filter(grouping::isInService)
                                    .map(host -> grouping.isPresent(host.id()));
                        case SERVICE ->
                            view.get(Services.TYPE, new ServiceId(outage.subject()))
                                    .map(service -> isBack(service, outage));
                    };
            return up.map(is -> is ? Condition.State.UP : Condition.State.DOWN).orElse(Condition.State.REMOVED);
        })));
    }

    private boolean isBack(Service service, Outage outage) {
        List<List<Terminator>> servers = ServerHealth.servers(view, fabric, service);
        return Troubles.isOffered(servers)
                && (outage.failing()
                        ? servers.stream().anyMatch(server -> dials.last(server)
                                .filter(last -> last.failures() == 0
                                        && last.succeeded()
                                                .isAfter(outage.meta().createdAt()))
                                .isPresent())
                        : !hasFailedSince(service, Instant.MIN));
    }
}
