package io.zitipekko.actors.model.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.EdgeRouterPolicy;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.entity.ServiceEdgeRouterPolicy;
import io.zitipekko.actors.model.entity.ServicePolicy;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.type.EdgeRouterPolicies;
import io.zitipekko.actors.model.type.ServiceEdgeRouterPolicies;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.writer.InMemoryModel;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PolicyChangesTest {
    private static final List<String> ALL = List.of("#all");
    private static final Entity.Meta LATER = Samples.META.touched(Instant.now());

    private final InMemoryModel model = InMemoryModel.create();
    private final ServicePolicy dial = Samples.servicePolicy("dial", PolicyType.DIAL, Semantic.ANY_OF, ALL, ALL);
    private final EdgeRouterPolicy routers = Samples.edgeRouterPolicy("routers", Semantic.ANY_OF, ALL, ALL);
    private final ServiceEdgeRouterPolicy services =
            Samples.serviceEdgeRouterPolicy("services", Semantic.ANY_OF, ALL, ALL);

    @BeforeEach
    void everybodyMayUseEverything() {
        model.propose(Samples.proposal(
                        Samples.put(Samples.identity("ann")),
                        Samples.put(Samples.identity("joe")),
                        Samples.put(Samples.service("web")),
                        Samples.put(Samples.service("mail")),
                        Samples.put(Samples.service("files")),
                        Samples.put(Samples.router("r1", false)),
                        Samples.put(dial),
                        Samples.put(routers),
                        Samples.put(services)))
                .toCompletableFuture()
                .join();
    }

    private <E extends Entity> Iterable<EntityId> concerned(EntityType<E> type, E before, E after) {
        Model.Commit commit = model.propose(Samples.proposal(Samples.replace(type, before, after)))
                .toCompletableFuture()
                .join();
        return LostAccess.of(commit).concerned();
    }

    @Test
    void aPolicyWithAnotherNameConcernsNobody() {
        assertThat(concerned(
                        ServicePolicies.TYPE,
                        dial,
                        new ServicePolicy(dial.id(), LATER, "x", dial.type(), dial.semantic(), ALL, ALL, List.of())))
                .isEmpty();
        assertThat(concerned(
                        EdgeRouterPolicies.TYPE,
                        routers,
                        new EdgeRouterPolicy(routers.id(), LATER, "x", routers.semantic(), ALL, ALL)))
                .isEmpty();
        assertThat(concerned(
                        ServiceEdgeRouterPolicies.TYPE,
                        services,
                        new ServiceEdgeRouterPolicy(services.id(), LATER, "x", services.semantic(), ALL, ALL)))
                .isEmpty();
    }

    @Test
    void aStricterPolicyConcernsItsSmallerSide() {
        assertThat(concerned(ServicePolicies.TYPE, dial, Samples.guarded(dial, "#strict")))
                .containsExactlyInAnyOrder(new IdentityId("ann"), new IdentityId("joe"));
    }

    @Test
    void aPolicyThatSelectsFewerConcernsThoseThatItLost() {
        ServicePolicy some = dialing("@ann", "@joe");
        assertThat(concerned(ServicePolicies.TYPE, dial, some)).isEmpty();
        assertThat(concerned(ServicePolicies.TYPE, some, dialing("@ann"))).containsExactly(new IdentityId("joe"));
        assertThat(concerned(
                        EdgeRouterPolicies.TYPE,
                        routers,
                        Samples.edgeRouterPolicy("routers", Semantic.ANY_OF, List.of("@ann"), ALL)))
                .containsExactly(new IdentityId("joe"));
        assertThat(concerned(
                        ServiceEdgeRouterPolicies.TYPE,
                        services,
                        Samples.serviceEdgeRouterPolicy("services", Semantic.ANY_OF, List.of("@web"), ALL)))
                .containsExactlyInAnyOrder(new ServiceId("mail"), new ServiceId("files"));
    }

    @Test
    void aPolicyThatSelectsMoreConcernsNobody() {
        ServicePolicy one = dialing("@ann");
        concerned(ServicePolicies.TYPE, dial, one);

        assertThat(concerned(ServicePolicies.TYPE, one, dial)).isEmpty();
    }

    @Test
    void aPolicyThatSelectsNobodyConcernsItsSmallerSide() {
        assertThat(concerned(ServicePolicies.TYPE, dial, dialing("#nobody")))
                .containsExactlyInAnyOrder(new IdentityId("ann"), new IdentityId("joe"));
    }

    private static ServicePolicy dialing(String... identities) {
        return Samples.servicePolicy("dial", PolicyType.DIAL, Semantic.ANY_OF, List.of(identities), ALL);
    }
}
