package io.zitipekko.api.oidc;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.ApiSessions;
import io.zitipekko.actors.model.type.ExternalJwtSigners;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.trust.SpentTokens;
import io.zitipekko.api.client.TokenIssuer;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.oidc.LoginClient.Answer;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.Csr;
import io.zitipekko.transport.pki.KeyPairs;
import java.security.KeyPair;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A router replays the tokens that it has seen, in a network with the default settings. Each client is an administrator, and
 * behaves like OpenZiti's SDKs: it never presents its session's certificate to the API.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class HostileRouterTest {
    private static final String CLIENT = "/edge/client/v1/";
    private static final String ADMINISTER = "/edge/management/v1/identities";
    private static final String CERTIFICATES = CLIENT + "current-api-session/certificates";
    private static final String KIND = "urn:ietf:params:oauth:token-type:";
    private static final String JSON = "application/json";

    private final OidcWorld world = new OidcWorld();
    private final TokenIssuer provider = new TokenIssuer("provider");
    private final LoginClient sdk = new LoginClient(world.nobody(), world.port);
    private final LoginClient router = new LoginClient(world.device("router"), world.port);
    private int users;

    /** The logins whose tokens work alone. */
    enum Login {
        LEGACY_PASSWORD,
        LEGACY_EXTERNAL_JWT,
        OIDC_PASSWORD,
        OIDC_EXTERNAL_JWT
    }

    @BeforeAll
    void addProvider() {
        world.add(ExternalJwtSigners.TYPE, provider.signer());
    }

    @AfterAll
    void stop() {
        world.close();
    }

    private String administrator() {
        String name = "user" + users++;
        world.user(name);
        return promoted(name);
    }

    private String promoted(String name) {
        Identity user =
                world.model.view().get(Identities.TYPE, new IdentityId(name)).orElseThrow();
        world.change(new Change.Put<>(Identities.TYPE, user.withAdmin(true), user));
        return name;
    }

    private String logIn(Login login) {
        return logIn(login, sdk, administrator());
    }

    private String logIn(Login login, LoginClient client, String name) {
        String jwt = provider.token(name + "@example.com");
        String password = "{\"username\":\"%s\",\"password\":\"password\"}".formatted(name);
        return switch (login) {
            case LEGACY_PASSWORD ->
                legacy(client.call("POST", CLIENT + "authenticate?method=password", password, "content-type", JSON));
            case LEGACY_EXTERNAL_JWT -> legacy(call(client, "POST", CLIENT + "authenticate?method=ext-jwt", jwt, "{}"));
            case OIDC_PASSWORD -> access(tokens(client, client.byPassword(name)));
            case OIDC_EXTERNAL_JWT ->
                access(tokens(
                        client,
                        call(client, "POST", "/oidc/login/ext-jwt?authRequestID=" + client.begun(), jwt, "{}")));
        };
    }

    private static String legacy(Answer answer) {
        return answer.json().requiredAt("/data/token").asText();
    }

    private static JsonNode tokens(LoginClient client, Answer loggedIn) {
        return client.redeem(client.code(loggedIn)).json();
    }

    private static String access(JsonNode tokens) {
        return tokens.required("access_token").asText();
    }

    private static Answer call(LoginClient client, String method, String path, String token, String body) {
        return client.call(method, path, body, "authorization", "Bearer " + token, "content-type", JSON);
    }

    private static int administer(LoginClient client, String token) {
        return call(client, "GET", ADMINISTER, token, "").status();
    }

    private static Answer certify(LoginClient client, String token, KeyPair keys) {
        String csr = Csr.create(CertificateSubject.commonName("sdk"), AlternativeNames.NONE, keys)
                .pem();
        return call(
                client,
                "POST",
                CERTIFICATES,
                token,
                Json.object().put("csr", csr).toString());
    }

    /** Gets the certificate without which the client reaches no router. */
    private JsonNode certified(String token, KeyPair keys) {
        Answer answer = certify(sdk, token, keys);
        assertThat(answer.status()).as(answer.response().body()).isEqualTo(201);
        return answer.json().required("data");
    }

    private void assertOnlyDialsAndHosts(String token) {
        assertThat(administer(router, token)).isEqualTo(401);
        assertThat(certify(router, token, KeyPairs.p256()).status()).isEqualTo(401);
        assertThat(call(router, "POST", CLIENT + "current-identity/mfa", token, "{}")
                        .status())
                .isEqualTo(401);
        assertThat(call(sdk, "GET", CLIENT + "services", token, "").status()).isEqualTo(200);
    }

    @ParameterizedTest
    @EnumSource
    void aTokenLosesItsRightsBeforeARouterCanSeeIt(Login login) {
        String token = logIn(login);
        assertThat(administer(sdk, token)).isEqualTo(200);

        certified(token, KeyPairs.p256());

        assertOnlyDialsAndHosts(token);
    }

    @ParameterizedTest
    @EnumSource(names = {"LEGACY_PASSWORD", "OIDC_PASSWORD"})
    void aReplayedTokenOpensOnlyWhatAnSdkNeeds(Login login) {
        String token = logIn(login);
        certified(token, KeyPairs.p256());
        Set<String> opened = new TreeSet<>();

        for (ApiRoutes routes : world.routes) {
            for (ApiRoutes.Operation operation : routes.operations()) {
                String path = routes.basePath() + operation.path().replaceAll("\\{[^}]*}", "any");
                // A logout would end the run.
                boolean logsOut = operation.method().equals("DELETE") && path.endsWith("/current-api-session");
                if (!operation.access().isAnonymous()
                        && !logsOut
                        && call(router, operation.method(), path, token, "").status() != 401) {
                    opened.add(operation.method() + " " + operation.path());
                }
            }
        }

        assertThat(opened)
                .containsExactlyInAnyOrder(
                        "GET /controllers",
                        "GET /enumerated-router-capabilities",
                        "GET /current-api-session",
                        "GET /current-api-session/service-updates",
                        "GET /current-api-session/certificates",
                        "POST /current-api-session/certificates",
                        "GET /current-api-session/certificates/{id}",
                        "DELETE /current-api-session/certificates/{id}",
                        "POST /current-api-session/totp-token",
                        "POST /authenticate/mfa",
                        "GET /current-identity",
                        "GET /current-identity/edge-routers",
                        "POST /posture-response",
                        "POST /posture-response-bulk",
                        "GET /services",
                        "GET /services/{id}",
                        "GET /services/{id}/edge-routers",
                        "GET /services/{id}/terminators",
                        "POST /services/{id}/verify-peer",
                        "POST /services/{id}/callers",
                        "GET /sessions",
                        "POST /sessions",
                        "GET /sessions/{id}",
                        "DELETE /sessions/{id}");
    }

    @ParameterizedTest
    @EnumSource
    void theOwnerOfTheKeyRenewsItsCertificateAndKeepsItsRights(Login login) {
        String token = logIn(login);
        KeyPair keys = KeyPairs.p256();
        certified(token, keys);

        LoginClient owner = new LoginClient(
                world.with(certified(token, keys).required("certificate").asText(), keys), world.port);

        assertThat(administer(owner, token)).isEqualTo(200);
        assertThat(certify(owner, token, KeyPairs.p256()).status()).isEqualTo(201);
    }

    @Test
    void deletingTheCertificateGivesNoRightBack() {
        String token = logIn(Login.LEGACY_PASSWORD);
        String id = certified(token, KeyPairs.p256()).required("id").asText();

        assertThat(call(router, "DELETE", CERTIFICATES + "/" + id, token, "").status())
                .isEqualTo(200);

        assertOnlyDialsAndHosts(token);
    }

    @Test
    void routersAreToldOfALegacySessionOnlyWithItsCertificate() {
        String token = logIn(Login.LEGACY_PASSWORD);
        assertThat(isKeptFromRouters(token)).isTrue();

        certified(token, KeyPairs.p256());

        assertThat(isKeptFromRouters(token)).isFalse();
    }

    private boolean isKeptFromRouters(String token) {
        return world.model
                .view()
                .find(ApiSessions.TYPE, ApiSessions.BY_TOKEN, token)
                .orElseThrow()
                .forManagement();
    }

    @Test
    void aRefreshedTokenKeepsItsKeyAfterTheControllersHaveForgottenIt() {
        JsonNode first = tokens(sdk, sdk.byPassword(administrator()));
        KeyPair keys = KeyPairs.p256();
        certified(access(first), keys);

        String token = access(sdk.post(
                        "/oidc/oauth/token",
                        "grant_type",
                        "refresh_token",
                        "client_id",
                        "openziti",
                        "refresh_token",
                        first.required("refresh_token").asText())
                .json());
        List.copyOf(world.model.view().all(SpentTokens.TYPE))
                .forEach(spent -> world.change(new Change.Delete(SpentTokens.TYPE, spent.id())));

        assertOnlyDialsAndHosts(token);
        certified(token, keys);
    }

    @Test
    void aReplayedAccessTokenBuysNoOtherToken() {
        String token = logIn(Login.OIDC_PASSWORD);
        certified(token, KeyPairs.p256());

        assertThat(Stream.of("access_token", "id_token")
                        .map(wanted ->
                                exchange(token, wanted).json().path("error").asText()))
                .containsOnly("access_denied");
    }

    @Test
    void aTokenFromAnExchangeBeforeTheCertificateLosesItsRightsToo() {
        String token = logIn(Login.OIDC_PASSWORD);
        String other = access(exchange(token, "access_token").json());

        certified(token, KeyPairs.p256());

        assertOnlyDialsAndHosts(other);
    }

    private Answer exchange(String token, String wanted) {
        return router.post(
                "/oidc/oauth/token",
                "grant_type",
                TokenRoutes.TOKEN_EXCHANGE,
                "client_id",
                "openziti",
                "router_token",
                "true",
                "subject_token",
                token,
                "subject_token_type",
                KIND + "access_token",
                "requested_token_type",
                KIND + wanted);
    }

    @ParameterizedTest
    @EnumSource(names = {"LEGACY_EXTERNAL_JWT", "OIDC_EXTERNAL_JWT"})
    void aClientWithAnEnrolledCertificateNeedsNoOtherForRouters(Login login) {
        String name = "enrolled" + users++;
        LoginClient device = new LoginClient(world.device(name), world.port);

        String token = logIn(login, device, promoted(name));

        assertOnlyDialsAndHosts(token);
        assertThat(administer(device, token)).isEqualTo(200);
    }

    @Test
    void routersGetTheTokenOfAScriptsCertificateLoginAtOnce() {
        LoginClient script = new LoginClient(world.device("script"), world.port);
        promoted("script");

        String token = legacy(script.call("POST", CLIENT + "authenticate?method=cert", ""));

        assertOnlyDialsAndHosts(token);
        assertThat(administer(script, token)).isEqualTo(200);
    }

    @Test
    void aRouterCannotRevokeABoundToken() {
        LoginClient device = new LoginClient(world.device("bound"), world.port);
        String token = access(device.tokensByCertificate());

        Answer answer = router.post("/oidc/revoke", "client_id", "openziti", "token", token);

        assertThat(answer.json().path("error").asText()).isEqualTo("access_denied");
        assertThat(call(device, "GET", CLIENT + "services", token, "").status()).isEqualTo(200);
    }
}
