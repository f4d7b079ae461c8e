package io.zitipekko.actors.controller.diagnosis;

import io.zitipekko.actors.controller.diagnosis.Gaps.Kind;
import io.zitipekko.actors.controller.fabric.FabricDirectory;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.bodies.GapsBody.Gap;
import io.zitipekko.transport.control.OwnerLimit;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The gaps that the model does not know, because they are on a machine. Thread-safe. */
final class MachineGaps {
    /** Limit on the hosts that one round asks. */
    private static final int MAX_ASKED = 256;

    private static final Duration FRESH = Duration.ofSeconds(15);

    private final FabricDirectory fabric;
    private final InstantSource clock;

    private volatile List<Gap> known = List.of();
    volatile Supplier<CompletionStage<Optional<String>>> rootKey =
            () -> CompletableFuture.completedStage(Optional.empty());

    private CompletableFuture<Void> round = CompletableFuture.completedFuture(null);
    private Instant began = Instant.MIN;

    MachineGaps(FabricDirectory fabric, InstantSource clock) {
        this.fabric = fabric;
        this.clock = clock;
    }

    /** Those of the last round. It begins another one now and then, for pages that refresh themselves. */
    synchronized List<Gap> known(ModelView view) {
        if (began.isBefore(clock.instant().minus(FRESH))) {
            var _ = ask(view);
        }
        return known;
    }

    /** Never fails. */
    synchronized CompletionStage<Void> ask(ModelView view) {
        if (round.isDone()) {
            began = clock.instant();
            round = openHosts(view)
                    .thenAcceptBoth(
                            rootKey.get(),
                            (hosts, key) -> known = Stream.concat(
                                            Stream.of(hosts)
                                                    .filter(names -> !names.isEmpty())
                                                    .map(names ->
                                                            Kind.TARGETS.gap("are not limited at the hosts " + names
                                                                    + ", so the controllers can reach their LANs: run 'up --allow-target HOST:PORT' there. "
                                                                    + OwnerLimit.TARGET_IN_CHART)),
                                            key.stream()
                                                    .map(file -> Kind.ROOT.gap(
                                                            "CA's key is on this server, though no node needs it: move "
                                                                    + file + " offline")))
                                    .toList());
        }
        return round;
    }

    private CompletableFuture<String> openHosts(ModelView view) {
        Map<Identity, RouterId> hosts = new HashMap<>();
        view.all(Services.TYPE).stream()
                .flatMap(service -> ServerHealth.servers(view, fabric, service).stream())
                .map(server -> server.getFirst())
                .takeWhile(_ -> hosts.size() < MAX_ASKED)
                .forEach(terminator -> LimitSteps.answeringHost(view, terminator)
                        .ifPresent(host -> hosts.putIfAbsent(host, terminator.routerId())));
        Set<String> open = ConcurrentHashMap.newKeySet();
        return CompletableFuture.allOf(hosts.entrySet().stream()
                        .map(host -> LimitSteps.reachesAnyTarget(fabric, host.getKey(), host.getValue())
                                .thenAccept(any -> {
                                    if (any) {
                                        open.add(host.getKey().name());
                                    }
                                })
                                .toCompletableFuture())
                        .toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> Names.some(open.stream()));
    }
}
