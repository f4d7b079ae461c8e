package io.zitipekko.actors.controller.diagnosis;

import io.zitipekko.actors.controller.fabric.FabricDirectory;
import io.zitipekko.actors.controller.fabric.circuit.TrialDials;
import io.zitipekko.actors.controller.fabric.circuit.dial.CircuitDial;
import io.zitipekko.actors.controller.fabric.circuit.dial.TerminatorSelection;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.TerminatorId;
import io.zitipekko.actors.model.policy.VerifiedServices;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.transport.control.PeerData;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tries the other servers of a service that is in use. Dials keep to the cheapest host that works, so the next one's fault
 * would show only when it is needed.
 */
record SpareServers(ModelView view, FabricDirectory fabric, TrialDials trials, DialResults dials) {
    private static final int MAX_COUNT = 16;

    private record Spare(Service service, List<Terminator> server) {}

    /** Records each result. Never fails. */
    CompletableFuture<Void> tryAll() {
        return tryAll(view.all(Services.TYPE).stream().flatMap(this::spares));
    }

    /** The same for all servers of these services. */
    CompletableFuture<Void> retry(Stream<Service> services) {
        return tryAll(services.filter(this::canBeTried)
                .flatMap(service -> ServerHealth.servers(view, fabric, service).stream()
                        // Its own check will say when it is back.
                        .filter(server -> !ServerHealth.hasFailed(server))
                        .map(server -> new Spare(service, server))));
    }

    private boolean canBeTried(Service service) {
        return DialTarget.hasFixedTcpServers(view, service) && !VerifiedServices.requires(view, service);
    }

    private CompletableFuture<Void> tryAll(Stream<Spare> servers) {
        return CompletableFuture.allOf(servers
                // Those that have failed come last, so that they do not keep others from their turn.
                .sorted(Comparator.comparing(spare ->
                        dials.last(spare.server()).map(DialResults.Last::time).orElse(Instant.MIN)))
                .limit(MAX_COUNT)
                .map(this::attempt)
                .toArray(CompletableFuture<?>[]::new));
    }

    private Stream<Spare> spares(Service service) {
        List<List<Terminator>> servers = ServerHealth.servers(view, fabric, service);
        if (servers.size() < 2 || servers.stream().noneMatch(dials::hasSucceeded) || !canBeTried(service)) {
            return Stream.empty();
        }
        return servers.stream()
                .filter(server ->
                        dials.last(server).filter(last -> last.failures() == 0).isEmpty())
                .map(server -> new Spare(service, server));
    }

    private CompletableFuture<?> attempt(Spare spare) {
        Terminator first = spare.server().getFirst();
        CircuitDial dial = new CircuitDial(
                spare.service(),
                first.instanceId(),
                PeerData.EMPTY,
                "",
                "",
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        Set<TerminatorId> others = fabric.terminators(first.serviceId()).stream()
                .map(status -> status.terminator().id())
                .filter(id -> !id.equals(first.id()))
                .collect(Collectors.toSet());
        return trials.select(first.routerId(), dial, others) instanceof TerminatorSelection.Chosen chosen
                        && chosen.terminator().id().equals(first.id())
                ? trials.attempt(dial, chosen, RouteSteps.HOLD)
                        .thenAccept(result -> dials.tried(first, result))
                        .toCompletableFuture()
                : CompletableFuture.completedFuture(null);
    }
}
