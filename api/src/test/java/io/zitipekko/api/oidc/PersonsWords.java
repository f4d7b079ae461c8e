package io.zitipekko.api.oidc;

import java.util.regex.Pattern;

/** What the portal may say to a person. */
final class PersonsWords {
    /** The word JWT, a command that only an administrator can run, or an option other than those of {@code up}. */
    static final Pattern FOREIGN = Pattern.compile("\\bJWTs?\\b"
            + "|(ziti-pekko |['“])(sso|edge|api|expose|revoke|invite|grant|server|controller|trusted-routers) [a-zA-Z-]"
            + "|(?<=[ '“])--(?!service|signer)[a-z]");

    private PersonsWords() {}
}
