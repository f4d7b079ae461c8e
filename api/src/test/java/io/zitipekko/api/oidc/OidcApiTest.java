package io.zitipekko.api.oidc;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.oauth2.sdk.token.BearerAccessToken;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.claims.AccessTokenHash;
import com.nimbusds.openid.connect.sdk.claims.IDTokenClaimsSet;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.validators.AccessTokenValidator;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;
import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.actors.controller.event.access.AuthenticationEvent;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.api.oidc.LoginClient.Answer;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Log-ins at the provider, whose metadata and tokens an independent OpenID library checks. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OidcApiTest {
    private OidcWorld world;
    private LoginClient device;
    private LoginClient person;

    @BeforeAll
    void start() {
        world = new OidcWorld();
        world.user("alice");
        device = new LoginClient(world.device("device"), world.port);
        person = new LoginClient(world.nobody(), world.port);
    }

    @AfterAll
    void stop() {
        world.close();
    }

    private OIDCProviderMetadata metadata() throws Exception {
        return OIDCProviderMetadata.parse(
                person.get("/oidc/.well-known/openid-configuration").response().body());
    }

    @Test
    void aClientFindsEverythingAtTheAddressThatItUses() throws Exception {
        OIDCProviderMetadata metadata = metadata();

        assertThat(metadata.getIssuer().getValue()).isEqualTo("https://localhost:" + world.port + "/oidc");
        assertThat(metadata.getTokenEndpointURI()).hasToString(metadata.getIssuer() + "/oauth/token");
        assertThat(metadata.getCodeChallengeMethods())
                .extracting(Object::toString)
                .containsExactly("S256");
        assertThat(person.get("/oidc/.well-known/openid-configuration")
                        .json()
                        .at("/openziti_endpoints/totp_enroll_verify")
                        .asText())
                .isEqualTo(metadata.getIssuer() + "/login/totp/enroll/verify");
        assertThat(person.get("https://127.0.0.1:" + world.port + "/oidc/.well-known/openid-configuration")
                        .json()
                        .get("issuer")
                        .asText())
                .isEqualTo("https://127.0.0.1:" + world.port + "/oidc");
    }

    /** As C SDKs 1.1.0 to 1.4.4 ask for it, once the network has several controllers. */
    @Test
    void theMetadataIsAlsoAtTheRoot() {
        assertThat(person.get("/.well-known/openid-configuration").json())
                .isEqualTo(person.get("/oidc/.well-known/openid-configuration").json());
    }

    @Test
    void aCertificateLogsInWithoutABodyAndItsTokensAreBoundToIt() throws Exception {
        JsonNode tokens = device.tokensByCertificate();

        OIDCProviderMetadata metadata = metadata();
        JWKSet keys = JWKSet.parse(person.get("/oidc/keys").response().body());
        IDTokenClaimsSet id = new IDTokenValidator(
                        new Issuer(metadata.getIssuer()), new ClientID("openziti"), JWSAlgorithm.ES256, keys)
                .validate(SignedJWT.parse(tokens.get("id_token").asText()), new Nonce("n-1"));
        AccessTokenValidator.validate(
                new BearerAccessToken(tokens.get("access_token").asText()),
                JWSAlgorithm.ES256,
                new AccessTokenHash(id.getStringClaim("at_hash")));
        assertThat(id.getSubject().getValue()).isEqualTo("device");
        assertThat(id.getStringClaim("name")).isEqualTo("name of device");
        JWTClaimsSet access = claims(tokens, "access_token");
        assertThat(access.getStringListClaim("z_cfs")).containsExactly(access.getStringClaim("z_acf"));
        assertThat(access.getStringListClaim("amr")).containsExactly("cert");
        assertThat(access.getStringClaim("z_t")).isEqualTo("a");
        JWTClaimsSet refresh = claims(tokens, "refresh_token");
        assertThat(refresh.getStringClaim("z_t")).isEqualTo("r");
        assertThat(refresh.getJWTID()).isNotEqualTo(access.getJWTID());
        assertThat(refresh.getStringClaim("z_asid")).isEqualTo(access.getStringClaim("z_asid"));
    }

    @Test
    void aPasswordLogsInThroughThePageAsGoSdksDoIt() throws Exception {
        Answer begun = person.get("/oidc/authorize?"
                + LoginClient.encoded(
                        "client_id", "native",
                        "response_type", "code",
                        "scope", "openid",
                        "redirect_uri", "http://localhost:8080/auth/callback",
                        "state", "st&te",
                        "code_challenge",
                                com.nimbusds.oauth2.sdk.pkce.CodeChallenge.compute(
                                                com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod.S256, person.verifier)
                                        .getValue()));
        Answer page = person.get(begun.header("location"));
        Answer loggedIn = person.post(
                "/oidc/login/password",
                "id",
                page.header("auth-request-id"),
                "username",
                "alice",
                "password",
                "password",
                "sdkType",
                "ziti-sdk-golang",
                "envOs",
                "linux");
        Answer tokens = person.post(
                "/oidc/oauth/token",
                "grant_type",
                "authorization_code",
                "client_id",
                "native",
                "code",
                person.code(loggedIn),
                "code_verifier",
                person.verifier.getValue(),
                "redirect_uri",
                "http://localhost:8080/auth/callback",
                "state",
                "one",
                "state",
                "two");

        assertThat(tokens.status()).as(tokens.response().body()).isEqualTo(200);
        assertThat(tokens.header("cache-control")).isEqualTo("no-store");
        assertThat(tokens.json().has("refresh_token")).isFalse();
        JWTClaimsSet access = claims(tokens.json(), "access_token");
        assertThat(access.getStringListClaim("z_cfs")).isEmpty();
        assertThat(access.getJSONObjectClaim("z_sdk")).containsEntry("type", "ziti-sdk-golang");
        assertThat(access.getAudience()).containsExactly("native");
    }

    @Test
    void aCodeWorksOnceAndOnlyForWhoBeganTheLogin() {
        String code = person.code(person.byPassword("alice"));

        assertThat(code).matches("[A-Za-z0-9_-]+");
        String verifier = new com.nimbusds.oauth2.sdk.pkce.CodeVerifier().getValue();
        Answer stolen = person.post(
                "/oidc/oauth/token",
                "grant_type",
                "authorization_code",
                "client_id",
                "openziti",
                "code",
                code,
                "code_verifier",
                verifier,
                "redirect_uri",
                LoginClient.REDIRECT);
        assertThat(stolen.status()).isEqualTo(400);
        assertThat(stolen.json().get("error").asText()).isEqualTo("invalid_grant");
        assertThat(person.redeem(code).status()).isEqualTo(200);
        assertThat(person.redeem(code).json().get("error").asText()).isEqualTo("invalid_grant");
    }

    @ParameterizedTest
    @CsvSource({
        "client_id, nobody, invalid_client",
        "client_id, '', invalid_request",
        "redirect_uri, http://localhost:8080.evil.example/auth/callback, invalid_request",
        "redirect_uri, http://localhost:8080/auth/callback/more, invalid_request",
        "redirect_uri, http://user@localhost:80/auth/callback, invalid_request",
        "response_type, token, unauthorized_client",
        "scope, '', invalid_request"
    })
    void aWrongBeginningIsRefusedWithoutARedirect(String parameter, String value, String error) {
        Answer answer = person.authorize(parameter, value);

        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.header("location")).isEmpty();
        assertThat(answer.json().get("error").asText()).isEqualTo(error);
    }

    @Test
    void theConsoleLogsInAtEachNameOfTheController() throws Exception {
        String host = "a.wild.example:" + world.port;

        assertThat(authorizeAt(host, "https://" + host + "/auth/callback")).startsWith("HTTP/1.1 302 ");
        for (String other : List.of(
                "https://b.wild.example:" + world.port + "/auth/callback",
                "https://a.wild.example/auth/callback",
                "http://" + host + "/auth/callback",
                "https://" + host + "/zac/callback")) {
            assertThat(authorizeAt(host, other)).as(other).startsWith("HTTP/1.1 400 ");
        }
    }

    private String authorizeAt(String host, String redirect) throws IOException {
        String query = LoginClient.encoded(
                "client_id",
                "openziti",
                "response_type",
                "code",
                "scope",
                "openid",
                "code_challenge",
                "any",
                "redirect_uri",
                redirect);
        try (Socket socket = world.nobody().getSocketFactory().createSocket("localhost", world.port)) {
            socket.getOutputStream()
                    .write(("GET /oidc/authorize?" + query + " HTTP/1.1\r\nHost: " + host
                                    + "\r\nConnection: close\r\n\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        }
    }

    @Test
    void wrongCredentialsLookAllTheSameAndTheAuditKnowsWhy() {
        List<AuthenticationEvent> told = new CopyOnWriteArrayList<>();
        try (EventBus.Subscription _ = world.events.subscribe(AuthenticationEvent.class, told::add)) {
            Answer unknown = person.byPassword("nobody-here");
            Answer wrong =
                    person.post("/oidc/login/password", "id", person.begun(), "username", "alice", "password", "guess");
            Answer none = person.post("/oidc/login/cert", "id", person.begun());

            for (Answer answer : List.of(unknown, wrong, none)) {
                assertThat(answer.status()).isEqualTo(401);
                assertThat(answer.response().body()).isEqualTo(wrong.response().body());
                assertThat(answer.json().get("code").asText()).isEqualTo("INVALID_AUTH");
            }
        }
        assertThat(told).hasSize(3).allMatch(event -> !event.success());
    }

    @Test
    void nobodyLogsInUnderAnIdThatThisControllerDidNotGive() {
        String id = person.begun();
        String forged = (id.charAt(0) == 'A' ? 'B' : 'A') + id.substring(1);

        for (String wrong : List.of(forged, "", "x", id + "AAAA")) {
            Answer answer =
                    person.post("/oidc/login/password", "id", wrong, "username", "alice", "password", "password");
            assertThat(answer.status()).as(wrong).isEqualTo(401);
            assertThat(answer.json().get("code").asText()).isEqualTo("UNAUTHORIZED");
        }
    }

    @Test
    void aPersonCannotCompleteALoginThatSomebodyElseBegan() {
        LoginClient other = new LoginClient(world.nobody(), world.port);
        for (String id : List.of(other.begun(), other.begunInBrowser())) {
            Answer page = person.get("/oidc/login/username?authRequestID=" + id, LoginClient.BROWSER);
            Answer loggedIn = person.call(
                    "POST",
                    "/oidc/login/username",
                    LoginClient.encoded("id", id, "username", "alice", "password", "password"),
                    LoginClient.BROWSER);

            assertThat(page.status()).isEqualTo(403);
            assertThat(page.response().body())
                    .contains("This login was started elsewhere")
                    .doesNotContain("<form");
            assertThat(loggedIn.status()).isEqualTo(403);
            assertThat(other.get("/oidc/authorize/callback?id=" + id).parameter("code"))
                    .isEmpty();
        }
    }

    @Test
    void aPageOfAnotherSiteCannotUseTheCertificateOfTheBrowser() {
        for (String[] headers : new String[][] {
            {"sec-fetch-site", "cross-site"}, {"sec-fetch-site", "same-site"}, {"origin", "https://evil.example"}
        }) {
            Answer answer = device.call("POST", "/oidc/login/cert?authRequestID=" + device.begun(), "", headers);
            assertThat(answer.status()).as(headers[1]).isEqualTo(403);
        }
        for (String[] headers :
                new String[][] {{"sec-fetch-site", "same-origin"}, {"origin", "https://localhost:" + world.port}}) {
            Answer answer = device.call("POST", "/oidc/login/cert?authRequestID=" + device.begun(), "", headers);
            assertThat(answer.status()).as(headers[1]).isEqualTo(302);
        }
    }

    @Test
    void whoIsDisabledBeforeTheCodeIsRedeemedGetsNoTokens() {
        world.user("dismissed");
        String code = person.code(person.byPassword("dismissed"));
        var identity = world.model
                .view()
                .get(Identities.TYPE, new IdentityId("dismissed"))
                .orElseThrow();
        world.change(new Change.Put<>(
                Identities.TYPE,
                identity.with().disabledAt(java.time.Instant.now()).build(),
                identity));

        assertThat(person.redeem(code).json().get("error").asText()).isEqualTo("invalid_grant");
    }

    @Test
    void thePageKeepsTheTextOfOthersAsText() {
        String page = person.call(
                        "POST",
                        "/oidc/login/username",
                        LoginClient.encoded("id", person.begunInBrowser(), "username", "<b>", "password", "<script>"),
                        LoginClient.BROWSER)
                .response()
                .body();
        Answer asked = person.get("/oidc/login/username?authRequestID=%22%3E%3Cscript%3E%0d%0aSet-Cookie:x");

        assertThat(page).contains("role=\"alert\"").doesNotContain("<script>", "<b>");
        assertThat(asked.response().body()).doesNotContain("<script>", "Set-Cookie");
        assertThat(asked.header("auth-request-id")).isEmpty();
        assertThat(asked.header("content-security-policy")).contains("default-src 'none'", "frame-ancestors 'none'");
    }

    @Test
    void aBrowserGetsAPageWhenItsLoginCannotContinue() {
        String[] browser = LoginClient.BROWSER;

        Answer bookmarked = person.get("/oidc/login/username?authRequestID=unknown", browser);
        Answer late = person.call("POST", "/oidc/login/username", "id=unknown&username=a&password=b", browser);
        Answer wrong = person.get("/oidc/authorize?client_id=nobody", browser);

        assertThat(bookmarked.response().body())
                .contains("This login has expired")
                .doesNotContain("<form");
        assertThat(late.status()).isEqualTo(401);
        assertThat(late.response().body()).contains("This login has expired");
        assertThat(wrong.status()).isEqualTo(400);
        assertThat(wrong.response().body()).contains("<html", "client not found");
        assertThat(person.get("/oidc/logged-out", browser).response().body()).contains("You are logged out");
    }

    @Test
    void whatIsNotThereIsSaidInPlainText() {
        Answer answer = person.get("/oidc/nothing");

        assertThat(answer.status()).isEqualTo(404);
        assertThat(answer.response().body()).isEqualTo("404 page not found\n");
        assertThat(person.call("POST", "/oidc/login/password", "x", "content-type", "multipart/form-data")
                        .status())
                .isEqualTo(415);
    }

    private static JWTClaimsSet claims(JsonNode tokens, String name) throws java.text.ParseException {
        return SignedJWT.parse(tokens.get(name).asText()).getJWTClaimsSet();
    }
}
