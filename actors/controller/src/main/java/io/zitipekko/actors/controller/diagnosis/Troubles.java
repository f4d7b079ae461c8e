package io.zitipekko.actors.controller.diagnosis;

import io.zitipekko.actors.controller.fabric.FabricDirectory;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Outage.Kind;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.policy.ClientKind;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.bodies.HealthBody;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Groups the problems of controllers, routers and services by their cause. A host or router that is away stands for its services. */
public record Troubles(ModelView view, FabricDirectory fabric, Predicate<List<Terminator>> isDown) {
    /** For the grouping alone, to which the hosts' reports do not matter. */
    public Troubles(ModelView view, FabricDirectory fabric) {
        this(view, fabric, ServerHealth::hasFailed);
    }

    /** @param failing whether a service's servers all fail */
    public List<Trouble> of(
            HealthBody.Section controllers,
            HealthBody.Section routers,
            HealthBody.Section services,
            Predicate<Service> failing) {
        Map<String, Trouble> causes = new LinkedHashMap<>();
        controllers
                .problems()
                .forEach(problem -> causes.put(
                        "controller " + problem.name(),
                        cause(Kind.CONTROLLER, problem.name(), problem.name(), problem.text(), true)));
        routers.problems()
                .forEach(problem -> view.find(EdgeRouters.TYPE, EdgeRouters.BY_NAME, problem.name())
                        .ifPresent(router -> causes.put(
                                router.id().value(),
                                cause(
                                        Kind.ROUTER,
                                        router.id().value(),
                                        router.name(),
                                        problem.text(),
                                        router.active() && !fabric.isQuiesced(router.id())))));
        List<Trouble> own = new ArrayList<>();
        for (HealthBody.Problem problem : services.problems()) {
            view.find(Services.TYPE, Services.BY_NAME, problem.name()).ifPresent(service -> {
                List<List<Terminator>> servers = ServerHealth.servers(view, fabric, service);
                Optional<Trouble> cause = servers.isEmpty() ? absent(service, causes) : Optional.empty();
                if (cause.isPresent()) {
                    causes.computeIfAbsent(cause.get().id(), _ -> cause.get())
                            .services()
                            .add(service.name());
                } else {
                    boolean fails = isOffered(servers) && failing.test(service);
                    own.add(new Trouble(
                            Kind.SERVICE,
                            service.id().value(),
                            service.name(),
                            problem.text(),
                            List.of(),
                            // People stop the servers on their own devices all the time.
                            fails || (!isOffered(servers) && isMeantToRun(service, servers)),
                            fails));
                }
            });
        }
        return Stream.concat(causes.values().stream(), own.stream()).toList();
    }

    private boolean isMeantToRun(Service service, List<List<Terminator>> servers) {
        return servers.isEmpty()
                ? hosts(service).anyMatch(this::isMachine)
                : servers.stream()
                        .map(server -> server.getFirst().hostId())
                        .anyMatch(host ->
                                host == null || Devices.owner(view, host).isEmpty());
    }

    private static Trouble cause(Kind kind, String id, String name, String text, boolean unexpected) {
        return new Trouble(kind, id, name, text, new ArrayList<>(), unexpected, false);
    }

    /** Whether a host's own health check has not failed. */
    boolean isOffered(List<List<Terminator>> servers) {
        return !servers.stream().allMatch(isDown);
    }

    /** Those that could host it today. */
    private Stream<Identity> hosts(Service service) {
        return ClientKind.permitted(view, service.id(), PolicyType.BIND).filter(this::isInService);
    }

    boolean isInService(Identity host) {
        return !Verdicts.isDisabled(view, host, Instant.MAX)
                && (PolicySteps.isRouter(host)
                        ? view.get(EdgeRouters.TYPE, new RouterId(host.id().value()))
                                .filter(EdgeRouter::active)
                                .isPresent()
                        : Health.isEnrolled(view, host.id()));
    }

    private boolean isMachine(Identity host) {
        return Devices.owner(view, host.id()).isEmpty();
    }

    private Optional<Trouble> absent(Service service, Map<String, Trouble> known) {
        List<Identity> hosts = hosts(service).limit(Health.FEW_HOSTS + 1).toList();
        if (hosts.isEmpty()) {
            return fabric.terminators(service.id()).stream()
                    .flatMap(status -> away(status.terminator().routerId(), known).stream())
                    .findFirst();
        }
        List<Trouble> causes = hosts.stream()
                .sorted(Comparator.comparing((Identity host) -> !isMachine(host))
                        .thenComparing(Identity::name))
                .flatMap(host -> absent(host, known).stream())
                .toList();
        return hosts.size() > Health.FEW_HOSTS || causes.size() < hosts.size()
                ? Optional.empty()
                : Optional.of(causes.getFirst());
    }

    private Optional<Trouble> absent(Identity host, Map<String, Trouble> known) {
        if (PolicySteps.isRouter(host)) {
            return away(new RouterId(host.id().value()), known);
        }
        List<RouterId> routers = view.policies().routers(host.id()).stream()
                .filter(id -> view.get(EdgeRouters.TYPE, id)
                        .filter(EdgeRouter::active)
                        .isPresent())
                .sorted(Comparator.comparing(RouterId::value))
                .toList();
        if (!routers.isEmpty()
                && routers.stream().allMatch(router -> away(router, known).isPresent())) {
            return away(routers.getFirst(), known);
        }
        return isPresent(host.id())
                ? Optional.empty()
                : Optional.of(cause(
                        Kind.HOST,
                        host.id().value(),
                        host.name(),
                        fabric.silentSince(host.id()).map(Silences::text).orElse("is offline"),
                        isMachine(host)));
    }

    boolean isPresent(IdentityId host) {
        return fabric.isOnline(host) && fabric.silentSince(host).isEmpty();
    }

    private Optional<Trouble> away(RouterId router, Map<String, Trouble> known) {
        return Optional.ofNullable(known.get(router.value()))
                .filter(_ -> fabric.router(router).isEmpty()
                        || fabric.silentSince(router).isPresent());
    }
}
