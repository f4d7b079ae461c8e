package io.zitipekko.api.oidc;

import io.zitipekko.actors.controller.enrollment.GrowingChains;
import io.zitipekko.actors.controller.login.AuthQuery;
import io.zitipekko.actors.controller.oidc.OidcServices;
import io.zitipekko.actors.controller.oidc.login.AuthorizationRequest;
import io.zitipekko.actors.token.oidc.OidcTokens;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.oidc.login.AuthQueries;
import io.zitipekko.api.oidc.login.LoginBrowser;
import io.zitipekko.api.oidc.login.ResponseFormat;
import io.zitipekko.api.oidc.page.FactorPages;
import io.zitipekko.api.oidc.page.LoginPage;
import java.util.List;

/**
 * The parts that all routes of the OpenID provider need.
 *
 * @param services the controller's OpenID services
 * @param issuers the addresses at which this web server is an issuer
 * @param redirects the allowed targets of redirects
 * @param portalUrl for the refusals that people read in an app
 */
public record OidcContext(
        OidcServices services,
        Issuers issuers,
        RedirectRules redirects,
        String portalUrl,
        GrowingChains growingChains) {
    /** The issuer at the address that the request uses. @throws io.zitipekko.api.http.answer.ApiError 404 if there is none */
    public String issuer(RequestContext request) {
        return issuers.at(request.header("host").orElse("")).orElseThrow(ApiErrors::notFound);
    }

    /**
     * The log-in with this id.
     *
     * @throws io.zitipekko.api.http.answer.ApiError 401 if this controller does not know it, 403 if it began in another browser
     */
    public AuthorizationRequest begun(RequestContext request, String id) {
        AuthorizationRequest begun = browser().find(request, id).orElseThrow(ApiErrors::unauthorized);
        browser().check(begun, request);
        return begun;
    }

    public LoginBrowser browser() {
        return new LoginBrowser(services.requests());
    }

    /** The address to which the browser goes after the log-in; empty if it is unknown. The log-in pages must allow it. */
    public String redirectUri(String id) {
        return services.requests()
                .find(id)
                .map(AuthorizationRequest::redirectUri)
                .orElse("");
    }

    /** Continues a log-in after a correct factor: redirects to the code, or asks for the next factor. */
    public ApiResponse next(RequestContext request, String issuer, String id) {
        List<AuthQuery> missing =
                services.logins().outstanding(begun(request, id)).orElseThrow(ApiErrors::unauthorized);
        if (missing.isEmpty()) {
            return Answers.redirect(issuer + "/authorize/callback?id=" + id);
        }
        if (ResponseFormat.by(request) == ResponseFormat.JSON) {
            return AuthQueries.answer(missing);
        }
        LoginPage page = missing.getFirst() instanceof AuthQuery.Totp totp
                ? totp.enrolled() ? FactorPages.code() : FactorPages.enroll()
                : LoginPage.externalToken();
        return page.of(id, redirectUri(id)).answer(200);
    }

    /** Whether the provider issues tokens to this client. */
    public static boolean isClient(String id) {
        return OidcTokens.CLIENTS.contains(id);
    }
}
