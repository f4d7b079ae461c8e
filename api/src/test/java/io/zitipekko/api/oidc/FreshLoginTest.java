package io.zitipekko.api.oidc;

import static io.zitipekko.api.oidc.SsoNetwork.refusal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.controller.diagnosis.Gaps;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.oidc.LoginClient.Answer;
import io.zitipekko.api.oidc.SsoNetwork.Provider;
import io.zitipekko.bodies.GapsBody;
import io.zitipekko.transport.identity.LoginNonce.Purpose;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.Csr;
import io.zitipekko.transport.pki.KeyPairs;
import java.security.KeyPair;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After the theft of a device, a session at the provider from before it opens nothing. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class FreshLoginTest {
    private static final String AFRESH = "must log in at the provider afresh";

    private static final String APPROVAL = "needs an administrator's approval";

    private final SsoNetwork net = new SsoNetwork();
    private Provider company;
    private String user;
    private Optional<Instant> earlier;

    private record Joined(String id, Answer answer, KeyPair keys) {}

    @BeforeEach
    void addACompany() {
        user = "u" + UUID.randomUUID();
        company = net.add(net.settings().put("anyone", true).put("adminGroup", "admins"));
        earlier = Optional.of(now().minusSeconds(3600));
        browserSince(earlier);
    }

    @AfterAll
    void stop() {
        net.close();
    }

    private Instant now() {
        return Instant.now().plus(net.world.ahead);
    }

    private void browserSince(Optional<Instant> authTime) {
        net.idp.logins.user = claims -> claims.subject(user)
                .claim("groups", List.of("admins"))
                .claim("auth_time", authTime.map(Instant::getEpochSecond).orElse(null));
    }

    private Joined join() {
        List<String> before = net.world.model.view().all(Devices.TYPE).stream()
                .map(device -> device.id().value())
                .toList();
        KeyPair keys = KeyPairs.p256();
        Answer answer = net.enroll(company.token(Purpose.JOIN, keys), keys);
        assertThat(refusal(answer)).isEmpty();
        String id = Devices.of(net.world.model.view(), company.person(user).id()).stream()
                .map(device -> device.id().value())
                .filter(own -> !before.contains(own))
                .findFirst()
                .orElseThrow();
        return new Joined(id, answer, keys);
    }

    private LoginClient client(Joined device) {
        return new LoginClient(
                net.world.with(device.answer().json().at("/data/cert").asText(), device.keys()), net.world.port);
    }

    private JsonNode administer(String method, String path, ObjectNode body) {
        Answer answer = net.administer(method, path, body);
        assertThat(refusal(answer)).isEmpty();
        return answer.json().path("data");
    }

    private JsonNode revoke(Joined device) {
        return administer("POST", "identities/" + device.id() + "/revoke", Json.object());
    }

    private static String token(Answer session) {
        assertThat(refusal(session)).isEmpty();
        return session.json().at("/data/token").asText();
    }

    private Answer openPortal() {
        return net.openPortal(company.token(Purpose.PORTAL));
    }

    private Answer portal(String session, String method, String path) {
        return net.nobody.call(
                method,
                "/portal/data/" + path,
                "{}",
                "authorization",
                "Bearer " + session,
                "content-type",
                "application/json");
    }

    /** What joining, renewing, the portal and an administrator's login are told. */
    private List<String> waysIn(Joined other) {
        return List.of(
                refusal(company.join()),
                refusal(net.renew(company.token(Purpose.RENEW, other.keys()), other.answer(), other.keys())),
                refusal(openPortal()),
                refusal(net.administer(company.token(Purpose.ADMINISTER))));
    }

    private boolean toldToLogInAgain() {
        return company.redeem("any").json().path("login_again").asBoolean();
    }

    private ObjectNode who() {
        return Json.object().put("who", "person:" + company.person(user).id());
    }

    private List<String> approve(ObjectNode who) {
        return administer("POST", "people/approve", who)
                .path("people")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
    }

    private String gap() {
        return Gaps.of(net.world.model.view(), now()).open().stream()
                .filter(gap -> gap.name().equals("approval"))
                .map(GapsBody.Gap::text)
                .collect(Collectors.joining());
    }

    private void reportTheft(Joined stolen, String how) {
        switch (how) {
            case "revoke" -> revoke(stolen);
            case "delete" -> administer("DELETE", "identities/" + stolen.id(), Json.object());
            case "portal" ->
                assertThat(refusal(portal(token(openPortal()), "DELETE", "devices/" + stolen.id())))
                        .isEmpty();
            case "logins" -> administer("POST", "people/logout", who());
            default -> {
                ObjectNode undo = who();
                undo.putArray("without").add(stolen.id()).add(join().id());
                administer("POST", "people/revoke", who());
                administer("POST", "people/undo-revocation", undo);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"revoke", "delete", "portal", "without", "logins"})
    void onlyALaterLoginWorks(String how) {
        Joined stolen = join();
        Joined other = join();
        reportTheft(stolen, how);

        assertThat(waysIn(other)).allSatisfy(told -> assertThat(told).contains(AFRESH));
        assertThat(refusal(company.join())).contains("check its clock");
        assertThat(refusal(openPortal())).contains("ask an administrator").doesNotContainPattern(PersonsWords.FOREIGN);
        assertThat(toldToLogInAgain()).isTrue();
        browserSince(Optional.of(now()));
        assertThat(toldToLogInAgain()).isFalse();
        assertThat(waysIn(other)).containsOnly("");
        browserSince(earlier);
        assertThat(refusal(company.join())).as("after the owner's login").contains(AFRESH);
    }

    @Test
    void whatTheStolenBrowserHasOpenedEndsAndOtherDevicesGoOn() {
        Joined stolen = join();
        Joined other = join();
        String administrator = token(net.administer(company.token(Purpose.ADMINISTER)));
        String session = token(openPortal());
        IdentityId invited = new IdentityId(
                portal(session, "POST", "devices").json().at("/data/id").asText());

        revoke(stolen);

        assertThat(portal(session, "POST", "devices").status()).isEqualTo(401);
        assertThat(net.nobody
                        .get("/edge/management/v1/identities", "zt-session", administrator)
                        .status())
                .isEqualTo(401);
        assertThat(Verdicts.ofNextLogin(net.world.model.view(), invited, now()).holds())
                .isFalse();
        assertThat(refusal(client(other).call("POST", "/edge/client/v1/authenticate?method=cert", "")))
                .isEmpty();
    }

    @Test
    void aDeviceThatIsOnlyGivenUpNeedsNoFreshLogin() {
        String session = token(openPortal());
        String invited =
                portal(session, "POST", "devices").json().at("/data/id").asText();

        assertThat(List.of(
                        client(join()).call("DELETE", "/edge/client/v1/sso/device", ""),
                        portal(session, "DELETE", "devices/" + join().id() + "?unused=true"),
                        portal(session, "DELETE", "devices/" + invited),
                        net.administer(
                                "POST",
                                "identities/" + join().id() + "/disable",
                                Json.object().put("durationMinutes", 5))))
                .map(SsoNetwork::refusal)
                .containsOnly("");

        assertThat(waysIn(join())).containsOnly("");
    }

    @Test
    void leavingOutTheClaimDoesNotHelpUntilAnAdministratorApprovesThatPerson() {
        Joined other = join();
        JsonNode receipt = revoke(join());
        assertThat(receipt.path("freshLogin").asBoolean()).isTrue();
        assertThat(receipt.path("needsApproval").asBoolean(true)).isFalse();

        browserSince(Optional.empty());
        assertThat(waysIn(other)).allSatisfy(told -> assertThat(told).contains("has no auth_time"));
        assertThat(refusal(company.join()))
                .contains("sso approve " + company.person(user).name());
        browserSince(Optional.of(now().plusSeconds(3600)));
        assertThat(refusal(company.join())).contains("has no auth_time");

        approve(who());
        browserSince(earlier);
        assertThat(waysIn(other)).allSatisfy(told -> assertThat(told).contains(AFRESH));
        browserSince(Optional.empty());
        assertThat(waysIn(other)).containsOnly("");
    }

    @ParameterizedTest
    @ValueSource(strings = {"revoke", "delete", "portal", "without", "logins"})
    void withoutTheClaimOnlyADeviceWithAKeyLogsInUntilAnAdministratorApproves(String how) {
        browserSince(Optional.empty());
        Joined stolen = join();
        Joined other = join();
        String name = company.person(user).name();
        assertThat(approve(who())).as("an approval in advance").isEmpty();

        reportTheft(stolen, how);

        assertThat(waysIn(other))
                .map(told -> told.isEmpty() ? "" : told.contains(APPROVAL) ? APPROVAL : told)
                .containsExactly(APPROVAL, "", APPROVAL, APPROVAL);
        assertThat(refusal(company.join()))
                .contains(
                        "end your sessions",
                        "sso approve " + company.person(user).name(),
                        "invite --person");
        assertThat(toldToLogInAgain()).isFalse();
        assertThat(gap()).contains(name, "sso approve");

        assertThat(approve(who())).containsExactly(name);

        assertThat(waysIn(other)).containsOnly("");
        assertThat(gap()).doesNotContain(name);
    }

    @Test
    void aTokenThatTheThiefHasGotBeforeTheApprovalIsUseless() {
        browserSince(Optional.empty());
        assertThat(revoke(join()).path("needsApproval").asBoolean()).isTrue();
        String hoarded = company.token(Purpose.PORTAL);
        net.world.ahead = net.world.ahead.plusSeconds(2);

        approve(who());

        assertThat(refusal(net.openPortal(hoarded))).contains("logged out after this token");
    }

    @Test
    void anInvitationFromThePortalGivesAThiefNoDeviceAndAnAdministratorsGivesTheOwnerOne() {
        browserSince(Optional.empty());
        Joined stolen = join();
        String thiefs = portal(token(openPortal()), "POST", "devices")
                .json()
                .at("/data/jwt")
                .asText();
        revoke(stolen);

        Joined thief = accept(thiefs);
        assertThat(logIn(thief)).isNotEmpty();
        assertThat(renew(thief)).contains(APPROVAL);

        Joined owner = accept(invite().path("jwt").asText());
        assertThat(logIn(owner)).isEmpty();
        assertThat(renew(owner)).isEmpty();
        assertThat(refusal(company.join())).contains(APPROVAL);
        approve(who());
    }

    @Test
    void withoutAppsOnlySomebodyWhoNeedsAnApprovalCanBeInvited() {
        browserSince(Optional.empty());
        Joined stolen = join();
        administer("PATCH", "sso-providers/" + company.id, Json.object().put("allowsApps", false));
        assertThatThrownBy(this::invite).hasMessageContaining("does not allow");

        revoke(stolen);

        accept(invite().path("jwt").asText());
        approve(who());
    }

    private JsonNode invite() {
        return administer(
                "POST",
                "people/invite",
                Json.object()
                        .put("name", company.person(user).name())
                        .put("expiresAt", now().plusSeconds(600).toString()));
    }

    private Joined accept(String invitation) {
        KeyPair keys = KeyPairs.p256();
        JsonNode claims = Json.read(Base64.getUrlDecoder().decode(invitation.split("\\.", -1)[1]));
        String csr = Csr.create(CertificateSubject.commonName("device"), AlternativeNames.NONE, keys)
                .pem();
        Answer answer = net.nobody.call(
                "POST",
                "/edge/client/v1/enroll/ott",
                Json.object()
                        .put("token", claims.path("jti").asText())
                        .put("clientCsr", csr)
                        .toString(),
                "content-type",
                "application/json");
        assertThat(refusal(answer)).isEmpty();
        return new Joined(claims.path("sub").asText(), answer, keys);
    }

    private String logIn(Joined device) {
        return refusal(client(device).call("POST", "/edge/client/v1/authenticate?method=cert", ""));
    }

    private String renew(Joined device) {
        return refusal(net.renew(company.token(Purpose.RENEW, device.keys()), device.answer(), device.keys()));
    }

    @Test
    void atGitLabTheOwnersNewLoginLetsNoThiefIn() {
        company = net.add(
                net.settings().put("anyone", true).put("preset", "gitlab").put("trustClaims", true));
        revoke(join());

        browserSince(Optional.of(now()));

        assertThat(refusal(company.join())).contains(APPROVAL);
        approve(who());
        browserSince(Optional.of(now()));
        assertThat(refusal(company.join())).isEmpty();
    }

    @Test
    void anUndoThatLeavesNothingOutNeedsNoApprovalUnlessATheftWasBeforeIt() {
        browserSince(Optional.empty());
        Joined other = join();
        administer("POST", "people/revoke", who());
        administer("POST", "people/undo-revocation", who());
        assertThat(waysIn(other)).containsOnly("");

        revoke(join());
        administer("POST", "people/revoke", who());
        assertThat(refusal(net.administer("POST", "people/approve", who()))).contains("revoke --undo");

        assertThat(administer("POST", "people/undo-revocation", who())
                        .path("waitingPeople")
                        .asInt())
                .isOne();
        assertThat(refusal(company.join())).contains(APPROVAL);
        approve(who());
    }

    @Test
    void aGroupsApprovalSparesThoseWhoCanProveAFreshLogin() {
        revoke(join());
        user = "u" + UUID.randomUUID();
        browserSince(Optional.empty());
        revoke(join());
        String group = company.person(user).groups().iterator().next();

        assertThat(approve(Json.object().put("who", "#group:" + group)))
                .containsExactly(company.person(user).name());
    }

    @Test
    void aFreshLoginCountsAlthoughItsTokenIsDatedBack() {
        revoke(join());
        Instant login = now();

        net.idp.logins.user = claims -> claims.subject(user)
                .issueTime(Date.from(login.minusSeconds(300)))
                .claim("auth_time", login.getEpochSecond());

        assertThat(refusal(company.join())).isEmpty();
    }

    @Test
    void withoutTheClaimEntrasUserIsToldToWaitAndThenGetsIn() {
        company = net.add(net.settings().put("anyone", true).put("preset", "entra"));
        net.idp.logins.user = claims -> claims.subject(user)
                .claim("oid", user)
                .claim("auth_time", null)
                .issueTime(Date.from(now().minusSeconds(300)));
        revoke(join());

        assertThat(refusal(company.join())).contains("log in again five minutes after");

        net.idp.logins.user = claims -> claims.subject(user).claim("oid", user).claim("auth_time", null);
        assertThat(refusal(company.join())).contains(APPROVAL);
        approve(who());
        assertThat(refusal(company.join())).isEmpty();
    }

    @Test
    void clientsAreToldToAskForTheClaim() {
        assertThat(maxAge()).isPositive();
    }

    private long maxAge() {
        return net.nobody
                .get("/edge/client/v1/sso/providers")
                .json()
                .path("data")
                .valueStream()
                .filter(signer -> signer.path("id").asText().equals(company.id))
                .mapToLong(signer -> signer.at("/sso/maxAge").asLong())
                .sum();
    }
}
