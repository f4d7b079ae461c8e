package io.zitipekko.api.dashboard;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.PostureCheck;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.ServicePolicy;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.type.EdgeRouterPolicies;
import io.zitipekko.actors.model.type.PostureChecks;
import io.zitipekko.actors.model.type.RequestPolicies;
import io.zitipekko.actors.model.type.ServiceEdgeRouterPolicies;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.people.ReservedAttributes;
import io.zitipekko.api.dashboard.Search.Found;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The policies, apart from those of grants. Only the rows of one page are built. */
record PolicyTables(Snapshot network, AccessTables access) {
    private static final int MAX_NAMES = 10;

    /**
     * Says that {@code who} {@code may} do something with {@code what}.
     *
     * @param name empty for the policy that comes with a router, whose name is made of an id
     */
    public record PolicyRow(String name, Names who, String may, Names what, Names checks) {}

    private record Rule(String name, List<String> roles, Supplier<PolicyRow> row) {}

    /** @param group the key of one that they must name; empty for all */
    Found<PolicyRow> ofServices(Optional<String> group, Search search) {
        List<Rule> rules = new ArrayList<>();
        network.view.all(ServicePolicies.TYPE).stream()
                .filter(policy -> !ServicePolicies.isOfGrant(policy))
                .forEach(policy -> rules.add(new Rule(policy.name(), policy.identityRoles(), () -> row(policy))));
        network.view.all(RequestPolicies.TYPE).forEach(policy -> {
            rules.add(rule(policy.name(), policy.requesterRoles(), "ask for", policy.serviceRoles()));
            if (!policy.approverRoles().isEmpty()) {
                rules.add(rule(policy.name(), policy.approverRoles(), "approve requests for", policy.serviceRoles()));
            }
        });
        group.ifPresent(key -> rules.removeIf(rule -> !rule.roles().contains("#" + ReservedAttributes.GROUP + key)));
        return page(rules.stream(), search);
    }

    Found<PolicyRow> ofRouters(Search search) {
        ModelView view = network.view;
        return page(
                Stream.concat(
                        view.all(EdgeRouterPolicies.TYPE).stream()
                                .map(policy -> new Rule(
                                        policy.name(),
                                        policy.identityRoles(),
                                        () -> row(
                                                policy.meta().system() ? "" : policy.name(),
                                                access.written(policy.identityRoles(), policy.semantic()),
                                                "connect to",
                                                routers(view.policies().selectedRouters(policy.id()))))),
                        view.all(ServiceEdgeRouterPolicies.TYPE).stream()
                                .map(policy -> new Rule(
                                        policy.name(),
                                        policy.serviceRoles(),
                                        () -> row(
                                                policy.name(),
                                                services(view.policies().selectedServices(policy.id()).stream()),
                                                "be reached through",
                                                routers(view.policies().selectedRouters(policy.id())))))),
                search);
    }

    private static Found<PolicyRow> page(Stream<Rule> rules, Search search) {
        return search.in(
                rules.sorted(Comparator.comparing(Rule::name)).toList(),
                rule -> Stream.concat(Stream.of(rule.name()), rule.roles().stream()),
                rule -> rule.row().get());
    }

    private Rule rule(String name, List<String> who, String may, List<String> services) {
        return new Rule(
                name,
                who,
                () -> row(
                        name,
                        access.written(who, Semantic.ANY_OF),
                        may,
                        services.stream()
                                .flatMap(role -> role.startsWith("@")
                                        ? services(Stream.of(new ServiceId(role.substring(1))))
                                        : Stream.of(role))));
    }

    private PolicyRow row(ServicePolicy policy) {
        ModelView view = network.view;
        return new PolicyRow(
                policy.name(),
                Names.of(access.written(policy.identityRoles(), policy.semantic()), MAX_NAMES),
                policy.type() == PolicyType.DIAL ? "reach" : "host",
                Names.of(services(view.policies().selectedServices(policy.id()).stream()), MAX_NAMES),
                Names.of(
                        view.policies().selectedPostureChecks(policy.id()).stream()
                                .flatMap(id -> view.get(PostureChecks.TYPE, id).stream())
                                .map(PostureCheck::name),
                        MAX_NAMES));
    }

    private static PolicyRow row(String name, Stream<String> who, String may, Stream<String> what) {
        return new PolicyRow(name, Names.of(who, MAX_NAMES), may, Names.of(what, MAX_NAMES), new Names(List.of(), 0));
    }

    private Stream<String> services(Stream<ServiceId> ids) {
        return ids.flatMap(id -> network.view.get(Services.TYPE, id).stream())
                .map(Service::name)
                .sorted();
    }

    private Stream<String> routers(Set<RouterId> ids) {
        return ids.stream().map(network::routerName).sorted();
    }
}
