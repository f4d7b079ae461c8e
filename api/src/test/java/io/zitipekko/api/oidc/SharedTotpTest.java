package io.zitipekko.api.oidc;

import static io.zitipekko.api.oidc.SsoNetwork.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.zitipekko.actors.controller.diagnosis.Gaps;
import io.zitipekko.actors.model.entity.Mfa;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.type.Mfas;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.TotpApps;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.oidc.LoginClient.Answer;
import io.zitipekko.api.oidc.SsoNetwork.Provider;
import io.zitipekko.provider.TotpApp;
import io.zitipekko.transport.identity.LoginNonce.Purpose;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A person's TOTP app guards all their ways in, and a login at the provider alone gets no other. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class SharedTotpTest {
    private static final String CLIENT = "/edge/client/v1/";
    private static final String MFA = "current-identity/mfa";
    private static final String JSON = "application/json";

    private final SsoNetwork net = new SsoNetwork();
    private final String totpPolicy = created(
            "auth-policies",
            "{'name':'totp','secondary':{'requireTotp':true},'primary':{'cert':{'allowed':true,'allowExpiredCerts':false},"
                    + "'extJwt':{'allowed':true,'allowedSigners':[]},'updb':{'allowed':false,'minPasswordLength':8,"
                    + "'requireSpecialChar':false,'requireNumberChar':false,'requireMixedCase':false,'maxAttempts':5,"
                    + "'lockoutDurationMinutes':1}}}");
    private Provider company;
    private String user;

    @BeforeEach
    void addACompany() {

        user = "u" + UUID.randomUUID();
        company = net.add(
                net.settings().put("anyone", true).put("adminGroup", "admins").put("authPolicyId", totpPolicy));
    }

    @AfterAll
    void stop() {
        net.close();
    }

    private String created(String collection, String body) {
        Answer answer =
                net.administer("POST", collection, Json.object().rawValueNode(new RawValue(body.replace('\'', '"'))));
        assertThat(refusal(answer)).isEmpty();
        return answer.json().at("/data/id").asText();
    }

    private void administer(String method, String path) {
        assertThat(refusal(net.administer(method, path, Json.object()))).isEmpty();
    }

    private void update(ObjectNode settings) {
        assertThat(refusal(net.manage("PATCH", "/" + company.id, settings))).isEmpty();
    }

    private Laptop join() {
        return new Laptop(net, company, user);
    }

    /** Waits until the app shows a code that nobody has used. */
    private String next(TotpApp app) {
        net.world.ahead = net.world.ahead.plusSeconds(30);
        return app.code(Instant.now().plus(net.world.ahead));
    }

    private record Session(LoginClient client, String api, String token) {
        Answer call(String method, String path, String code) {
            return client.call(
                    method,
                    api + path,
                    method.equals("POST") && !code.isEmpty()
                            ? Json.object().put("code", code).toString()
                            : "",
                    "zt-session",
                    token,
                    "mfa-validation-code",
                    code.isEmpty() ? "none" : code,
                    "content-type",
                    JSON);
        }

        boolean gives(String code) {
            return call("POST", "authenticate/mfa", code).status() == 200;
        }

        boolean works() {
            return call("GET", "services", "").status() == 200;
        }

        String mayNotEnroll() {
            return refusal(call("POST", MFA, ""));
        }

        JsonNode begin() {
            assertThat(mayNotEnroll()).isEmpty();
            return call("GET", MFA, "").json().path("data");
        }
    }

    private static Session logIn(Laptop laptop) {
        Answer opened = laptop.client.call("POST", CLIENT + "authenticate?method=cert", "");
        return new Session(
                laptop.client, CLIENT, opened.json().at("/data/token").asText());
    }

    private static TotpApp app(JsonNode enrollment) {
        return new TotpApp(enrollment.path("provisioningUrl").asText().replaceFirst(".*secret=", ""));
    }

    private TotpApp setUp(Session session) {
        TotpApp app = app(session.begin());
        assertThat(refusal(session.call("POST", MFA + "/verify", next(app)))).isEmpty();
        return app;
    }

    private TotpApp further(Laptop laptop, TotpApp first) {
        Session session = logIn(laptop);
        assertThat(session.gives(next(first))).isTrue();
        return setUp(session);
    }

    private String portalSession() {
        net.idp.logins.user = claims -> claims.subject(user);
        return net.openPortal(company.token(Purpose.PORTAL))
                .json()
                .at("/data/token")
                .asText();
    }

    private Answer portal(String session, String method, String path, String code) {
        String body = Json.object().put("code", code).toString();
        return net.nobody.call(
                method, "/portal/data/" + path, body, "authorization", "Bearer " + session, "content-type", JSON);
    }

    private Session administrator() {
        net.idp.logins.user = claims -> claims.subject(user).claim("groups", List.of("admins"));
        Answer opened = net.administer(company.token(Purpose.ADMINISTER));
        return new Session(
                net.nobody,
                "/edge/management/v1/",
                opened.json().at("/data/token").asText());
    }

    private static Answer oidc(Laptop laptop, String step, String id, String code) {
        String body = Json.object().put("id", id).put("code", code).toString();
        return laptop.client.call("POST", "/oidc/login/" + step, body, "content-type", JSON, "accept", JSON);
    }

    private void assertNoWayToAnotherApp() {
        Laptop other = join();
        String reset = "api DELETE people/" + company.person(user).id() + "/mfa";
        assertThat(logIn(other).mayNotEnroll()).contains("MFA_EXISTS", reset);
        String login = other.client.begun();
        oidc(other, "cert", login, "");
        assertThat(refusal(oidc(other, "totp/enroll", login, ""))).contains("MFA_EXISTS", reset);
        assertThat(refusal(portal(portalSession(), "POST", "totp/setup", "")))
                .contains("ask an administrator to reset")
                .doesNotContainPattern(PersonsWords.FOREIGN);
        assertThat(administrator().mayNotEnroll()).contains("MFA_EXISTS");
    }

    @Test
    void eachWayInAsksForTheAppThatThePersonHas() {
        TotpApp app = setUp(logIn(join()));

        assertNoWayToAnotherApp();

        Session administrator = administrator();
        assertThat(administrator.works()).isFalse();
        assertThat(administrator.gives(next(app))).isTrue();
        assertThat(administrator.works()).isTrue();
        Laptop second = join();
        Session legacy = logIn(second);
        assertThat(legacy.works()).isFalse();
        assertThat(legacy.call("GET", MFA, "").json().at("/data/isVerified").asBoolean())
                .isTrue();
        assertThat(legacy.gives(next(app))).isTrue();
        assertThat(legacy.works()).isTrue();
        String login = second.client.begun();
        assertThat(oidc(second, "cert", login, "")
                        .json()
                        .at("/authQueries/0/isTotpEnrolled")
                        .asBoolean())
                .isTrue();
        Answer tokens = second.client.redeem(second.client.code(oidc(second, "totp", login, next(app))));
        String bearer = "Bearer " + tokens.json().path("access_token").asText();
        assertThat(refusal(second.client.get(CLIENT + "services", "authorization", bearer)))
                .isEmpty();
        assertThat(refusal(portal(portalSession(), "POST", "totp", next(app)))).isEmpty();

        administer("DELETE", "people/" + company.person(user).id() + "/mfa");
        assertThat(refusal(second.client.get(CLIENT + "services", "authorization", bearer)))
                .startsWith("401");
    }

    @Test
    void anAppFromThePortalGuardsTheDevices() {
        String session = portalSession();
        TotpApp app = new TotpApp(portal(session, "POST", "totp/setup", "")
                .json()
                .at("/data/secret")
                .asText());
        assertThat(refusal(portal(session, "POST", "totp", next(app)))).isEmpty();

        assertNoWayToAnotherApp();
        assertThat(logIn(join()).gives(next(app))).isTrue();
    }

    @Test
    void aFurtherAppNeedsARecentCode() {
        TotpApp first = setUp(logIn(join()));
        Laptop second = join();
        Session earlier = logIn(second);
        assertThat(earlier.gives(next(first))).isTrue();
        net.world.ahead = net.world.ahead.plus(TotpApps.FURTHER_APP_WITHIN);
        assertThat(earlier.mayNotEnroll()).contains("MFA_EXISTS");

        TotpApp further = further(second, first);

        assertThat(logIn(second).gives(next(first))).isTrue();
        assertThat(logIn(join()).gives(next(further))).isTrue();
    }

    @Test
    void anEnrollmentFromBeforeTheFirstAppIsOfNoUse() {
        Laptop other = join();
        Session early = logIn(other);
        JsonNode begun = early.begin();
        String browser = portalSession();
        JsonNode inPortal = portal(browser, "POST", "totp/setup", "").json().path("data");
        setUp(logIn(join()));

        assertThat(refusal(early.call("POST", MFA + "/verify", next(app(begun)))))
                .isNotEmpty();
        assertThat(early.gives(next(app(begun)))).isFalse();
        assertThat(early.gives(begun.at("/recoveryCodes/0").asText())).isFalse();
        assertThat(early.call("GET", MFA, "").response().body()).doesNotContain("secret");
        String login = other.client.begun();
        oidc(other, "cert", login, "");
        assertThat(oidc(other, "totp/enroll/verify", login, next(app(begun))).status())
                .isEqualTo(404);
        assertThat(refusal(portal(
                        browser,
                        "POST",
                        "totp",
                        next(new TotpApp(inPortal.path("secret").asText())))))
                .contains("wrong");
        assertThat(early.works()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"deleted", "revoked", "revoked and deleted", "replaced at the limit"})
    void theOnlyAppOutlastsItsDevice(String fate) {
        Laptop laptop = join();
        TotpApp app = setUp(logIn(laptop));

        if (fate.startsWith("revoked")) {
            administer("POST", "identities/" + laptop.id + "/revoke");
        }
        if (fate.endsWith("deleted")) {
            administer("DELETE", "identities/" + laptop.id);
        }
        company.approve(user);
        if (fate.endsWith("limit")) {
            administer("POST", "identities/" + laptop.id + "/logout");
            Laptop last = laptop;
            for (int i = 0; i < Devices.MAX_PER_PERSON; i++) {
                last = join();
            }
            assertThat(net.world.model.view().get(Devices.TYPE, laptop.id)).isEmpty();
            assertThat(logIn(last).mayNotEnroll()).contains("MFA_EXISTS");
            assertThat(logIn(last).gives(next(app))).isTrue();
            return;
        }

        assertNoWayToAnotherApp();
        assertThat(logIn(join()).gives(next(app))).isTrue();
    }

    @Test
    void aKeptAppGoesWithItsPerson() {
        setUp(logIn(join()));
        Person person = company.person(user);

        administer("DELETE", "people/" + person.id());

        assertThat(net.world.model.view().all(Mfas.TYPE)).map(Mfa::personId).doesNotContain(person.id());
    }

    @Test
    void oneOfSeveralAppsGoesWithItsDeviceAndARevokedOneOpensNoDoor() {
        List<Laptop> laptops = List.of(join(), join(), join());
        TotpApp first = setUp(logIn(laptops.get(0)));
        TotpApp second = further(laptops.get(1), first);
        TotpApp third = further(laptops.get(2), first);
        Laptop other = join();

        administer("POST", "identities/" + laptops.get(1).id + "/revoke");
        administer("DELETE", "identities/" + laptops.get(2).id);

        assertThat(logIn(other).gives(next(second))).isFalse();
        assertThat(logIn(other).gives(next(third))).isFalse();
        assertThat(logIn(other).gives(next(first))).isTrue();

        administer("POST", "identities/" + laptops.get(0).id + "/revoke");
        assertThat(logIn(other).gives(next(first))).isFalse();
        company.approve(user);
        assertNoWayToAnotherApp();

        administer("DELETE", "identities/" + other.id + "/mfa");
        setUp(logIn(other));
    }

    @Test
    void aCodeThatOneDeviceHasGivenIsOfNoUseToAnother() {
        Laptop laptop = join();
        Laptop second = join();
        Session first = logIn(laptop);
        JsonNode begun = first.begin();
        String verifying = next(app(begun));
        first.call("POST", MFA + "/verify", verifying);
        assertThat(logIn(second).gives(verifying)).isFalse();

        String code = next(app(begun));
        assertThat(logIn(second).gives(code)).isTrue();

        assertThat(logIn(second).gives(code)).as("its own key").isTrue();
        assertThat(logIn(join()).gives(code)).isFalse();
        assertThat(refusal(portal(portalSession(), "POST", "totp", code))).contains("used already");
        String recovery = begun.at("/recoveryCodes/0").asText();
        assertThat(logIn(second).gives(recovery)).isTrue();
        assertThat(logIn(laptop).gives(recovery)).isFalse();
    }

    @Test
    void wrongCodesCountForThePersonUntilAnAdministratorEndsThePause() {
        Laptop laptop = join();
        TotpApp first = setUp(logIn(laptop));
        TotpApp second = further(join(), first);
        String code = next(second);

        for (int i = 0; i < Mfa.FREE_WRONG_CODES; i++) {
            assertThat(logIn(join()).gives("000000")).isFalse();
        }

        Laptop last = join();
        assertThat(refusal(logIn(last).call("POST", "authenticate/mfa", code))).contains("5 wrong codes");
        administer("POST", "identities/" + last.id + "/enable");
        assertThat(logIn(last).gives(code)).isTrue();
    }

    @Test
    void removingTheAppNeedsItsCodeAlsoWhereThePolicyDemandsNone() {
        update(Json.object().put("authPolicyId", "default"));
        TotpApp app = setUp(logIn(join()));
        Session other = logIn(join());
        assertThat(other.works()).isTrue();

        assertThat(other.mayNotEnroll()).contains("MFA_EXISTS");
        assertThat(refusal(other.call("DELETE", MFA, ""))).contains("MFA_INVALID_TOKEN");
        assertThat(refusal(other.call("GET", MFA + "/recovery-codes", ""))).contains("MFA_INVALID_TOKEN");

        assertThat(refusal(other.call("DELETE", MFA, next(app)))).isEmpty();
        setUp(other);
    }

    @Test
    void anOpenZitiTunnelerIsAskedAtLoginForTheCodeThatAPostureCheckWants() {
        update(Json.object().put("authPolicyId", "default"));
        TotpApp app = setUp(logIn(join()));
        Laptop phone = join();
        String service = created("services", "{'name':'" + user + "','encryptionRequired':true}");
        String check = created("posture-checks", "{'name':'" + user + "','typeId':'MFA','timeoutSeconds':-1}");
        created(
                "service-policies",
                "{'name':'" + user + "','type':'Dial','semantic':'AnyOf','identityRoles':['@" + phone.id
                        + "'],'serviceRoles':['@" + service + "'],'postureCheckRoles':['@" + check + "']}");
        Session session = logIn(phone);
        assertThat(session.works()).isFalse();

        assertThat(session.gives(next(app))).isTrue();

        assertThat(session.call("GET", "services", "")
                        .json()
                        .at("/data/0/postureQueries/0/isPassing")
                        .asBoolean())
                .isTrue();
    }

    @Test
    void aPersonWhoseAppsAllBelongToRevokedDevicesIsNamedWithTheReset() {
        Laptop stolen = join();
        Laptop thiefs = join();
        further(thiefs, setUp(logIn(stolen)));
        Person person = company.person(user);
        String reset = "people/" + person.id() + "/mfa";
        ObjectNode who = Json.object().put("who", "person:" + person.id());
        administer("POST", "identities/" + stolen.id + "/revoke");
        net.administer("POST", "people/revoke", who);
        assertThat(undo(who.deepCopy().put("dryRun", true))).doesNotContain(reset);
        who.putArray("without")
                .add(thiefs.id.value())
                .add(TotpApps.working(net.world.model.view(), person.id())
                        .get(0)
                        .id()
                        .value());

        assertThat(undo(who.deepCopy().put("dryRun", true))).contains(reset);
        assertThat(undo(who)).contains(reset);
        assertThat(gaps()).contains(person.name());

        administer("DELETE", reset);
        company.approve(user);
        assertThat(gaps()).doesNotContain(person.name());
    }

    private String undo(ObjectNode body) {
        Answer answer = net.administer("POST", "people/undo-revocation", body);
        assertThat(refusal(answer)).isEmpty();
        return answer.response().body();
    }

    private String gaps() {
        return Gaps.of(net.world.model.view(), Instant.now()).toString();
    }

    @ParameterizedTest
    @ValueSource(strings = {"person", "device"})
    void aResetEndsTheLoginsThatGaveACode(String target) {
        Laptop laptop = join();
        Session legacy = logIn(laptop);
        TotpApp app = setUp(legacy);
        String browser = portal(portalSession(), "POST", "totp", next(app))
                .json()
                .at("/data/token")
                .asText();
        Laptop other = join();
        Session waiting = logIn(other);
        assertThat(legacy.works()).isTrue();
        assertThat(portal(browser, "POST", "totp/setup", "").status()).isNotEqualTo(401);

        administer(
                "DELETE",
                (target.equals("person") ? "people/" + company.person(user).id() : "identities/" + laptop.id) + "/mfa");

        assertThat(legacy.works()).isFalse();
        assertThat(portal(browser, "POST", "totp/setup", "").status()).isEqualTo(401);
        assertThat(waiting.mayNotEnroll()).as("a login that gave no code").isEmpty();
        setUp(logIn(laptop));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aResetThatIsToKeepTheLoginsIsRefusedAndChangesNothing(boolean ofPerson) {
        Laptop laptop = join();
        setUp(logIn(laptop));
        String owner = ofPerson ? "people/" + company.person(user).id() : "identities/" + laptop.id;

        assertThat(refusal(net.administer("DELETE", owner + "/mfa?keepLogins=true", Json.object())))
                .startsWith("400")
                .contains("keepLogins", "always ends the logins");

        assertThat(TotpApps.of(net.world.model.view(), company.person(user).id()))
                .hasSize(1);
    }

    @Test
    void aCodeFromBeforeAResetAllowsNoFurtherApp() {
        Session earlier = logIn(join());
        setUp(earlier);
        administer("DELETE", "people/" + company.person(user).id() + "/mfa");
        net.world.ahead = net.world.ahead.plusSeconds(2);

        setUp(logIn(join()));

        assertThat(earlier.mayNotEnroll()).startsWith("401");
    }
}
