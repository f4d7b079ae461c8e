package io.zitipekko.api.oidc.page;

import io.zitipekko.api.client.factor.QrCode;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The pages that ask for a one-time password, or set up an authenticator app. */
public final class FactorPages {
    private static final String TITLE = "Multi-factor authentication";
    private static final String CODE = "<label>Code<input name=\"code\" inputmode=\"numeric\" maxlength=\"13\""
            + " autocomplete=\"one-time-code\" autofocus required></label>";

    private static final Pattern SECRET = Pattern.compile("[?&]secret=([A-Z2-7]+)");

    private FactorPages() {}

    /** Asks for a code of the authenticator app. */
    public static LoginPage code() {
        return LoginPage.form(
                TITLE, "/oidc/login/totp", "<p>Enter the code from your authenticator app.</p>" + CODE, "Log in");
    }

    /** Says that the identity needs an authenticator app. */
    public static LoginPage enroll() {
        return LoginPage.form(
                TITLE,
                "/oidc/login/totp/enroll",
                "<p>This network requires an authenticator app, and you have not set one up yet.</p>",
                "Set up an authenticator app");
    }

    /**
     * Shows the QR code for the authenticator app, and asks for the app's first code.
     *
     * @param provisioningUrl the content of the QR code. It contains the secret
     * @param recoveryCodes each works once in place of a code
     */
    public static LoginPage verify(String provisioningUrl, List<String> recoveryCodes) {
        return LoginPage.form(
                "Set up your authenticator app",
                "/oidc/login/totp/enroll/verify",
                secret(provisioningUrl) + "<p>Save these recovery codes in case you lose the app:<br><code>"
                        + LoginPage.escaped(String.join(" ", recoveryCodes)) + "</code></p>" + CODE,
                "Log in");
    }

    /** The secret as a QR code, and as text. */
    static String secret(String provisioningUrl) {
        return "<p>Scan this with your authenticator app:</p><img width=\"256\" height=\"256\" alt=\"QR code\" src=\"data:image/png;base64,"
                + Base64.getEncoder().encodeToString(QrCode.png(provisioningUrl))
                + "\"><p>On this phone, <a href=\"" + LoginPage.escaped(provisioningUrl)
                + "\">open your authenticator app</a>.</p><p>Or enter this key manually:<br><code>"
                + LoginPage.escaped(key(provisioningUrl))
                + "</code></p>";
    }

    /** The secret in groups of four letters, because apps accept only this part of the address. */
    private static String key(String provisioningUrl) {
        Matcher secret = SECRET.matcher(provisioningUrl);
        return secret.find() ? secret.group(1).replaceAll("(.{4})(?=.)", "$1 ") : provisioningUrl;
    }
}
