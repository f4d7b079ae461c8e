package io.zitipekko.api.oidc;

import static io.zitipekko.api.oidc.AccessNetwork.data;
import static io.zitipekko.api.oidc.SsoNetwork.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.controller.diagnosis.Gaps;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.ScimToken;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.entity.ServicePolicy;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.id.SsoProviderId;
import io.zitipekko.actors.model.policy.verdict.EndCause;
import io.zitipekko.actors.model.policy.verdict.Verdict;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Logouts;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.people.BrowserDevices;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.Leavers;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.RevokedAccounts;
import io.zitipekko.actors.model.type.people.ScimTokens;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.actors.model.type.ssh.SshKeys;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.oidc.LoginClient.Answer;
import io.zitipekko.api.oidc.SsoNetwork.Provider;
import io.zitipekko.transport.identity.LoginNonce.Purpose;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** A colleague is one person, however they came in, and has access only while they may join. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class OnePersonTest {
    private final SsoNetwork net = new SsoNetwork();

    @AfterAll
    void stop() {
        net.close();
    }

    private Answer manage(String method, String path, String body) {
        return net.administer(method, path, Samples.json(body.replace('\'', '"')));
    }

    private ModelView view() {
        return net.world.model.view();
    }

    private Provider company(String domain) {
        ObjectNode settings = net.settings();
        settings.putArray("domains").add(domain);
        return net.add(settings);
    }

    private Answer join(Provider provider, String subject, String address, boolean verified, String... groups) {
        net.idp.logins.user = claims -> claims.subject(subject)
                .claim("email", address)
                .claim("email_verified", verified)
                .claim("groups", List.of(groups));
        return provider.join();
    }

    private String invite(String name, String more) {
        return data(manage(
                        "POST",
                        "people/invite",
                        "{'name': '" + name + "', 'localGroups': ['finance'], 'expiresAt': '2100-01-01T00:00:00Z'"
                                + more + "}"))
                .path("id")
                .asText();
    }

    private Verdict verdict(IdentityId device) {
        return Verdicts.ofNextLogin(view(), device, Instant.now());
    }

    private IdentityId device(Provider provider, String subject) {
        return Devices.of(view(), provider.person(subject).id()).get(0).id();
    }

    @Test
    void theFirstLoginWithTheVerifiedAddressClaimsAnInvitedColleague() {
        Provider company = company("claim.example");
        IdentityId laptop = new IdentityId(invite("Dave@claim.example", ""));
        assertThat(verdict(laptop).deadline())
                .as("it needs a login within the period")
                .isBefore(Instant.MAX);

        assertThat(refusal(join(company, "impostor", "dave@claim.example", false)))
                .contains("not verified");
        assertThat(refusal(join(company, "dave", "dave@claim.example", true))).isEmpty();
        assertThat(refusal(join(company, "successor", "dave@claim.example", true)))
                .isEmpty();

        assertThat(Devices.owner(view(), laptop)).contains(company.person("dave"));
        assertThat(company.person("dave").groups()).contains("finance");
        assertThat(company.person("successor").groups()).isEmpty();
    }

    @Test
    void anotherProviderCannotClaimAPreparedColleague() {
        Provider company = company("own.example");
        Provider partner = net.add(net.settings().put("anyone", true));
        data(manage("POST", "people/prepare", "{'name': 'eve@own.example', 'localGroups': ['finance']}"));

        assertThat(refusal(join(partner, "eve", "eve@own.example", true))).isEmpty();
        assertThat(refusal(join(company, "eve", "eve@own.example", true))).isEmpty();

        assertThat(partner.person("eve").groups()).isEmpty();
        assertThat(company.person("eve").groups()).contains("finance");
        assertThat(refusal(manage("POST", "people/prepare", "{'name': 'x@nobodys.example'}")))
                .contains("--provider");
    }

    @Test
    void aPreparedColleagueWhoIsRevokedCannotBeDeletedAndSoStaysOut() {
        Provider company = company("out.example");
        data(manage("POST", "people/prepare", "{'name': 'ivy@out.example'}"));
        PersonId ivy =
                People.byIdOrName(view(), "ivy@out.example").orElseThrow().id();
        data(manage("POST", "people/revoke", "{'who': 'person:" + ivy + "'}"));

        assertThat(refusal(manage("DELETE", "people/" + ivy, "{}"))).contains("revoke --undo");
        assertThat(refusal(join(company, "ivy", "ivy@out.example", true))).contains("revoked");
    }

    @Test
    void twinsAreShownAndMerged() {
        Provider company = company("twin.example");
        IdentityId laptop = new IdentityId(invite("fay@twin.example", ", 'provider': 'none'"));
        net.world.add(Authenticators.TYPE, Samples.certificate("fays", laptop.value()));
        IdentityId unused = new IdentityId(invite("fay@twin.example", ""));
        PersonId invited = Devices.owner(view(), laptop).orElseThrow().id();
        ServicePolicy rule = Samples.servicePolicy(
                "fays", PolicyType.DIAL, Semantic.ANY_OF, List.of("#person:" + invited), List.of("#all"));
        net.world.add(ServicePolicies.TYPE, rule);
        assertThat(refusal(join(company, "fay", "fay@twin.example", true))).isEmpty();
        PersonId known = company.person("fay").id();
        assertThat(Gaps.of(view(), Instant.now()).open())
                .anyMatch(gap -> gap.text().contains("sso merge " + invited + " " + known));

        assertThat(refusal(manage("POST", "people/merge", "{'invited': '" + known + "', 'into': '" + invited + "'}")))
                .contains("first an invited person");
        data(manage("POST", "people/merge", "{'invited': '" + invited + "', 'into': '" + known + "'}"));

        assertThat(view().get(People.TYPE, invited)).isEmpty();
        assertThat(view().get(Identities.TYPE, unused)).isEmpty();
        assertThat(view().get(Identities.TYPE, laptop).orElseThrow().roleAttributes())
                .containsExactlyInAnyOrder("person:" + known, "group:finance");
        assertThat(view().get(ServicePolicies.TYPE, rule.id()).orElseThrow().identityRoles())
                .containsExactly("#person:" + known);
        assertThat(Gaps.of(view(), Instant.now()).open())
                .noneMatch(gap -> gap.name().equals("twins"));
        data(manage("POST", "people/revoke", "{'who': 'person:fay@twin.example'}"));
        assertThat(verdict(laptop).cause()).contains(EndCause.PERSON_REVOKED);
    }

    @Test
    void aRefusedLoginEndsTheAccessOfAllDevicesUntilEachLogsInAgain() {
        ObjectNode settings = net.settings();
        settings.putArray("joinGroups").add("staff");
        Provider company = net.add(settings);
        join(company, "gil", "gil@example.com", true, "staff");
        IdentityId first = device(company, "gil");

        assertThat(refusal(join(company, "gil", "gil@example.com", true))).contains("no group");
        assertThat(verdict(first).cause()).contains(EndCause.MAY_NOT_JOIN);

        assertThat(refusal(join(company, "gil", "gil@example.com", true, "staff")))
                .isEmpty();
        assertThat(verdict(first).cause()).contains(EndCause.LOGGED_OUT);
    }

    @Test
    void aLoginFromAnotherDomainEndsTheAccess() {
        Provider company = company("move.example");
        join(company, "hal", "hal@move.example", true);

        assertThat(refusal(join(company, "hal", "hal@elsewhere.example", true))).contains("may not join");

        assertThat(verdict(device(company, "hal")).cause()).contains(EndCause.MAY_NOT_JOIN);
    }

    @Test
    void somebodyWhomScimHasNotLinkedIsLoggedOutAfterADay() {
        Provider company = company("scim.example");
        join(company, "ida", "ida@scim.example", true);
        Instant now = Instant.now();
        net.world.add(
                ScimTokens.TYPE,
                new ScimToken(new SsoProviderId(company.id), Entity.Meta.created(now, Map.of()), "digest"));
        IdentityId laptop = device(company, "ida");

        assertThat(Leavers.due(view(), now.plus(Duration.ofHours(23))))
                .noneMatch(change -> change.id().equals(laptop));
        assertThat(Leavers.due(view(), now.plus(Duration.ofHours(24))))
                .anyMatch(change -> change.type() == Logouts.TYPE && change.id().equals(laptop));
    }

    @Test
    void aDeactivationOutlivesItsProvider() {
        Provider company = company("gone.example");
        join(company, "jan", "jan@gone.example", true);
        net.world.change(Samples.replace(
                People.TYPE, company.person("jan"), company.person("jan").withActive(false)));

        assertThat(refusal(net.manage("DELETE", "/" + company.id + "?withPeople=true", Json.object())))
                .isEmpty();

        assertThat(RevokedAccounts.find(view(), company.issuer, "jan")).isPresent();
    }

    @Test
    void anUndoListsWhatWorksAgainAndLeavesOutTheThiefsKeyAndDevice() {
        Provider company = net.add(net.settings().put("anyone", true));
        Laptop own = new Laptop(net, company, "kim");
        Laptop stolen = new Laptop(net, company, "kim");
        PersonId kim = company.person("kim").id();
        String key = data(manage("POST", "people/" + kim + "/ssh-keys", "{'key': '" + Samples.SSH_KEY + "'}"))
                .path("id")
                .asText();
        String who = "{'who': 'person:" + kim + "'";
        data(manage("POST", "people/revoke", who + "}"));

        JsonNode listed = data(manage("POST", "people/undo-revocation", who + ", 'dryRun': true}"))
                .path("credentials");
        assertThat(listed.findValuesAsText("id")).containsExactlyInAnyOrder(own.id.value(), stolen.id.value(), key);
        assertThat(refusal(manage("POST", "people/undo-revocation", who + ", 'without': ['typo']}")))
                .contains("nothing was changed");
        assertThat(own.works()).isFalse();

        data(manage("POST", "people/undo-revocation", who + ", 'without': ['" + key + "', '" + stolen.id + "']}"));
        assertThat(List.of(own.works(), stolen.works())).containsExactly(true, false);
        assertThat(SshKeys.of(view(), kim)).isEmpty();
    }

    @Test
    void aRemovedBrowserCannotComeBackWithItsSessionInThePortal() {
        Provider company = net.add(net.settings().put("anyone", true));
        net.idp.logins.user = claims -> claims.subject("lou");
        String session = "Bearer "
                + data(net.openPortal(company.token(Purpose.PORTAL)))
                        .path("token")
                        .asText();
        IdentityId browsers = new IdentityId("lous-browsers");
        Person lou = company.person("lou");
        BrowserDevices.login(
                        view(), lou, SsoProviders.of(view(), lou).orElseThrow(), browsers, Instant.now(), Instant.now())
                .forEach(net.world::change);

        data(net.nobody.call("DELETE", "/portal/data/devices/" + browsers, "", "authorization", session));

        assertThat(net.nobody.get("/portal/data/me", "authorization", session).status())
                .isEqualTo(401);
    }
}
