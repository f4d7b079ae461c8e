package io.zitipekko.actors.model.type.people;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.SampleProviders;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Group;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.GroupId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.writer.InMemoryModel;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class TrustedNamesTest {
    private static final SsoProvider COMPANY = SampleProviders.named("company");
    private static final SsoProvider PARTNER = SampleProviders.named("partner")
            .withGroupPrefix("partner")
            .withDomains(List.of())
            .withAnyone(true);
    private static final String ERIN = "erin@example.com";

    private final InMemoryModel model = InMemoryModel.create();

    private void change(Change... changes) {
        model.propose(Samples.proposal(changes)).toCompletableFuture().join();
    }

    private void add(SsoProvider... providers) {
        Stream.of(providers).forEach(provider -> change(Samples.put(SsoProviders.TYPE, provider)));
    }

    private Person logIn(String id, SsoProvider provider, String address, String... groups) {
        Person person = People.create(model.view(), new PersonId(id), provider, id, address, Samples.THEN)
                .withEmail(address)
                .withLoginGroups(Set.of(groups));
        change(Samples.put(People.TYPE, person));
        return person;
    }

    private TrustedNames told(String id) {
        return TrustedNames.of(model.view(), People.byId(model.view(), id).orElseThrow());
    }

    private Group push(String id, String name) {
        Group group = Groups.create(model.view(), new GroupId(id), COMPANY, name, null, Samples.THEN);
        change(Samples.put(Groups.TYPE, group));
        return group;
    }

    @Test
    void aLaterProviderNeitherGetsNorSpoilsAnAddressInTheFirstOnesDomain() {
        add(COMPANY, PARTNER);
        logIn("early", PARTNER, "Erin@Example.com");
        assertThat(told("early").email()).isEmpty();

        logIn("erin", COMPANY, ERIN);
        logIn("pat", PARTNER, "pat@partner.example");
        assertThat(told("erin").email()).contains(ERIN);
        assertThat(told("pat").email()).contains("pat@partner.example");

        change(Samples.delete(People.TYPE, "early"));
        assertThat(told("erin").email()).contains(ERIN);
    }

    @Test
    void theFirstProviderGetsNoAddressInALaterOnesDomain() {
        SsoProvider open = COMPANY.withDomains(List.of()).withAnyone(true);
        SsoProvider partner = PARTNER.withAnyone(false).withDomains(List.of("partner.example"));
        add(open, partner);
        logIn("mallory", open, "boss@partner.example");
        logIn("pat", partner, "pat@partner.example");

        assertThat(told("mallory").email()).isEmpty();
        assertThat(told("pat").email()).isPresent();
    }

    @Test
    void aNewAccountDoesNotGetALeaversAddress() {
        add(COMPANY);
        logIn("leaver", COMPANY, ERIN);
        logIn("new", COMPANY, ERIN);
        assertThat(told("leaver").email()).contains(ERIN);
        assertThat(told("new").email()).isEmpty();

        change(Samples.delete(People.TYPE, "leaver"));
        assertThat(told("new").email()).isEmpty();
        assertThat(told("new").username()).isNotEqualTo(ERIN);
    }

    @Test
    void somebodyWhoReturnsWithTheirAccountHasTheirAddressAgain() {
        add(COMPANY);
        Person leaver = logIn("leaver", COMPANY, ERIN);
        change(Samples.delete(People.TYPE, "leaver"));

        change(Samples.put(People.TYPE, leaver.withId(new PersonId("back"))));

        assertThat(told("back").email()).contains(ERIN);
    }

    @Test
    void anAddressThatAnAppMayKnowDoesNotPassToSomebodyElse() {
        add(COMPANY);
        Person first = logIn("erin", COMPANY, ERIN);
        change(BrowserDevices.login(model.view(), first, COMPANY, new IdentityId("b"), Samples.THEN, Samples.THEN)
                .toArray(Change[]::new));
        Person married = first.withEmail("smith@example.com");
        change(Samples.replace(People.TYPE, first, married));
        assertThat(told("erin").email()).contains("smith@example.com");

        change(Samples.replace(People.TYPE, married, first));
        change(Samples.replace(People.TYPE, first, married));
        assertThat(told("erin").email()).as("her own former address").contains("smith@example.com");

        change(Samples.replace(People.TYPE, married, first));
        logIn("new", COMPANY, "smith@example.com");
        assertThat(told("new").email()).isEmpty();
    }

    @Test
    void aClaimAtALaterProviderSpoilsNeitherTheFirstOnesAddressNorThatOfTheDomainsOwner() {
        SsoProvider open = COMPANY.withDomains(List.of()).withAnyone(true);
        SsoProvider branch = SampleProviders.named("branch").withGroupPrefix("branch");
        add(open, PARTNER, branch);
        logIn("first", open, "first@elsewhere.example");
        logIn("erin", branch, ERIN);
        logIn("one", PARTNER, "first@elsewhere.example");
        logIn("two", PARTNER, ERIN);
        change(Samples.delete(People.TYPE, "two"));

        assertThat(told("first").email()).isPresent();
        assertThat(told("erin").email()).isPresent();
    }

    @Test
    void groupsGoByTheirPresentNames() {
        add(COMPANY);
        Group old = push("g1", "admins");
        logIn("old", COMPANY, "old@example.com", old.key(), "staff");
        change(Samples.replace(Groups.TYPE, old, old.withName("former-admins")));
        logIn("early", COMPANY, "early@example.com", GroupNames.atLogin(model.view(), COMPANY, "admins"));
        assertThat(told("early").groups()).containsExactly("admins");

        logIn("new", COMPANY, "new@example.com", push("g2", "admins").key());
        assertThat(told("old").groups()).containsExactly("former-admins", "staff");
        assertThat(told("new").groups()).containsExactly("admins");

        change(Samples.delete(Groups.TYPE, "g1"));
        assertThat(told("old").groups()).containsExactly("former-admins", "staff");
    }

    @Test
    void aGroupThatTakesANameDoesNotShareItWithTheEarlierMembers() {
        add(COMPANY);
        logIn("old", COMPANY, "old@example.com", "finance");
        Group sales = push("g1", "sales");
        change(Samples.replace(Groups.TYPE, sales, sales.withName("finance")));

        assertThat(told("old").groups()).containsExactly("finance~former");
    }
}
