package io.zitipekko.api.dashboard;

import io.zitipekko.actors.controller.diagnosis.Connection;
import io.zitipekko.actors.controller.fabric.FabricDirectory;
import io.zitipekko.actors.controller.status.CircuitStatus;
import io.zitipekko.actors.controller.status.TerminatorStatus;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Enrollments;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.api.dashboard.Search.Found;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.transport.refusal.PlainText;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** One page of each table. Only the rows of that page are built. */
record Tables(Snapshot network, FabricDirectory fabric, Search search, Instant now) {

    /** Limit on the hosts and role attributes in one row. */
    private static final int MOST_NAMES = 3;

    /** The first few of {@code total} names. */
    record Names(List<String> first, int total) {
        static Names of(Stream<String> names) {
            List<String> all = names.distinct().sorted().toList();
            return new Names(all.stream().limit(MOST_NAMES).toList(), all.size());
        }
    }

    /** @param dialers the identities that a Dial policy allows */
    record ServiceRow(String name, Names roles, String problem, Names hosts, String ends, int dialers, int circuits) {}

    record IdentityRow(String name, Names roles, boolean admin, String enrollment, String state) {}

    /** @param problem empty if dials may use it */
    record HostRow(String name, String router, String precedence, int cost, String problem) {}

    record CircuitRow(String id, String client, String host, List<String> path, boolean verified, Instant createdAt) {}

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
                service -> Stream.concat(Stream.of(service.name(), problem(service)), roles(service.roleAttributes())),
                service -> new ServiceRow(
                        service.name(),
                        Names.of(roles(service.roleAttributes())),
                        problem(service),
                        Names.of(hostsOf(service)
                                .filter(host -> host.problem().isEmpty())
                                .map(HostRow::name)),
                        Connection.ends(network.view, service),
                        network.view
                                .policies()
                                .identities(service.id(), PolicyType.DIAL)
                                .size(),
                        circuitsOf(service).size()));
    }

    Found<IdentityRow> identities() {
        return identities(network.identities);
    }

    Found<IdentityRow> allowed(String service, PolicyType type) {
        Set<IdentityId> allowed =
                network.view.policies().identities(named(service).id(), type);
        return identities(network.identities.stream()
                .filter(identity -> allowed.contains(identity.id()))
                .toList());
    }

    Found<HostRow> hosts(String service) {
        return search.in(
                hostsOf(named(service))
                        .sorted(Comparator.comparing(HostRow::name).thenComparing(HostRow::router))
                        .toList(),
                host -> Stream.of(host.name(), host.router()),
                Function.identity());
    }

    Found<CircuitRow> circuits(String service) {
        return search.in(
                circuitsOf(named(service)),
                circuit -> Stream.of(circuit.id().value(), tagged(circuit, "clientId"), tagged(circuit, "hostId")),
                circuit -> new CircuitRow(
                        circuit.id().value(),
                        tagged(circuit, "clientId"),
                        tagged(circuit, "hostId"),
                        circuit.nodes().stream().map(network::routerName).toList(),
                        circuit.verified(),
                        circuit.createdAt()));
    }

    private Found<IdentityRow> identities(List<Identity> all) {
        return search.in(
                all,
                identity -> Stream.concat(Stream.of(identity.name()), roles(identity.roleAttributes())),
                identity -> new IdentityRow(
                        identity.name(),
                        Names.of(roles(identity.roleAttributes())),
                        identity.admin(),
                        enrollment(identity),
                        identity.disabled(now)
                                ? "disabled"
                                : Snapshot.online(fabric, identity) ? "online" : "offline"));
    }

    private String enrollment(Identity identity) {
        if (identity.type().equals(Identities.TYPE_ROUTER)) {
            return "router";
        }
        if (network.view.count(
                        Authenticators.TYPE,
                        Authenticators.BY_IDENTITY,
                        identity.id().value())
                > 0) {
            return "enrolled";
        }
        return network.view.findAll(Enrollments.TYPE, Enrollments.BY_IDENTITY, identity.id()).stream()
                .map(enrollment -> enrollment.expiresAt().isAfter(now))
                .reduce(Boolean::logicalOr)
                .map(valid -> valid ? "token unused" : "token expired")
                .orElse(identity.externalId() == null ? "not enrolled" : "external");
    }

    private Stream<HostRow> hostsOf(Service service) {
        return fabric.terminators(service.id()).stream()
                .map(TerminatorStatus::terminator)
                .map(this::host);
    }

    private HostRow host(Terminator terminator) {
        IdentityId host = terminator.hostId();
        return new HostRow(
                host == null ? terminator.address() : identityName(host.value()),
                network.routerName(terminator.routerId()),
                terminator.precedence().name().toLowerCase(Locale.ROOT),
                terminator.cost(),
                fabric.refusal(terminator)
                        .orElse(fabric.router(terminator.routerId()).isPresent() ? "" : "its router is offline"));
    }

    private List<CircuitStatus> circuitsOf(Service service) {
        return network.circuits.getOrDefault(service.id(), List.of());
    }

    private String problem(Service service) {
        return network.serviceProblems.getOrDefault(service.name(), "");
    }

    private String tagged(CircuitStatus circuit, String tag) {
        return identityName(circuit.tags().getOrDefault(tag, ""));
    }

    private String identityName(String id) {
        return EntityId.isPossible(id)
                ? network.view
                        .get(Identities.TYPE, new IdentityId(id))
                        .map(Identity::name)
                        .orElse(id)
                : id;
    }

    private Service named(String name) {
        return network.view
                .find(Services.TYPE, Services.BY_NAME, name)
                .orElseThrow(() -> ApiErrors.notFound("no service has the name '" + PlainText.of(name) + "'"));
    }

    private static Stream<String> roles(Set<String> attributes) {
        return attributes.stream().map(attribute -> "#" + attribute);
    }
}
