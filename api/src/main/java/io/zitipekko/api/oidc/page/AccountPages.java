package io.zitipekko.api.oidc.page;

import io.zitipekko.actors.controller.login.account.NewCredentials;

/**
 * The pages of the built-in provider. Each is one form, with the fields that password managers know.
 *
 * @param company may be empty
 */
public record AccountPages(String company) {
    private static final String BACK = "<p><a href=\"/portal/\">Back to the portal</a></p>";
    private static final String APPS =
            "<p>An authenticator app on your phone shows a code that changes every 30 seconds. Any will do, such as Google"
                    + " Authenticator, Microsoft Authenticator or your password manager.</p>";
    private static final String ENDS_LOGINS = "<p>This logs you out everywhere, also on your devices.</p>";
    private static final String NEW_PASSWORD = newPassword("New password", "new") + newPassword("Repeat it", "repeated")
            + "<p>It needs " + NewCredentials.MIN_LENGTH + " characters or more.</p>";

    private LoginPage form(String title, String action, String fields, String button) {
        return LoginPage.form(title, action, fields, button).at(company, action.isEmpty() ? "" : BACK);
    }

    /**
     * @param name may be empty
     * @param goal what the login is for, such as "open the portal"
     */
    public LoginPage logIn(String action, String name, String goal) {
        return form(
                "Log in",
                action,
                "<p>Log in to " + LoginPage.escaped(goal) + ".</p>"
                        + credentials(name, "Code from your authenticator app")
                        + "<p>Lost your password or your app? Ask an administrator for a new link.</p>",
                "Log in");
    }

    /** @param app its address, with the secret */
    public LoginPage setUp(String action, String name, String secret, String app) {
        return form(
                "Set up your account",
                action,
                name(name, " readonly") + NEW_PASSWORD + newApp(secret, app, "Code from that app"),
                "Save");
    }

    public LoginPage password(String action, String name) {
        return form(
                "Change your password",
                action,
                credentials(name, "Code from your authenticator app") + NEW_PASSWORD + ENDS_LOGINS,
                "Save");
    }

    public LoginPage app(String action, String name, String secret, String app) {
        return form(
                "Replace your authenticator app",
                action,
                credentials(name, "Code from your present app")
                        + newApp(secret, app, "Code from the new app")
                        + ENDS_LOGINS,
                "Save");
    }

    public LoginPage done(String title, String text) {
        return form(
                title,
                "",
                "<p>" + LoginPage.escaped(text) + "</p><p><a href=\"/portal/\">Go to the portal</a></p>",
                "");
    }

    private static String credentials(String name, String code) {
        return name(name, name.isEmpty() ? " autofocus" : "")
                + "<label>Password<input name=\"password\" type=\"password\" autocomplete=\"current-password\""
                + (name.isEmpty() ? "" : " autofocus") + " required></label>"
                + code(code, "code");
    }

    private static String name(String name, String more) {
        return "<label>Name<input name=\"username\" autocomplete=\"username\" autocapitalize=\"none\" spellcheck=\"false\" value=\""
                + LoginPage.escaped(name) + "\"" + more + " required></label>";
    }

    private static String newPassword(String label, String field) {
        return "<label>" + label + "<input name=\"" + field
                + "\" type=\"password\" autocomplete=\"new-password\" minlength=\"" + NewCredentials.MIN_LENGTH
                + "\" required></label>";
    }

    private static String newApp(String secret, String app, String label) {
        return "<input type=\"hidden\" name=\"secret\" value=\"" + LoginPage.escaped(secret) + "\">" + APPS
                + FactorPages.secret(app) + code(label, "firstCode");
    }

    private static String code(String label, String field) {
        return "<label>" + label + "<input name=\"" + field
                + "\" inputmode=\"numeric\" autocomplete=\"one-time-code\" required></label>";
    }
}
