package io.zitipekko.api.dashboard;

import static io.zitipekko.api.dashboard.ExampleNetwork.META;
import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.SampleProviders;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.RequestPolicy;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.entity.ServicePolicy;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.id.RequestPolicyId;
import io.zitipekko.actors.model.id.ServicePolicyId;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.RequestPolicies;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.actors.model.type.people.Subject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class SideEffectsTest {
    private static final Instant NOW = Instant.EPOCH.plusSeconds(60);
    private static final PersonId ALICE = new PersonId("alice-id");
    private static final List<String> PROMOTED = List.of(
            "'alice' becomes an administrator of this network.",
            "'alice' is then admitted and an administrator by a local group alone.");

    private final ExampleNetwork network = new ExampleNetwork();

    @BeforeEach
    void aliceHasACompanyLogin() {
        network.add(
                SsoProviders.TYPE,
                SampleProviders.named("company")
                        .withJoinGroups(List.of("staff"))
                        .withAdminGroup("admins"));
        network.add(
                People.TYPE,
                People.create(network.model.view(), ALICE, "alice", NOW)
                        .with()
                        .providerId("company")
                        .subject("alice")
                        .email("alice@example.com")
                        .localGroups(Set.of("staff"))
                        .build());
    }

    private List<String> changeAlice(UnaryOperator<Person> change) {
        ModelView before = network.model.view();
        Person was = before.get(People.TYPE, ALICE).orElseThrow();
        network.commit(List.of(new Change.Put<>(People.TYPE, change.apply(was), was)));
        ModelView after = network.model.view();
        return new SideEffects(before, after, NOW)
                .of(Optional.of(Subject.of(before, was)), Subject.of(after, change.apply(was)));
    }

    private List<String> moveAliceTo(String... groups) {
        return changeAlice(person -> person.withLocalGroups(Set.of(groups)));
    }

    private List<String> changeMachine(String name, UnaryOperator<Identity> change) {
        ModelView before = network.model.view();
        Identity was = network.snapshot().identity(name);
        network.commit(List.of(new Change.Put<>(Identities.TYPE, change.apply(was), was)));
        ModelView after = network.model.view();
        return new SideEffects(before, after, NOW)
                .of(Optional.of(Subject.of(before, was)), Subject.of(after, change.apply(was)));
    }

    private boolean isShownAsAdministrator() {
        Snapshot snapshot = network.snapshot();
        return new PeopleTables(snapshot, new Contacts(network.model, NOW), NOW)
                .person(snapshot.person("alice"), Names.FEW)
                .admin();
    }

    @Test
    void groupsDecideWhoAdministersAndWhoMayJoin() {
        assertThat(moveAliceTo("staff", "other")).isEmpty();
        assertThat(moveAliceTo("staff", "admins")).containsExactlyElementsOf(PROMOTED);
        assertThat(moveAliceTo("admins"))
                .containsExactly(
                        "'alice' stops being an administrator.",
                        "'alice' is then in no group that may join by the company login.");
        assertThat(isShownAsAdministrator()).isFalse();
    }

    @Test
    void anotherDomainTakesAllRights() {
        moveAliceTo("staff", "admins");

        assertThat(changeAlice(person -> person.withEmail("alice@other.example")))
                .contains("'alice' stops being an administrator.");
        ModelView view = network.model.view();
        assertThat(Subject.of(view, view.get(People.TYPE, ALICE).orElseThrow()).newDevice(view))
                .isEmpty();
    }

    @Test
    void aRevokedPersonIsNoAdministratorUntilThatIsUndone() {
        moveAliceTo("staff", "admins");
        assertThat(isShownAsAdministrator()).isTrue();

        assertThat(changeAlice(person -> person.withRevokedAt(NOW)))
                .containsExactly("'alice' stops being an administrator.");
        assertThat(isShownAsAdministrator()).isFalse();
        assertThat(changeAlice(person -> person.withRevokedAt(null))).containsExactlyElementsOf(PROMOTED);
    }

    @Test
    void theListOfAdministratorsSaysWhosePasswordIsTurnedOff() {
        network.add(Identities.TYPE, Samples.identity("root").withAdmin(true));
        network.commit(List.of(Samples.put(Samples.password("p", "root", "root"))));
        assertThat(new Settings(network.model.view(), NOW).administrators())
                .filteredOn(each -> each.name().equals("root"))
                .extracting(Settings.Administrator::login)
                .containsExactly("password");

        AuthPolicy usual = network.model
                .view()
                .get(AuthPolicies.TYPE, AuthPolicies.DEFAULT)
                .orElseThrow();
        network.commit(List.of(new Change.Put<>(AuthPolicies.TYPE, usual.withUpdbAllowed(false), usual)));

        assertThat(new Settings(network.model.view(), NOW).administrators())
                .filteredOn(each -> each.name().equals("root"))
                .extracting(Settings.Administrator::login)
                .containsExactly("refused");
    }

    @Test
    void theListsOfPeopleAndAdministratorsSayThatALocalGroupAloneMakesOne() {
        moveAliceTo("staff", "admins");
        Snapshot snapshot = network.snapshot();
        assertThat(new PeopleTables(snapshot, new Contacts(network.model, NOW), NOW)
                        .person(snapshot.person("alice"), Names.FEW)
                        .localRights())
                .isEqualTo("admitted and an administrator by a local group alone");
        assertThat(new Settings(network.model.view(), NOW).administrators())
                .filteredOn(Settings.Administrator::local)
                .extracting(Settings.Administrator::name)
                .containsExactly("alice");

        network.service("db", "any");
        network.add(
                ServicePolicies.TYPE,
                new ServicePolicy(
                        new ServicePolicyId("d"),
                        META,
                        "d",
                        PolicyType.DIAL,
                        Semantic.ANY_OF,
                        List.of("#group:staff"),
                        List.of("@db"),
                        List.of()));
        assertThat(new AccessExport(network.snapshot(), NOW).after("").rows())
                .extracting(AccessExport.Row::localRights)
                .containsExactly("admitted and an administrator by a local group alone");

        changeAlice(person -> person.withLoginGroups(Set.of("admins")));
        assertThat(new Settings(network.model.view(), NOW).administrators()).noneMatch(Settings.Administrator::local);
    }

    @Test
    void groupsDecideWhoAsksAndWhoApproves() {
        List.of("a", "b", "c", "d").forEach(name -> network.service(name, "prod"));
        network.service("other", "test");
        network.add(
                RequestPolicies.TYPE,
                new RequestPolicy(
                        new RequestPolicyId("p"),
                        META,
                        "p",
                        List.of("#prod"),
                        List.of("#group:support"),
                        List.of("#group:leads"),
                        3600));

        assertThat(moveAliceTo("staff", "support")).containsExactly("'alice' may then ask for a, b, c and 1 more.");
        assertThat(moveAliceTo("staff", "leads"))
                .containsExactly(
                        "'alice' may no longer ask for a, b, c and 1 more.",
                        "'alice' may then approve requests for a, b, c and 1 more.");
        assertThat(moveAliceTo("staff", "admins")).containsExactlyElementsOf(PROMOTED);
    }

    @Test
    void onlyTheLastHostLeavesAServiceWithoutOne() {
        network.service("db", "any");
        network.identity("db1", "hosts");
        network.identity("db2", "hosts");
        network.add(
                ServicePolicies.TYPE,
                new ServicePolicy(
                        new ServicePolicyId("b"),
                        META,
                        "b",
                        PolicyType.BIND,
                        Semantic.ANY_OF,
                        List.of("#hosts"),
                        List.of("@db"),
                        List.of()));

        assertThat(changeMachine("db1", host -> host.withDisabled(NOW, null))).isEmpty();
        assertThat(changeMachine("db2", host -> host.withRoleAttributes(Set.of())))
                .containsExactly("Then no machine may host db.");
    }
}
