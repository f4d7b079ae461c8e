package io.zitipekko.actors.model.policy.index;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.EdgeRouterPolicy;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.PostureCheck;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.ServiceEdgeRouterPolicy;
import io.zitipekko.actors.model.entity.ServicePolicy;
import io.zitipekko.actors.model.id.EdgeRouterPolicyId;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.GrantId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.PostureCheckId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceEdgeRouterPolicyId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.ServicePolicyId;
import io.zitipekko.actors.model.policy.AccessSets;
import io.zitipekko.actors.model.policy.PolicyIndex;
import io.zitipekko.actors.model.policy.SelectedNumbers;
import io.zitipekko.actors.model.type.EdgeRouterPolicies;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.PostureChecks;
import io.zitipekko.actors.model.type.ServiceEdgeRouterPolicies;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.people.SsoAdministrators;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.RoaringBitmap;

/**
 * A {@link PolicyIndex} that is updated change by change. Each attribute has a bitmap of the entities that have it. The
 * policies read these bitmaps, so a changed entity costs the same however many policies name its attributes. The new
 * index shares all other data with the previous one. Changes of entity types that have no part in policies cost nothing.
 */
public final class IncrementalPolicyIndex implements PolicyIndex {
    private static final Object ANY = new Object();

    public static final IncrementalPolicyIndex EMPTY = new IncrementalPolicyIndex(
            Members.NONE,
            Members.NONE,
            Members.NONE,
            PolicyTable.empty(),
            PolicyTable.empty(),
            PolicyTable.empty(),
            PostureSelections.NONE,
            _ -> false);

    private final Members identities;
    private final Members services;
    private final Members routers;
    private final PolicyTable<Right> servicePolicies;
    private final PolicyTable<Object> edgeRouterPolicies;
    private final PolicyTable<Object> serviceEdgeRouterPolicies;
    private final PostureSelections postureChecks;
    private final Predicate<GrantId> ignored;

    /** @param grant null for an ordinary policy */
    private record Right(PolicyType type, @Nullable GrantId grant) {}

    private IncrementalPolicyIndex(
            Members identities,
            Members services,
            Members routers,
            PolicyTable<Right> servicePolicies,
            PolicyTable<Object> edgeRouterPolicies,
            PolicyTable<Object> serviceEdgeRouterPolicies,
            PostureSelections postureChecks,
            Predicate<GrantId> ignored) {
        this.identities = identities;
        this.services = services;
        this.routers = routers;
        this.servicePolicies = servicePolicies;
        this.edgeRouterPolicies = edgeRouterPolicies;
        this.serviceEdgeRouterPolicies = serviceEdgeRouterPolicies;
        this.postureChecks = postureChecks;
        this.ignored = ignored;
    }

    /**
     * The updates for the entity types that have a part in policies. An update gets the id, and the entity or null if
     * it is deleted.
     */
    private static final class Steps {
        private static final Map<EntityType<?>, Step> BY_TYPE = Map.of(
                Identities.TYPE, step(Identity.class, IncrementalPolicyIndex::identityChanged),
                Services.TYPE, step(Service.class, IncrementalPolicyIndex::serviceChanged),
                EdgeRouters.TYPE, step(EdgeRouter.class, IncrementalPolicyIndex::routerChanged),
                PostureChecks.TYPE, step(PostureCheck.class, IncrementalPolicyIndex::postureCheckChanged),
                ServicePolicies.TYPE, step(ServicePolicy.class, IncrementalPolicyIndex::servicePolicyChanged),
                EdgeRouterPolicies.TYPE, step(EdgeRouterPolicy.class, IncrementalPolicyIndex::edgeRouterPolicyChanged),
                ServiceEdgeRouterPolicies.TYPE,
                        step(ServiceEdgeRouterPolicy.class, IncrementalPolicyIndex::serviceEdgeRouterPolicyChanged));

        private interface Step {
            IncrementalPolicyIndex apply(IncrementalPolicyIndex index, EntityId id, @Nullable Entity entity);
        }

        private interface TypedStep<E> {
            IncrementalPolicyIndex apply(IncrementalPolicyIndex index, EntityId id, @Nullable E entity);
        }

        private static <E extends Entity> Step step(Class<E> type, TypedStep<E> step) {
            return (index, id, entity) -> step.apply(index, id, entity == null ? null : type.cast(entity));
        }
    }

    /** The index of many entities. This takes much less time than to add one after the other. */
    public static IncrementalPolicyIndex of(Entities entities) {
        IncrementalPolicyIndex index = new IncrementalPolicyIndex(
                Members.of(
                        entities.all(Identities.TYPE).stream()
                                .filter(identity -> !SsoAdministrators.isOne(identity))
                                .toList(),
                        Identity::roleAttributes),
                Members.of(
                        entities.all(Services.TYPE).stream()
                                .filter(service -> !service.fabricOnly())
                                .toList(),
                        Service::roleAttributes),
                Members.of(
                        entities.all(EdgeRouters.TYPE).stream()
                                .filter(router -> !router.transit())
                                .toList(),
                        EdgeRouter::roleAttributes),
                EMPTY.servicePolicies,
                EMPTY.edgeRouterPolicies,
                EMPTY.serviceEdgeRouterPolicies,
                EMPTY.postureChecks,
                EMPTY.ignored);
        for (EntityType<?> type : List.of(
                PostureChecks.TYPE, ServicePolicies.TYPE, EdgeRouterPolicies.TYPE, ServiceEdgeRouterPolicies.TYPE)) {
            Steps.Step step = Objects.requireNonNull(Steps.BY_TYPE.get(type));
            for (Entity entity : entities.all(type)) {
                index = step.apply(index, entity.id(), entity);
            }
        }
        return index;
    }

    /** The index after {@code change}. */
    public IncrementalPolicyIndex with(Change change) {
        Steps.Step step = Steps.BY_TYPE.get(change.type());
        if (step == null) {
            return this;
        }
        return step.apply(this, change.id(), change instanceof Change.Put<?> put ? put.entity() : null);
    }

    /** Policies do not select an administrator's SSO login. */
    private IncrementalPolicyIndex identityChanged(EntityId id, @Nullable Identity identity) {
        Set<String> attributes =
                identity == null || SsoAdministrators.isOne(identity) ? null : identity.roleAttributes();
        return memberChanged(
                identities,
                id,
                attributes,
                (members, moved) -> new IncrementalPolicyIndex(
                        members,
                        services,
                        routers,
                        servicePolicies.leftChanged(moved.before(), moved.after()),
                        edgeRouterPolicies.leftChanged(moved.before(), moved.after()),
                        serviceEdgeRouterPolicies,
                        postureChecks,
                        ignored));
    }

    /** Policies do not select fabric-only services. */
    private IncrementalPolicyIndex serviceChanged(EntityId id, @Nullable Service service) {
        Set<String> attributes = service == null || service.fabricOnly() ? null : service.roleAttributes();
        return memberChanged(
                services,
                id,
                attributes,
                (members, moved) -> new IncrementalPolicyIndex(
                        identities,
                        members,
                        routers,
                        servicePolicies.rightChanged(moved.before(), moved.after()),
                        edgeRouterPolicies,
                        serviceEdgeRouterPolicies.leftChanged(moved.before(), moved.after()),
                        postureChecks,
                        ignored));
    }

    /** Policies do not select routers without an edge. */
    private IncrementalPolicyIndex routerChanged(EntityId id, @Nullable EdgeRouter router) {
        Set<String> attributes = router == null || router.transit() ? null : router.roleAttributes();
        return memberChanged(
                routers,
                id,
                attributes,
                (members, moved) -> new IncrementalPolicyIndex(
                        identities,
                        services,
                        members,
                        servicePolicies,
                        edgeRouterPolicies.rightChanged(moved.before(), moved.after()),
                        serviceEdgeRouterPolicies.rightChanged(moved.before(), moved.after()),
                        postureChecks,
                        ignored));
    }

    private IncrementalPolicyIndex postureCheckChanged(EntityId id, @Nullable PostureCheck check) {
        PostureSelections changed = postureChecks.checkChanged(id, check == null ? null : check.roleAttributes());
        return changed == postureChecks
                ? this
                : new IncrementalPolicyIndex(
                        identities,
                        services,
                        routers,
                        servicePolicies,
                        edgeRouterPolicies,
                        serviceEdgeRouterPolicies,
                        changed,
                        ignored);
    }

    /** A member before and after a change. {@code before} is null if it is new, {@code after} if it is deleted. */
    private record Moved(Members.@Nullable Member before, Members.@Nullable Member after) {}

    private IncrementalPolicyIndex memberChanged(
            Members members,
            EntityId id,
            @Nullable Set<String> attributes,
            BiFunction<Members, Moved, IncrementalPolicyIndex> rebuilt) {
        Members.Member before = members.get(id.value());
        if (attributes == null) {
            return before == null ? this : rebuilt.apply(members.remove(before), new Moved(before, null));
        }
        if (before != null && before.attributes().equals(attributes)) {
            return this;
        }
        Members changed = members.put(id, attributes);
        return rebuilt.apply(changed, new Moved(before, changed.get(id.value())));
    }

    private IncrementalPolicyIndex servicePolicyChanged(EntityId id, @Nullable ServicePolicy policy) {
        PolicyTable<Right> changed = policy == null
                ? servicePolicies.remove(id.value())
                : servicePolicies.put(
                        id.value(),
                        new Right(policy.type(), ServicePolicies.isOfGrant(policy) ? new GrantId(id.value()) : null),
                        RoleList.of(policy.identityRoles(), policy.semantic()),
                        identities,
                        RoleList.of(policy.serviceRoles(), policy.semantic()),
                        services);
        RoleList checks = policy == null ? null : RoleList.of(policy.postureCheckRoles(), policy.semantic());
        return new IncrementalPolicyIndex(
                identities,
                services,
                routers,
                changed,
                edgeRouterPolicies,
                serviceEdgeRouterPolicies,
                postureChecks.policyChanged(id.value(), checks),
                ignored);
    }

    private IncrementalPolicyIndex edgeRouterPolicyChanged(EntityId id, @Nullable EdgeRouterPolicy policy) {
        PolicyTable<Object> changed = policy == null
                ? edgeRouterPolicies.remove(id.value())
                : edgeRouterPolicies.put(
                        id.value(),
                        ANY,
                        RoleList.of(policy.identityRoles(), policy.semantic()),
                        identities,
                        RoleList.of(policy.edgeRouterRoles(), policy.semantic()),
                        routers);
        return new IncrementalPolicyIndex(
                identities,
                services,
                routers,
                servicePolicies,
                changed,
                serviceEdgeRouterPolicies,
                postureChecks,
                ignored);
    }

    private IncrementalPolicyIndex serviceEdgeRouterPolicyChanged(
            EntityId id, @Nullable ServiceEdgeRouterPolicy policy) {
        PolicyTable<Object> changed = policy == null
                ? serviceEdgeRouterPolicies.remove(id.value())
                : serviceEdgeRouterPolicies.put(
                        id.value(),
                        ANY,
                        RoleList.of(policy.serviceRoles(), policy.semantic()),
                        services,
                        RoleList.of(policy.edgeRouterRoles(), policy.semantic()),
                        routers);
        return new IncrementalPolicyIndex(
                identities, services, routers, servicePolicies, edgeRouterPolicies, changed, postureChecks, ignored);
    }

    /** The same index, in which these grants allow nothing. Costs nothing. */
    public IncrementalPolicyIndex without(Predicate<GrantId> grants) {
        return new IncrementalPolicyIndex(
                identities,
                services,
                routers,
                servicePolicies,
                edgeRouterPolicies,
                serviceEdgeRouterPolicies,
                postureChecks,
                grants);
    }

    @Override
    public PolicyIndex withoutGrants() {
        return without(_ -> true);
    }

    private boolean inForce(Right right) {
        return right.grant() == null || !ignored.test(right.grant());
    }

    private Predicate<Right> inForce(PolicyType type) {
        return right -> right.type() == type && inForce(right);
    }

    private boolean isGranted(Right right) {
        return right.grant() != null && inForce(right);
    }

    @Override
    public boolean hasGrant(IdentityId identity, ServiceId service) {
        return servicePolicies.joins(identities.get(identity.value()), services.get(service.value()), this::isGranted);
    }

    @Override
    public Set<RouterId> routersWithGrants(IdentityId identity) {
        RoaringBitmap all = routerOrdinals(identity);
        for (ServiceId granted :
                serviceSet(servicePolicies.rightOf(identities.get(identity.value()), services, this::isGranted))) {
            all = RoaringBitmap.or(all, routerOrdinals(granted));
        }
        return routerSet(all);
    }

    @Override
    public boolean allows(IdentityId identity, ServiceId service, PolicyType type) {
        return servicePolicies.joins(identities.get(identity.value()), services.get(service.value()), inForce(type));
    }

    @Override
    public List<ServicePolicyId> grants(IdentityId identity, ServiceId service, PolicyType type) {
        return servicePolicies
                .joining(identities.get(identity.value()), services.get(service.value()), inForce(type))
                .stream()
                .map(ServicePolicyId::new)
                .toList();
    }

    @Override
    public boolean allowsUnchecked(IdentityId identity, ServiceId service, PolicyType type) {
        return servicePolicies
                .joining(identities.get(identity.value()), services.get(service.value()), inForce(type))
                .stream()
                .anyMatch(postureChecks::free);
    }

    @Override
    public Set<ServiceId> services(IdentityId identity, PolicyType type) {
        return serviceSet(servicePolicies.rightOf(identities.get(identity.value()), services, inForce(type)));
    }

    @Override
    public Set<ServiceId> services(IdentityId identity) {
        return serviceSet(servicePolicies.rightOf(identities.get(identity.value()), services, this::inForce));
    }

    @Override
    public Set<IdentityId> identities(ServiceId service, PolicyType type) {
        return identitySet(servicePolicies.leftOf(services.get(service.value()), identities, inForce(type)));
    }

    @Override
    public Set<RouterId> routers(IdentityId identity) {
        return routerSet(routerOrdinals(identity));
    }

    private RoaringBitmap routerOrdinals(IdentityId identity) {
        return edgeRouterPolicies.rightOf(identities.get(identity.value()), routers, _ -> true);
    }

    @Override
    public Set<IdentityId> identities(RouterId router) {
        return identitySet(edgeRouterPolicies.leftOf(routers.get(router.value()), identities, _ -> true));
    }

    @Override
    public Set<RouterId> routers(ServiceId service) {
        return routerSet(routerOrdinals(service));
    }

    private RoaringBitmap routerOrdinals(ServiceId service) {
        return serviceEdgeRouterPolicies.rightOf(services.get(service.value()), routers, _ -> true);
    }

    @Override
    public Set<RouterId> routers(IdentityId identity, ServiceId service) {
        return routerSet(
                edgeRouterPolicies.rightAmong(identities.get(identity.value()), routers, routerOrdinals(service)));
    }

    @Override
    public Set<ServiceId> services(RouterId router) {
        return serviceSet(serviceEdgeRouterPolicies.leftOf(routers.get(router.value()), services, _ -> true));
    }

    @Override
    public boolean mayUse(IdentityId identity, ServiceId service, RouterId router) {
        Members.Member routerMember = routers.get(router.value());
        return edgeRouterPolicies.joins(identities.get(identity.value()), routerMember, _ -> true)
                && serviceEdgeRouterPolicies.joins(services.get(service.value()), routerMember, _ -> true);
    }

    @Override
    public Set<IdentityId> selectedIdentities(ServicePolicyId policy) {
        PolicySide.Selection selection = servicePolicies.left().of(policy.value());
        return selection == null ? Set.of() : identitySet(selection.among(identities));
    }

    @Override
    public Set<ServiceId> selectedServices(ServicePolicyId policy) {
        PolicySide.Selection selection = servicePolicies.right().of(policy.value());
        return selection == null ? Set.of() : serviceSet(selection.among(services));
    }

    @Override
    public Set<PostureCheckId> selectedPostureChecks(ServicePolicyId policy) {
        return postureChecks.of(policy.value());
    }

    @Override
    public SelectedNumbers selectedNumbers() {
        Positions<IdentityId> identityPositions = new Positions<>(identities, IdentityId.class);
        Positions<ServiceId> servicePositions = new Positions<>(services, ServiceId.class);
        return new SelectedNumbers() {
            @Override
            public List<IdentityId> identities() {
                return identityPositions.ids();
            }

            @Override
            public List<ServiceId> services() {
                return servicePositions.ids();
            }

            @Override
            public RoaringBitmap identities(ServicePolicyId policy) {
                return selected(servicePolicies.left(), policy, identities, identityPositions);
            }

            @Override
            public RoaringBitmap services(ServicePolicyId policy) {
                return selected(servicePolicies.right(), policy, services, servicePositions);
            }
        };
    }

    @Override
    public AccessSets sets(ToIntFunction<ServiceId> numbers) {
        return new BundledAccess<>(
                identities,
                services,
                routers,
                servicePolicies,
                edgeRouterPolicies,
                serviceEdgeRouterPolicies,
                postureChecks,
                this::inForce,
                numbers);
    }

    private static RoaringBitmap selected(
            PolicySide side, ServicePolicyId policy, Members members, Positions<?> positions) {
        PolicySide.Selection selection = side.of(policy.value());
        return selection == null ? new RoaringBitmap() : positions.of(selection.among(members));
    }

    @Override
    public Set<IdentityId> selectedIdentities(EdgeRouterPolicyId policy) {
        PolicySide.Selection selection = edgeRouterPolicies.left().of(policy.value());
        return selection == null ? Set.of() : identitySet(selection.among(identities));
    }

    @Override
    public Set<RouterId> selectedRouters(EdgeRouterPolicyId policy) {
        PolicySide.Selection selection = edgeRouterPolicies.right().of(policy.value());
        return selection == null ? Set.of() : routerSet(selection.among(routers));
    }

    @Override
    public Set<ServiceId> selectedServices(ServiceEdgeRouterPolicyId policy) {
        PolicySide.Selection selection = serviceEdgeRouterPolicies.left().of(policy.value());
        return selection == null ? Set.of() : serviceSet(selection.among(services));
    }

    @Override
    public Set<RouterId> selectedRouters(ServiceEdgeRouterPolicyId policy) {
        PolicySide.Selection selection = serviceEdgeRouterPolicies.right().of(policy.value());
        return selection == null ? Set.of() : routerSet(selection.among(routers));
    }

    @Override
    public List<ServicePolicyId> policiesOf(IdentityId identity) {
        return policiesOf(servicePolicies.left(), identities.get(identity.value()));
    }

    @Override
    public List<ServicePolicyId> policiesOf(ServiceId service) {
        return policiesOf(servicePolicies.right(), services.get(service.value()));
    }

    @Override
    public List<ServicePolicyId> policiesOf(PostureCheckId check) {
        return postureChecks.selecting(check.value()).stream()
                .sorted()
                .map(ServicePolicyId::new)
                .toList();
    }

    private static List<ServicePolicyId> policiesOf(PolicySide side, Members.@Nullable Member member) {
        return member == null
                ? List.of()
                : side.selecting(member).stream()
                        .sorted()
                        .map(ServicePolicyId::new)
                        .toList();
    }

    private Set<IdentityId> identitySet(RoaringBitmap ordinals) {
        return new MemberSet<>(identities, ordinals, IdentityId.class);
    }

    private Set<ServiceId> serviceSet(RoaringBitmap ordinals) {
        return new MemberSet<>(services, ordinals, ServiceId.class);
    }

    private Set<RouterId> routerSet(RoaringBitmap ordinals) {
        return new MemberSet<>(routers, ordinals, RouterId.class);
    }

    @Override
    public SortedMap<String, Integer> roleAttributes(EntityType<?> type) {
        if (type.equals(PostureChecks.TYPE)) {
            return postureChecks.attributes();
        }
        return (type.equals(Identities.TYPE) ? identities : type.equals(Services.TYPE) ? services : routers)
                .attributes();
    }
}
