package io.zitipekko.api.oidc;

import static io.zitipekko.api.oidc.SsoNetwork.refusal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.nimbusds.jwt.SignedJWT;
import io.zitipekko.actors.controller.event.access.AuthenticationEvent;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.id.ConfigId;
import io.zitipekko.actors.model.type.RequestPolicies;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.trust.TrustedRouters;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.oidc.LoginClient.Answer;
import io.zitipekko.api.oidc.SsoNetwork.Provider;
import io.zitipekko.provider.Account;
import io.zitipekko.provider.Profile;
import io.zitipekko.transport.identity.LoginNonce.Purpose;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.Csr;
import io.zitipekko.transport.pki.KeyPairs;
import io.zitipekko.transport.verified.Verification;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** People with OpenZiti's apps, which neither bind their logins nor ask for the mark of an own end. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class AppsTest {
    private static final String CLIENT = "/edge/client/v1";
    private static final String FORM = "application/x-www-form-urlencoded";

    private final KeyPair keys = KeyPairs.p256();
    private SsoNetwork net;

    @BeforeAll
    void start() {
        net = new SsoNetwork();
    }

    @AfterAll
    void stop() {
        net.close();
    }

    private void letTheLoginsEnd() {
        Duration before = net.world.ahead;
        net.world.ahead = before.plusSeconds(61);
    }

    private Provider company(String person) {
        net.idp.logins.next(Profile.AUTHENTIK, Account.of(person, "admins"));
        return net.add(
                net.settings().put("anyone", true).put("adminGroup", "admins").put("loginPeriodSeconds", 60));
    }

    private static String unbound(Provider provider) {
        return provider.token(UUID.randomUUID().toString());
    }

    private void allowApps(Provider provider, boolean allowed) {
        assertThat(refusal(net.manage("PATCH", "/" + provider.id, Json.object().put("allowsApps", allowed))))
                .isEmpty();
    }

    private boolean allowsApps(Provider provider) {
        return net.manage("GET", "/" + provider.id, Json.object())
                .json()
                .at("/data/allowsApps")
                .asBoolean();
    }

    private boolean offersCertificates(Provider provider) {
        return net.nobody
                .get(CLIENT + "/external-jwt-signers?limit=500")
                .json()
                .path("data")
                .valueStream()
                .anyMatch(signer -> signer.path("id").asText().equals(provider.id)
                        && signer.path("enrollToCertEnabled").asBoolean());
    }

    private SSLContext device(Answer enrolled) {
        assertThat(refusal(enrolled)).isEmpty();
        return net.world.with(enrolled.json().at("/data/cert").asText(), keys);
    }

    /** The status line is all that the apps show of an answer, and the JDK's client hides its text. */
    private String post(SSLContext tls, String path, String headers, String form) throws IOException {
        try (Socket socket = tls.getSocketFactory().createSocket("localhost", net.world.port)) {
            socket.getOutputStream()
                    .write(("POST " + path + " HTTP/1.1\r\nHost: localhost:" + net.world.port + "\r\nContent-Type: "
                                    + FORM + "\r\nAccept: application/json\r\nContent-Length: " + form.length() + "\r\n"
                                    + headers + "\r\n" + form)
                            .getBytes(StandardCharsets.US_ASCII));
            return new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII))
                    .readLine();
        }
    }

    private String beginLogin(SSLContext device) throws IOException {
        return post(device, "/oidc/authorize", "", net.nobody.parameters());
    }

    private String portal() {
        return "https://localhost:" + net.world.port;
    }

    @Test
    void aNewProviderForbidsThemAndUnboundLoginsUnlessTheAdministratorDecidesOtherwise() {
        Provider chosen = company("ann");
        Provider usual = net.add(net.settings().put("anyone", true).without(List.of("allowsApps", "boundOnly")));
        net.manage("PATCH", "/" + chosen.id, Json.object().put("loginPeriodSeconds", 90));

        assertThat(List.of(chosen, usual)).map(this::allowsApps).containsExactly(true, false);
        assertThat(List.of(chosen, usual)).map(this::offersCertificates).containsExactly(true, false);
        assertThat(List.of(chosen, usual))
                .map(each -> net.manage("GET", "/" + each.id, Json.object())
                        .json()
                        .at("/data/boundOnly")
                        .asBoolean())
                .containsExactly(false, true);
    }

    @Test
    void withTrustedRoutersANewProviderAllowsThem() {
        EdgeRouter router = Samples.router("guarded", false);
        net.world.change(Samples.put(router));
        TrustedRouters.add(net.world.model.view(), router, "", Instant.now()).forEach(net.world::change);
        try {
            assertThat(allowsApps(net.add(net.settings().put("anyone", true).without("allowsApps"))))
                    .isTrue();
        } finally {
            TrustedRouters.remove(net.world.model.view(), router).forEach(net.world::change);
        }
    }

    @Test
    void whileTheyAreForbiddenOnlyOwnEndsJoinAndLogIn() throws IOException {
        Provider company = company("bob");
        Answer enrolled = net.enroll(unbound(company), keys);
        SSLContext app = device(enrolled);

        allowApps(company, false);

        assertThat(refusal(net.enroll(unbound(company), keys))).contains("does not allow OpenZiti's tunnelers");
        assertThat(refusal(net.renew(unbound(company), enrolled, keys))).contains("does not allow");
        assertThat(beginLogin(app))
                .isEqualTo("HTTP/1.1 401 This network does not allow OpenZiti's tunnelers. See " + portal());
        assertThat(beginLogin(device(net.enroll(company.token(Purpose.JOIN, keys), keys, "?ownEnd=true"))))
                .contains("302");

        allowApps(company, true);
        assertThat(new LoginClient(app, net.world.port).tokensByCertificate().has("access_token"))
                .isTrue();
    }

    @Test
    void aUserSessionIsRefusedWithThePortalsUrlEvenForAnAdministrator() throws IOException {
        Provider company = company("carol");
        List<AuthenticationEvent> events = new CopyOnWriteArrayList<>();
        net.world.events.subscribe(AuthenticationEvent.class, events::add);

        String status = post(
                net.world.nobody(),
                "/oidc/login/ext-jwt",
                "Authorization: Bearer " + unbound(company) + "\r\n",
                "id=" + net.nobody.begun());

        assertThat(status).isEqualTo("HTTP/1.1 401 A user session does not work here. Add this device at " + portal());
        assertThat(events)
                .singleElement()
                .extracting(AuthenticationEvent::reason)
                .asString()
                .contains("user session", "'carol");
        assertThat(refusal(net.administer(unbound(company)))).contains("user session", portal());
        assertThat(refusal(net.administer(company.token(Purpose.ADMINISTER)))).isEmpty();
    }

    /** The C SDK's chain grows between the first step of a login and the second, and it retries every few seconds. */
    @Test
    void anExpiredAppIsRefusedAtTheFirstStepUntilItIsRenewed() throws IOException {
        Provider company = company("dora");
        Answer enrolled = net.enroll(unbound(company), keys);
        SSLContext app = device(enrolled);
        letTheLoginsEnd();

        assertThat(beginLogin(app)).isEqualTo("HTTP/1.1 401 This device's login has ended. Renew it at " + portal());
        assertThat(new LoginClient(app, net.world.port)
                        .authorize("method", "cert")
                        .status())
                .as("other SDKs name a method, and expect the refusal at the second step")
                .isEqualTo(302);

        assertThat(refusal(net.renew(unbound(company), enrolled, keys))).isEmpty();
        assertThat(beginLogin(app)).contains("302");

        net.world.change(Samples.replace(
                People.TYPE, company.person("dora"), company.person("dora").withActive(false)));
        assertThat(beginLogin(app)).startsWith("HTTP/1.1 401 This device may not log in");
    }

    @Test
    void aClientThatRepeatsItsChainStaysAbleToLogIn() {
        Answer enrolled = net.enroll(unbound(company("emil")), keys);
        String chain = enrolled.json().at("/data/cert").asText()
                + enrolled.json().at("/data/ca").asText().repeat(31);

        assertThat(Pem.certificates(chain)).hasSize(32);
        assertThat(new LoginClient(net.world.with(chain, keys), net.world.port)
                        .tokensByCertificate()
                        .has("access_token"))
                .isTrue();
    }

    @Test
    void aPreviewAndAPlanSayThatAGrantLiftsVerification() {
        Provider company = company("iris");
        device(net.enroll(unbound(company), keys, "?name=mac"));
        String iris = company.person("iris").id().value();
        net.world.change(Samples.put(Samples.service("crm").withEncryptionRequired(false)));
        net.world.change(Samples.untrustedRouter());
        ObjectNode file = Json.object();
        file.withObject("/file/services/crm").put("encryptionRequired", true);
        net.administer(
                "POST",
                "grants",
                Json.object()
                        .put("durationSeconds", 600)
                        .put("reason", "incident")
                        .put("serviceId", "crm")
                        .put("personId", iris));

        JsonNode plan = net.administer("POST", "network/apply", file).json().path("data");
        JsonNode preview = net.administer("GET", "grants/preview?serviceId=crm&personId=" + iris, Json.object())
                .json()
                .path("data");

        assertThat(plan.at("/liftedByGrants/groups/0/identities/0").asText()).contains("iris", "mac");
        assertThat(plan.at("/lifted/pairs").asInt()).isZero();
        assertThat(preview.path("warning").asText()).contains("No trusted router leads to crm", "pose as mac");
        assertThat(preview.path("liftsVerification").asBoolean()).isTrue();
    }

    @Test
    void aRequestAndAGrantSayThatTheyWillNotWorkOnAnApp() {
        Provider company = company("gina");
        LoginClient app = new LoginClient(device(net.enroll(unbound(company), keys, "?name=mac")), net.world.port);
        net.world.change(
                Samples.put(Samples.config("always", Verification.CONFIG_TYPE, "{}")),
                Samples.put(Samples.service("db").withConfigs(List.of(new ConfigId("always")))));
        net.world.add(RequestPolicies.TYPE, Samples.requestPolicy("ask", "@db", "#all", "#leads"));
        ObjectNode wish = Json.object().put("durationSeconds", 60).put("reason", "incident");

        Answer asked = app.call(
                "POST",
                CLIENT + "/access-requests",
                wish.deepCopy().put("service", "db").toString(),
                "authorization",
                "Bearer " + app.tokensByCertificate().path("access_token").asText(),
                "content-type",
                "application/json");
        Answer listed = net.administer("GET", "access-requests", Json.object());
        Answer granted = net.administer(
                "POST",
                "grants",
                wish.put("serviceId", "db")
                        .put("personId", company.person("gina").id().value()));

        assertThat(List.of(asked, listed, granted))
                .allSatisfy(answer -> assertThat(answer.response().body())
                        .contains("\"warning\":\"A grant of db will not work on mac: "));
    }

    private Answer invite(String name) {
        return net.administer(
                "POST",
                "people/invite",
                Json.object()
                        .put("name", name)
                        .put("host", "phone")
                        .put("expiresAt", Instant.now().plusSeconds(900).toString()));
    }

    @Test
    void anAdministratorInvitesADeviceOfAProvidersPersonByTheFullName() throws Exception {
        Provider company = company("fred");
        company.join();
        Person fred = company.person("fred");
        assertThat(refusal(invite(fred.id().value()))).contains("logs in at a provider", fred.name());

        String jwt = invite(fred.name()).json().at("/data/jwt").asText();
        Answer enrolled = net.nobody.call(
                "POST",
                CLIENT + "/enroll?method=ott&token="
                        + SignedJWT.parse(jwt).getJWTClaimsSet().getJWTID(),
                Csr.create(CertificateSubject.commonName("phone"), AlternativeNames.NONE, keys)
                        .pem(),
                "content-type",
                "application/x-pem-file",
                "accept",
                "application/json");
        LoginClient phone = new LoginClient(device(enrolled), net.world.port);
        phone.call(
                "POST",
                CLIENT + "/authenticate?method=cert",
                "{\"envInfo\": {\"hostname\": \"Freds-iPhone\", \"os\": \"iOS\", \"osRelease\": \"18.1\"}}",
                "content-type",
                "application/json");
        letTheLoginsEnd();

        assertThat(company.person("fred")).as("a change would end his sessions").isEqualTo(fred);
        await().untilAsserted(() -> assertThat(net.administer("GET", "people/" + fred.id(), Json.object())
                        .json()
                        .at("/data/devices/1")
                        .toString())
                .contains("\"state\":\"expired\"", "\"hostName\":\"Freds-iPhone\"", "\"system\":\"iOS 18.1\""));
        allowApps(company, false);
        assertThat(refusal(invite(fred.name()))).contains("does not allow OpenZiti's tunnelers");
    }
}
