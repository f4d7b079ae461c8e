package io.zitipekko.api.oidc.login;

import io.zitipekko.actors.controller.oidc.login.AuthorizationRequest;
import io.zitipekko.actors.controller.oidc.login.AuthorizationRequests;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiError;
import io.zitipekko.api.http.answer.ApiResponse;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;

/**
 * Recognizes the browser in which a log-in began, by a cookie. Whoever begins a log-in gets its tokens. Without the cookie, he could send the log-in's
 * page to somebody else, who would log in for him. Programs ask for JSON and need no cookie.
 */
public final class LoginBrowser {
    private static final String PREFIX = "__Host-ziti-login-";
    private static final int NAME_LENGTH = 8;

    private final AuthorizationRequests requests;

    public LoginBrowser(AuthorizationRequests requests) {
        this.requests = requests;
    }

    /** The log-in with this id; empty if it has ended. In a browser it ends together with its cookie. */
    public Optional<AuthorizationRequest> find(RequestContext request, String id) {
        return requests.find(id)
                .filter(begun -> !ResponseFormat.isPage(request)
                        || request.now().isBefore(begun.startedAt().plus(AuthorizationRequests.LIFETIME_IN_BROWSER)));
    }

    private static String name(AuthorizationRequest begun) {
        return PREFIX + begun.key().substring(0, NAME_LENGTH);
    }

    /** Gives the browser that begins a log-in its cookie, with this answer. */
    ApiResponse remember(AuthorizationRequest begun, ApiResponse answer) {
        return with(answer, begun, requests.browserProof(begun), AuthorizationRequests.LIFETIME_IN_BROWSER.toSeconds());
    }

    /** Removes the cookie from the browser. */
    ApiResponse forget(AuthorizationRequest begun, ApiResponse answer) {
        return with(answer, begun, "", 0);
    }

    private static ApiResponse with(ApiResponse answer, AuthorizationRequest begun, String value, long seconds) {
        return answer.withHeader(
                "Set-Cookie",
                name(begun) + "=" + value + "; Path=/; Max-Age=" + seconds + "; Secure; HttpOnly; SameSite=Lax");
    }

    /** Whether the request may continue this log-in: it comes from a program, or from the browser in which the log-in began. */
    boolean mayContinue(AuthorizationRequest begun, RequestContext request) {
        if (!ResponseFormat.isPage(request)) {
            return true;
        }
        byte[] proof = requests.browserProof(begun).getBytes(StandardCharsets.UTF_8);
        String name = name(begun) + "=";
        return request.headers("cookie").stream()
                .flatMap(cookies -> Arrays.stream(cookies.split(";", -1)))
                .map(String::strip)
                .filter(cookie -> cookie.startsWith(name))
                // Some clients quote the values of cookies.
                .anyMatch(cookie -> MessageDigest.isEqual(
                        cookie.substring(name.length()).replace("\"", "").getBytes(StandardCharsets.UTF_8), proof));
    }

    /** @throws ApiError 403 if the log-in began in another browser */
    public void check(AuthorizationRequest begun, RequestContext request) {
        if (!mayContinue(begun, request)) {
            throw elsewhere();
        }
    }

    /** Refuses requests from pages of other sites, for a credential that browsers add by themselves. @throws ApiError 403 */
    public static void checkOwnSite(RequestContext request) {
        Optional<String> site = request.header("sec-fetch-site");
        boolean own = site.isPresent()
                ? site.get().equals("same-origin") || site.get().equals("none")
                // Browsers before 2023 send only the origin. It is "null" for our own pages, because they hide their
                // address.
                : request.header("origin")
                        .filter(origin -> !isOrigin(origin, request)
                                && !(origin.equals("null") && ResponseFormat.isPage(request)))
                        .isEmpty();
        if (!own) {
            throw elsewhere();
        }
    }

    private static boolean isOrigin(String origin, RequestContext request) {
        try {
            return request.header("host")
                    .filter(URI.create(origin).getAuthority()::equals)
                    .isPresent();
        } catch (IllegalArgumentException | NullPointerException notAnAddress) {
            return false;
        }
    }

    private static ApiError elsewhere() {
        return ApiError.of(
                "LOGIN_BEGUN_ELSEWHERE", 403, "this login was started by another browser or site: start it again here");
    }
}
