package io.zitipekko.api.oidc;

import static io.zitipekko.api.oidc.SsoNetwork.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.controller.diagnosis.Gaps;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.id.AuthPolicyId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.oidc.LoginClient.Answer;
import io.zitipekko.api.oidc.SsoNetwork.Provider;
import io.zitipekko.bodies.GapsBody;
import io.zitipekko.provider.TotpApp;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Once a provider has an admin group, the default administrator's password alone opens nothing. */
final class DefaultPasswordTest {
    private static final String MANAGEMENT = "/edge/management/v1/";

    private final SsoNetwork net = new SsoNetwork();
    private final LoginClient client = net.nobody;

    @BeforeEach
    void addAnAdministrator() {
        net.world.user("admin");
        change("admin", identity -> identity.withAdmin(true).withDefaultAdmin(true));
    }

    @AfterEach
    void stop() {
        net.close();
    }

    private void change(String id, UnaryOperator<Identity> change) {
        Identity before =
                net.world.model.view().get(Identities.TYPE, new IdentityId(id)).orElseThrow();
        net.world.change(new Change.Put<>(Identities.TYPE, change.apply(before), before));
    }

    private Provider addAnAdminGroup() {
        return net.add(net.settings().put("anyone", true).put("adminGroup", "admins"));
    }

    private Answer post(String path, String body, String session) {
        return client.call("POST", MANAGEMENT + path, body, "content-type", "application/json", "zt-session", session);
    }

    private Answer logIn(String user) {
        return client.call(
                "POST",
                MANAGEMENT + "authenticate?method=password",
                Json.object().put("username", user).put("password", "password").toString(),
                "content-type",
                "application/json");
    }

    /** The status of a legacy login, and of an OIDC login. */
    private List<Integer> logins() {
        return List.of(logIn("admin").status(), client.byPassword("admin").status());
    }

    private String session() {
        return logIn("admin").json().at("/data/token").asText();
    }

    private void pass(Duration time) {
        net.world.ahead = net.world.ahead.plus(time);
    }

    private List<String> gaps() {
        return Gaps.of(net.world.model.view(), Instant.now()).open().stream()
                .filter(gap -> gap.name().equals("admin"))
                .map(GapsBody.Gap::text)
                .toList();
    }

    @Test
    void thePasswordLogsInOnlyWhileNoProviderHasAnAdminGroup() {
        Provider company = net.add(net.settings().put("anyone", true));
        assertThat(logins()).containsExactly(200, 302);
        assertThat(caution(company)).doesNotContain("password");

        net.manage("PATCH", "/" + company.id, Json.object().put("adminGroup", "admins"));

        assertThat(logins()).containsExactly(401, 401);
        assertThat(caution(company)).contains("password does not log in", "reset-password");
        assertThat(gaps()).isEmpty();

        net.manage("PATCH", "/" + company.id, Json.object().put("adminGroup", ""));
        assertThat(logins()).containsExactly(200, 302);
    }

    private String caution(Provider provider) {
        return net.manage("GET", "/" + provider.id, Json.object())
                .json()
                .at("/data/caution")
                .asText();
    }

    @Test
    void theBuiltInProviderTurnsItOffToo() {
        net.add(Json.object().put("name", "team").put("preset", "built-in"));

        assertThat(logins()).containsExactly(401, 401);
    }

    @Test
    void itsSessionsGoOnForAnHourFromTheAdminGroupWhateverElseChanges() {
        Provider company = net.add(net.settings().put("anyone", true));
        pass(Duration.ofMinutes(20));
        String session = session();
        String refresh = client.redeem(client.code(client.byPassword("admin")))
                .json()
                .path("refresh_token")
                .asText();
        net.manage("PATCH", "/" + company.id, Json.object().put("adminGroup", "admins"));

        for (int minutes = 0; minutes < 55; minutes += 11) {
            pass(Duration.ofMinutes(11));
            assertThat(refusal(client.call(
                            "PATCH",
                            MANAGEMENT + "sso-providers/" + company.id,
                            "{\"adminGroup\":\"admins" + minutes + "\",\"tags\":{}}",
                            "content-type",
                            "application/json",
                            "zt-session",
                            session)))
                    .isEmpty();
        }
        Answer refreshed = refresh(refresh);
        assertThat(refusal(refreshed)).isEmpty();
        pass(Duration.ofMinutes(6));

        assertThat(client.get(MANAGEMENT + "identities", "zt-session", session).status())
                .isEqualTo(401);
        assertThat(refusal(refresh(refreshed.json().path("refresh_token").asText())))
                .isNotEmpty();
    }

    private Answer refresh(String token) {
        return client.post(
                "/oidc/oauth/token", "grant_type", "refresh_token", "client_id", "openziti", "refresh_token", token);
    }

    @Test
    void withATotpAppItStaysOn() {
        String session = session();
        addAnAdminGroup();
        post("current-identity/mfa", "", session);
        assertThat(logIn("admin").status()).as("before the app is verified").isEqualTo(401);
        String secret = client.get(MANAGEMENT + "current-identity/mfa", "zt-session", session)
                .json()
                .at("/data/provisioningUrl")
                .asText()
                .replaceFirst(".*secret=([^&]*).*", "$1");

        post("current-identity/mfa/verify", "{\"code\":\"" + new TotpApp(secret).code(Instant.now()) + "\"}", session);

        assertThat(logIn("admin").json().at("/data/authQueries")).hasSize(1);
    }

    @Test
    void aTotpAppThatIsOnlyDemandedDoesNotKeepItOn() {
        AuthPolicy usual = net.world
                .model
                .view()
                .get(AuthPolicies.TYPE, AuthPolicies.DEFAULT)
                .orElseThrow();
        AuthPolicy totp = usual.withId(new AuthPolicyId("totp"))
                .withName("totp")
                .withSecondary(new AuthPolicy.SecondFactors(true, null));
        net.world.change(new Change.Put<>(AuthPolicies.TYPE, totp, null));
        change("admin", identity -> identity.withAuthPolicyId(totp.id()));

        addAnAdminGroup();

        assertThat(logIn("admin").status()).isEqualTo(401);
    }

    @Test
    void anotherAdministratorsPasswordStaysOnAndIsListed() {
        net.world.user("deputy");
        change("deputy", identity -> identity.withAdmin(true));

        addAnAdminGroup();

        assertThat(logIn("deputy").status()).isEqualTo(200);
        assertThat(gaps()).singleElement().asString().contains("deputy").doesNotContain("name of admin");
    }
}
