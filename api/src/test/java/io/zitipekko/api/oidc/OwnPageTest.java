package io.zitipekko.api.oidc;

import static io.zitipekko.api.oidc.SsoNetwork.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.RequestPolicy;
import io.zitipekko.actors.model.entity.ScimToken;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.entity.ServiceBuilder;
import io.zitipekko.actors.model.entity.ServicePolicy;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.AccessRequestId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RequestPolicyId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.ServicePolicyId;
import io.zitipekko.actors.model.id.SsoProviderId;
import io.zitipekko.actors.model.policy.AutoVerification;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.RequestPolicies;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.access.AccessRequests;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.LoginPeriods;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.ScimTokens;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.oidc.LoginClient.Answer;
import io.zitipekko.transport.identity.LoginNonce.Purpose;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.Csr;
import io.zitipekko.transport.pki.KeyPairs;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** What a person sees and does in the portal with their own services, requests and devices. Each test has people of its own. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class OwnPageTest {
    private static final Entity.Meta META = Entity.Meta.created(Instant.EPOCH, Map.of());

    private final SsoNetwork net = new SsoNetwork();
    /** As the README adds it: apps join by the portal's invitations. */
    private final SsoNetwork.Provider company =
            net.add(net.settings().put("anyone", true).put("boundOnly", true));

    /** Never back, because rate limits and grants remember the time. */
    private void pass(Duration time) {
        net.world.ahead = net.world.ahead.plus(time);
    }

    @AfterAll
    void stop() {
        net.close();
    }

    private ModelView view() {
        return net.world.model.view();
    }

    private final class Tab {
        final Person person;
        private final String token;

        Tab(String user, String... groups) {
            this(company, user, groups);
        }

        Tab(SsoNetwork.Provider provider, String user, String... groups) {
            net.idp.logins.user = claims -> claims.subject(user).claim("groups", List.of(groups));
            Answer opened = net.openPortal(provider.token(Purpose.PORTAL));
            assertThat(refusal(opened)).isEmpty();
            token = opened.json().at("/data/token").asText();
            person = provider.person(user);
        }

        /** @param body JSON with single quotes */
        Answer send(String method, String path, String body) {
            return net.nobody.call(
                    method,
                    "/portal/data/" + path,
                    body.replace('\'', '"'),
                    "authorization",
                    "Bearer " + token,
                    "content-type",
                    "application/json");
        }

        JsonNode data(String method, String path, String body) {
            Answer answer = send(method, path, body);
            assertThat(refusal(answer)).isEmpty();
            return answer.json().path("data");
        }

        JsonNode get(String path) {
            return data("GET", path + (path.contains("?") ? "&" : "?") + "limit=100", "");
        }

        JsonNode invite() {
            return data("POST", "devices", "{}");
        }

        /** Enrolls as an app does. */
        App addApp() {
            JsonNode invitation = invite();
            KeyPair keys = KeyPairs.p256();
            Answer enrolled = enroll(invitation, keys);
            assertThat(refusal(enrolled)).isEmpty();
            return new App(
                    new IdentityId(invitation.path("id").asText()),
                    new LoginClient(
                            net.world.with(enrolled.json().at("/data/cert").asText(), keys), net.world.port));
        }

        Answer ask(String service, int seconds) {
            return send(
                    "POST",
                    "requests",
                    "{'service':'" + service + "','durationSeconds':" + seconds + ",'reason':'incident'}");
        }
    }

    private record App(IdentityId id, LoginClient client) {
        boolean logsIn() {
            return client.call("POST", "/edge/client/v1/authenticate?method=cert", "")
                            .status()
                    == 200;
        }

        String path() {
            return "devices/" + id;
        }
    }

    private Answer enroll(JsonNode invitation, KeyPair keys) {
        String secret = Json.read(Base64.getUrlDecoder()
                        .decode(invitation.path("jwt").asText().split("\\.", -1)[1]))
                .path("jti")
                .asText();
        String csr = Csr.create(CertificateSubject.commonName("app"), AlternativeNames.NONE, keys)
                .pem();
        return net.nobody.call(
                "POST",
                "/edge/client/v1/enroll/ott",
                Json.object().put("token", secret).put("clientCsr", csr).toString(),
                "content-type",
                "application/json");
    }

    private void service(String name, Map<String, Object> tags) {
        net.world.add(
                Services.TYPE,
                ServiceBuilder.builder()
                        .id(new ServiceId(name))
                        .meta(Entity.Meta.created(Instant.EPOCH, tags))
                        .name(name)
                        .encryptionRequired(true)
                        .terminatorStrategy("smartrouting")
                        .build());
    }

    private void allow(String service, PolicyType type, Semantic semantic, String... roles) {
        service(service, Map.of());
        net.world.add(
                ServicePolicies.TYPE,
                new ServicePolicy(
                        new ServicePolicyId(service),
                        META,
                        service,
                        type,
                        semantic,
                        List.of(roles),
                        List.of("@" + service),
                        List.of()));
    }

    /** They may ask for an hour, and the group leads decides. */
    private void requestable(String name, String requesters) {
        service(name, Map.of(AutoVerification.TAG, AutoVerification.AUTO));
        net.world.add(
                RequestPolicies.TYPE,
                new RequestPolicy(
                        new RequestPolicyId(name),
                        META,
                        name,
                        List.of("@" + name),
                        List.of(requesters),
                        List.of("#group:leads"),
                        3600));
    }

    @Test
    void aPersonSeesOnlyWhatTheyMayDialEvenBeforeTheirFirstDevice() {
        allow("wiki", PolicyType.DIAL, Semantic.ANY_OF, "#group:writers", "#group:others");
        allow("both", PolicyType.DIAL, Semantic.ALL_OF, "#group:writers", "#group:others");
        allow("hosted", PolicyType.BIND, Semantic.ANY_OF, "#group:writers");
        Tab tab = new Tab("wanda", "writers");

        assertThat(tab.get("services").findValuesAsText("name")).containsExactly("wiki");

        App first = tab.addApp();
        tab.addApp();
        allow("printer", PolicyType.DIAL, Semantic.ANY_OF, "@" + first.id());
        JsonNode rows = tab.get("services").path("rows");

        assertThat(rows.findValuesAsText("name")).containsExactly("printer", "wiki");
        assertThat(rows.at("/0/only")).containsExactly(tab.get(first.path()).path("host"));
        assertThat(rows.at("/1/only")).isEmpty();
    }

    @Test
    void aPersonWithoutADeviceAsksAndGetsAGrantForAllLaterDevices() {
        requestable("db", "#group:support");
        requestable("payroll", "#group:finance");
        Tab tab = new Tab("bob", "support");
        assertThat(tab.get("askable").findValuesAsText("name")).containsExactly("db");
        assertThat(tab.send("GET", "askable/payroll", "").status()).isEqualTo(404);
        assertThat(refusal(tab.ask("payroll", 60))).contains("403", "may not ask");
        assertThat(refusal(tab.ask("db", 3601))).contains("400", "expected 1s to 1h");

        String id = tab.ask("db", 3600).json().at("/data/id").asText();
        assertThat(tab.get("asked").findValuesAsText("status")).containsExactly("pending");
        assertThat(tab.get("requests/" + id).path("own").asBoolean()).isTrue();
        new Tab("lena", "leads").data("POST", "requests/" + id + "/approve", "{}");

        assertThat(tab.get("grants").findValuesAsText("service")).containsExactly("db");
        assertThat(tab.get("services").findValuesAsText("name")).containsExactly("db");
        assertThat(new Tab("bea", "support").get("grants").path("rows")).isEmpty();
        App later = tab.addApp();
        assertThat(view().policies().allows(later.id(), new ServiceId("db"), PolicyType.DIAL))
                .isTrue();
    }

    @Test
    void theRightOfOneDeviceToAskIsNotThatOfThePortal() {
        Tab tab = new Tab("dan");
        requestable("lab", "@" + tab.addApp().id());

        assertThat(tab.get("askable").path("rows")).isEmpty();
        assertThat(tab.ask("lab", 60).status()).isEqualTo(403);
    }

    @Test
    void aRequestGoesWithItsPerson() {
        requestable("crm", "#group:sales");
        Tab tab = new Tab("sue", "sales");
        AccessRequestId id =
                new AccessRequestId(tab.ask("crm", 60).json().at("/data/id").asText());

        net.world.change(new Change.Delete(People.TYPE, tab.person.id()));

        assertThat(view().get(AccessRequests.TYPE, id)).isEmpty();
    }

    @Test
    void anApproverLearnsBeforehandThatAGrantLiftsVerificationAndItThenWorksOnAnApp() {
        requestable("invoices", "#group:audit");
        Tab tab = new Tab("anke", "audit");
        String id = tab.ask("invoices", 60).json().at("/data/id").asText();
        Tab lead = new Tab("lena", "leads");

        assertThat(tab.get("askable/invoices").path("warning").asText()).isEmpty();
        assertThat(lead.get("requests/" + id).path("warning").asText()).contains("lifts its verification");

        lead.data("POST", "requests/" + id + "/approve", "{}");
        tab.addApp();
        assertThat(tab.get("services").at("/rows/0/name").asText()).isEqualTo("invoices");
        assertThat(tab.get("services").at("/rows/0/refused")).isEmpty();
    }

    @Test
    void requesterAndApproverLearnBeforehandThatAGrantCannotWorkOnAnApp() {
        requestable("vault", "#group:ops");
        net.manage("PATCH", "/" + company.id, Json.object().put("appGrants", false));
        Tab tab = new Tab("otto", "ops");
        assertThat(tab.get("askable/vault").path("warning").asText()).isEmpty();
        String host = tab.get(tab.addApp().path()).path("host").asText();

        assertThat(tab.get("askable/vault").path("warning").asText()).contains("will not work on " + host);
        String id = tab.ask("vault", 60).json().at("/data/id").asText();
        Tab lead = new Tab("lars", "leads");
        assertThat(lead.get("requests/" + id).path("warning").asText()).contains("will not work on " + host);
        lead.data("POST", "requests/" + id + "/approve", "{}");
        assertThat(tab.get("services").at("/rows/0/refused/0").asText()).isEqualTo(host);
        net.manage("PATCH", "/" + company.id, Json.object().put("appGrants", true));
    }

    @Test
    void anInvitationWorksOnceAndOnlyForMinutes() {
        Tab tab = new Tab("ida");
        JsonNode used = tab.invite();
        JsonNode late = tab.invite();
        assertThat(tab.get("devices").findValuesAsText("state")).containsExactly("invited", "invited");
        assertThat(refusal(tab.send("POST", "devices/" + late.path("id").asText() + "/renew", "{}")))
                .contains("no login to renew");

        assertThat(enroll(used, KeyPairs.p256()).status()).isEqualTo(200);
        assertThat(enroll(used, KeyPairs.p256()).status()).isEqualTo(400);
        pass(Duration.ofMinutes(15));
        assertThat(enroll(late, KeyPairs.p256()).status()).isEqualTo(400);
        assertThat(Devices.owner(view(), new IdentityId(used.path("id").asText())))
                .contains(tab.person);
    }

    @Test
    void aProviderThatForbidsAppsGivesNoInvitationAndTheServicesSaySo() {
        SsoNetwork.Provider strict = net.add(net.settings().put("anyone", true));
        SsoProvider stored =
                view().get(SsoProviders.TYPE, new SsoProviderId(strict.id)).orElseThrow();
        Tab tab = new Tab(strict, "nora");
        App app = tab.addApp();
        allow("notes", PolicyType.DIAL, Semantic.ANY_OF, "@" + app.id());
        net.world.change(new Change.Put<>(SsoProviders.TYPE, stored.withAppsForbidden(true), stored));

        assertThat(tab.get("me").path("apps").asBoolean(true)).isFalse();
        assertThat(refusal(tab.send("POST", "devices", "{}"))).contains("does not allow OpenZiti's apps");
        assertThat(tab.get(app.path()).path("state").asText()).isEqualTo("not allowed");
        assertThat(tab.get("services").at("/rows/0/refused")).hasSize(1);
    }

    @Test
    void aRenewalLetsOneExpiredDeviceInAgainForAPeriodFromTheLogin() {
        Tab before = new Tab("rita");
        App phone = before.addApp();
        App stolen = before.addApp();
        assertThat(before.get("devices?ending").path("rows")).isEmpty();
        pass(Duration.ofDays(6).plusHours(1));
        assertThat(new Tab("rita").get("devices?ending").findValuesAsText("state"))
                .containsExactly("offline", "offline");
        pass(Duration.ofDays(1));
        assertThat(phone.logsIn()).isFalse();
        Tab tab = new Tab("rita");
        Instant loggedIn = Instant.now().plus(net.world.ahead);
        assertThat(tab.get("devices?ending").findValuesAsText("state")).containsExactly("expired", "expired");
        pass(Duration.ofMinutes(10));

        tab.data("POST", phone.path() + "/renew", "{}");

        assertThat(phone.logsIn()).isTrue();
        assertThat(stolen.logsIn()).isFalse();
        assertThat(LoginPeriods.end(view(), phone.id()).orElseThrow())
                .isBetween(loggedIn.plus(Duration.ofDays(7)).minusSeconds(300), loggedIn.plus(Duration.ofDays(7)));
    }

    @Test
    void aSessionLastsNoLongerThanALoginPeriod() {
        Tab tab = new Tab(net.add(net.settings().put("anyone", true).put("loginPeriodSeconds", 300)), "sid");

        pass(Duration.ofMinutes(5));

        assertThat(tab.send("GET", "me", "").status()).isEqualTo(401);
    }

    @Test
    void onceScimIsOnAnEarlierSessionGivesAnUnprovisionedPersonNoFurtherPeriod() {
        SsoNetwork.Provider provider = net.add(net.settings().put("anyone", true));
        Tab tab = new Tab(provider, "una");
        App app = tab.addApp();

        net.world.add(ScimTokens.TYPE, new ScimToken(new SsoProviderId(provider.id), META, "sha256:x"));

        assertThat(refusal(tab.send("POST", app.path() + "/renew", "{}"))).contains("has not provisioned");
        assertThat(refusal(tab.send("POST", "devices", "{}"))).contains("has not provisioned");
    }

    @Test
    void aRevokedDeviceIsNotRenewed() {
        Tab tab = new Tab("rolf");
        App app = tab.addApp();
        Identity identity = view().get(Identities.TYPE, app.id()).orElseThrow();
        Devices.disable(identity, Instant.now(), null, view()).forEach(net.world::change);

        assertThat(refusal(tab.send("POST", app.path() + "/renew", "{}"))).contains("this device is revoked");
    }

    @Test
    void aPersonRemovesALostDeviceAndNobodyElseCanTouchIt() {
        Tab tab = new Tab("lou");
        App lost = tab.addApp();
        App kept = tab.addApp();
        Tab other = new Tab("eve");

        for (String path : List.of(lost.path(), "devices/root")) {
            assertThat(List.of(
                            other.send("GET", path, ""),
                            other.send("POST", path + "/renew", "{}"),
                            other.send("DELETE", path, "")))
                    .allMatch(answer -> answer.status() == 404);
        }
        assertThat(lost.logsIn()).isTrue();
        tab.data("DELETE", lost.path(), "");

        assertThat(lost.logsIn()).isFalse();
        assertThat(kept.logsIn()).isTrue();
    }

    @Test
    void theSessionOfAnAdministratorAdministersNothingAndShowsNoAdministratorsLogin() {
        requestable("ledger", "#group:clerks");
        String id = new Tab("cleo", "clerks")
                .ask("ledger", 60)
                .json()
                .at("/data/id")
                .asText();
        SsoNetwork.Provider provider =
                net.add(net.settings().put("anyone", true).put("adminGroup", "admins"));
        Tab tab = new Tab(provider, "ada", "admins");
        assertThat(refusal(net.administer(provider.token(Purpose.ADMINISTER)))).isEmpty();

        assertThat(tab.get("devices").path("rows")).isEmpty();
        assertThat(tab.send("POST", "requests/" + id + "/approve", "{}").status())
                .isEqualTo(404);
        App app = tab.addApp();
        assertThat(view().get(Identities.TYPE, app.id()).orElseThrow().admin()).isFalse();
    }

    @Test
    void onePersonCannotFloodTheLogWithChanges() {
        Tab tab = new Tab("flo");

        assertThat(IntStream.range(0, 100)
                        .map(each -> tab.send("DELETE", "devices/none", "").status()))
                .startsWith(404)
                .contains(429);
        assertThat(new Tab("fay").send("DELETE", "devices/none", "").status()).isEqualTo(404);
    }
}
