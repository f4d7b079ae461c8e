package io.zitipekko.api.oidc;

import static io.zitipekko.api.oidc.SsoNetwork.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.controller.event.Event;
import io.zitipekko.actors.controller.event.access.AccessRefused;
import io.zitipekko.actors.controller.event.access.AuthenticationEvent;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.id.AuthPolicyId;
import io.zitipekko.actors.model.id.ExternalJwtSignerId;
import io.zitipekko.actors.model.id.RevocationId;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Revocations;
import io.zitipekko.actors.model.type.people.ProviderPolicies;
import io.zitipekko.actors.model.writer.Draft;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.oidc.LoginClient.Answer;
import io.zitipekko.api.oidc.SsoNetwork.Provider;
import io.zitipekko.provider.TotpApp;
import io.zitipekko.transport.identity.LoginNonce.Purpose;
import io.zitipekko.transport.pki.KeyPairs;
import java.security.KeyPair;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** A provider's present auth policy counts for each login, also for those from before the change. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ProviderPolicyTest {
    private static final AuthPolicy.SecondFactors TOTP = new AuthPolicy.SecondFactors(true, null);

    private final SsoNetwork net = new SsoNetwork();

    @AfterAll
    void stop() {
        net.close();
    }

    private Provider company() {
        return net.add(net.settings().put("anyone", true).put("adminGroup", "admins"));
    }

    private AuthPolicy policy(UnaryOperator<AuthPolicy> change) {
        String id = UUID.randomUUID().toString();
        AuthPolicy policy = change.apply(net.world
                .model
                .view()
                .get(AuthPolicies.TYPE, AuthPolicies.DEFAULT)
                .orElseThrow()
                .withId(new AuthPolicyId(id))
                .withMeta(Entity.Meta.created(Instant.now(), Map.of()))
                .withName(id));
        net.world.add(AuthPolicies.TYPE, policy);
        return policy;
    }

    private AuthPolicy totp() {
        return policy(usual -> usual.withSecondary(TOTP));
    }

    private static ObjectNode naming(AuthPolicy policy) {
        return Json.object().put("authPolicyId", policy.id().value());
    }

    private void give(Provider provider, AuthPolicy policy) {
        assertThat(refusal(net.manage("PATCH", "/" + provider.id, naming(policy))))
                .isEmpty();
    }

    private String give(Laptop laptop, AuthPolicy policy) {
        return refusal(net.administer("PATCH", "identities/" + laptop.id, naming(policy)));
    }

    private Identity identity(Laptop laptop) {
        return net.world.model.view().get(Identities.TYPE, laptop.id).orElseThrow();
    }

    private String portalSession(Provider provider) {
        return net.openPortal(provider.token(Purpose.PORTAL))
                .json()
                .at("/data/token")
                .asText();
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

    @Test
    void earlierDevicesAndAdministratorsFollowItBothWays() {
        Provider company = company();
        Laptop laptop = new Laptop(net, company, "ann");
        net.idp.logins.user = claims -> claims.subject("ann").claim("groups", List.of("admins"));
        String session = net.administer(company.token(Purpose.ADMINISTER))
                .json()
                .at("/data/token")
                .asText();
        assertThat(net.nobody
                        .get("/edge/management/v1/services", "zt-session", session)
                        .status())
                .isEqualTo(200);

        give(company, totp());

        assertThat(laptop.works()).isFalse();
        assertThat(net.world.model.view().get(Revocations.TYPE, new RevocationId(laptop.id.value())))
                .as("what closes its connections at routers")
                .isPresent();
        assertThat(net.nobody
                        .get("/edge/management/v1/services", "zt-session", session)
                        .status())
                .isEqualTo(401);
        give(company, policy(usual -> usual));
        assertThat(laptop.works()).isTrue();
    }

    @Test
    void aDevicesOwnPolicyMayDemandMoreButNotLess() {
        Provider company = company();
        Laptop strict = new Laptop(net, company, "bob");
        Laptop lax = new Laptop(net, company, "bob");
        AuthPolicy own = totp();
        AuthPolicy shared = policy(usual -> usual);
        assertThat(give(strict, own)).isEmpty();
        give(company, shared);
        assertThat(give(lax, policy(usual -> usual))).isEmpty();

        net.world.change(Samples.replace(AuthPolicies.TYPE, shared, shared.withSecondary(TOTP)));

        assertThat(identity(strict).authPolicyId()).isEqualTo(own.id());
        assertThat(lax.works()).isFalse();
        assertThat(give(lax, policy(usual -> usual))).contains("demands less", shared.name());
    }

    @Test
    void theSweepMovesADeviceThatAnEarlierReleaseHasLeftBehind() {
        Provider company = company();
        Laptop laptop = new Laptop(net, company, "cai");
        Identity earlier = identity(laptop);
        AuthPolicy policy = totp();
        give(company, policy);
        assertThat(ProviderPolicies.due(net.world.model.view(), Instant.now())).isEmpty();

        ModelView stored = Draft.assuming(net.world.model.view(), Samples.put(earlier));

        assertThat(ProviderPolicies.due(stored, Instant.now()))
                .map(change -> ((Identity) ((Change.Put<?>) change).entity()).authPolicyId())
                .containsExactly(policy.id());
    }

    @Test
    void underTotpThePortalChangesNothingBeforeACode() {
        Provider company = company();
        Laptop laptop = new Laptop(net, company, "dora");
        String earlier = portalSession(company);
        assertThat(portal(earlier, "GET", "me").json().at("/data/readOnly").asText())
                .isEmpty();

        give(company, totp());

        assertThat(portal(earlier, "GET", "devices").status()).isEqualTo(401);
        String session = portalSession(company);
        assertThat(List.of(
                        "devices", "devices/" + laptop.id + "/renew", "requests", "requests/any/approve", "ssh-keys"))
                .allSatisfy(path -> assertThat(refusal(portal(session, "POST", path)))
                        .startsWith("403")
                        .contains("TOTP", "give one"));
        assertThat(portal(session, "GET", "me").json().at("/data/totpApps").isArray())
                .isTrue();

        give(
                company,
                net.world
                        .model
                        .view()
                        .get(AuthPolicies.TYPE, AuthPolicies.DEFAULT)
                        .orElseThrow());
        assertThat(portal(earlier, "GET", "devices").status()).isEqualTo(401);
    }

    @Test
    void aPersonSetsUpOneAppInThePortalAndGivesItsCodeAtEachLogin() {
        Provider company = company();
        give(company, totp());
        net.idp.logins.user = claims -> claims.subject("ida");
        String first = portalSession(company);
        JsonNode setup = portal(first, "POST", "totp/setup").json().path("data");
        String code = new TotpApp(setup.path("secret").asText()).code(Instant.now());

        assertThat(refusal(giveCode(first, setup, "000000"))).contains("wrong");
        String passed = giveCode(first, setup, code).json().at("/data/token").asText();
        assertThat(portal(passed, "GET", "me").json().at("/data/totpApps").isArray())
                .isFalse();
        assertThat(refusal(portal(passed, "POST", "devices"))).isEmpty();

        String thief = portalSession(company);
        assertThat(refusal(portal(thief, "POST", "totp/setup"))).contains("no further TOTP app");
        assertThat(refusal(giveCode(thief, setup, code)))
                .as("the same code again")
                .contains("wrong");
        assertThat(refusal(portal(thief, "POST", "devices"))).contains("TOTP");
        assertThat(refusal(giveCode(thief, setup, setup.at("/recoveryCodes/0").asText())))
                .isEmpty();
    }

    private Answer giveCode(String session, JsonNode app, String code) {
        String body = Json.object()
                .put("id", app.path("id").asText())
                .put("code", code)
                .toString();
        return net.nobody.call(
                "POST",
                "/portal/data/totp",
                body,
                "authorization",
                "Bearer " + session,
                "content-type",
                "application/json");
    }

    @Test
    void aRefusedLoginToAWebAppIsReportedUnderItsPerson() {
        Provider company = company();
        net.idp.logins.user = claims -> claims.subject("fay");
        give(company, totp());
        String session = portalSession(company);
        List<AuthenticationEvent> logins = new CopyOnWriteArrayList<>();
        net.world.events.subscribe(AuthenticationEvent.class, logins::add);

        assertThat(refusal(portal(session, "POST", "apps/wiki/login"))).contains("TOTP");

        assertThat(logins).singleElement().satisfies(login -> {
            assertThat(login.personId()).isEqualTo(company.person("fay").id());
            assertThat(login.reason()).contains("web app", "TOTP");
        });
    }

    @Test
    void aRefusedRenewalIsReportedOnceAndNotAsAnEnrollment() {
        Provider company = company();
        KeyPair keys = KeyPairs.p256();
        net.idp.logins.user = claims -> claims.subject("gil");
        Answer joined = net.enroll(company.token(Purpose.JOIN, keys), keys);
        net.idp.logins.user = claims -> claims.subject("hal");
        String ofAnother = company.token(Purpose.RENEW, keys);
        List<Event> reported = new CopyOnWriteArrayList<>();
        net.world.events.subscribe(reported::add);

        assertThat(refusal(net.renew(ofAnother, joined, keys)))
                .startsWith("400")
                .contains("INVALID_ENROLLMENT_TOKEN");

        assertThat(reported)
                .filteredOn(event -> event instanceof AuthenticationEvent || event instanceof AccessRefused)
                .singleElement()
                .isInstanceOf(AuthenticationEvent.class);
    }

    @Test
    void thePortalTakesTheProvidersOwnTokenOnlyWhereThePolicyDoes() {
        Provider company = company();
        net.idp.logins.user = claims -> claims.subject("emil");
        String session = portalSession(company);
        UnaryOperator<String> inviteWithSecondSigner = signer -> {
            give(
                    company,
                    policy(usual ->
                            usual.withSecondary(new AuthPolicy.SecondFactors(false, new ExternalJwtSignerId(signer)))));
            return refusal(portal(session, "POST", "devices"));
        };

        assertThat(inviteWithSecondSigner.apply(company.id)).isEmpty();
        assertThat(inviteWithSecondSigner.apply(company().id)).contains("a second signer");
        give(company, policy(usual -> usual.withExtJwt(new AuthPolicy.ExternalTokens(false, List.of()))));
        assertThat(refusal(portal(session, "POST", "devices"))).contains("a device's key");
    }
}
