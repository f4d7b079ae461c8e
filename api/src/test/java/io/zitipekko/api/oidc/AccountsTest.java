package io.zitipekko.api.oidc;

import static io.zitipekko.api.oidc.SsoNetwork.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import io.zitipekko.actors.controller.login.account.AccountLinks;
import io.zitipekko.actors.controller.login.account.NewCredentials;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.type.Restores;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.oidc.LoginClient.Answer;
import io.zitipekko.provider.TotpApp;
import io.zitipekko.transport.identity.LoginNonce.Purpose;
import io.zitipekko.transport.pki.KeyPairs;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The built-in provider, beside a company's. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class AccountsTest {
    private final SsoNetwork network = new SsoNetwork();
    private final SsoNetwork.Provider team = network.add(
            Json.object().put("name", "team").put("preset", "built-in").put("allowsApps", true));
    private final SsoNetwork.Provider company =
            network.add(network.settings().put("anyone", true).put("adminGroup", "admins"));
    private int people;

    @AfterAll
    void stop() {
        network.close();
    }

    private AccountHolder somebody() {
        return new AccountHolder(network, "person" + people++);
    }

    private void pass(Duration time) {
        network.world.ahead = network.world.ahead.plus(time);
    }

    private ModelView view() {
        return network.world.model.view();
    }

    private static String body(Answer answer) {
        return answer.response().body();
    }

    @Test
    void aPersonJoinsAndOpensThePortalUnderTheirOwnName() {
        AccountHolder alice = somebody();
        ObjectNode request = alice.request();
        request.putArray("localGroups").add("eng");
        assertThat(refusal(alice.setUp(alice.link(request)))).isEmpty();

        assertThat(refusal(alice.join(KeyPairs.p256()))).isEmpty();
        assertThat(refusal(network.openPortal(alice.token(Purpose.PORTAL)))).isEmpty();

        assertThat(Devices.of(view(), alice.person().id())).hasSize(1);
        assertThat(alice.person().localGroups()).containsExactly("eng");
        assertThat(alice.person().providerId()).isEqualTo(team.id);
        assertThat(network.administer(alice.token(Purpose.ADMINISTER)).status()).isIn(401, 403);
    }

    @Test
    void anAdministratorIsOneUntilThatIsTakenBack() {
        AccountHolder alice = somebody();
        alice.setUp(alice.link(alice.request().put("administrator", true)));
        assertThat(refusal(network.administer(alice.token(Purpose.ADMINISTER)))).isEmpty();

        assertThat(refusal(network.administer(
                        "POST", "people/account", alice.request().put("administrator", false))))
                .isEmpty();

        assertThat(network.administer(alice.token(Purpose.ADMINISTER)).status()).isIn(401, 403);
    }

    @Test
    void whileARestoreAwaitsItsConfirmationOnlyAnAdministratorLogsIn() {
        AccountHolder boss = somebody();
        boss.setUp(boss.link(boss.request().put("administrator", true)));
        AccountHolder clerk = somebody();
        clerk.setUp(clerk.link(clerk.request()));
        network.world.change(Restores.note("ctrl1", Instant.EPOCH, List.of("a reason"), view(), Instant.now()));
        try {
            assertThat(refusal(network.administer(boss.token(Purpose.ADMINISTER))))
                    .isEmpty();

            assertThat(body(clerk.join(KeyPairs.p256()))).contains(Restores.WAITING);
            assertThat(body(network.openPortal(clerk.token(Purpose.PORTAL)))).contains(Restores.WAITING);
        } finally {
            assertThat(refusal(network.administer("POST", "unconfirmed-restores/restore-0/confirm", Json.object())))
                    .isEmpty();
        }
        assertThat(refusal(clerk.join(KeyPairs.p256()))).isEmpty();
    }

    @Test
    void theCompanysAdminGroupMakesNoAdministratorOfAnAccount() {
        AccountHolder alice = somebody();
        ObjectNode request = alice.request();
        request.putArray("localGroups").add("admins");
        alice.setUp(alice.link(request));

        assertThat(network.administer(alice.token(Purpose.ADMINISTER)).status()).isIn(401, 403);
    }

    @Test
    void aSettingThatCannotWorkIsRefusedWithItsOwnReason() {
        assertThat(refusal(network.manage("PATCH", "/" + team.id, Json.object().put("deviceCodes", true))))
                .contains("everybody with an account may join");
    }

    @Test
    void aLinkWorksOnce() {
        AccountHolder alice = somebody();
        String link = alice.link(alice.request());
        assertThat(refusal(alice.setUp(link))).isEmpty();

        assertThat(refusal(alice.setUp(link))).contains("It was used");
        assertThat(refusal(alice.save(link, alice.nextCode()))).contains("It was used");
    }

    @Test
    void aLinkEndsWithTheNextOne() {
        AccountHolder alice = somebody();
        String first = alice.link(alice.request());
        String second = alice.link(alice.request());

        assertThat(refusal(alice.setUp(first))).contains("was replaced");
        assertThat(refusal(alice.setUp(second))).isEmpty();
    }

    @Test
    void aLinkOutlastsAChangeOfGroups() {
        AccountHolder alice = somebody();
        String link = alice.link(alice.request());

        assertThat(refusal(network.administer(
                        "POST", "people/account", alice.request().put("administrator", true))))
                .isEmpty();

        assertThat(refusal(alice.setUp(link))).isEmpty();
    }

    @Test
    void aNewAccountHasNoColonInItsName() {
        for (String name : List.of("person:zoe", "group:ops", "company:zoe")) {
            assertThat(refusal(network.administer(
                            "POST", "people/account", Json.object().put("name", name))))
                    .contains("has a colon");
        }
    }

    @Test
    void aResetOfAMistypedNameCreatesNobody() {
        assertThat(refusal(network.administer(
                        "POST", "people/account", somebody().request().put("reset", true))))
                .contains("no person is named");
    }

    @Test
    void aReloadShowsTheSameSecretButNoOtherBrowserOrLinkDoes() {
        AccountHolder alice = somebody();
        AccountHolder bob = somebody();
        String link = alice.link(alice.request());
        Answer first = alice.browser.get("/accounts/setup?token=" + link);
        String secret = AccountHolder.field(first, "secret");
        String cookie = first.header("set-cookie").replaceAll(";.*", "");

        assertThat(secretOf(link, cookie)).isEqualTo(secret);
        assertThat(secretOf(link, "another=cookie")).isNotEqualTo(secret);
        assertThat(secretOf(bob.link(bob.request()), cookie)).isNotEqualTo(secret);
    }

    /** The JDK's own store would send a cookie with a lifetime in quotes, which no browser does. */
    private String secretOf(String link, String cookie) {
        network.nobody.forgetCookies();
        return AccountHolder.field(network.nobody.get("/accounts/setup?token=" + link, "cookie", cookie), "secret");
    }

    @Test
    void aLinkLastsThreeDays() {
        AccountHolder alice = somebody();
        String link = alice.link(alice.request());

        assertThat(AccountLinks.owner(view(), link, alice.now().plus(Duration.ofHours(71))))
                .isPresent();
        assertThat(AccountLinks.owner(view(), link, alice.now().plus(Duration.ofHours(72))))
                .isEmpty();
    }

    @Test
    void anAccountNeedsAWorkingApp() {
        AccountHolder alice = somebody();
        String link = alice.link(alice.request());
        alice.app = new TotpApp(NewCredentials.totpSecret());

        assertThat(refusal(alice.save(link, ""))).contains("The code of the new app is wrong");
        assertThat(alice.logIn().status()).isEqualTo(400);

        alice.app = new TotpApp("AAAAAAAA");
        assertThat(refusal(alice.save(link, alice.nextCode()))).contains("The code of the new app is wrong");
    }

    @ParameterizedTest
    @CsvSource({
        "short one, must have",
        "Password1234567890, too easy",
        "aaaaaaaaaaaaaaaaaaaa, too easy",
        "NAME-NAME-NAME, too easy"
    })
    void aWeakPasswordIsRefusedAndTheLinkStays(String weak, String reason) {
        AccountHolder alice = somebody();
        String link = alice.link(alice.request());
        alice.password = weak.replace("NAME", alice.name);

        assertThat(refusal(alice.setUp(link))).contains(reason);

        alice.password = "größer als alle Wörter 🙂 ";
        assertThat(refusal(alice.setUp(link))).isEmpty();
        assertThat(alice.logIn().status()).isEqualTo(303);
    }

    @Test
    void eachWrongLoginGetsTheSameAnswer() {
        AccountHolder alice = somebody().setUp();
        AccountHolder waiting = somebody();
        waiting.link(waiting.request());
        String used = alice.nextCode();
        assertThat(alice.logIn(alice.name, alice.password, used).status()).isEqualTo(303);

        List<String> answers = List.of(
                refusal(alice.logIn(alice.name, alice.password, used)).replace(alice.name, "X"),
                refusal(alice.logIn(alice.name, "another password", alice.nextCode()))
                        .replace(alice.name, "X"),
                refusal(alice.logIn(alice.name, alice.password, "")).replace(alice.name, "X"),
                refusal(alice.logIn(waiting.name, "", alice.nextCode())).replace(waiting.name, "X"),
                refusal(alice.logIn("nobody-has-it", alice.password, alice.nextCode()))
                        .replace("nobody-has-it", "X"));

        assertThat(answers).containsOnly(answers.get(0));
        assertThat(answers.get(0)).startsWith("400").contains("The name, the password or the code is wrong");
    }

    @Test
    void fiveWrongCodesCostTenMinutesButWrongPasswordsLockNobodyOut() {
        AccountHolder alice = somebody().setUp();
        for (int i = 0; i < 6; i++) {
            alice.logIn(alice.name, "a guess", "000000");
        }
        assertThat(alice.logIn().status()).isEqualTo(303);

        for (int i = 0; i < 5; i++) {
            alice.logIn(alice.name, alice.password, "no code");
        }
        assertThat(alice.logIn().status()).isEqualTo(400);
        pass(Duration.ofMinutes(10));
        assertThat(alice.logIn().status()).isEqualTo(303);
    }

    @Test
    void aNameWorksInAnyLetterCase() {
        AccountHolder alice = somebody().setUp();

        assertThat(alice.logIn(" " + alice.name.toUpperCase(Locale.ROOT), alice.password, alice.nextCode())
                        .status())
                .isEqualTo(303);
    }

    @Test
    void aNameStaysTextOnThePages() {
        assertThat(body(somebody().authorize("login_hint", "\"><script>")))
                .contains("&lt;script&gt;")
                .doesNotContain("><script>");
    }

    @ParameterizedTest
    @CsvSource({
        "redirect_uri, https://elsewhere.example/dashboard/",
        "redirect_uri, http://localhost:1@elsewhere.example/auth/callback",
        "redirect_uri, http://localhost:20314/other",
        "client_id, another",
        "response_type, id_token",
        "response_mode, fragment",
        "code_challenge, ''",
        "code_challenge_method, plain",
        "nonce, ''",
        "state, ''"
    })
    void anUnsafeRequestLeadsNowhere(String parameter, String value) {
        AccountHolder alice = somebody().setUp();

        assertThat(List.of(
                        alice.authorize(parameter, value),
                        alice.logIn(alice.name, alice.password, alice.nextCode(), parameter, value)))
                .allSatisfy(answer -> {
                    assertThat(refusal(answer)).startsWith("400").contains("is refused");
                    assertThat(answer.header("location")).isEmpty();
                });
    }

    @Test
    void aRequestHasAtMost4096Characters() {
        AccountHolder alice = somebody();
        String longest = "s".repeat(4096 - alice.query("state", "s").length() + 1);

        assertThat(alice.authorize("state", longest).status()).isEqualTo(200);
        assertThat(refusal(alice.authorize("state", longest + "s"))).contains("longer than 4096 characters");
    }

    @Test
    void aCodeWorksOnceWithItsVerifierAndItsRedirectUri() {
        AccountHolder alice = somebody().setUp();
        Answer redirect = alice.logIn();
        String code = redirect.parameter("code");

        assertThat(redirect.parameter("iss")).endsWith("/accounts");
        assertThat(redirect.parameter("state")).isEqualTo("st&te");
        assertThat(refusal(alice.redeem(code, alice.dashboard(), new CodeVerifier())))
                .contains("invalid_grant");
        assertThat(refusal(alice.redeem(code, LoginClient.REDIRECT, alice.browser.verifier)))
                .contains("invalid_grant");
        assertThat(refusal(alice.redeem(redirect))).isEmpty();
        assertThat(refusal(alice.redeem(redirect))).contains("invalid_grant");
    }

    @Test
    void aCodeExpires() {
        AccountHolder alice = somebody().setUp();
        Answer redirect = alice.logIn();
        pass(Duration.ofMinutes(4));

        assertThat(refusal(alice.redeem(redirect))).contains("invalid_grant");
    }

    @Test
    void noTokenServesAsAnotherKind() {
        AccountHolder alice = somebody().setUp();
        Answer redirect = alice.logIn(
                alice.name,
                alice.password,
                alice.nextCode(),
                "nonce",
                network.world.nonce(Purpose.PORTAL, Optional.empty()));
        String cookie = redirect.header("set-cookie").replaceAll("^[^=]*=|;.*", "");
        String id = alice.token(Purpose.PORTAL);

        assertThat(network.openPortal(redirect.parameter("code")).status()).isEqualTo(401);
        assertThat(network.openPortal(cookie).status()).isEqualTo(401);
        assertThat(refusal(alice.redeem(cookie, alice.dashboard(), alice.browser.verifier)))
                .contains("invalid_grant");
        assertThat(withCookie(alice, "__Host-ziti-account=" + id).status()).isEqualTo(200);
        assertThat(network.nobody
                        .get("/edge/client/v1/current-identity", "authorization", "Bearer " + id)
                        .status())
                .isEqualTo(401);
    }

    private Answer withCookie(AccountHolder holder, String cookie) {
        network.nobody.forgetCookies();
        return network.nobody.get("/accounts/authorize?" + holder.query(), "cookie", cookie);
    }

    @Test
    void theCookieServesOnlyTheControllersOwnPages() {
        AccountHolder alice = somebody().setUp();

        assertThat(alice.logIn().header("set-cookie"))
                .startsWith("__Host-")
                .endsWith("; Path=/; Secure; HttpOnly; SameSite=Lax");
        assertThat(alice.authorize().status()).isEqualTo(303);
        assertThat(alice.authorize("redirect_uri", LoginClient.REDIRECT).status())
                .isEqualTo(200);
        assertThat(alice.authorize("prompt", "login").status()).isEqualTo(200);
        assertThat(alice.authorize("max_age", "0").status()).isEqualTo(200);
    }

    @Test
    void aCopyOfTheCookieEndsWithTheLogout() {
        AccountHolder alice = somebody().setUp();
        String cookie = alice.logIn().header("set-cookie").replaceAll(";.*", "");
        assertThat(withCookie(alice, cookie).status()).isEqualTo(303);

        assertThat(refusal(alice.browser.post("/accounts/logout"))).isEmpty();

        assertThat(withCookie(alice, cookie).status()).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(strings = {"authorize", "setup", "password", "totp", "logout"})
    void aWebAppCannotSendTheForms(String form) {
        assertThat(refusal(network.nobody.call("POST", "/accounts/" + form, "", "sec-fetch-site", "same-site")))
                .startsWith("403")
                .contains("another browser or site");
    }

    @Test
    void aNewPasswordNeedsBothFactorsAndEndsAllLogins() {
        AccountHolder alice = somebody().setUp();
        String cookie = alice.logIn().header("set-cookie").replaceAll(";.*", "");
        String token = alice.token(Purpose.PORTAL);
        String fresh = "quite another phrase of words";
        Function<String, Answer> change = code -> alice.browser.post(
                "/accounts/password",
                "username",
                alice.name,
                "password",
                alice.password,
                "code",
                code,
                "new",
                fresh,
                "repeated",
                fresh);

        assertThat(change.apply("").status()).isEqualTo(400);
        assertThat(refusal(change.apply(alice.nextCode()))).isEmpty();

        assertThat(withCookie(alice, cookie).status()).isEqualTo(200);
        assertThat(network.openPortal(token).status()).isEqualTo(401);
        assertThat(alice.logIn().status()).isEqualTo(400);
        alice.password = fresh;
        assertThat(refusal(network.openPortal(alice.token(Purpose.PORTAL)))).isEmpty();
    }

    @Test
    void aNewAppNeedsTheOldOneAndReplacesIt() {
        AccountHolder alice = somebody().setUp();
        TotpApp fresh = new TotpApp(AccountHolder.field(alice.browser.get("/accounts/totp"), "secret"));
        Function<String, Answer> change = code -> alice.browser.post(
                "/accounts/totp",
                "username",
                alice.name,
                "password",
                alice.password,
                "code",
                code,
                "secret",
                fresh.secret(),
                "firstCode",
                fresh.code(alice.now()));

        assertThat(change.apply(fresh.code(alice.now())).status()).isEqualTo(400);
        assertThat(refusal(change.apply(alice.nextCode()))).isEmpty();

        assertThat(alice.logIn().status()).isEqualTo(400);
        alice.app = fresh;
        assertThat(alice.logIn().status()).isEqualTo(303);
    }

    @Test
    void aResetEndsTheCredentialsAndTheLoginsButKeepsTheDevices() {
        AccountHolder alice = somebody().setUp();
        KeyPair keys = KeyPairs.p256();
        Answer enrolled = alice.join(keys);
        LoginClient device = new LoginClient(
                network.world.with(enrolled.json().at("/data/cert").asText(), keys), network.world.port);
        String logIn = "/edge/client/v1/authenticate?method=cert";
        assertThat(refusal(device.call("POST", logIn, ""))).isEmpty();
        assertThat(refusal(network.administer("POST", "people/account", alice.request())))
                .contains("--reset");

        String link = alice.link(alice.request().put("reset", true));

        assertThat(alice.authorize().status()).isEqualTo(200);
        assertThat(alice.logIn().status()).isEqualTo(400);
        assertThat(device.call("POST", logIn, "").status()).isEqualTo(401);
        assertThat(refusal(alice.setUp(link))).isEmpty();
        assertThat(refusal(network.renew(alice.token(Purpose.RENEW, Optional.of(keys.getPublic())), enrolled, keys)))
                .isEmpty();
        assertThat(refusal(device.call("POST", logIn, ""))).isEmpty();
    }

    @Test
    void aRevokedPersonGetsNoLoginAndNoLink() {
        AccountHolder alice = somebody().setUp();
        network.world.change(new Change.Put<>(People.TYPE, alice.person().withRevokedAt(alice.now()), alice.person()));

        assertThat(alice.authorize().status()).isEqualTo(200);
        assertThat(alice.logIn().status()).isEqualTo(400);
        assertThat(refusal(network.administer(
                        "POST", "people/account", alice.request().put("reset", true))))
                .contains("is revoked");
        assertThat(refusal(network.administer("POST", "people/account", alice.request())))
                .contains("--without account:" + alice.person().id());
    }

    @Test
    void noTokenBringsADeletedPersonBack() {
        AccountHolder alice = somebody().setUp();
        KeyPair keys = KeyPairs.p256();
        String token = alice.token(Purpose.JOIN, Optional.of(keys.getPublic()));

        assertThat(refusal(
                        network.administer("DELETE", "people/" + alice.person().id(), Json.object())))
                .isEmpty();

        assertThat(network.enroll(token, keys).status()).isIn(400, 401);
        assertThat(People.byName(view(), alice.name)).isEmpty();
    }

    @Test
    void somebodyWhoWasInvitedStaysTheSamePerson() {
        AccountHolder alice = somebody();
        ObjectNode invitation = Json.object()
                .put("name", alice.name)
                .put("expiresAt", alice.now().plus(Duration.ofDays(1)).toString());
        invitation.putArray("localGroups").add("eng");
        assertThat(refusal(network.administer("POST", "people/invite", invitation)))
                .isEmpty();
        Person invited = alice.person();

        alice.setUp();

        assertThat(alice.person().id()).isEqualTo(invited.id());
        assertThat(alice.person().localGroups()).containsExactly("eng");
        assertThat(Devices.of(view(), invited.id())).hasSize(1);
        assertThat(refusal(network.openPortal(alice.token(Purpose.PORTAL)))).isEmpty();
    }

    private Person atCompany(String subject) {
        network.idp.logins.user = claims ->
                claims.subject(subject).claim("email", subject + "@example.com").claim("email_verified", true);
        assertThat(refusal(company.join())).isEmpty();
        return company.person(subject);
    }

    @Test
    void neitherProviderSpeaksForTheOthersPeople() {
        AccountHolder alice = somebody().setUp();

        Person namesake = atCompany(alice.person().id().value());

        assertThat(namesake.id()).isNotEqualTo(alice.person().id());
        assertThat(refusal(network.administer(
                        "POST", "people/account", Json.object().put("name", namesake.name()))))
                .contains("logs in at another provider");
    }

    @Test
    void aPersonMovesToTheCompanysProviderWithAllThatTheyHave() {
        AccountHolder alice = somebody().setUp();
        alice.join(KeyPairs.p256());
        Person own = alice.person();
        Person known = atCompany("moved");

        assertThat(refusal(network.administer(
                        "POST",
                        "people/merge",
                        Json.object()
                                .put("invited", own.id().value())
                                .put("into", known.id().value()))))
                .isEmpty();

        assertThat(company.person("moved").id()).isEqualTo(own.id());
        assertThat(Devices.of(view(), own.id())).hasSize(2);
        assertThat(alice.logIn().status()).isEqualTo(400);
        assertThat(atCompany("moved").id()).isEqualTo(own.id());
    }
}
