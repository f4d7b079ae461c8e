package io.zitipekko.api.oidc;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.controller.session.token.TokenRevocations;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Revocation;
import io.zitipekko.actors.model.id.AuthPolicyId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.ExternalJwtSigners;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.api.client.TokenIssuer;
import io.zitipekko.api.oidc.LoginClient.Answer;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Log-ins whose user answers late. OpenZiti's desktop programs start them at night and never start them anew. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LongLoginTest {
    private static final Duration NIGHT = Duration.ofHours(8);

    private OidcWorld world;
    private LoginClient person;

    @BeforeAll
    void start() {
        world = new OidcWorld();
        person = new LoginClient(world.nobody(), world.port);
    }

    @BeforeEach
    void now() {
        world.ahead = Duration.ZERO;
    }

    @AfterAll
    void stop() {
        world.close();
    }

    /** A log-in by certificate that waits for a one-time password. */
    private record Waiting(LoginClient device, String id, String provisioningUrl) {
        Answer give(Duration later) throws Exception {
            String code = LoginFactorTest.code(provisioningUrl, (int) (later.toSeconds() / 30));
            return device.post("/oidc/login/totp", "id", id, "code", code);
        }
    }

    private Waiting waiting(String name, Duration certificate) throws Exception {
        LoginClient device = new LoginClient(world.device(name, certificate), world.port);
        String first = device.begun();
        device.post("/oidc/login/cert", "id", first);
        String url = device.post("/oidc/login/totp/enroll", "id", first)
                .json()
                .get("provisioningUrl")
                .asText();
        device.post("/oidc/login/totp/enroll/verify", "id", first, "code", LoginFactorTest.code(url, 0));
        String id = device.begun();
        Answer asked = device.post("/oidc/login/cert", "id", id);
        assertThat(asked.header("totp-required")).isEqualTo("true");
        return new Waiting(device, id, url);
    }

    @Test
    void aOneTimePasswordMayComeInTheMorning() throws Exception {
        Waiting login = waiting("laptop", Duration.ofDays(365));

        world.ahead = NIGHT;
        JsonNode tokens =
                login.device().redeem(login.device().code(login.give(NIGHT))).json();

        assertThat(tokens.get("expires_in").asLong()).isPositive();
    }

    @Test
    void aLoginThatWasRevokedInTheMeantimeGivesNoTokens() throws Exception {
        Waiting login = waiting("stolen", Duration.ofDays(365));
        new TokenRevocations(world.model, Duration.ofMinutes(30), () -> Instant.now())
                .revoke(Revocation.Type.IDENTITY, "stolen", Map.of(), Proposal.Author.CONTROLLER)
                .toCompletableFuture()
                .join();

        world.ahead = NIGHT;

        assertRefused(login.device().redeem(login.device().code(login.give(NIGHT))), "revoked");
    }

    @Test
    void aLoginWhoseCertificateHasExpiredInTheMeantimeGivesNoTokens() throws Exception {
        Waiting login = waiting("expiring", Duration.ofHours(2));
        policy("expiring", usual -> usual.withCertAllowExpired(false));

        world.ahead = NIGHT;

        assertRefused(login.device().redeem(login.device().code(login.give(NIGHT))), "expired");
    }

    @Test
    void aCodeWorksForTenMinutesAfterTheLastFactor() {
        world.user("alice");
        String id = person.begun();
        String code =
                person.code(person.post("/oidc/login/password", "id", id, "username", "alice", "password", "password"));

        world.ahead = Duration.ofMinutes(11);

        assertRefused(person.redeem(code), "invalid code");
        assertThat(person.get("/oidc/authorize/callback?id=" + id).parameter("error"))
                .isEqualTo("interaction_required");
    }

    @Test
    void aOneTimePasswordFromLongAgoDoesNotCountAfterAnotherFirstFactor() throws Exception {
        TokenIssuer provider = new TokenIssuer("provider");
        world.add(ExternalJwtSigners.TYPE, provider.signer());
        Waiting login = waiting("careful", Duration.ofDays(365));
        policy(
                "careful",
                usual -> usual.withSecondary(
                        new AuthPolicy.SecondFactors(true, provider.signer().id())));
        assertThat(login.give(Duration.ZERO).json().at("/authQueries/0/typeId").asText())
                .isEqualTo("EXT-JWT");

        String[] withToken = {"authorization", "Bearer " + provider.token("careful@example.com")};
        String again = "/oidc/login/cert?id=" + login.id();
        assertThat(login.device().call("POST", again, "", withToken).status()).isEqualTo(302);

        world.ahead = Duration.ofMinutes(11);

        Answer late = login.device().call("POST", again, "", withToken);
        assertThat(late.json().at("/authQueries/0/typeId").asText()).isEqualTo("TOTP");
    }

    /** Gives an identity a policy of its own, which differs from the usual one in this way. */
    private void policy(String identity, UnaryOperator<AuthPolicy> change) {
        AuthPolicy usual = world.model
                .view()
                .get(AuthPolicies.TYPE, new AuthPolicyId("default"))
                .orElseThrow();
        AuthPolicy own = change.apply(
                usual.with().id(new AuthPolicyId(identity)).name(identity).build());
        world.add(AuthPolicies.TYPE, own);
        Identity before = world.model
                .view()
                .get(Identities.TYPE, new IdentityId(identity))
                .orElseThrow();
        world.change(new Change.Put<>(Identities.TYPE, before.withAuthPolicyId(own.id()), before));
    }

    @Test
    void aLoginInABrowserEndsAfterTenMinutes() {
        String page = "/oidc/login/username?authRequestID=" + person.begunInBrowser();
        assertThat(person.get(page, LoginClient.BROWSER).response().body()).contains("type=\"password\"");

        world.ahead = Duration.ofMinutes(11);

        assertThat(person.get(page, LoginClient.BROWSER).response().body()).contains("This login has expired");
    }

    private static void assertRefused(Answer answer, String reason) {
        assertThat(answer.json().get("error").asText()).isEqualTo("invalid_grant");
        assertThat(answer.json().get("error_description").asText()).contains(reason);
    }
}
