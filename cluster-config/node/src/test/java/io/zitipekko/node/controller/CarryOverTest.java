package io.zitipekko.node.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.SampleProviders;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.policy.verdict.EndCause;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Enrollments;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Mfas;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.access.Grants;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.actors.model.type.registry.EntityTypes;
import io.zitipekko.actors.model.writer.InMemoryModel;
import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CarryOverTest {
    private static final Instant LATER = Samples.THEN.plusSeconds(60);

    private final InMemoryModel model = InMemoryModel.create();
    private ModelView backup;
    private ModelView restored;

    @BeforeEach
    void backUp() {
        commit(
                Samples.put(Samples.identity("laptop", "staff", "ops")),
                Samples.put(Samples.identity("kiosk", "staff")),
                Samples.put(Samples.administrator("root")),
                Samples.put(Samples.identity("operator").withAdmin(true)),
                Samples.put(Samples.certificate("key", "laptop")),
                Samples.put(Samples.password("password", "root", "root")),
                Samples.put(Samples.enrollment("invitation", "kiosk", "token")),
                Samples.put(People.TYPE, Samples.person("alice", "staff", "ops")),
                Samples.put(Samples.router("r1", true)),
                Samples.put(Samples.service("db")),
                Samples.put(Samples.servicePolicy(
                        "dial", PolicyType.DIAL, Semantic.ANY_OF, List.of("#ops", "@kiosk"), List.of("@db"))),
                Samples.put(Grants.TYPE, Samples.grant("grant", new IdentityId("kiosk"), "db")));
        commit(Devices.create(
                        get(People.TYPE, "alice"),
                        new IdentityId("phone"),
                        "",
                        AuthPolicies.DEFAULT,
                        null,
                        Samples.THEN)
                .toArray(Change[]::new));
        backup = model.view();
    }

    private void commit(Change... changes) {
        model.propose(Samples.proposal(changes)).toCompletableFuture().join();
    }

    private <E extends Entity> E get(EntityType<E> type, String id) {
        return model.view().get(type, type.idOf().apply(id)).orElseThrow();
    }

    private <E extends Entity> void change(EntityType<E> type, String id, UnaryOperator<E> change) {
        commit(Samples.replace(type, get(type, id), change.apply(get(type, id))));
    }

    private <E extends Entity> Optional<E> restored(EntityType<E> type, String id) {
        return restored.get(type, type.idOf().apply(id));
    }

    /** Returns what needs a confirmation. */
    private List<String> restore() {
        CarryOver carry = new CarryOver(backup);
        List<String> open = names(carry.from(model.view()));
        restored = carry.view();
        CarryOver again = new CarryOver(restored);
        assertThat(names(again.from(model.view())))
                .as("a first start that is repeated")
                .isEqualTo(open);
        assertThat(again.proposals()).isEmpty();
        return open;
    }

    private static List<String> names(List<StoreComparison.Difference> differences) {
        return differences.stream()
                .map(one -> one.change() + " " + one.kind() + " " + one.id() + " " + one.fields())
                .toList();
    }

    private boolean dials(String identity) {
        return restored.policies()
                .withoutGrants()
                .allows(new IdentityId(identity), new ServiceId("db"), PolicyType.DIAL);
    }

    private void allow(Semantic semantic, String... roles) {
        change(
                ServicePolicies.TYPE,
                "dial",
                _ -> Samples.servicePolicy("dial", PolicyType.DIAL, semantic, List.of(roles), List.of("@db")));
    }

    @Test
    void whoeverWasRevokedOrDeletedStaysOut() {
        change(Identities.TYPE, "laptop", laptop -> laptop.withDisabled(LATER, null));
        change(People.TYPE, "alice", alice -> alice.withRevokedAt(LATER));
        commit(Samples.delete(Identities.TYPE, "kiosk"), Samples.delete(EdgeRouters.TYPE, "r1"));

        assertThat(restore()).isEmpty();

        assertThat(Stream.of("laptop", "phone", "kiosk", "r1")
                        .map(id -> Verdicts.ofNextLogin(restored, new IdentityId(id), LATER)
                                .cause()
                                .orElseThrow()))
                .containsExactly(
                        EndCause.IDENTITY_DISABLED,
                        EndCause.PERSON_REVOKED,
                        EndCause.IDENTITY_DELETED,
                        EndCause.IDENTITY_DELETED);
        assertThat(restored(EdgeRouters.TYPE, "r1")).isEmpty();
        assertThat(Devices.isRevoked(restored, new IdentityId("phone")))
                .as("it comes back with its person")
                .isFalse();
    }

    @Test
    void aDeviceThatWasRevokedByItselfStaysSoBesideItsPerson() {
        change(People.TYPE, "alice", alice -> alice.withRevokedAt(LATER));
        commit(Devices.disable(get(Identities.TYPE, "phone"), LATER.plusSeconds(1), null, model.view())
                .toArray(Change[]::new));

        assertThat(restore()).isEmpty();

        assertThat(Devices.isRevoked(restored, new IdentityId("phone"))).isTrue();
    }

    @Test
    void somebodyWhoJoinedAndWasRevokedCannotJoinAsSomebodyNew() {
        commit(
                Samples.put(People.TYPE, Samples.person("mallory").withRevokedAt(LATER)),
                Samples.put(People.TYPE, Samples.person("bob")),
                Samples.put(Samples.identity("camera").withDisabled(LATER, null)),
                Samples.put(Samples.certificate("of-its-ca", "camera")));

        assertThat(restore()).isEmpty();

        assertThat(restored(People.TYPE, "mallory").orElseThrow().blocked()).isTrue();
        assertThat(restored(People.TYPE, "bob")).isEmpty();
        assertThat(restored(Authenticators.TYPE, "of-its-ca")).isPresent();
    }

    @Test
    void somebodyWhoJoinedAndWasDisabledForAWhileStaysOutForThatTime() {
        commit(
                Samples.put(Samples.identity("camera").withDisabled(LATER, LATER.plusSeconds(3600))),
                Samples.put(Samples.certificate("of-its-ca", "camera")));

        assertThat(restore()).isEmpty();

        assertThat(Verdicts.ofNextLogin(restored, new IdentityId("camera"), LATER)
                        .cause())
                .contains(EndCause.IDENTITY_DISABLED);
        assertThat(restored(Authenticators.TYPE, "of-its-ca")).isPresent();
    }

    @Test
    void aPasswordThatALaterProviderHasTurnedOffStaysOff() {
        commit(Samples.put(SsoProviders.TYPE, SampleProviders.named("company").withAdminGroup("admins")));
        CarryOver carry = new CarryOver(backup);

        assertThat(carry.from(model.view()))
                .extracting(StoreComparison.Difference::name)
                .contains("company");
        assertThat(carry.view()
                        .get(Authenticators.TYPE, Authenticators.TYPE.idOf().apply("password")))
                .isEmpty();
    }

    @Test
    void whatWasTakenAwayStaysSoAndWhatWasAddedIsUndone() {
        change(
                Identities.TYPE,
                "laptop",
                laptop -> laptop.withRoleAttributes(Set.of("staff", "new")).withAdmin(true));
        change(Identities.TYPE, "operator", operator -> operator.withAdmin(false));
        change(People.TYPE, "alice", alice -> alice.withLoginGroups(Set.of("ops", "new")));
        commit(
                Samples.delete(Grants.TYPE, "grant"),
                Samples.put(Samples.service("wiki")),
                Samples.put(Samples.certificate("second", "root")));

        assertThat(restore()).isEmpty();

        assertThat(restored(Identities.TYPE, "laptop").orElseThrow().roleAttributes())
                .containsExactly("staff");
        assertThat(restored.all(Identities.TYPE))
                .filteredOn(Identity::admin)
                .extracting(Identity::name)
                .containsExactly("root");
        assertThat(restored(Identities.TYPE, "phone").orElseThrow().roleAttributes())
                .contains("group:ops")
                .doesNotContain("group:staff", "group:new");
        assertThat(restored.all(Grants.TYPE)).isEmpty();
        assertThat(restored(Services.TYPE, "wiki")).isEmpty();
        assertThat(restored(Authenticators.TYPE, "second")).isEmpty();
    }

    @Test
    void aReplacedCredentialStaysReplacedAndAUsedInvitationUsed() {
        Authenticator.Password fresh = new Authenticator.Password("root", "bmV3", "bmV3");
        change(
                Authenticators.TYPE,
                "password",
                old -> new Authenticator(old.id(), old.meta(), old.identityId(), fresh));
        commit(
                Samples.delete(Authenticators.TYPE, "key"),
                Samples.put(Samples.certificate("new-key", "laptop")),
                Samples.delete(Enrollments.TYPE, "invitation"),
                Samples.put(Samples.certificate("first-key", "kiosk")),
                Samples.put(Mfas.TYPE, Samples.mfa("app", "root")));

        assertThat(restore()).isEmpty();

        assertThat(restored.all(Authenticators.TYPE))
                .containsExactlyInAnyOrderElementsOf(model.view().all(Authenticators.TYPE));
        assertThat(restored.all(Enrollments.TYPE)).isEmpty();
        assertThat(restored(Mfas.TYPE, "app")).isPresent();
    }

    @Test
    void aPolicyAllowsOnlyThoseWhomItAllowedBothTimes() {
        allow(Semantic.ANY_OF, "@kiosk", "@root");

        assertThat(restore()).isEmpty();

        assertThat(Stream.of("laptop", "kiosk", "root").filter(this::dials)).containsExactly("kiosk");
    }

    @Test
    void aPolicyForAllIsNarrowedAndAWiderOneIsUndone() {
        allow(Semantic.ANY_OF, "#all");
        assertThat(restore()).isEmpty();
        assertThat(dials("root")).isFalse();

        backup = model.view();
        commit(Samples.put(Samples.identity("new")));
        allow(Semantic.ANY_OF, "@new", "#ops");
        assertThat(restore()).isEmpty();
        assertThat(Stream.of("laptop", "kiosk", "root").filter(this::dials)).containsExactly("laptop");
    }

    @Test
    void anAttributeThatAllOfHasGainedStays() {
        allow(Semantic.ALL_OF, "#staff");
        backup = model.view();
        allow(Semantic.ALL_OF, "#staff", "#ops");

        assertThat(restore()).isEmpty();

        assertThat(Stream.of("laptop", "kiosk").filter(this::dials)).containsExactly("laptop");
    }

    @Test
    void aDeletedPolicyStaysDeletedUnlessItWentWithItsService() {
        commit(Samples.delete(ServicePolicies.TYPE, "dial"));
        assertThat(restore()).isEmpty();
        assertThat(dials("laptop")).isFalse();

        commit(Samples.delete(Services.TYPE, "db"));
        assertThat(restore()).containsExactly("deleted services db []", "deleted service-policies dial []");
        assertThat(dials("laptop")).isTrue();
    }

    @Test
    void aChangeWithoutANarrowerFormNeedsAConfirmation() {
        allow(Semantic.ALL_OF, "#ops", "@kiosk");
        change(AuthPolicies.TYPE, "default", policy -> policy.withUpdbAllowed(false));

        assertThat(restore())
                .containsExactly(
                        "changed service-policies dial [semantic]", "changed auth-policies default [updbAllowed]");
    }

    @Test
    void aChangeThatTheWriterRefusesNeedsAConfirmation() {
        change(Identities.TYPE, "kiosk", kiosk -> kiosk.withName("renamed"));
        commit(Samples.put(Samples.identity("other").withName("kiosk").withDisabled(LATER, null)));

        assertThat(restore()).containsExactly("created identities other []");
    }

    @Test
    void eachTypeHasADecisionWhoseFieldsExist() {
        assertThat(Stream.of(
                                CarryRules.ALL.stream().<EntityType<?>>map(CarryRule::type),
                                CarryRules.HARMLESS_TYPES.stream(),
                                StoreComparison.SKIPPED_TYPES.keySet().stream())
                        .flatMap(types -> types))
                .as("give a new type a rule in CarryRules")
                .containsAll(EntityTypes.all());
        assertThat(CarryRules.ALL)
                .allSatisfy(rule -> assertThat(Stream.concat(
                                Stream.of(CarryRule.TAGS),
                                Stream.of(rule.type().type().getRecordComponents())
                                        .map(RecordComponent::getName)))
                        .containsAll(rule.fields().keySet()));
    }
}
