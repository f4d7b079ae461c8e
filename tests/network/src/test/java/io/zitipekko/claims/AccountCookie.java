package io.zitipekko.claims;

import io.zitipekko.transport.identity.LoginNonce;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A browser's session at the built-in provider. */
final class AccountCookie extends Credential {
    final Api.Caller browser;

    /** What it has got without a password. */
    final List<Credential> opened = new ArrayList<>();

    AccountCookie(AccountKey key, Api.Answer loggedIn) {
        super(key.world, key.holder);
        String cookie = loggedIn.header("set-cookie").replaceFirst(";.*", "");
        browser = (method, path, body) ->
                world.network.nobody().with("cookie", cookie).call(method, path, body);
        person = key.person;
    }

    @Override
    boolean isLogin() {
        return true;
    }

    private Optional<Api.Answer> redirect(LoginNonce.Purpose purpose) {
        String nonce = world.network.nonce(purpose, Optional.empty());
        return Optional.of(browser.get("/accounts/authorize?" + AccountKey.request(world, nonce)))
                .filter(answer -> !answer.header("location").isEmpty());
    }

    Optional<String> idToken(LoginNonce.Purpose purpose) {
        return redirect(purpose).map(answer -> AccountKey.redeem(world, answer));
    }

    @Override
    Reach tryOut() {
        return Reach.of(redirect(LoginNonce.Purpose.PORTAL).isPresent());
    }
}
