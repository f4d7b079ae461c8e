package io.zitipekko.api.oidc;

import java.util.List;
import java.util.regex.Pattern;

/**
 * The allowed targets of redirects. An address must be equal to a listed one. A listed address may have {@code *} as its port, for programs that
 * listen on any port of their own machine.
 *
 * @param afterLogin targets for codes
 * @param afterLogout targets for browsers after a log-out
 */
public record RedirectRules(List<String> afterLogin, List<String> afterLogout) {
    private static final String CALLBACK = "/auth/callback";

    /** OpenZiti's default: programs on the user's own machine (protocol/05 section 6.2). */
    public static final RedirectRules DEFAULT = new RedirectRules(local(CALLBACK), local("/auth/logout"));

    private static final String ANY_PORT = ":*";
    private static final Pattern PORT = Pattern.compile(":[0-9]{1,5}");
    private static final int MAX_LENGTH = 2048;

    public RedirectRules {
        afterLogin = List.copyOf(afterLogin);
        afterLogout = List.copyOf(afterLogout);
    }

    /** The rules of a node file. An empty list means the default. */
    public static RedirectRules of(List<String> afterLogin, List<String> afterLogout) {
        return new RedirectRules(
                afterLogin.isEmpty() ? DEFAULT.afterLogin() : afterLogin,
                afterLogout.isEmpty() ? DEFAULT.afterLogout() : afterLogout);
    }

    /**
     * Whether a code may go to this address. OpenZiti's console lets its code go to the controller that serves it, and reads it from the address.
     *
     * @param issuer the issuer at the address that the request uses
     */
    public boolean admitsAfterLogin(String uri, String issuer) {
        return admitsAfterLogin(uri) || uri.equals(issuer.substring(0, issuer.lastIndexOf('/')) + CALLBACK);
    }

    /** Whether the lists let a code go to this address. */
    public boolean admitsAfterLogin(String uri) {
        return admits(afterLogin, uri);
    }

    boolean admitsAfterLogout(String uri) {
        return admits(afterLogout, uri);
    }

    private static boolean admits(List<String> allowed, String uri) {
        return uri.length() <= MAX_LENGTH && allowed.stream().anyMatch(rule -> admits(rule, uri));
    }

    private static boolean admits(String rule, String uri) {
        int any = rule.indexOf(ANY_PORT);
        if (any < 0) {
            return rule.equals(uri);
        }
        String before = rule.substring(0, any);
        String after = rule.substring(any + ANY_PORT.length());
        int end = uri.length() - after.length();
        return end > before.length()
                && uri.startsWith(before)
                && uri.endsWith(after)
                && PORT.matcher(uri.substring(before.length(), end)).matches();
    }

    private static List<String> local(String path) {
        return List.of(
                "openziti:/" + path,
                "https://127.0.0.1:*" + path,
                "http://127.0.0.1:*" + path,
                "https://localhost:*" + path,
                "http://localhost:*" + path);
    }
}
