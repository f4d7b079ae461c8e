package io.zitipekko.command.credentials;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import io.zitipekko.provider.FakeProvider;
import io.zitipekko.sdk.http.HttpsCalls;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.transport.address.FreePorts;
import io.zitipekko.transport.identity.TestPki;
import io.zitipekko.transport.identity.TrustAnchors;
import io.zitipekko.transport.retry.Backoff;
import io.zitipekko.transport.tls.SslContexts;
import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The command line gets tokens from a third party's provider, which the test imitates. */
class ThirdPartyTokenTest {
    private static final TestPki PKI = new TestPki("company");
    private static final String ACCESS_TOKEN = jwt("access");
    private static final String ID_TOKEN = jwt("id");

    private FakeProvider idp;

    @BeforeEach
    void start() throws Exception {
        idp = new FakeProvider(PKI.server());
        answerWith(ACCESS_TOKEN);
    }

    @AfterEach
    void stop() {
        idp.close();
    }

    @Test
    void theBrowserBringsTheTokenThatTheNetworkTakes() throws Exception {
        assertThat(byBrowser(state -> state).token(provider("ACCESS"), Map.of()))
                .isEqualTo(ACCESS_TOKEN);
        assertThat(byBrowser(state -> state).token(provider("ID"), Map.of())).isEqualTo(ID_TOKEN);

        assertThat(idp.logins.tokenRequests.get(0)).contains("code=secret-code", "code_verifier=");
    }

    @Test
    void anAdministratorSeesTheClaimsOfEachToken() throws Exception {
        ProviderTokens tokens = new ProviderTokens(provider("ACCESS"), byBrowser(state -> state));

        assertThat(tokens.claims("access_token")).contains("\"aud\"", "ziti").doesNotContain(ACCESS_TOKEN);
        assertThat(tokens.claims("refresh_token")).isEqualTo("none");
        assertThat(tokens.forController()).isEqualTo(ACCESS_TOKEN);
    }

    @Test
    void theRedirectOfABrowserElsewhereCanBePasted() throws IOException {
        URI redirect = URI.create("http://localhost:" + FreePorts.neighbors(1) + "/auth/callback");
        PipedOutputStream keyboard = new PipedOutputStream();
        BrowserLogin login = new BrowserLogin(
                redirect,
                page -> new PrintStream(keyboard, true, StandardCharsets.UTF_8)
                        .print("oops\n 'localhost/auth/callback?code=pasted%21&state="
                                + page.getQuery().replaceAll(".*state=([^&]*).*", "$1") + "'\r\n"),
                new PipedInputStream(keyboard));

        assertThat(login.token(provider("ID"), Map.of())).isEqualTo(ID_TOKEN);
        assertThat(idp.logins.tokenRequests).last().asString().contains("code=pasted%21");
    }

    @Test
    void onlyAUserUnitLeavesTheBrowserToSystemdAndATerminalKeepsItsOwnDisplay() {
        assertThat(SystemBrowser.isOfUserUnit(Map.of("MANAGERPID", "900"), Optional.of(900L)))
                .isTrue();
        assertThat(SystemBrowser.isOfUserUnit(Map.of("MANAGERPID", "900"), Optional.of(1234L)))
                .isFalse();
    }

    @Test
    void underSudoTheBrowserIsThatOfTheCaller() {
        assertThat(SystemBrowser.command("page", Map.of("SUDO_UID", "1000"), "Linux", "root"))
                .startsWith("sudo", "-H", "-u", "#1000")
                .endsWith("xdg-open", "page");
        assertThat(SystemBrowser.command("page", Map.of("SUDO_UID", "1000", "BROWSER", "firefox:lynx"), "Linux", "bob"))
                .containsExactly("firefox", "page");
    }

    @Test
    void anAudienceIsRequestedForAccessTokensOnly() {
        BrowserLogin login = new BrowserLogin(FreePorts.neighbors(1), page -> {
            throw new CommandFailure(page.getQuery());
        });

        assertThatThrownBy(() -> login.token(provider("ACCESS"), Map.of())).hasMessageContaining("audience=ziti");
        assertThatThrownBy(() -> login.token(provider("ID"), Map.of()))
                .hasMessageContaining("client_id=cli")
                .hasMessageNotContaining("audience=");
    }

    @Test
    void aChoiceOfAccountIsAskedForAsTheProviderSupports() {
        ObjectNode sso = JsonNodeFactory.instance.objectNode().put("loginHint", "a@example.com");
        ProviderAnswer plain = provider("ID").metadata();
        idp.further = Map.of("prompt_values_supported", List.of("login", "select_account"));
        Map<String, String> select = Map.of("prompt", "select_account");

        assertThat(AccountChoice.parameters(true, sso, plain)).isEqualTo(Map.of("prompt", "login"));
        assertThat(AccountChoice.parameters(true, sso, provider("ID").metadata()))
                .isEqualTo(select);
        assertThat(AccountChoice.parameters(true, sso.put("accountPrompt", "select_account"), plain))
                .isEqualTo(select);
    }

    @Test
    void aFreshLoginIsAskedForOnceIfTheNetworkWantsOne() throws Exception {
        ObjectNode sso = JsonNodeFactory.instance.objectNode().put("maxAge", 1000);
        List<String> pages = new ArrayList<>();
        BrowserLogin plain = byBrowser(state -> state);
        BrowserLogin login = new BrowserLogin(
                plain.redirect(), plain.browser().andThen(page -> pages.add(page.getQuery())), plain.pasted());
        login.ssoToken(provider("ID"), sso, false);
        assertThat(pages).singleElement().asString().contains("max_age=1000").doesNotContain("prompt");

        idp.logins.fixedTokens = Map.of("id_token", ID_TOKEN, "login_again", true);
        assertThat(login.ssoToken(provider("ID"), sso, false)).isEqualTo(ID_TOKEN);

        assertThat(pages).hasSize(3).last().asString().contains("prompt=login", "max_age=60");
    }

    @Test
    void theDescriptionOfAProviderForSeveralTenantsIsUnderstood() throws Exception {
        idp.further = Map.of("issuer", idp.issuer() + "/{tenantid}/v2.0");

        assertThat(provider("ACCESS").metadata().text("token_endpoint")).isEqualTo(idp.issuer() + "/token");
    }

    @Test
    void aLoginAtAnOrdinarySignerIsBoundToNothing() {
        BrowserLogin login = new BrowserLogin(FreePorts.neighbors(1), page -> {
            throw new CommandFailure(page.getQuery());
        });

        assertThatThrownBy(() -> login.token(provider("ID"), Map.of())).hasMessageContaining("nonce=ziti1.trial...");
    }

    @Test
    void anAdministratorLogsInOnlyByBrowserAndForAController() {
        CredentialOptions options = new CredentialOptions();

        assertThatThrownBy(() -> options.checkBindable(idp.issuer(), PKI.rootOnly()))
                .hasMessageContaining("no SPIFFE id of a controller");
        assertThatThrownBy(() -> options.checkBindable(idp.issuer(), TrustAnchors.none()))
                .hasMessageContaining("add --ca");
        options.device = true;
        assertThatThrownBy(() -> options.checkBindable(idp.issuer(), PKI.rootOnly()))
                .hasMessageContaining("use --browser");
    }

    @Test
    void aCodeOfAnotherIssuerIsNotPassedOn() {
        assertThatThrownBy(() -> byBrowser(state -> state + "&iss=" + idp.issuer("company"))
                        .token(provider("ID"), Map.of()))
                .hasMessageContaining("not this network's provider");
        assertThat(idp.logins.tokenRequests).isEmpty();
        assertThat(byBrowser(state -> state + "&iss=" + idp.issuer()).token(provider("ID"), Map.of()))
                .isEqualTo(ID_TOKEN);
    }

    @Test
    void aPublicClientRedeemsItsCodeItselfWhileTheControllerIsBusy() {
        ExternalProvider provider = provider("ID");
        Function<String, ExternalProvider> relayed = error -> {
            Redemption relay = _ -> new ProviderAnswer(
                    429, JsonNodeFactory.instance.objectNode().put("error", error));
            return provider.with(relay.whileUnavailable(provider.redemption()));
        };

        assertThat(byBrowser(state -> state).token(relayed.apply("temporarily_unavailable"), Map.of()))
                .isEqualTo(ID_TOKEN);
        assertThatThrownBy(() -> byBrowser(state -> state).token(relayed.apply("access_denied"), Map.of()))
                .hasMessageContaining("access_denied");
    }

    @Test
    void aBusyControllerIsAskedAgainForAWhile() throws IOException {
        Iterator<Integer> statuses = List.of(429, 429, 400, 429).iterator();
        Redemption relay = _ -> new ProviderAnswer(statuses.next(), JsonNodeFactory.instance.objectNode());
        Backoff.Policy pauses = Backoff.Policy.doubling(Duration.ofMillis(1), Duration.ofMillis(1));

        assertThat(relay.retried(pauses, Duration.ofHours(1)).redeem(Map.of()).status())
                .isEqualTo(400);
        assertThat(relay.retried(pauses, Duration.ZERO).redeem(Map.of()).status())
                .isEqualTo(429);
    }

    @Test
    void theAnswerToAnotherLogInIsRefused() {
        assertThatThrownBy(() -> byBrowser(_ -> "another").token(provider("ACCESS"), Map.of()))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining("a different login");
        assertThat(idp.logins.tokenRequests).isEmpty();
    }

    @Test
    void aCodeTypedOnAnotherDeviceBringsTheToken() throws Exception {
        idp.logins.pending.set(1);

        assertThat(DeviceLogin.token(provider("ACCESS"), _ -> {})).isEqualTo(ACCESS_TOKEN);

        assertThat(idp.logins.tokenRequests).hasSize(2);
    }

    @Test
    void aDeviceCodeIsAskedForWithTheNonceThatWouldBindItsLogin() {
        DeviceLogin.token(provider("ID"), _ -> {});

        assertThat(idp.logins.authorizations)
                .singleElement()
                .satisfies(asked -> assertThat(asked.get("nonce")).startsWith("ziti1.trial..."));
    }

    @Test
    void aTypedCodeOutlivesAShortFailureOfTheProvider() throws Exception {
        idp.logins.failing.set(1);

        assertThat(DeviceLogin.token(provider("ACCESS"), _ -> {})).isEqualTo(ACCESS_TOKEN);
    }

    @Test
    void aPollWithoutAnAnswerIsRepeatedMoreSlowly() throws Exception {
        List<Duration> pauses = new ArrayList<>();
        idp.logins.dropped.set(Integer.MAX_VALUE);

        String token = DeviceLogin.token(provider("ACCESS"), pause -> {
            pauses.add(pause);
            if (pauses.size() == 3) {
                idp.logins.dropped.set(0);
            }
        });

        assertThat(token).isEqualTo(ACCESS_TOKEN);
        assertThat(pauses).extracting(Duration::toSeconds).containsExactly(1L, 6L, 11L);
    }

    @Test
    void oddValuesOfUnusedMembersOfAProvidersAnswersDoNoHarm() throws Exception {
        idp.further = Map.of(
                "op_tos_uri",
                "not a URI",
                "claims_parameter_supported",
                "no",
                "scope",
                List.of("a"),
                "refresh_token",
                "");

        assertThat(DeviceLogin.token(provider("ACCESS"), _ -> {})).isEqualTo(ACCESS_TOKEN);
    }

    @Test
    void aFailureWithoutAReasonIsExplainedByItsStatus() {
        idp.logins.failing.set(1);

        assertThatThrownBy(() -> byBrowser(state -> state).token(provider("ACCESS"), Map.of()))
                .hasMessageContaining("status 502");
    }

    @Test
    void anAccessTokenThatNobodyCanReadIsExplained() {
        answerWith("opaque");

        assertThatThrownBy(() -> byBrowser(state -> state).token(provider("ACCESS"), Map.of()))
                .hasMessageContaining("--target-token ID");
    }

    @Test
    void aTokenForAnotherAudienceIsExplained() {
        assertThatThrownBy(() -> byBrowser(state -> state).token(provider("ACCESS", "other"), Map.of()))
                .hasMessageContaining("access token is for ziti (expected: for other)")
                .hasMessageContaining("--target-token ID --audience cli");
    }

    @Test
    void theBrowserSaysWhetherTheProviderRefused() {
        assertThat(ReturnPage.after(URI.create("http://localhost/auth/callback?code=1&state=2")))
                .contains("Return to your terminal");
        assertThat(ReturnPage.after(URI.create("http://localhost/auth/callback?error=access_denied&state=2")))
                .contains("refused");
    }

    @Test
    void oneOfSeveralSignersIsChosenByName() throws Exception {
        var signers = new ObjectMapper().readTree("[{\"id\":\"1\",\"name\":\"a\"},{\"id\":\"2\",\"name\":\"b\"}]");

        assertThat(CredentialOptions.chosen(signers, "b").path("id").asText()).isEqualTo("2");
        assertThatThrownBy(() -> CredentialOptions.chosen(signers, ""))
                .hasMessageContaining("--signer with one of a, b");
    }

    private static String jwt(String subject) {
        return new PlainJWT(new JWTClaimsSet.Builder()
                        .subject(subject)
                        .audience("ziti")
                        .build())
                .serialize();
    }

    private void answerWith(String accessToken) {
        idp.logins.fixedTokens = Map.of("access_token", accessToken, "id_token", ID_TOKEN, "token_type", "Bearer");
    }

    /** The provider with the settings of a signer with this target token. */
    private ExternalProvider provider(String targetToken) {
        return provider(targetToken, "ziti");
    }

    private ExternalProvider provider(String targetToken, String audience) {
        ObjectNode signer = JsonNodeFactory.instance
                .objectNode()
                .put("name", "idp")
                .put("clientId", "cli")
                .put("externalAuthUrl", idp.issuer())
                .put("targetToken", targetToken)
                .put("audience", audience);
        signer.putArray("scopes").add("email");
        SSLContext trust = SslContexts.anonymousClient(PKI.rootOnly());
        return ExternalProvider.of(signer, new ProviderCalls(new HttpsCalls(trust, Duration.ofMinutes(1), 1 << 20)));
    }

    /** Imitates a browser whose user logs in at once. */
    private static BrowserLogin byBrowser(UnaryOperator<String> state) {
        return new BrowserLogin(FreePorts.neighbors(1), page -> {
            String query = page.getQuery();
            String redirect = query.replaceAll(".*redirect_uri=([^&]*).*", "$1");
            String back =
                    redirect + "?code=secret-code&state=" + state.apply(query.replaceAll(".*state=([^&]*).*", "$1"));
            try {
                HttpURLConnection connection =
                        (HttpURLConnection) URI.create(back).toURL().openConnection();
                assertThat(connection.getResponseCode()).isEqualTo(200);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}
