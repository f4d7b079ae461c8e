package io.zitipekko.api.oidc;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.type.people.Accounts;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.oidc.LoginClient.Answer;
import io.zitipekko.provider.TotpApp;
import io.zitipekko.transport.identity.LoginNonce.Purpose;
import java.net.URI;
import java.security.KeyPair;
import java.security.PublicKey;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A person of the built-in provider, with their browser and their TOTP app. */
final class AccountHolder {
    final String name;
    final LoginClient browser;
    String password = "seven unrelated words make it strong";
    TotpApp app = new TotpApp("");

    private final SsoNetwork network;

    AccountHolder(SsoNetwork network, String name) {
        this.network = network;
        this.name = name;
        this.browser = new LoginClient(network.world.nobody(), network.world.port);
    }

    /** What an administrator sends for them. */
    ObjectNode request() {
        return Json.object().put("name", name);
    }

    /** The token of a new link. */
    String link(ObjectNode request) {
        Answer answer = network.administer("POST", "people/account", request);
        assertThat(SsoNetwork.refusal(answer)).isEmpty();
        return URI.create(answer.json().at("/data/link").asText()).getQuery().substring("token=".length());
    }

    AccountHolder setUp() {
        assertThat(SsoNetwork.refusal(setUp(link(request())))).isEmpty();
        return this;
    }

    Answer setUp(String link) {
        Answer page = browser.get("/accounts/setup?token=" + link);
        if (page.status() != 200) {
            return page;
        }
        app = new TotpApp(field(page, "secret"));
        return save(link, nextCode());
    }

    Answer save(String link, String code) {
        return browser.post(
                "/accounts/setup",
                "id",
                link,
                "new",
                password,
                "repeated",
                password,
                "secret",
                app.secret(),
                "firstCode",
                code);
    }

    /** Each code works once, so this waits for the next one. */
    String nextCode() {
        network.world.ahead = network.world.ahead.plusSeconds(30);
        return app.code(now());
    }

    Instant now() {
        return Instant.now().plus(network.world.ahead);
    }

    String dashboard() {
        return "https://localhost:" + network.world.port + "/dashboard/";
    }

    /** @param changed names and values in turn, in place of those of the portal's request */
    String query(String... changed) {
        return browser.parameters(Stream.concat(
                        Stream.of(
                                "client_id",
                                "ziti",
                                "scope",
                                "openid",
                                "redirect_uri",
                                dashboard(),
                                "nonce",
                                "ziti1.portal...n"),
                        Stream.of(changed))
                .toArray(String[]::new));
    }

    Answer authorize(String... changed) {
        return browser.get("/accounts/authorize?" + query(changed));
    }

    Answer logIn(String user, String secret, String code, String... changed) {
        return browser.post(
                "/accounts/authorize", "id", query(changed), "username", user, "password", secret, "code", code);
    }

    Answer logIn() {
        return logIn(name, password, nextCode());
    }

    Answer redeem(String code, String redirectUri, CodeVerifier verifier) {
        return network.nobody.post(
                "/edge/client/v1/sso/providers/"
                        + Accounts.provider(network.world.model.view())
                                .orElseThrow()
                                .id() + "/token",
                "grant_type",
                "authorization_code",
                "code",
                code,
                "redirect_uri",
                redirectUri,
                "code_verifier",
                verifier.getValue());
    }

    Answer redeem(Answer redirect) {
        return redeem(redirect.parameter("code"), dashboard(), browser.verifier);
    }

    String token(Purpose purpose, Optional<PublicKey> key) {
        Answer redirect = logIn(name, password, nextCode(), "nonce", network.world.nonce(purpose, key));
        assertThat(redirect.status()).as(redirect.response().body()).isEqualTo(303);
        Answer redeemed = redeem(redirect);
        assertThat(SsoNetwork.refusal(redeemed)).isEmpty();
        return redeemed.json().path("id_token").asText();
    }

    String token(Purpose purpose) {
        return token(purpose, Optional.empty());
    }

    Answer join(KeyPair keys) {
        return network.enroll(token(Purpose.JOIN, Optional.of(keys.getPublic())), keys);
    }

    Person person() {
        return People.byName(network.world.model.view(), name).orElseThrow();
    }

    static String field(Answer page, String name) {
        return Pattern.compile("name=\"" + name + "\" value=\"([^\"]*)\"")
                .matcher(page.response().body())
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }
}
