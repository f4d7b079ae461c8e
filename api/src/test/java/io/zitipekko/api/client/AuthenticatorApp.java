package io.zitipekko.api.client;

import io.zitipekko.provider.TotpApp;
import java.time.Instant;

/**
 * An authenticator app at the moment when it read its provisioning URL. Both of its codes stay valid for at least 30
 * seconds. It has no code of the step before, because that one can expire on its way to the controller.
 *
 * @param code the code that the app shows
 * @param nextCode the code of the next step
 */
record AuthenticatorApp(String secret, String code, String nextCode) {
    static AuthenticatorApp reading(String provisioningUrl) {
        TotpApp app = new TotpApp(provisioningUrl.replaceAll(".*[?&]secret=([A-Z2-7]+).*", "$1"));
        Instant now = Instant.now();
        return new AuthenticatorApp(app.secret(), app.code(now), app.code(now.plusSeconds(30)));
    }
}
