package io.zitipekko.api.oidc;

import static io.zitipekko.api.oidc.SsoNetwork.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.model.entity.Enrollment;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.type.Enrollments;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.oidc.LoginClient.Answer;
import io.zitipekko.transport.identity.LoginNonce.Purpose;
import io.zitipekko.transport.pki.KeyPairs;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What ends with a reset, a merge or a logout, and what nobody gets as a side effect. */
final class AccountChangesTest {
    private final SsoNetwork network = new SsoNetwork();
    private final SsoNetwork.Provider team = network.add(
            Json.object().put("name", "team").put("preset", "built-in").put("allowsApps", true));
    private final AccountHolder alice = new AccountHolder(network, "alice");

    @AfterEach
    void stop() {
        network.close();
    }

    private SsoNetwork.Provider company() {
        return network.add(network.settings()
                .put("anyone", true)
                .put("adminGroup", "admins")
                .put("sameGroups", true));
    }

    private String portal(String idToken) {
        Answer opened = network.openPortal(idToken);
        assertThat(refusal(opened)).isEmpty();
        return opened.json().at("/data/token").asText();
    }

    private Answer inPortal(String token, String method, String path) {
        return network.nobody.call(
                method,
                "/portal/data/" + path,
                method.equals("GET") ? "" : "{}",
                "authorization",
                "Bearer " + token,
                "content-type",
                "application/json");
    }

    private Answer byCookie(Purpose purpose) {
        return alice.authorize("nonce", network.world.nonce(purpose, Optional.empty()));
    }

    private Answer account(ObjectNode request) {
        return network.administer("POST", "people/account", request);
    }

    private ObjectNode invitation(String... groups) {
        ObjectNode body = alice.request()
                .put("expiresAt", alice.now().plus(Duration.ofDays(1)).toString());
        Stream.of(groups).forEach(body.putArray("localGroups")::add);
        return body;
    }

    private List<Enrollment> tokens() {
        return Devices.of(network.world.model.view(), alice.person().id()).stream()
                .flatMap(device ->
                        network
                                .world
                                .model
                                .view()
                                .findAll(Enrollments.TYPE, Enrollments.BY_IDENTITY, device.id())
                                .stream())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"reset", "logout", "merge"})
    void anEndingTakesDevicesLoginsBrowsersAndInvitations(String ending) {
        alice.setUp(alice.link(alice.request().put("administrator", true)));
        KeyPair keys = KeyPairs.p256();
        LoginClient device = new LoginClient(
                network.world.with(alice.join(keys).json().at("/data/cert").asText(), keys), network.world.port);
        String administrator = network.administer(alice.token(Purpose.ADMINISTER))
                .json()
                .at("/data/token")
                .asText();
        String portal = portal(alice.token(Purpose.PORTAL));
        assertThat(refusal(inPortal(portal, "POST", "devices"))).isEmpty();
        SsoNetwork.Provider company = company();
        network.idp.logins.user = claims -> claims.subject("at-work").claim("groups", List.of("admins"));
        portal(company.token(Purpose.PORTAL));
        assertThat(tokens()).hasSize(1);

        assertThat(refusal(
                        switch (ending) {
                            case "reset" -> account(alice.request().put("reset", true));
                            case "logout" ->
                                network.administer(
                                        "POST",
                                        "people/logout",
                                        Json.object()
                                                .put(
                                                        "who",
                                                        "person:"
                                                                + alice.person().id()));
                            default -> merge(company.person("at-work"), false);
                        }))
                .isEmpty();

        assertThat(tokens()).isEmpty();
        assertThat(device.call("POST", "/edge/client/v1/authenticate?method=cert", "")
                        .status())
                .isEqualTo(401);
        assertThat(inPortal(portal, "GET", "me").status()).isEqualTo(401);
        assertThat(byCookie(Purpose.PORTAL).status()).isEqualTo(200);
        assertThat(network.nobody
                        .get("/edge/management/v1/services", "zt-session", administrator)
                        .status())
                .isEqualTo(401);
    }

    private Answer merge(Person into, boolean force) {
        return network.administer(
                "POST",
                "people/merge",
                Json.object()
                        .put("invited", alice.person().id().value())
                        .put("into", into.id().value())
                        .put("force", force));
    }

    @Test
    void aResetLogsOutSomebodyWhoHasNotUsedTheirLink() {
        assertThat(refusal(network.administer("POST", "people/invite", invitation())))
                .isEmpty();
        alice.link(alice.request());

        alice.link(alice.request().put("reset", true));

        assertThat(People.loggedOutAt(alice.person())).isAfter(Instant.MIN);
        assertThat(tokens()).isEmpty();
    }

    @Test
    void aMergeThatPromotesNeedsForce() {
        ObjectNode request = alice.request();
        request.putArray("localGroups").add("admins");
        alice.link(request);
        SsoNetwork.Provider company = company();
        network.idp.logins.user = claims -> claims.subject("at-work");
        portal(company.token(Purpose.PORTAL));

        assertThat(refusal(merge(company.person("at-work"), false)))
                .contains("could administer this network", "--force");
        assertThat(refusal(merge(company.person("at-work"), true))).isEmpty();
    }

    @Test
    void anAccountMakesAnAdministratorOnlyOnRequest() {
        assertThat(refusal(network.administer("POST", "people/invite", invitation("team:admins"))))
                .isEmpty();

        assertThat(refusal(account(alice.request()))).contains("would make 'alice' an administrator");
        assertThat(account(alice.request().put("administrator", false))
                        .json()
                        .at("/data/administrator")
                        .toString())
                .isEqualTo("false");
    }

    @Test
    void anInvitationMakesNoAdministrator() {
        alice.setUp();

        assertThat(refusal(network.administer("POST", "people/invite", invitation("team:admins"))))
                .contains("would make 'alice' an administrator");
        assertThat(alice.person().localGroups()).isEmpty();
    }

    @Test
    void aNewProvidersTrialNamesWhatEverybodyGets() {
        ObjectNode policy =
                Json.object().put("name", "wiki").put("type", "Dial").put("semantic", "AnyOf");
        policy.putArray("identityRoles").add("#all");
        assertThat(refusal(network.administer("POST", "service-policies", policy)))
                .isEmpty();

        assertThat(network.administer(
                                "POST",
                                "sso-providers/trial",
                                network.settings().put("anyone", true))
                        .json()
                        .at("/data/caution")
                        .asText())
                .contains("give to #all: 'wiki'");
    }

    @Test
    void aDeletedPersonsNameNeedsForce() {
        alice.setUp();
        network.administer("DELETE", "people/" + alice.person().id(), Json.object());

        assertThat(List.of(account(alice.request()), network.administer("POST", "people/invite", invitation())))
                .allSatisfy(answer -> assertThat(refusal(answer)).contains("once meant another person"));
        assertThat(refusal(account(alice.request().put("force", true)))).isEmpty();
        assertThat(refusal(account(alice.request().put("reset", true)))).isEmpty();
    }

    @Test
    void aProviderSharesTheTeamsGroupsOnlyOnRequest() {
        ObjectNode request = alice.request();
        request.putArray("localGroups").add("eng");
        alice.link(request);
        ObjectNode partner = network.settings().put("name", "partner").put("anyone", true);

        assertThat(refusal(network.manage("POST", "", partner))).contains("group:eng", "--same-groups");
        network.add(partner.put("sameGroups", false));
        company();

        assertThat(network.world.model.view().all(SsoProviders.TYPE))
                .filteredOn(provider -> provider.groupPrefix().isEmpty())
                .singleElement()
                .matches(provider -> !Set.of("partner", team.id).contains(provider.name()));
    }

    @Test
    void aCookieNeverAdministersAndAddsADeviceOnlyForFiveMinutes() {
        alice.setUp(alice.link(alice.request().put("administrator", true)));
        String portal = portal(
                alice.redeem(byCookie(Purpose.PORTAL)).json().path("id_token").asText());

        assertThat(byCookie(Purpose.ADMINISTER).status()).isEqualTo(200);
        assertThat(refusal(inPortal(portal, "POST", "devices"))).isEmpty();

        network.world.ahead = network.world.ahead.plusSeconds(301);
        String later = portal(
                alice.redeem(byCookie(Purpose.PORTAL)).json().path("id_token").asText());

        assertThat(List.of("devices", "ssh-keys", "devices/any/renew", "totp/setup"))
                .allSatisfy(path ->
                        assertThat(refusal(inPortal(later, "POST", path))).contains("LOGIN_TOO_OLD"));
        assertThat(refusal(inPortal(portal(alice.token(Purpose.PORTAL)), "POST", "devices")))
                .isEmpty();
    }

    @Test
    void aLogoutEndsThePortalsToken() {
        alice.setUp();
        String own = portal(alice.token(Purpose.PORTAL));
        SsoNetwork.Provider company = company();
        List<String> others = List.of(portal(company.token(Purpose.PORTAL)), portal(company.token(Purpose.PORTAL)));

        alice.browser.post("/accounts/logout");
        inPortal(others.getFirst(), "POST", "logout");

        assertThat(Stream.of(own, others.getFirst(), others.getLast())
                        .map(token -> inPortal(token, "GET", "me").status()))
                .containsExactly(401, 401, 200);
    }

    @Test
    void anotherPersonsLoginEndsTheSessionsOfThatBrowserAlone() {
        alice.setUp();
        String here = portal(alice.token(Purpose.PORTAL));
        alice.browser.forgetCookies();
        String shared = portal(alice.token(Purpose.PORTAL));
        AccountHolder bob = new AccountHolder(network, "bob").setUp();

        assertThat(alice.logIn(bob.name, bob.password, bob.nextCode()).status()).isEqualTo(303);

        assertThat(inPortal(shared, "GET", "me").status()).isEqualTo(401);
        assertThat(inPortal(here, "GET", "me").status()).isEqualTo(200);
    }

    /** Gitea gives the newest nonce to each later token of that person. */
    @Test
    void aNonceWorksOnceHoweverLongAgoItWasUsed() {
        SsoNetwork.Provider company = company();
        String nonce = network.world.nonce(Purpose.PORTAL, Optional.empty());
        portal(company.token(nonce));

        network.world.ahead = network.world.ahead.plus(Duration.ofDays(2));

        assertThat(refusal(network.openPortal(company.token(nonce)))).contains("used already");
        portal(company.token(Purpose.PORTAL));
    }

    @Test
    void thePresentPasswordIsNoNewOne() {
        alice.setUp();

        assertThat(refusal(alice.browser.post(
                        "/accounts/password",
                        "username",
                        alice.name,
                        "password",
                        alice.password,
                        "code",
                        alice.nextCode(),
                        "new",
                        alice.password,
                        "repeated",
                        alice.password)))
                .contains("the same as the present one");
    }
}
