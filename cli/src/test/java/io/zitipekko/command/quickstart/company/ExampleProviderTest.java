package io.zitipekko.command.quickstart.company;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.oauth2.sdk.pkce.CodeChallenge;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.util.JSONObjectUtils;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.claims.IDTokenClaimsSet;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ExampleProviderTest {
    private static final String REDIRECT = "https://company.localhost/dashboard/";
    private static final String CLIENT = "client_id=" + ExampleProvider.CLIENT + "&redirect_uri=" + REDIRECT;
    private static final CodeVerifier VERIFIER = new CodeVerifier();
    private static final String LOGIN =
            CLIENT + "&response_type=code&scope=openid&nonce=n&account=bob&code_challenge_method=S256&code_challenge="
                    + CodeChallenge.compute(CodeChallengeMethod.S256, VERIFIER);

    private final HttpClient client = HttpClient.newHttpClient();
    private final ExampleProvider provider;

    ExampleProviderTest() throws Exception {
        provider = new ExampleProvider(REDIRECT, List.of("A step."), "A limit.");
    }

    @AfterEach
    void stop() {
        provider.close();
    }

    @Test
    void anotherOidcClientAcceptsItsDiscoveryDocumentAndItsIdToken() throws Exception {
        Issuer issuer = new Issuer(provider.issuer());
        OIDCProviderMetadata metadata = OIDCProviderMetadata.resolve(issuer);
        OIDCTokenResponse tokens =
                OIDCTokenResponse.parse(JSONObjectUtils.parse(redeem(LOGIN, "").body()));

        IDTokenClaimsSet claims = new IDTokenValidator(
                        issuer,
                        new ClientID(ExampleProvider.CLIENT),
                        JWSAlgorithm.RS256,
                        metadata.getJWKSetURI().toURL())
                .validate(tokens.getOIDCTokens().getIDToken(), new Nonce("n"));

        assertThat(metadata.getCodeChallengeMethods()).containsExactly(CodeChallengeMethod.S256);
        assertThat(claims.getSubject().getValue()).isEqualTo("bob");
        assertThat(claims.getAuthenticationTime()).isEqualTo(claims.getIssueTime());
    }

    @ParameterizedTest
    @ValueSource(strings = {"client_id=other", "redirect_uri=https://other.example/", "client_id=%zz"})
    void anotherClientIsNotRedirected(String fault) throws Exception {
        assertThat(post("/auth", changed(LOGIN, fault)).statusCode()).isEqualTo(400);
    }

    @ParameterizedTest
    @CsvSource({
        "response_type=token, error=unsupported_response_type",
        "prompt=none&state=s, error=login_required&state=s",
        "prompt=none&state=, error=login_required",
        "prompt=none+login&state=s, error=invalid_request&state=s",
        "code_challenge=, error=invalid_request",
        "code_challenge_method=plain, error=invalid_request",
        "scope=email, error=invalid_request",
        "nonce=a&nonce=b, error=invalid_request",
        "state=s&state=s, error=invalid_request",
        "request=a.b.c, error=request_not_supported",
        "request_uri=https://other.example/, error=request_uri_not_supported"
    })
    void aLoginThatItCannotServeReturnsWithAnError(String fault, String error) throws Exception {
        assertThat(post("/auth", changed(LOGIN, fault)).headers().firstValue("Location"))
                .contains(REDIRECT + "?" + error);
    }

    @ParameterizedTest
    @CsvSource({
        "client_id=other, invalid_grant",
        "redirect_uri=https://other.example/, invalid_grant",
        "code_verifier=other, invalid_grant",
        "grant_type=password, unsupported_grant_type"
    })
    void aCodeGivesNoTokenInAnotherRequest(String fault, String error) throws Exception {
        HttpResponse<String> response = redeem(LOGIN, fault);

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(JSONObjectUtils.parse(response.body()))
                .containsOnlyKeys("error")
                .containsValue(error);
    }

    @Test
    void aLoginWithoutANonceGetsATokenWithoutOne() throws Exception {
        OIDCTokenResponse tokens = OIDCTokenResponse.parse(
                JSONObjectUtils.parse(redeem(changed(LOGIN, "nonce="), "").body()));

        assertThat(tokens.getOIDCTokens().getIDToken().getJWTClaimsSet().getClaims())
                .containsKey("sub")
                .doesNotContainKey("nonce");
    }

    @Test
    void aMethodThatNoBrowserNeedsIsRefused() throws Exception {
        HttpResponse<Void> response = client.send(
                HttpRequest.newBuilder(URI.create(provider.issuer() + "/keys"))
                        .method("HEAD", HttpRequest.BodyPublishers.noBody())
                        .build(),
                HttpResponse.BodyHandlers.discarding());

        assertThat(response.statusCode()).isEqualTo(405);
        assertThat(response.headers().firstValue("Allow")).contains("GET, POST");
    }

    @Test
    void itsPageHasTheTourAndTheLimits() throws Exception {
        assertThat(post("/auth", changed(LOGIN, "account=")).body()).contains("<li>A step.</li>", "<p>A limit.</p>");
    }

    private HttpResponse<String> redeem(String login, String changes) throws Exception {
        String code = URI.create(
                        post("/auth", login).headers().firstValue("Location").orElseThrow())
                .getQuery();
        return post(
                "/token",
                changed(
                        CLIENT + "&grant_type=authorization_code&" + code + "&code_verifier=" + VERIFIER.getValue(),
                        changes));
    }

    /** @param changes parameters that replace those of the form */
    private static String changed(String form, String changes) {
        return Stream.of(form.split("&"))
                        .filter(pair -> !("&" + changes).contains("&" + pair.substring(0, pair.indexOf('=') + 1)))
                        .collect(Collectors.joining("&"))
                + "&" + changes;
    }

    private HttpResponse<String> post(String path, String form) throws Exception {
        return client.send(
                HttpRequest.newBuilder(URI.create(provider.issuer() + path))
                        .POST(HttpRequest.BodyPublishers.ofString(form))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }
}
