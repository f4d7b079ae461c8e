package io.zitipekko.api.dashboard;

import io.zitipekko.actors.controller.diagnosis.Connection;
import io.zitipekko.actors.controller.diagnosis.Silences;
import io.zitipekko.actors.controller.fabric.FabricDirectory;
import io.zitipekko.actors.controller.status.CircuitStatus;
import io.zitipekko.actors.controller.status.TerminatorStatus;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.policy.DirectRule;
import io.zitipekko.api.dashboard.Search.Found;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** One page of each table of nodes and services. Only the rows of that page are built. */
record Tables(Snapshot network, FabricDirectory fabric, Search search, Instant now) {

    /**
     * @param allowed the roles of its Dial policies
     * @param ends what it demands of the ends of its connections; empty in a list
     * @param noDirect why it has no direct paths; empty if it may have them, and in a list
     */
    record ServiceRow(
            String name,
            Names addresses,
            Names targets,
            String problem,
            Names hosts,
            Names allowed,
            Names roles,
            String ends,
            String noDirect,
            int circuits) {}

    /** @param problem empty if dials may use it */
    record HostRow(String name, String router, String precedence, int cost, String problem) {}

    record CircuitRow(
            String id,
            String client,
            String host,
            List<String> path,
            boolean verified,
            boolean mayGoDirect,
            long directBytes,
            Instant createdAt) {}

    Found<Snapshot.Problem> problems() {
        return search.in(network.problems, problem -> Stream.of(problem.name(), problem.text()), Function.identity());
    }

    Found<Snapshot.Controller> controllers() {
        return search.in(network.controllers, controller -> Stream.of(controller.name()), Function.identity());
    }

    Found<Snapshot.Router> routers() {
        return search.in(
                network.routers,
                router -> Stream.of(router.name(), router.state(), router.problem(), router.tls()),
                Function.identity());
    }

    /** @param router empty for the links of all routers */
    Found<Snapshot.Link> links(String router) {
        // A full mesh has many links, but few different texts.
        Map<String, Boolean> tested = new HashMap<>();
        Predicate<String> matches = text -> tested.computeIfAbsent(text, search::matches);
        return search.page(
                network.links.stream()
                        .filter(link -> router.isEmpty() || link.touches(router))
                        .filter(link -> matches.test(link.source())
                                || matches.test(link.dest())
                                || matches.test(link.state())
                                || matches.test(link.tls()))
                        .toList(),
                Function.identity());
    }

    Found<ServiceRow> services() {
        return search.in(
                network.services,
                service -> Stream.of(
                                Stream.of(service.name(), problem(service)),
                                Names.roles(service.roleAttributes()),
                                network.addresses(service).dialed().stream(),
                                network.addresses(service).targets().stream())
                        .flatMap(Function.identity()),
                service -> row(service, Names.FEW, ""));
    }

    /** Only this row tells of the ends, because that looks at each identity that may use the service. */
    ServiceRow service(Service service) {
        return row(service, Names.MANY, Connection.ends(network.view, service));
    }

    private ServiceRow row(Service service, int mostNames, String ends) {
        ServiceAddresses addresses = network.addresses(service);
        return new ServiceRow(
                service.name(),
                Names.of(addresses.dialed().stream(), mostNames),
                Names.of(addresses.targets().stream(), mostNames),
                problem(service),
                Names.of(
                        hostsOf(service)
                                .filter(host -> host.problem().isEmpty())
                                .map(HostRow::name)
                                .sorted(),
                        mostNames),
                Names.of(new AccessTables(network, now).roles(service, PolicyType.DIAL), mostNames),
                Names.of(Names.roles(service.roleAttributes()), mostNames),
                ends,
                ends.isEmpty() ? "" : DirectRule.refusal(network.view, service).orElse(""),
                circuitsOf(service).size());
    }

    Found<HostRow> hosts(Service service) {
        return search.in(
                hostsOf(service)
                        .sorted(Comparator.comparing(HostRow::name).thenComparing(HostRow::router))
                        .toList(),
                host -> Stream.of(host.name(), host.router()),
                Function.identity());
    }

    Found<CircuitRow> circuits(Service service) {
        boolean allowed = DirectRule.refusal(network.view, service).isEmpty();
        return search.in(
                circuitsOf(service),
                circuit -> Stream.of(circuit.id().value(), tagged(circuit, "clientId"), tagged(circuit, "hostId")),
                circuit -> new CircuitRow(
                        circuit.id().value(),
                        tagged(circuit, "clientId"),
                        tagged(circuit, "hostId"),
                        circuit.nodes().stream().map(network::routerName).toList(),
                        circuit.verified(),
                        allowed && circuit.tags().containsKey(CircuitStatus.MAY_GO_DIRECT),
                        network.traffic.direct(circuit.id()),
                        circuit.createdAt()));
    }

    private Stream<HostRow> hostsOf(Service service) {
        return fabric.terminators(service.id()).stream()
                .map(TerminatorStatus::terminator)
                .map(this::host);
    }

    private HostRow host(Terminator terminator) {
        IdentityId host = terminator.hostId();
        return new HostRow(
                host == null ? terminator.address() : network.displayName(host.value()),
                network.routerName(terminator.routerId()),
                terminator.precedence().name().toLowerCase(Locale.ROOT),
                terminator.cost(),
                fabric.refusal(terminator)
                        .or(() -> fabric.silentSince(terminator).map(since -> "it " + Silences.text(since)))
                        .orElse(fabric.router(terminator.routerId()).isPresent() ? "" : "its router is offline"));
    }

    private List<CircuitStatus> circuitsOf(Service service) {
        return network.circuits.getOrDefault(service.id(), List.of());
    }

    private String problem(Service service) {
        return network.serviceProblems.getOrDefault(service.name(), "");
    }

    private String tagged(CircuitStatus circuit, String tag) {
        return network.displayName(circuit.tags().getOrDefault(tag, ""));
    }
}
