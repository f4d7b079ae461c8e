package io.zitipekko.api.dashboard;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Grant;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.PostureCheck;
import io.zitipekko.actors.model.entity.RequestPolicy;
import io.zitipekko.actors.model.entity.RoleExpression;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.ServicePolicy;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.policy.ClientKind;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.PostureChecks;
import io.zitipekko.actors.model.type.RequestPolicies;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.access.Grants;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.Selection;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.actors.model.type.people.Subject;
import io.zitipekko.actors.model.writer.Draft;
import io.zitipekko.api.dashboard.Search.Found;
import io.zitipekko.transport.text.DayDuration;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Who may dial or host which service, and why. Only the rows of one page are built. */
record AccessTables(Snapshot network, Instant now) {

    /**
     * A policy that gives the access.
     *
     * @param roles those of its roles that select somebody
     * @param checks the posture checks that it requires
     * @param grant null for an ordinary policy
     */
    public record Reason(
            String policy,
            Names roles,
            Names checks,
            @Nullable GrantRow grant) {}

    /** @param shown names a device by its owner and host */
    public record GrantRow(
            String id,
            Owner.Ref who,
            String shown,
            String service,
            Instant expiresAt,
            String reason,
            String grantedBy) {}

    /**
     * @param allowed how many of the {@code devices} have the access
     * @param newDevice whether the row is about a device that the person has yet to add
     * @param routed whether the router policies leave one of them a router for the service
     * @param reasons the first few of {@code reasonCount}
     */
    public record AccessRow(
            Owner.Ref who,
            String state,
            String service,
            Names addresses,
            Snapshot.Status status,
            int allowed,
            int devices,
            boolean newDevice,
            boolean routed,
            List<Reason> reasons,
            int reasonCount) {}

    /** A request policy. */
    public record AskRow(String policy, Names requesters, Names approvers, String longest) {}

    Found<AskRow> whoMayAsk(Service service, Search search) {
        return search.page(
                RequestPolicies.of(network.view, service).stream()
                        .sorted(Comparator.comparing(RequestPolicy::name))
                        .toList(),
                policy -> new AskRow(
                        policy.name(),
                        Names.of(written(policy.requesterRoles(), Semantic.ANY_OF), Names.MANY),
                        Names.of(written(policy.approverRoles(), Semantic.ANY_OF), Names.MANY),
                        DayDuration.text(Duration.ofSeconds(policy.maxDurationSeconds()))));
    }

    Found<AccessRow> to(Service service, PolicyType type, Search search) {
        ModelView view = network.view;
        Set<IdentityId> selected = view.policies().identities(service.id(), type);
        Set<PersonId> people = view.policies().policiesOf(service.id()).stream()
                .filter(id -> Grants.ofPolicy(view, id)
                        .filter(grant -> view.expiredGrants().containsKey(grant.id()))
                        .isEmpty())
                .flatMap(id -> view.get(ServicePolicies.TYPE, id).stream())
                .filter(policy -> policy.type() == type)
                .flatMap(policy -> Subject.newDevicesOf(view, policy))
                .filter(person -> !SsoProviders.keepsOut(view, person))
                .map(Person::id)
                .collect(Collectors.toSet());
        return search.in(
                network.owners.stream()
                        .filter(owner -> (owner.person() != null
                                        && people.contains(owner.person().id()))
                                || owner.identities().stream()
                                        .anyMatch(identity -> selected.contains(identity.id())
                                                && ClientKind.permits(view, identity, service.id(), type)))
                        .toList(),
                owner -> Stream.of(owner.name()),
                owner -> row(owner, service, type));
    }

    Found<AccessRow> of(Owner owner, PolicyType type, Search search) {
        Set<ServiceId> allowed = Stream.concat(owner.identities().stream(), newDevice(owner).stream())
                .flatMap(identity -> ClientKind.services(Draft.having(network.view, identity), identity, type))
                .collect(Collectors.toSet());
        return search.in(
                network.services.stream()
                        .filter(service -> allowed.contains(service.id()))
                        .toList(),
                service -> Stream.concat(Stream.of(service.name()), network.addresses(service).dialed().stream()),
                service -> row(owner, service, type));
    }

    private Optional<Identity> newDevice(Owner owner) {
        return Optional.ofNullable(owner.person())
                .flatMap(person -> Subject.of(network.view, person).newDevice(network.view));
    }

    /** @param owner empty for the grants of everybody. A device also has those of its person */
    Found<GrantRow> grants(Optional<Owner> owner, Search search) {
        ModelView view = network.view;
        Set<EntityId> holders = new HashSet<>();
        owner.map(Owner::person).ifPresent(person -> holders.add(person.id()));
        owner.stream().flatMap(who -> who.identities().stream()).forEach(identity -> {
            holders.add(identity.id());
            Devices.owner(view, identity.id()).ifPresent(person -> holders.add(person.id()));
        });
        return search.in(
                network.grants.stream()
                        // Without a leader, nobody deletes a grant at its end.
                        .filter(grant -> grant.expiresAt().isAfter(now))
                        .filter(grant -> owner.isEmpty() || holders.contains(grant.holder()))
                        .toList(),
                grant -> Stream.of(Grants.holderName(view, grant), Grants.serviceName(view, grant), grant.reason()),
                this::row);
    }

    private GrantRow row(Grant grant) {
        return new GrantRow(
                grant.id().value(),
                grant.personId() == null
                        ? Owner.Ref.ofIdentity(Grants.holderName(network.view, grant))
                        : Owner.Ref.ofPerson(network.view, Grants.holderName(network.view, grant)),
                grant.personId() == null
                        ? network.displayName(grant.holder().value())
                        : Grants.holderName(network.view, grant),
                Grants.serviceName(network.view, grant),
                grant.expiresAt(),
                grant.reason(),
                grant.grantedBy());
    }

    /** Who may reach the service: by a policy, and then by a grant. */
    Stream<String> allowed(Service service) {
        return Stream.concat(
                roles(service, PolicyType.DIAL),
                network.grants.stream()
                        .filter(grant -> grant.serviceId().equals(service.id())
                                && grant.expiresAt().isAfter(now))
                        .map(grant -> "@" + row(grant).shown() + " (grant)"));
    }

    /** The roles of the service's ordinary policies of this type. */
    Stream<String> roles(Service service, PolicyType type) {
        ModelView view = network.view;
        return view.policies().policiesOf(service.id()).stream()
                .filter(id -> Grants.ofPolicy(view, id).isEmpty())
                .flatMap(id -> view.get(ServicePolicies.TYPE, id).stream())
                .filter(policy -> policy.type() == type)
                .flatMap(policy -> written(policy.identityRoles(), policy.semantic()))
                .sorted();
    }

    private AccessRow row(Owner owner, Service service, PolicyType type) {
        Optional<Identity> next = newDevice(owner);
        ModelView view = next.map(device -> Draft.having(network.view, device)).orElse(network.view);
        Predicate<Identity> may = identity -> ClientKind.permits(view, identity, service.id(), type);
        List<Identity> stored = owner.identities().stream().filter(may).toList();
        Optional<Identity> needed = next.filter(may)
                .filter(_ -> stored.stream().allMatch(identity -> Verdicts.isDisabled(network.view, identity, now)));
        List<Identity> allowed = needed.map(List::of).orElse(stored);
        List<ServicePolicy> policies = allowed.stream()
                .flatMap(identity -> view.policies().grants(identity.id(), service.id(), type).stream())
                .distinct()
                .flatMap(id -> view.get(ServicePolicies.TYPE, id).stream())
                .toList();
        return new AccessRow(
                owner.ref(network.view),
                network.state(owner, now),
                service.name(),
                Names.of(network.addresses(service).dialed().stream(), Names.FEW),
                network.status(service),
                stored.size(),
                owner.identities().size(),
                needed.isPresent(),
                allowed.stream()
                        .anyMatch(identity -> ClientKind.routers(view, identity, service.id(), type)
                                .findAny()
                                .isPresent()),
                policies.stream()
                        .limit(Names.FEW)
                        .map(policy -> reason(policy, allowed))
                        .toList(),
                policies.size());
    }

    private Reason reason(ServicePolicy policy, List<Identity> identities) {
        return new Reason(
                policy.name(),
                Names.of(
                        identities.stream()
                                .flatMap(identity -> written(selecting(policy, identity), policy.semantic())),
                        Names.FEW),
                Names.of(
                        network.view.policies().selectedPostureChecks(policy.id()).stream()
                                .flatMap(id -> network.view.get(PostureChecks.TYPE, id).stream())
                                .map(PostureCheck::name),
                        Names.FEW),
                Grants.ofPolicy(network.view, policy.id()).map(this::row).orElse(null));
    }

    private static List<String> selecting(ServicePolicy policy, Identity identity) {
        List<String> attributes = policy.identityRoles().stream()
                .filter(role -> role.startsWith("#"))
                .toList();
        List<String> own = attributes.stream()
                .filter(role -> role.equals(RoleExpression.ALL)
                        || identity.roleAttributes().contains(role.substring(1)))
                .toList();
        boolean enough = policy.semantic() == Semantic.ANY_OF || own.size() == attributes.size();
        return Stream.concat(
                        enough ? own.stream() : Stream.empty(),
                        Stream.of("@" + identity.id().value()).filter(policy.identityRoles()::contains))
                .toList();
    }

    /** With names instead of ids. The attributes of AllOf select only together, so they are one text. */
    Stream<String> written(List<String> roles, Semantic semantic) {
        List<String> attributes = roles.stream()
                .filter(role -> role.startsWith("#"))
                .map(role -> Selection.written(network.view, role))
                .toList();
        return Stream.concat(
                semantic == Semantic.ALL_OF && !attributes.isEmpty()
                        ? Stream.of(String.join(" and ", attributes))
                        : attributes.stream(),
                roles.stream()
                        .filter(role -> role.startsWith("@"))
                        .map(role -> "@" + network.displayName(role.substring(1))));
    }
}
