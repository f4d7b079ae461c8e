package io.zitipekko.actors.model.policy.index;

import static io.zitipekko.actors.model.Samples.*;
import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ChangeSet;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.ServicePolicyId;
import io.zitipekko.actors.model.policy.PolicyIndex;
import io.zitipekko.actors.model.type.EdgeRouterPolicies;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.ServiceEdgeRouterPolicies;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.view.ModelState;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;

class IncrementalPolicyIndexTest {
    private static final String[] IDS = {"1", "2", "3", "4"};
    private static final String[] POLICY_IDS = {"1", "2", "3", "4", "5", "6", "7", "8", "9", "10"};
    private static final String[] ATTRIBUTES = {"a", "b", "c"};

    private static ModelState with(ModelState state, Change... changes) {
        return state.with(new ChangeSet(state.index(), List.of(changes), Proposal.Author.CONTROLLER));
    }

    private static ModelState with(ModelState state, List<Change> changes) {
        return state.with(new ChangeSet(state.index(), changes, Proposal.Author.CONTROLLER));
    }

    @Property
    void answersAsTheRulesReadAfterAnyHistory(@ForAll("histories") List<Change> history) {
        ModelState state = ModelState.EMPTY;
        for (Change change : history) {
            state = with(state, change);
        }
        assertAgrees(state);
    }

    @Property(tries = 50)
    void answersTheSameWhenBuiltFromASnapshot(@ForAll("histories") List<Change> history) {
        ModelState state = ModelState.EMPTY;
        for (Change change : history) {
            state = with(state, change);
        }
        List<Change> facts = new ArrayList<>();
        for (var type : List.of(
                Identities.TYPE,
                Services.TYPE,
                EdgeRouters.TYPE,
                ServicePolicies.TYPE,
                EdgeRouterPolicies.TYPE,
                ServiceEdgeRouterPolicies.TYPE)) {
            addAll(type, state, facts);
        }
        assertAgrees(ModelState.EMPTY.restored(state.index(), facts));
    }

    private static <E extends Entity> void addAll(EntityType<E> type, ModelState state, List<Change> facts) {
        state.all(type).forEach(entity -> facts.add(put(type, entity)));
    }

    private static <E extends Entity> Map<String, Integer> counted(
            ModelState state, EntityType<E> type, Function<E, Set<String>> attributes) {
        Map<String, Integer> counts = new HashMap<>();
        state.all(type)
                .forEach(entity ->
                        attributes.apply(entity).forEach(attribute -> counts.merge(attribute, 1, Integer::sum)));
        return counts;
    }

    private static void assertAgrees(ModelState state) {
        NaivePolicies naive = new NaivePolicies(state);
        PolicyIndex index = state.policies();
        assertThat(index.roleAttributes(Identities.TYPE))
                .isEqualTo(counted(state, Identities.TYPE, Identity::roleAttributes));
        assertThat(index.roleAttributes(Services.TYPE))
                .isEqualTo(counted(state, Services.TYPE, Service::roleAttributes));
        assertThat(index.roleAttributes(EdgeRouters.TYPE))
                .isEqualTo(counted(state, EdgeRouters.TYPE, EdgeRouter::roleAttributes));
        for (Identity identity : state.all(Identities.TYPE)) {
            for (PolicyType type : PolicyType.values()) {
                Set<ServiceId> services = new HashSet<>();
                for (Service service : state.all(Services.TYPE)) {
                    List<ServicePolicyId> grants = naive.granting(identity, service, type).stream()
                            .map(policy -> policy.id())
                            .toList();
                    assertThat(index.grants(identity.id(), service.id(), type)).isEqualTo(grants);
                    assertThat(index.allows(identity.id(), service.id(), type)).isEqualTo(!grants.isEmpty());
                    assertThat(index.identities(service.id(), type).contains(identity.id()))
                            .isEqualTo(!grants.isEmpty());
                    if (!grants.isEmpty()) {
                        services.add(service.id());
                    }
                }
                assertThat(index.services(identity.id(), type)).isEqualTo(services);
            }
            Set<RouterId> routers = new HashSet<>();
            for (EdgeRouter router : state.all(EdgeRouters.TYPE)) {
                boolean may = naive.mayUse(identity, router);
                assertThat(index.identities(router.id()).contains(identity.id()))
                        .isEqualTo(may);
                if (may) {
                    routers.add(router.id());
                }
                for (Service service : state.all(Services.TYPE)) {
                    assertThat(index.mayUse(identity.id(), service.id(), router.id()))
                            .isEqualTo(may && naive.reachable(service, router));
                    assertThat(index.routers(identity.id(), service.id()).contains(router.id()))
                            .isEqualTo(may && naive.reachable(service, router));
                }
            }
            assertThat(index.routers(identity.id())).isEqualTo(routers);
        }
        for (Service service : state.all(Services.TYPE)) {
            for (EdgeRouter router : state.all(EdgeRouters.TYPE)) {
                boolean reachable = naive.reachable(service, router);
                assertThat(index.routers(service.id()).contains(router.id())).isEqualTo(reachable);
                assertThat(index.services(router.id()).contains(service.id())).isEqualTo(reachable);
            }
        }
    }

    @Provide
    Arbitrary<List<Change>> histories() {
        Arbitrary<String> ids = Arbitraries.of(IDS);
        Arbitrary<String> policies = Arbitraries.of(POLICY_IDS);
        Arbitrary<String[]> attributes =
                Arbitraries.of(ATTRIBUTES).set().ofMaxSize(3).map(set -> set.toArray(String[]::new));
        Arbitrary<List<String>> roles = Arbitraries.frequencyOf(
                net.jqwik.api.Tuple.of(1, Arbitraries.just(List.of("#all"))),
                net.jqwik.api.Tuple.of(
                        6,
                        Arbitraries.of("#a", "#b", "#c", "@1", "@2", "@3", "@4")
                                .list()
                                .uniqueElements()
                                .ofMaxSize(4)));
        Arbitrary<Semantic> semantics = Arbitraries.of(Semantic.values());
        Arbitrary<PolicyType> types = Arbitraries.of(PolicyType.values());
        Arbitrary<Change> changes = Arbitraries.oneOf(
                Combinators.combine(ids, attributes).as((id, with) -> put(identity(id, with))),
                Combinators.combine(ids, attributes).as((id, with) -> put(service(id, with))),
                Combinators.combine(ids, attributes).as((id, with) -> put(router(id, false, with))),
                Combinators.combine(policies, types, semantics, roles, roles)
                        .as((id, type, semantic, left, right) -> put(servicePolicy(id, type, semantic, left, right))),
                Combinators.combine(policies, semantics, roles, roles)
                        .as((id, semantic, left, right) -> put(edgeRouterPolicy(id, semantic, left, right))),
                Combinators.combine(policies, semantics, roles, roles)
                        .as((id, semantic, left, right) -> put(serviceEdgeRouterPolicy(id, semantic, left, right))),
                Combinators.combine(
                                ids,
                                Arbitraries.of(
                                        Identities.TYPE,
                                        Services.TYPE,
                                        EdgeRouters.TYPE,
                                        ServicePolicies.TYPE,
                                        EdgeRouterPolicies.TYPE,
                                        ServiceEdgeRouterPolicies.TYPE))
                        .as((id, type) -> delete(type, id)));
        return changes.list().ofMinSize(5).ofMaxSize(60);
    }

    @Test
    void findsTheOnePolicyOfAServiceWithoutALookAtAllPoliciesOfTheIdentity() {
        int services = 3_000;
        List<Change> facts = new ArrayList<>(List.of(put(identity("i1", "employees"))));
        for (int i = 0; i < services; i++) {
            facts.add(put(service("s" + i)));
            facts.add(put(servicePolicy(
                    "p" + i, PolicyType.DIAL, Semantic.ANY_OF, List.of("#employees"), List.of("@s" + i))));
        }
        PolicyIndex index = ModelState.EMPTY.restored(1, facts).policies();
        IdentityId identity = new IdentityId("i1");

        long start = processorTime();
        for (int i = 0; i < services; i++) {
            ServiceId service = new ServiceId("s" + i);
            assertThat(index.allows(identity, service, PolicyType.DIAL)).isTrue();
            assertThat(index.allows(identity, service, PolicyType.BIND)).isFalse();
            assertThat(index.allowsUnchecked(identity, service, PolicyType.DIAL))
                    .isTrue();
            assertThat(index.grants(identity, service, PolicyType.DIAL)).containsExactly(new ServicePolicyId("p" + i));
        }

        // With a look at all policies it would be more than ten seconds.
        assertThat(processorTime() - start).isLessThan(Duration.ofSeconds(3).toNanos());
    }

    @Test
    void aNewIdentityCostsNoCopyForEachPolicyThatNamesItsRole() {
        List<Change> facts = new ArrayList<>();
        for (int i = 0; i < 60_000; i++) {
            facts.add(put(identity("i" + i, i % 2 == 0 ? "staff" : "guests")));
        }
        for (int i = 0; i < 1_000; i++) {
            facts.add(put(servicePolicy(
                    "p" + i, PolicyType.DIAL, Semantic.ANY_OF, List.of("#staff", "@i" + i), List.of("@s" + i))));
        }
        ModelState state = ModelState.EMPTY.restored(1, facts);

        long start = processorTime();
        for (int i = 0; i < 1_000; i++) {
            state = with(state, put(identity("new" + i, "staff")));
        }

        // With a copy of the selected identities for each policy it would be several seconds.
        assertThat(processorTime() - start).isLessThan(Duration.ofSeconds(1).toNanos());
        assertThat(state.policies().selectedIdentities(new ServicePolicyId("p1")))
                .hasSize(31_001)
                .contains(new IdentityId("i1"), new IdentityId("new999"));
    }

    private static long processorTime() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    @Test
    void namesThePoliciesThatGrant() {
        ModelState state = with(
                ModelState.EMPTY,
                put(identity("i1", "sales")),
                put(service("s1", "web")),
                put(servicePolicy("p1", PolicyType.DIAL, Semantic.ANY_OF, List.of("#sales"), List.of("#web"))),
                put(servicePolicy("p2", PolicyType.DIAL, Semantic.ALL_OF, List.of("@i1"), List.of("#all"))),
                put(servicePolicy("p3", PolicyType.BIND, Semantic.ALL_OF, List.of("#all"), List.of("#all"))));

        assertThat(state.policies().grants(new IdentityId("i1"), new ServiceId("s1"), PolicyType.DIAL))
                .containsExactly(new ServicePolicyId("p1"), new ServicePolicyId("p2"));
        assertThat(state.policies().selectedIdentities(new ServicePolicyId("p1")))
                .containsExactly(new IdentityId("i1"));
        assertThat(state.policies().selectedServices(new ServicePolicyId("p3"))).containsExactly(new ServiceId("s1"));
    }

    @Test
    void selectsNoFabricOnlyService() {
        ModelState state = with(
                ModelState.EMPTY,
                put(identity("i1")),
                put(service("edge")),
                put(fabricService("fabric")),
                put(router("r1", false)),
                put(servicePolicy("p1", PolicyType.DIAL, Semantic.ANY_OF, List.of("#all"), List.of("#all"))),
                put(serviceEdgeRouterPolicy("p2", Semantic.ANY_OF, List.of("#all"), List.of("#all"))));

        for (PolicyIndex index : List.of(state.policies(), IncrementalPolicyIndex.of(state))) {
            assertThat(index.services(new IdentityId("i1"), PolicyType.DIAL)).containsExactly(new ServiceId("edge"));
            assertThat(index.allows(new IdentityId("i1"), new ServiceId("fabric"), PolicyType.DIAL))
                    .isFalse();
            assertThat(index.services(new RouterId("r1"))).containsExactly(new ServiceId("edge"));
        }
    }

    @Test
    void selectsNoRouterWithoutAnEdge() {
        ModelState state = with(
                ModelState.EMPTY,
                put(identity("i1")),
                put(router("edge", false)),
                put(transitRouter("transit")),
                put(edgeRouterPolicy("p1", Semantic.ANY_OF, List.of("#all"), List.of("#all"))));

        assertThat(state.policies().routers(new IdentityId("i1"))).containsExactly(new RouterId("edge"));
        assertThat(IncrementalPolicyIndex.of(state).routers(new IdentityId("i1")))
                .containsExactly(new RouterId("edge"));
    }

    @Test
    void deniesTheUnknown() {
        PolicyIndex index = ModelState.EMPTY.policies();

        assertThat(index.allows(new IdentityId("x"), new ServiceId("y"), PolicyType.DIAL))
                .isFalse();
        assertThat(index.mayUse(new IdentityId("x"), new ServiceId("y"), new RouterId("z")))
                .isFalse();
        assertThat(index.services(new IdentityId("x"), PolicyType.BIND)).isEmpty();
        assertThat(index.selectedIdentities(new ServicePolicyId("none"))).isEmpty();
    }

    @Test
    void leavesAnOlderIndexAsItWas() {
        ModelState before = with(
                ModelState.EMPTY,
                put(identity("i1", "sales")),
                put(service("s1", "web")),
                put(servicePolicy("p1", PolicyType.DIAL, Semantic.ANY_OF, List.of("#sales"), List.of("#web"))));

        ModelState after = with(before, List.of(put(service("s1", "other")), put(service("s2", "web"))));

        assertThat(before.policies().services(new IdentityId("i1"), PolicyType.DIAL))
                .containsExactly(new ServiceId("s1"));
        assertThat(after.policies().services(new IdentityId("i1"), PolicyType.DIAL))
                .containsExactly(new ServiceId("s2"));
    }
}
