package io.zitipekko.claims;

import com.nimbusds.oauth2.sdk.pkce.CodeChallenge;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import io.zitipekko.provider.TotpApp;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/** A password and a TOTP app, which together open an account at the built-in provider. */
final class AccountKey extends Credential {
    private static final CodeVerifier VERIFIER = new CodeVerifier();
    private static final Duration STEP = Duration.ofSeconds(30);

    final String password;
    final TotpApp app;

    AccountKey(Credential from, String password, TotpApp app) {
        super(from.world, from.holder);
        this.password = password;
        this.app = app;
        person = from.person;
        ids.add("account:" + person);
        reach = Reach.LOGIN;
    }

    private static String dashboard(World world) {
        return Api.encoded(world.network.nobody().origin() + "/dashboard/");
    }

    static String request(World world, String nonce) {
        return "client_id=ziti&response_type=code&scope=openid&state=s&nonce=%s&redirect_uri=%s&code_challenge_method=S256&code_challenge=%s"
                .formatted(nonce, dashboard(world), CodeChallenge.compute(CodeChallengeMethod.S256, VERIFIER));
    }

    /** Each code works once, so this waits for the next one. */
    String nextCode() {
        world.network.pass(STEP);
        return app.code(world.network.now());
    }

    /** The fields of a form that asks for both factors. */
    String fields(String code) {
        return "username=%s&password=%s&code=%s".formatted(holder.human().name, Api.encoded(password), code);
    }

    private Api.Answer logIn(String nonce, String code) {
        return world.network
                .nobody()
                .form("/accounts/authorize", fields(code) + "&id=" + Api.encoded(request(world, nonce)));
    }

    Optional<String> idToken(String nonce) {
        Api.Answer loggedIn = logIn(nonce, nextCode());
        if (!loggedIn.ok()) {
            return Optional.empty();
        }
        world.add(new AccountCookie(this, loggedIn));
        return Optional.of(redeem(world, loggedIn));
    }

    /** The ID token for the code in this redirect. */
    static String redeem(World world, Api.Answer loggedIn) {
        Api.Answer redeemed = world.network
                .nobody()
                .form(
                        Api.CLIENT + "sso/providers/"
                                + world.provider(Human.TEAM).orElseThrow().id() + "/token",
                        "grant_type=authorization_code&redirect_uri=%s&code_verifier=%s&code=%s"
                                .formatted(
                                        dashboard(world),
                                        VERIFIER.getValue(),
                                        loggedIn.header("location").replaceFirst(".*[?&]code=([^&]*).*", "$1")));
        return Objects.requireNonNull(redeemed.json().path("id_token").textValue(), redeemed::toString);
    }

    /** A login uses a code up, so only the steps try one that may work. The code of the next period is accepted, and still unused. */
    @Override
    Reach tryOut() {
        return Reach.of(barredBy.isEmpty()
                || logIn("any", app.code(world.network.now().plus(STEP))).ok());
    }
}
