package io.zitipekko.actors.model.type.people;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.SampleProviders;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Group;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.GroupId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.writer.Draft;
import io.zitipekko.actors.model.writer.InMemoryModel;
import io.zitipekko.bodies.LocalRights;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class LocalGroupsTest {
    private static final SsoProvider COMPANY =
            SampleProviders.named("company").withJoinGroups(List.of("staff")).withAdminGroup("admins");

    private final InMemoryModel model = InMemoryModel.create();
    private final Person dave =
            People.create(model.view(), new PersonId("dave"), COMPANY, "d", "dave@example.com", Samples.THEN);

    @BeforeEach
    void addProvider() {
        change(Samples.put(SsoProviders.TYPE, COMPANY));
    }

    private void change(Change... changes) {
        model.propose(Samples.proposal(changes)).toCompletableFuture().join();
    }

    private Person in(Set<String> provided, String... local) {
        return dave.withLoginGroups(provided).withLocalGroups(Set.of(local));
    }

    private Optional<LocalRights> rights(Person person) {
        return LocalGroups.rights(model.view(), person);
    }

    @Test
    void theWriterStoresNoLocalCopyOfAProvidersGroup() {
        change(Samples.put(People.TYPE, in(Set.of("admins"), "admins", "oncall")));

        assertThat(People.byId(model.view(), "dave").orElseThrow().localGroups())
                .containsExactly("oncall");
    }

    @Test
    void bothCopiesThatAnEarlierReleaseHasStoredEndWithTheProviders() {
        Person stored = in(Set.of("admins"), "admins", "oncall");
        Draft draft = new Draft(Draft.assuming(model.view(), Samples.put(People.TYPE, stored)));

        draft.add(Samples.replace(People.TYPE, stored, stored.withLoginGroups(Set.of())));

        assertThat(People.byId(draft.entities(), "dave").orElseThrow().groups()).containsExactly("oncall");
    }

    @Test
    void bothCopiesAlsoEndWhenScimDeletesTheGroup() {
        Group group = Groups.create(model.view(), new GroupId("g"), COMPANY, "admins", null, Samples.THEN);
        Person stored = in(Set.of(), "admins").withScimId("s").withScimGroups(Set.of("admins"));
        change(Samples.put(Groups.TYPE, group));
        Draft draft = new Draft(Draft.assuming(model.view(), Samples.put(People.TYPE, stored)));

        draft.add(new Change.Delete(Groups.TYPE, group.id()));

        assertThat(People.byId(draft.entities(), "dave").orElseThrow().groups()).isEmpty();
    }

    @Test
    void onlyWhatTheProvidersGroupsDoNotGiveIsALocalRight() {
        assertThat(rights(in(Set.of(), "staff", "admins"))).contains(new LocalRights(true, true));
        assertThat(rights(in(Set.of("staff"), "admins"))).contains(new LocalRights(true, false));
        assertThat(rights(in(Set.of("admins"), "staff"))).contains(new LocalRights(false, true));
        assertThat(rights(in(Set.of("staff", "admins"), "admins", "oncall"))).isEmpty();
        assertThat(rights(in(Set.of("staff"), "oncall"))).isEmpty();
    }

    @Test
    void somebodyWhoCannotLogInAsAnAdministratorHasNoSuchRight() {
        Person local = in(Set.of("staff"), "admins");
        assertThat(rights(local.withRevokedAt(Samples.THEN))).isEmpty();
        assertThat(rights(local.withSubject(null).withProviderId(null))).isEmpty();
        assertThat(rights(in(Set.of(), "admins"))).isEmpty();

        change(Samples.put(People.TYPE, local));
        change(SsoAdministrators.create(local, new IdentityId("login"), AuthPolicies.DEFAULT, Samples.THEN)
                .toArray(Change[]::new));
        assertThat(rights(local)).isPresent();
        Identity login = SsoAdministrators.identityOf(model.view(), local.id()).orElseThrow();
        change(Samples.replace(Identities.TYPE, login, login.withDisabled(Samples.THEN, null)));
        assertThat(rights(local)).isEmpty();
    }

    @Test
    void aSummaryNamesTheFirstFewPeople() {
        List<Person> admitted = Stream.of("f", "e", "d", "c", "b", "a")
                .map(name -> in(Set.of(), "staff").withName(name))
                .toList();

        assertThat(LocalGroups.decisions(model.view(), List.of(dave))).isEmpty();
        assertThat(LocalGroups.decisions(model.view(), admitted))
                .contains("who may join ('a', 'b', 'c', 'd', 'e' and 1 more)");
        assertThat(LocalGroups.decisions(model.view(), admitted.subList(1, 6)))
                .contains("who may join ('a', 'b', 'c', 'd', 'e')");
        assertThat(LocalGroups.decisions(model.view(), List.of(in(Set.of(), "staff", "admins"))))
                .contains("who is an administrator ('dave@example.com') and who may join ('dave@example.com')");
    }

    @Test
    void aPreparedAdministratorCountsAlthoughOnlyTheirFirstLoginCanAdmitThem() {
        assertThat(rights(in(Set.of(), "admins").withSubject(null).withEmail("dave@example.com")))
                .contains(new LocalRights(true, false));
    }
}
