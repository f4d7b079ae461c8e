package io.zitipekko.actors.model.writer;

import static io.zitipekko.actors.model.Samples.THEN;
import static io.zitipekko.actors.model.Samples.delete;
import static io.zitipekko.actors.model.Samples.put;
import static io.zitipekko.actors.model.Samples.replace;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Grant;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.PostureCheck;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.entity.ServicePolicy;
import io.zitipekko.actors.model.id.GrantId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.id.PostureCheckId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.policy.PolicyIndex;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.PostureChecks;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.access.Grants;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.People;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class GrantsTest {
    private static final ServiceId DB = new ServiceId("db");
    private static final IdentityId BOB = new IdentityId("bob");
    private static final Person ALICE = Samples.person("alice");
    private static final Grant OF_ALICE = Samples.grant("g1", ALICE.id(), "db");
    private static final Grant OF_BOB = Samples.grant("g2", BOB, "db");

    private final InMemoryModel model = InMemoryModel.create();

    @BeforeEach
    void twoGrants() {
        commit(
                put(People.TYPE, ALICE),
                put(Samples.identity("bob")),
                put(Samples.service("db")),
                put(Samples.service("web")));
        commit(put(Grants.TYPE, OF_ALICE));
        commit(Grants.create(OF_BOB).toArray(Change[]::new));
    }

    @Test
    void givesOneServiceAlsoToLaterDevices() {
        IdentityId laptop = new IdentityId("laptop");
        commit(Devices.create(ALICE, laptop, "", AuthPolicies.DEFAULT, null, THEN)
                .toArray(Change[]::new));

        PolicyIndex policies = model.view().policies();
        assertThat(policies.services(laptop)).containsExactly(DB);
        assertThat(policies.identities(DB, PolicyType.DIAL)).containsExactlyInAnyOrder(laptop, BOB);
        assertThat(policies.identities(DB, PolicyType.BIND)).isEmpty();
        assertThat(policies.grants(laptop, DB, PolicyType.DIAL))
                .map(policy -> Grants.ofPolicy(model.view(), policy).orElseThrow())
                .containsExactly(OF_ALICE);
    }

    @Test
    void givesTheServicesRoutersOnlyToDialIt() {
        RouterId near = new RouterId("near");
        commit(
                put(Samples.router("near", false)),
                put(Samples.router("far", false)),
                put(Samples.serviceEdgeRouterPolicy("both", Semantic.ANY_OF, List.of("#all"), List.of("@near"))));

        PolicyIndex policies = model.view().policies();
        assertThat(policies.routersWithGrants(BOB)).containsExactly(near);
        assertThat(policies.routers(BOB, DB, PolicyType.DIAL)).containsExactly(near);
        assertThat(policies.mayUse(BOB, DB, near, PolicyType.DIAL)).isTrue();
        assertThat(policies.mayUse(BOB, DB, new RouterId("far"), PolicyType.DIAL))
                .isFalse();
        assertThat(policies.mayUse(BOB, DB, near, PolicyType.BIND)).isFalse();
        assertThat(policies.mayUse(BOB, new ServiceId("web"), near, PolicyType.DIAL))
                .isFalse();
        assertThat(policies.withoutGrants().routersWithGrants(BOB)).isEmpty();
    }

    @Test
    void endsWithItsPersonIdentityOrService() {
        commit(delete(People.TYPE, "alice"));
        assertThat(model.view().all(Grants.TYPE)).containsExactly(OF_BOB);
        commit(delete(Identities.TYPE, "bob"));
        assertThat(model.view().all(Grants.TYPE)).isEmpty();
        commit(put(Samples.identity("bob")), put(Grants.TYPE, OF_BOB));
        commit(delete(Services.TYPE, "db"));

        assertThat(model.view().all(Grants.TYPE)).isEmpty();
        assertThat(model.view().all(ServicePolicies.TYPE)).isEmpty();
    }

    @Test
    void followsThePostureChecksOfTheServicesDialPolicies() {
        PostureCheck.Subtype domains = new PostureCheck.Domains(List.of("corp"));
        PostureCheck second = Samples.postureCheck("second", domains);
        ServicePolicy named = guarded("named", PolicyType.DIAL, List.of("@db"), "@first");
        commit(put(Samples.postureCheck("first", domains)), put(second), put(Samples.postureCheck("third", domains)));
        commit(
                put(named),
                put(guarded("open", PolicyType.DIAL, List.of("#all"))),
                put(guarded("hosts", PolicyType.BIND, List.of("@db"), "@third")),
                put(guarded("partly", PolicyType.DIAL, List.of("#prod", "#eu"), "@third")),
                put(guarded("by-role", PolicyType.DIAL, List.of("#prod"), "#strict")));
        assertThat(checks()).containsExactly("first");

        commit(replace(PostureChecks.TYPE, second, Samples.postureCheck("second", domains, "strict")));
        assertThat(checks()).containsExactly("first");
        commit(replace(Services.TYPE, Samples.service("db"), Samples.service("db", "prod")));
        assertThat(checks()).containsExactly("first", "second");
        commit(put(Samples.postureCheck("later", domains, "strict")));
        assertThat(checks()).containsExactly("first", "later", "second");
        commit(replace(ServicePolicies.TYPE, named, Samples.guarded(named)));
        assertThat(checks()).containsExactly("later", "second");

        commit(delete(Grants.TYPE, "g2"), put(Grants.TYPE, OF_BOB), delete(PostureChecks.TYPE, "later"));
        assertThat(checks()).containsExactly("second");
        commit(delete(ServicePolicies.TYPE, "by-role"));
        assertThat(checks()).isEmpty();
    }

    @Test
    void itsPolicyCannotBeChangedOrDeleted() {
        ServicePolicy owned =
                model.view().get(ServicePolicies.TYPE, OF_BOB.policyId()).orElseThrow();

        refused("belongs to a grant", replace(ServicePolicies.TYPE, owned, Samples.guarded(owned)));
        refused("belongs to a grant", delete(ServicePolicies.TYPE, "g2"));
        refused("only the end", replace(Grants.TYPE, OF_BOB, OF_BOB.withServiceId(new ServiceId("web"))));
    }

    @Test
    void refusesWhatExceedsALimit() {
        Grant next = OF_BOB.withId(new GrantId("g3"));
        Instant latest = THEN.plus(Grants.MAX_DURATION);

        refused("501 characters", put(Grants.TYPE, next.withReason("x".repeat(501))));
        refused("the reason is empty", put(Grants.TYPE, next.withReason(" ")));
        refused("within 90 days", put(Grants.TYPE, next.withExpiresAt(THEN)));
        refused("within 90 days", replace(Grants.TYPE, OF_BOB, OF_BOB.withExpiresAt(latest.plusSeconds(1))));
        refused("either a person or an identity", put(Grants.TYPE, next.withPersonId(ALICE.id())));
        refused(
                "already has 1000 grants",
                IntStream.range(0, Grants.MAX_PER_HOLDER)
                        .mapToObj(n -> put(Grants.TYPE, next.withId(new GrantId("many" + n))))
                        .toArray(Change[]::new));
        commit(put(Grants.TYPE, next.withExpiresAt(latest).withReason("x".repeat(500))));
    }

    @Test
    void aDeactivatedPersonGetsNone() {
        commit(replace(People.TYPE, ALICE, ALICE.withActive(false)));

        refused("revoked or deactivated", put(Grants.TYPE, OF_ALICE.withId(new GrantId("g3"))));
    }

    @Test
    void takesTheChecksOfAPolicyWithAnyOfItsServicesAttributes() {
        commit(
                put(Samples.postureCheck("first", new PostureCheck.Domains(List.of("corp")), "strict")),
                put(Samples.postureCheck("second", new PostureCheck.Domains(List.of("corp")), "lax")),
                replace(Services.TYPE, Samples.service("db"), Samples.service("db", "prod")));

        commit(put(Samples.guarded(
                Samples.servicePolicy(
                        "p", PolicyType.DIAL, Semantic.ANY_OF, List.of("#staff"), List.of("#prod", "#eu")),
                "#strict")));

        assertThat(checks()).containsExactly("first");
    }

    @Test
    void anExtensionKeepsItsStartAndItsPolicy() {
        Grant extended = OF_BOB.withExpiresAt(OF_BOB.expiresAt().plusSeconds(60));

        refused(
                "only the end",
                replace(Grants.TYPE, OF_BOB, extended.withMeta(Entity.Meta.created(THEN.plusSeconds(1), Map.of()))));
        commit(replace(Grants.TYPE, OF_BOB, extended));

        assertThat(model.view().policies().allows(BOB, DB, PolicyType.DIAL)).isTrue();
    }

    @Test
    void doesNotTakeTheIdOfAPolicy() {
        commit(put(guarded("g3", PolicyType.DIAL, List.of("@web"))));

        refused("a service policy has this id", put(Grants.TYPE, OF_BOB.withId(new GrantId("g3"))));
    }

    @Test
    void namesItsHolderAndServiceForTheAudit() {
        commit(
                put(People.TYPE, Samples.person("id").withName("carol")),
                replace(
                        Identities.TYPE,
                        Samples.identity("bob"),
                        Samples.identity("bob").withName("Bob")),
                replace(
                        Services.TYPE,
                        Samples.service("db"),
                        Samples.service("db").withName("Database")));

        assertThat(Grants.holderName(model.view(), OF_ALICE.withPersonId(new PersonId("id"))))
                .isEqualTo("carol");
        assertThat(Grants.holderName(model.view(), OF_BOB)).isEqualTo("Bob");
        assertThat(Grants.serviceName(model.view(), OF_BOB)).isEqualTo("Database");
    }

    @Test
    void isRewrittenOnlyWhenItsChecksChange() {
        commit(
                put(Samples.postureCheck("first", new PostureCheck.Domains(List.of("corp")))),
                replace(Services.TYPE, Samples.service("db"), Samples.service("db", "prod")));
        commit(put(guarded("mixed", PolicyType.DIAL, List.of("#prod", "@web"), "@first")));
        assertThat(checks()).containsExactly("first");

        Change same = put(guarded("same", PolicyType.DIAL, List.of("@db"), "@first"));

        assertThat(model.propose(Samples.proposal(same))
                        .toCompletableFuture()
                        .join()
                        .changeSet()
                        .changes())
                .hasSize(1);
    }

    private static ServicePolicy guarded(String id, PolicyType type, List<String> services, String... checks) {
        return Samples.guarded(Samples.servicePolicy(id, type, Semantic.ALL_OF, List.of("#staff"), services), checks);
    }

    private List<String> checks() {
        return model.view().policies().selectedPostureChecks(OF_BOB.policyId()).stream()
                .map(PostureCheckId::value)
                .sorted()
                .toList();
    }

    private void refused(String text, Change... changes) {
        assertThatThrownBy(() -> commit(changes)).hasMessageContaining(text);
    }

    private void commit(Change... changes) {
        model.propose(Samples.proposal(changes)).toCompletableFuture().join();
    }
}
