package io.zitipekko.api.oidc;

import static io.zitipekko.api.oidc.SsoNetwork.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.controller.history.HistoryRecord;
import io.zitipekko.actors.controller.history.HistoryRecordBuilder;
import io.zitipekko.actors.controller.history.Named;
import io.zitipekko.actors.controller.history.query.ClusterHistory;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Config;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.RequestPolicy;
import io.zitipekko.actors.model.entity.ScimToken;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.ServiceBuilder;
import io.zitipekko.actors.model.entity.ServicePolicy;
import io.zitipekko.actors.model.entity.SshHost;
import io.zitipekko.actors.model.entity.SshKey;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.AccessRequestId;
import io.zitipekko.actors.model.id.ConfigId;
import io.zitipekko.actors.model.id.ConfigTypeId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.id.RequestPolicyId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.ServicePolicyId;
import io.zitipekko.actors.model.id.SsoProviderId;
import io.zitipekko.actors.model.type.Configs;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.RequestPolicies;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.access.AccessRequests;
import io.zitipekko.actors.model.type.people.DeviceNames;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.LoginPeriods;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.ScimTokens;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.actors.model.type.ssh.SshHosts;
import io.zitipekko.actors.model.type.ssh.SshKeys;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.oidc.LoginClient.Answer;
import io.zitipekko.transport.identity.LoginNonce.Purpose;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.Csr;
import io.zitipekko.transport.pki.KeyPairs;
import io.zitipekko.transport.ssh.SshNames;
import io.zitipekko.transport.ssh.SshPublicKey;
import io.zitipekko.transport.verified.Verification;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** What a person sees and does in the portal with their own services, requests, devices and SSH keys. Each test has people of its own. */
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
            Answer answer = net.nobody.call(
                    method,
                    "/portal/data/" + path,
                    body.replace('\'', '"'),
                    "authorization",
                    "Bearer " + token,
                    "content-type",
                    "application/json");
            assertThat(refusal(answer) + answer.json().findValuesAsText("warning"))
                    .doesNotContainPattern(PersonsWords.FOREIGN);
            return answer;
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

        Answer addKey(String text) {
            return send("POST", "ssh-keys", Json.object().put("key", text).toString());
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
        addPolicy(service, type, semantic, roles);
    }

    /** For a service that exists. */
    private void allow(String service, String role) {
        addPolicy(service, PolicyType.DIAL, Semantic.ANY_OF, role);
    }

    private void addPolicy(String service, PolicyType type, Semantic semantic, String... roles) {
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
        service(name, Map.of());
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
        assertThat(rows.at("/0/access/only"))
                .containsExactly(tab.get(first.path()).path("host"));
        assertThat(rows.at("/1/access/only")).hasToString("[]");
    }

    @Test
    void aPersonWithoutADeviceAsksAndGetsAGrantForAllLaterDevices() {
        requestable("db", "#group:support");
        requestable("payroll", "#group:finance");
        Tab tab = new Tab("bob", "support");
        assertThat(tab.get("services").findValuesAsText("name")).containsExactly("db");
        assertThat(tab.send("GET", "askable/payroll", "").status()).isEqualTo(404);
        assertThat(refusal(tab.ask("payroll", 60))).contains("403", "may not ask");
        assertThat(refusal(tab.ask("db", 3601))).contains("400", "expected 1s to 1h");

        String id = tab.ask("db", 3600).json().at("/data/id").asText();
        assertThat(tab.get("services").findValuesAsText("status")).containsExactly("pending");
        assertThat(tab.get("requests/" + id).path("own").asBoolean()).isTrue();
        new Tab("lena", "leads").data("POST", "requests/" + id + "/approve", "{}");

        assertThat(tab.get("services").findValuesAsText("grantedBy")).containsExactly("lena");
        assertThat(tab.get("services").findValuesAsText("name")).containsExactly("db");
        assertThat(new Tab("bea", "support").get("services").findValues("grantedBy"))
                .isEmpty();
        App later = tab.addApp();
        assertThat(view().policies().allows(later.id(), new ServiceId("db"), PolicyType.DIAL))
                .isTrue();
    }

    @Test
    void aServiceHasOneRowWhileItIsAskedForDeniedGrantedAndAskedForAgain() {
        requestable("books", "#group:readers");
        Tab tab = new Tab("cora", "readers");
        Tab lead = new Tab("lena", "leads");
        Supplier<JsonNode> row = () -> {
            assertThat(tab.get("services").path("rows")).hasSize(1);
            return tab.get("services").at("/rows/0");
        };
        Supplier<String> ask =
                () -> "requests/" + tab.ask("books", 3600).json().at("/data/id").asText();
        assertThat(row.get().path("longest").asText()).isEqualTo("1h");
        assertThat(row.get().path("access").isNull()).isTrue();

        lead.data("POST", ask.get() + "/deny", "{'comment':'not today'}");
        assertThat(row.get().at("/request/comment").asText()).isEqualTo("not today");

        lead.data("POST", ask.get() + "/approve", "{}");
        assertThat(row.get().path("request").isNull()).isTrue();
        assertThat(row.get().at("/grant/secondsLeft").asInt()).isBetween(3300, 3600);

        String more = ask.get();
        assertThat(row.get().findValuesAsText("status")).containsExactly("pending");
        assertThat(row.get().path("access").isObject()).isTrue();
        tab.data("POST", more + "/deny", "{}");
        assertThat(row.get().path("request").isNull()).isTrue();

        allow("books", "#group:readers");
        assertThat(row.get().path("grant").isNull())
                .as("its end takes nothing away")
                .isTrue();
    }

    @Test
    void aThousandServicesArePagedAndSearchedWithTheUsableOnesFirst() {
        IntStream.range(0, 1000).forEach(each -> service("many" + each, Map.of()));
        List<String> all =
                IntStream.range(0, 1000).mapToObj(each -> "@many" + each).toList();
        net.world.add(
                RequestPolicies.TYPE,
                new RequestPolicy(
                        new RequestPolicyId("many"),
                        META,
                        "many",
                        all,
                        List.of("#group:many"),
                        List.of("#group:leads"),
                        60));
        allow("many999", "#group:many");
        Tab tab = new Tab("manu", "many");

        JsonNode page = tab.get("services");

        assertThat(page.path("total").asInt()).isEqualTo(1000);
        assertThat(page.findValuesAsText("name")).hasSize(100).startsWith("many999", "many0");
        assertThat(tab.get("services?search=Y417").findValuesAsText("name")).containsExactly("many417");
    }

    @Test
    void aPersonNamesADeviceWhoseIdentityKeepsItsName() {
        Tab tab = new Tab("nadia");
        App phone = tab.addApp();
        Identity before = view().get(Identities.TYPE, phone.id()).orElseThrow();
        String unnamed = tab.get(phone.path()).path("host").asText();
        tab.data("POST", phone.path() + "/name", "{'name':' Nadia\u2019s Phone '}");
        pass(Duration.ofSeconds(2));
        new Tab("nadia").data("POST", phone.path() + "/renew", "{}");

        assertThat(DeviceNames.of(view(), phone.id())).isEqualTo(tab.person.name() + " on nadias-phone");
        assertThat(view().get(Identities.TYPE, phone.id())).contains(before);
        tab.data("POST", phone.path() + "/name", "{'name':''}");
        assertThat(tab.get(phone.path()).path("host").asText()).isEqualTo(unnamed);
    }

    @Test
    void aDevicesNamePosesAsNoPersonAndNoOtherDevice() {
        Tab tab = new Tab("paul");
        App first = tab.addApp();
        App second = tab.addApp();
        Function<String, String> naming =
                name -> refusal(tab.send("POST", second.path() + "/name", "{'name':'" + name + "'}"));
        tab.data("POST", first.path() + "/name", "{'name':'laptop'}");
        tab.data("POST", first.path() + "/name", "{'name':'laptop'}");

        assertThat(List.of("ann@example.com on laptop", "l\u0430ptop", "a\\nb", "-x", "x".repeat(64)))
                .allSatisfy(name -> assertThat(naming.apply(name)).contains("400", "letters from a to z"));
        assertThat(naming.apply("Laptop")).contains("400", "another of your devices");
        assertThat(naming.apply("browser")).contains("400", "web apps");
        assertThat(refusal(tab.send("POST", second.path() + "/name", "{}"))).contains("400");

        Identity identity = view().get(Identities.TYPE, second.id()).orElseThrow();
        Devices.disable(identity, Instant.now(), null, view()).forEach(net.world::change);
        company.approve("paul");
        assertThat(refusal(new Tab("paul").send("POST", second.path() + "/name", "{'name':'harmless'}")))
                .contains("revoked");
    }

    @Test
    void theRightOfOneDeviceToAskIsNotThatOfThePortal() {
        Tab tab = new Tab("dan");
        requestable("lab", "@" + tab.addApp().id());

        assertThat(tab.get("services").path("rows")).isEmpty();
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
        net.world.change(
                Samples.put(Samples.router("branch", false)),
                Samples.put(Samples.serviceEdgeRouterPolicy(
                        "invoices", Semantic.ANY_OF, List.of("@invoices"), List.of("@branch"))));
        Tab tab = new Tab("anke", "audit");
        String id = tab.ask("invoices", 60).json().at("/data/id").asText();
        Tab lead = new Tab("lena", "leads");

        assertThat(tab.get("askable/invoices").path("warning").asText()).isEmpty();
        assertThat(lead.get("requests/" + id).path("warning").asText()).contains("no trusted router leads to invoices");
        assertThat(tab.get("requests/" + id).path("warning").asText()).isEmpty();

        lead.data("POST", "requests/" + id + "/approve", "{}");
        assertThat(lead.get("requests/" + id).path("warning").asText()).isEmpty();
        tab.addApp();
        assertThat(tab.get("services").at("/rows/0/name").asText()).isEqualTo("invoices");
        assertThat(tab.get("services").at("/rows/0/access/refused")).hasToString("[]");
    }

    @Test
    void requesterAndApproverLearnBeforehandThatAGrantCannotWorkOnAnApp() {
        requestable("vault", "#group:ops");
        Service vault = view().get(Services.TYPE, new ServiceId("vault")).orElseThrow();
        net.world.change(
                Samples.put(Samples.config("always", Verification.CONFIG_TYPE, "{}")),
                Samples.replace(Services.TYPE, vault, vault.withConfigs(List.of(new ConfigId("always")))));
        Tab tab = new Tab("otto", "ops");
        assertThat(tab.get("askable/vault").path("warning").asText()).isEmpty();
        String host = tab.get(tab.addApp().path()).path("host").asText();

        assertThat(tab.get("askable/vault").path("warning").asText()).contains("will not work on " + host);
        String id = tab.ask("vault", 60).json().at("/data/id").asText();
        Tab lead = new Tab("lars", "leads");
        assertThat(lead.get("requests/" + id).path("warning").asText()).contains("will not work on " + host);
        lead.data("POST", "requests/" + id + "/approve", "{}");
        assertThat(tab.get("services").at("/rows/0/access/refused/0").asText()).isEqualTo(host);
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
    void anInvitationNamesItsDeviceAndReplacesOnlyAnUnusedOneWithThatName() {
        Tab tab = new Tab("mia");
        JsonNode replaced = tab.data("POST", "devices", "{'name':'Work Mac'}");
        JsonNode used = tab.data("POST", "devices", "{'name':'work-mac'}");

        assertThat(enroll(replaced, KeyPairs.p256()).status()).isEqualTo(400);
        assertThat(enroll(used, KeyPairs.p256()).status()).isEqualTo(200);
        assertThat(refusal(tab.send("POST", "devices", "{'name':'work-mac'}"))).contains("another of your devices");
        assertThat(refusal(tab.send("POST", "devices", "{'name':'bob@example.com'}")))
                .contains("letters from a to z");
        assertThat(refusal(tab.send("POST", "devices", "{'name':'browser'}"))).contains("stands for your browsers");
        assertThat(tab.get("devices").findValuesAsText("host")).containsExactly("work-mac");
    }

    @Test
    void aNewInvitationLeavesARevokedOneAlone() {
        Tab tab = new Tab("rita");
        IdentityId id = new IdentityId(
                tab.data("POST", "devices", "{'name':'mac'}").path("id").asText());
        Identity invited = view().get(Identities.TYPE, id).orElseThrow();
        net.world.change(new Change.Put<>(Identities.TYPE, invited.withDisabledAt(Instant.now()), invited));

        assertThat(refusal(tab.send("POST", "devices", "{'name':'mac'}"))).contains("another of your devices");
    }

    @Test
    void theLimitOfDevicesAdvisesOnlyWhatThePersonCanDo() {
        Tab tab = new Tab("max");
        for (int i = 0; i < Devices.MAX_PER_PERSON; i++) {
            tab.invite();
        }

        assertThat(refusal(tab.send("POST", "devices", "{}"))).contains("remove one in the portal");
    }

    @Test
    void aDeviceHasConnectedOnlyByItsOwnDialAndAnUnreadHistoryIsToldApart() {
        Tab tab = new Tab("cleo");
        String id = tab.addApp().id().value();
        String path = "connections/" + id;
        HistoryRecordBuilder dial = HistoryRecord.of(
                        Instant.now(), HistoryRecord.Kind.CONNECTION, HistoryRecord.Result.OK)
                .service(new Named("s", "db"));
        HistoryRecord hosted =
                dial.device(new Named("other", "")).host(new Named(id, "")).build();
        HistoryRecord dialed = dial.device(new Named(id, "")).build();

        recorded("", hosted);
        assertThat(tab.get(path)).hasToString("{\"service\":\"\",\"unknown\":false}");
        recorded("its history is off");
        assertThat(tab.get(path).path("unknown").asBoolean()).isTrue();
        recorded("", hosted, dialed);
        assertThat(tab.get(path).path("service").asText()).isEqualTo("db");
        assertThat(new Tab("clay").send("GET", path, "").status()).isEqualTo(404);
    }

    private void recorded(String problem, HistoryRecord... records) {
        net.world.history = _ -> CompletableFuture.completedStage(new ClusterHistory.Answer(
                List.of(records),
                OptionalLong.empty(),
                List.of(new ClusterHistory.Coverage("ctrl1", problem, null, List.of())),
                List.of()));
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
        assertThat(refusal(tab.send("POST", "devices", "{}"))).contains("does not allow OpenZiti's tunnelers");
        assertThat(tab.get(app.path()).path("state").asText()).isEqualTo("not allowed");
        assertThat(tab.get("services").at("/rows/0/access/refused")).hasSize(1);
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

        net.world.add(
                ScimTokens.TYPE,
                new ScimToken(
                        new SsoProviderId(provider.id),
                        Entity.Meta.created(Instant.now().plus(net.world.ahead), Map.of()),
                        "sha256:x"));

        assertThat(refusal(tab.send("POST", app.path() + "/renew", "{}"))).contains("has not provisioned");
        assertThat(refusal(tab.send("POST", "devices", "{}"))).contains("has not provisioned");
    }

    @Test
    void aRevokedDeviceIsNotRenewed() {
        Tab tab = new Tab("rolf");
        App app = tab.addApp();
        Identity identity = view().get(Identities.TYPE, app.id()).orElseThrow();
        Devices.disable(identity, Instant.now(), null, view()).forEach(net.world::change);

        company.approve("rolf");
        assertThat(refusal(new Tab("rolf").send("POST", app.path() + "/renew", "{}")))
                .contains("this device is revoked");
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
                            other.send("POST", path + "/name", "{'name':'mine'}"),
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

    /** An Ed25519 key, which differs for each number. */
    private static String key(int number) {
        ByteBuffer blob = ByteBuffer.allocate(51).putInt(11).put("ssh-ed25519".getBytes(StandardCharsets.US_ASCII));
        return "ssh-ed25519 "
                + Base64.getEncoder()
                        .encodeToString(blob.putInt(32).putInt(number).array());
    }

    private static String fingerprint(int number) {
        return SshPublicKey.parse(key(number)).fingerprint();
    }

    /** Lets the service stand for root on the identities that have its name as an attribute. */
    private void makeSsh(String name, boolean perMachine) {
        ConfigId id = new ConfigId(name);
        JsonNode login = Json.object().put("user", "root").put("perMachine", perMachine);
        net.world.add(Configs.TYPE, new Config(id, META, name, new ConfigTypeId(SshNames.CONFIG_TYPE), login));
        Service service = view().get(Services.TYPE, new ServiceId(name)).orElseThrow();
        net.world.change(new Change.Put<>(Services.TYPE, service.withConfigs(List.of(id)), service));
        net.world.add(
                ServicePolicies.TYPE,
                new ServicePolicy(
                        new ServicePolicyId(name + "-hosts"),
                        META,
                        name + "-hosts",
                        PolicyType.BIND,
                        Semantic.ANY_OF,
                        List.of("#" + name),
                        List.of("@" + name),
                        List.of()));
    }

    private void sshHost(String name, String service, int key, String user) {
        IdentityId id = new IdentityId(name);
        net.world.add(
                Identities.TYPE,
                Identities.unconfigured(id, META, name, Identities.TYPE_DEFAULT, Set.of(service), null));
        net.world.add(SshHosts.TYPE, new SshHost(id, META, key(key), List.of(user)));
    }

    @Test
    void aPersonAddsAndRemovesTheirOwnSshKeysOnly() {
        Tab tab = new Tab("kim");
        Tab other = new Tab("karl");
        assertThat(tab.get("me").path("ssh").asBoolean(true)).isFalse();

        String id =
                tab.addKey(key(1) + " kim@her phone\r\n").json().at("/data/id").asText();
        tab.data("POST", "ssh-keys", "{'key':'" + key(2) + " unused','name':' tablet '}");
        tab.addKey("---- BEGIN SSH2 PUBLIC KEY ----\nComment: \"from PuTTY\"\n"
                + key(3).substring(12).replace("NTE5", "NTE5\n") + "\n---- END SSH2 PUBLIC KEY ----\n");
        tab.addKey(key(4) + " " + "x".repeat(99) + "\ud83d\udd11 and more");
        tab.addKey(key(5));

        assertThat(tab.get("ssh-keys").findValuesAsText("name"))
                .containsExactly("kim@her phone", "tablet", "from PuTTY", "x".repeat(99), "");
        assertThat(tab.get("ssh-keys").at("/rows/0/fingerprint").asText()).isEqualTo(fingerprint(1));
        assertThat(tab.get("me").path("ssh").asBoolean()).isTrue();
        assertThat(other.get("ssh-keys").path("rows")).isEmpty();
        assertThat(other.send("DELETE", "ssh-keys/" + id, "").status()).isEqualTo(404);
        assertThat(net.nobody.get("/portal/data/ssh-keys").status()).isEqualTo(401);
        tab.data("DELETE", "ssh-keys/" + id, "");
        assertThat(SshKeys.of(view(), tab.person.id()))
                .map(SshKey::key)
                .containsExactlyInAnyOrder(key(2), key(3), key(4), key(5));
    }

    @Test
    void aRefusalOfAnSshKeyNamesTheCauseAndNeverQuotesThePaste() {
        Tab tab = new Tab("kurt");
        Answer secret = tab.addKey("-----BEGIN OPENSSH PRIVATE KEY-----\nb3BlbnNzaC1rZXk");
        assertThat(refusal(secret)).contains("400", "this is a private key").doesNotContain("b3BlbnNzaC1rZXk");
        assertThat(secret.json().at("/error/cause/field").asText()).isEqualTo("key");
        assertThat(refusal(tab.addKey("command=\"id\" " + key(1)))).contains("has options");
        assertThat(refusal(tab.send("POST", "ssh-keys", "{}"))).contains("400", "no whole public key");

        IntStream.range(0, 10)
                .forEach(each -> assertThat(refusal(tab.addKey(key(each)))).isEmpty());
        assertThat(tab.addKey(key(0) + " again")
                        .json()
                        .at("/error/cause/reason")
                        .asText())
                .isEqualTo("this key has already been added");
        assertThat(refusal(tab.addKey(key(10)))).contains("400", "at most 10 keys");
        assertThat(IntStream.range(0, 60).map(_ -> tab.addKey("").status())).contains(429);
    }

    @Test
    void anAdministratorManagesTheSshKeysOfALocalPersonAndTheyGoWithThePerson() {
        Person local = People.create(view(), new PersonId("lotte"), "lotte", Instant.now());
        net.world.add(People.TYPE, local);
        String keys = "people/lotte/ssh-keys";
        JsonNode none = Json.object();

        Answer added = net.administer("POST", keys, Json.object().put("key", key(1) + " phone"));
        net.administer("POST", keys, Json.object().put("key", key(2)).put("name", "tablet"));

        assertThat(added.status()).isEqualTo(201);
        assertThat(net.administer("POST", keys, Json.object().put("key", key(3)).set("name", none))
                        .status())
                .isEqualTo(400);
        String id = added.json().at("/data/id").asText();
        assertThat(net.administer("GET", keys, none).json().path("data").findValuesAsText("name"))
                .containsExactly("phone", "tablet");
        assertThat(net.administer("GET", "people/nobody/ssh-keys", none).status())
                .isEqualTo(404);
        Tab other = new Tab("ole");
        assertThat(net.administer("DELETE", "people/" + other.person.id() + "/ssh-keys/" + id, none)
                        .status())
                .isEqualTo(404);
        String session = other.addApp()
                .client()
                .call("POST", "/edge/management/v1/authenticate?method=cert", "")
                .json()
                .at("/data/token")
                .asText();
        Map.of("GET", keys, "POST", keys, "DELETE", keys + "/" + id)
                .forEach((method, path) -> assertThat(net.nobody
                                .call(method, "/edge/management/v1/" + path, "", "zt-session", session)
                                .status())
                        .isEqualTo(401));
        assertThat(refusal(net.administer("DELETE", keys + "/" + id, none))).isEmpty();
        assertThat(SshKeys.of(view(), local.id())).map(SshKey::key).containsExactly(key(2));

        assertThat(refusal(net.administer("DELETE", "people/lotte", none))).isEmpty();
        assertThat(SshKeys.of(view(), local.id())).isEmpty();
    }

    @Test
    void anSshServiceShowsItsCommandAndTheFingerprintOfAHostThatAllowsItsUser() {
        allow("db1-root", PolicyType.DIAL, Semantic.ANY_OF, "#group:dba");
        makeSsh("db1-root", false);
        sshHost("db1", "db1-root", 7, "deploy");
        Tab tab = new Tab("dirk", "dba");
        assertThat(tab.get("me").path("ssh").asBoolean()).isTrue();
        JsonNode before = tab.get("services").at("/rows/0/access/ssh");
        assertThat(before.path("allowed").asBoolean(true)).isFalse();
        assertThat(before.at("/machine/fingerprints/first")).isEmpty();

        SshHost host = view().get(SshHosts.TYPE, new IdentityId("db1")).orElseThrow();
        net.world.change(new Change.Put<>(SshHosts.TYPE, new SshHost(host.id(), META, key(7), List.of("root")), host));

        JsonNode ssh = tab.get("services").at("/rows/0/access/ssh");
        assertThat(ssh.path("allowed").asBoolean()).isTrue();
        assertThat(ssh.at("/machine/command").asText()).isEqualTo("ssh root@db1-root.ziti");
        assertThat(ssh.at("/machine/alias").asText()).isEqualTo("ssh root@db1.ziti");
        assertThat(ssh.at("/machine/fingerprints/first/0").asText()).isEqualTo(fingerprint(7));

        Identity db1 = view().get(Identities.TYPE, host.id()).orElseThrow();
        Devices.disable(db1, Instant.now(), null, view()).forEach(net.world::change);
        assertThat(tab.get("services").at("/rows/0/access/ssh/allowed").asBoolean(true))
                .isFalse();

        Service service = view().get(Services.TYPE, new ServiceId("db1-root")).orElseThrow();
        net.world.change(new Change.Put<>(Services.TYPE, service.withName("db1;reboot"), service));
        assertThat(tab.get("services").at("/rows/0/access/ssh/machine/command").asText("absent"))
                .isEmpty();
    }

    @Test
    void theMachinesOfAnSshServiceArePagedAndSearchedOnlyByThoseWhoMayDialIt() {
        allow("fleet", PolicyType.DIAL, Semantic.ANY_OF, "#group:sre");
        makeSsh("fleet", true);
        IntStream.range(0, 1000).forEach(each -> sshHost("web" + each, "fleet", each, each == 0 ? "deploy" : "root"));
        requestable("bastion", "#group:interns");
        makeSsh("bastion", true);
        Tab tab = new Tab("sven", "sre");
        Tab intern = new Tab("ines", "interns");

        assertThat(tab.get("services").at("/rows/0/access/ssh/machine").isNull())
                .isTrue();
        JsonNode page = tab.get("services/fleet/machines");
        assertThat(page.path("total").asInt()).isEqualTo(1000);
        assertThat(page.path("rows")).hasSize(100);
        assertThat(page.at("/rows/0/fingerprints/first")).isEmpty();
        JsonNode found = tab.get("services/fleet/machines?search=web417").path("rows");
        assertThat(found.findValuesAsText("command")).containsExactly("ssh root@web417.fleet.ziti");
        assertThat(found.at("/0/fingerprints/first/0").asText()).isEqualTo(fingerprint(417));

        assertThat(intern.get("me").path("ssh").asBoolean()).isTrue();
        assertThat(List.of("fleet", "bastion", "none"))
                .allMatch(id ->
                        intern.send("GET", "services/" + id + "/machines", "").status() == 404);
    }

    @Test
    void onePersonCannotFloodTheLogWithChanges() {
        Tab tab = new Tab("flo");

        assertThat(IntStream.range(0, 100)
                        .map(_ -> tab.send("DELETE", "devices/none", "").status()))
                .startsWith(404)
                .contains(429);
        assertThat(new Tab("fay").send("DELETE", "devices/none", "").status()).isEqualTo(404);
    }
}
