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
import io.zitipekko.actors.model.type.Configs;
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
record Lookout(ModelView view, FabricDirectory fabric, ServerHealth hosts, DialResults dials, Instant now) {
    /** A firewall that limits new connections must get a quiet minute, or the trials would keep its block. */
    private static final Duration BETWEEN_TRIALS = Duration.ofSeconds(61);

    /** Where no trial is possible, only users who keep failing show that a server is still down. */
    private static final Duration FRESH = Duration.ofSeconds(90);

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
                .filter(service -> !hasFailedSince(service, now.minus(BETWEEN_TRIALS)))
                // Hosts whose own checks fail will say when that ends.
                .filter(service -> grouping().isOffered(ServerHealth.servers(view, fabric, service)));
    }

    private Troubles grouping() {
        return new Troubles(view, fabric, this::isDown);
    }

    private boolean isDown(List<Terminator> server) {
        return hosts.isDown(view, server);
    }

    private boolean hasFailedSince(Service service, Instant since) {
        List<List<Terminator>> servers = ServerHealth.servers(view, fabric, service);
        return !servers.isEmpty()
                // Dials avoid a host whose check fails.
                && servers.stream()
                        .allMatch(server -> isDown(server)
                                || dials.last(server)
                                        .filter(last -> last.failures() > 0
                                                && last.failed().isAfter(since))
                                        .isPresent())
                && !ServiceTargets.isChosenByClients(view, service);
    }

    Condition condition(HealthBody health, Set<String> members) {
        Troubles grouping = grouping();
        List<Trouble> troubles = grouping.of(
                health.controllers(),
                health.routers(),
                health.services(),
                service -> hasFailedSince(service, now.minus(FRESH)));
        Set<OutageId> troubled = troubles.stream()
                .map(trouble -> Outages.id(trouble.kind(), trouble.id()))
                .collect(Collectors.toSet());
        return new Condition(troubles, view.all(Outages.TYPE).stream().collect(Collectors.toMap(Outage::id, outage -> {
            Optional<Condition.State> state = switch (outage.kind()) {
                case CONTROLLER ->
                    Optional.of(upIf(!troubled.contains(outage.id()))).filter(_ -> members.contains(outage.subject()));
                case ROUTER ->
                    view.get(EdgeRouters.TYPE, new RouterId(outage.subject()))
                            .filter(router -> !router.disabled())
                            .map(_ -> upIf(!troubled.contains(outage.id())));
                case HOST ->
                    view.get(Identities.TYPE, new IdentityId(outage.subject()))
                            .filter(grouping::isInService)
                            .map(host -> upIf(grouping.isPresent(host.id())));
                case SERVICE ->
                    view.get(Services.TYPE, new ServiceId(outage.subject())).map(service -> state(service, outage));
            };
            return state.orElse(Condition.State.REMOVED);
        })));
    }

    private static Condition.State upIf(boolean up) {
        return up ? Condition.State.UP : Condition.State.DOWN;
    }

    /** A host that does not check its target looks like one whose check passes. */
    Condition.State state(Service service, Outage outage) {
        List<List<Terminator>> servers = ServerHealth.servers(view, fabric, service);
        Instant began = outage.meta().createdAt();
        boolean connects = servers.stream()
                .anyMatch(server -> dials.last(server)
                        .filter(last -> last.failures() == 0 && last.succeeded().isAfter(began))
                        .isPresent());
        if (!grouping().isOffered(servers) || outage.failing() || connects) {
            return upIf(grouping().isOffered(servers) && connects);
        }
        if (hasLostItsCheck(service, began)) {
            return Condition.State.REMOVED;
        }
        // A terminator from before the outage was failing then, so it has a check.
        boolean recovered = servers.stream().noneMatch(this::isDown)
                || servers.stream()
                        .anyMatch(server -> !isDown(server)
                                && server.getFirst().meta().createdAt().isBefore(began));
        return upIf(recovered && !hasFailedSince(service, Instant.MIN));
    }

    private boolean hasLostItsCheck(Service service, Instant since) {
        boolean changed = service.meta().updatedAt().isAfter(since)
                || service.configs().stream()
                        .flatMap(id -> view.get(Configs.TYPE, id).stream())
                        .anyMatch(config -> config.meta().updatedAt().isAfter(since));
        return changed
                && ServiceTargets.hostConfig(view, service, Optional.empty())
                        .filter(config -> config.path("portChecks").isEmpty()
                                && config.path("httpChecks").isEmpty())
                        .filter(config -> config.has("portChecks")
                                || config.has("proxy")
                                || config.path("protocol").asText().equals("udp")
                                || ServiceTargets.isChosenByClients(view, service))
                        .isPresent();
    }
}
