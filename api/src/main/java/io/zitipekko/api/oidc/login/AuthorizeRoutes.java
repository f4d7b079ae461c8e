package io.zitipekko.api.oidc.login;

import io.zitipekko.actors.controller.oidc.OidcException;
import io.zitipekko.actors.controller.oidc.OidcException.Code;
import io.zitipekko.actors.controller.oidc.grant.TokenGrants;
import io.zitipekko.actors.controller.oidc.login.AuthorizationRequest;
import io.zitipekko.api.http.ApiHandler;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.oidc.Answers;
import io.zitipekko.api.oidc.OidcContext;
import io.zitipekko.api.oidc.Parameters;
import io.zitipekko.api.oidc.page.LoginPage;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Begins a log-in. After the log-in, redirects the client to its application with a code (protocol/05 section 6.3, steps 1 and 5). */
public final class AuthorizeRoutes {
    private static final Set<String> SCOPES = Set.of(TokenGrants.OPENID, TokenGrants.OFFLINE_ACCESS);

    private final OidcContext context;

    public AuthorizeRoutes(OidcContext context) {
        this.context = context;
    }

    public void addTo(ApiRoutes.Builder routes) {
        ApiHandler authorize = Answers.refusing(ApiHandler.direct(this::authorize));
        routes.open("GET", "authorize", authorize);
        routes.open("POST", "authorize", authorize);
        routes.open("GET", "authorize/callback", ApiHandler.direct(this::callback));
    }

    private ApiResponse authorize(RequestContext request) {
        String issuer = context.issuer(request);
        Parameters parameters = Parameters.of(request);
        String client = parameters
                .get("client_id")
                .orElseThrow(() -> new OidcException(Code.INVALID_REQUEST, "auth request is missing client_id"));
        if (!OidcContext.isClient(client)) {
            throw new OidcException(Code.INVALID_CLIENT, "client not found");
        }
        String redirect = parameters
                .get("redirect_uri")
                .orElseThrow(() -> new OidcException(Code.INVALID_REQUEST, "auth request is missing redirect_uri"));
        if (!context.redirects().admitsAfterLogin(redirect, issuer)) {
            throw new OidcException(
                    Code.INVALID_REQUEST,
                    "the redirect_uri is not allowed: add it and the default addresses to redirectURIs of the edge-oidc binding");
        }
        String type = parameters
                .get("response_type")
                .orElseThrow(() -> new OidcException(Code.INVALID_REQUEST, "response_type missing"));
        if (!type.equals("code")) {
            throw new OidcException(Code.UNAUTHORIZED_CLIENT, "the response_type is not allowed (expected: code)");
        }
        List<String> scopes = parameters.words("scope");
        if (scopes.isEmpty()) {
            throw new OidcException(Code.INVALID_REQUEST, "scope missing (expected: openid offline_access)");
        }
        String state = parameters.get("state").orElse("");
        if (parameters.words("prompt").equals(List.of("none"))) {
            return Answers.redirect(Answers.with(redirect, "error", "login_required", "state", state));
        }
        String challenge = parameters.get("code_challenge").orElse("");
        if (challenge.isEmpty()
                || !parameters.get("code_challenge_method").orElse("S256").equals("S256")) {
            // Such a login would fail at the token endpoint, after the user has typed the password (RFC 7636 section
            // 4.4.1).
            return Answers.redirect(Answers.with(
                    redirect,
                    "error",
                    "invalid_request",
                    "error_description",
                    "PKCE is required: send code_challenge with code_challenge_method S256",
                    "state",
                    state));
        }
        Optional<ApiResponse> lockout = parameters.get("method").isPresent() ? Optional.empty() : lockout(request);
        if (lockout.isPresent()) {
            return lockout.get();
        }
        AuthorizationRequest begun = context.services()
                .requests()
                .begin(
                        client,
                        redirect,
                        state,
                        parameters.get("nonce").orElse(""),
                        challenge,
                        scopes.stream().filter(SCOPES::contains).toList(),
                        parameters.all("configTypes"));
        ApiResponse answer = Answers.redirect("/oidc/login/" + page(request, parameters) + "?authRequestID="
                + context.services()
                        .requests()
                        .idOf(begun, request.peer().remote().getAddress().getHostAddress()));
        return ResponseFormat.isPage(request) ? context.browser().remember(begun, answer) : answer;
    }

    /**
     * OpenZiti's C SDK, which names no method, retries every few seconds. After each first step it adds a certificate to its
     * chain, which would soon be too long for TLS. Refused here, it can still log in after a renewal on the next day.
     */
    private Optional<ApiResponse> lockout(RequestContext request) {
        return context.services()
                .logins()
                .lockout(
                        request.peer().certificates(),
                        request.peer().remote().getAddress().getHostAddress())
                .map(failed -> Optional.ofNullable(failed.told())
                        .map(told -> switch (told.reason()) {
                            case LOGIN_EXPIRED -> "This device's login has ended. Renew it at " + context.portalUrl();
                            case APPS_FORBIDDEN ->
                                "This network does not allow OpenZiti's tunnelers. See " + context.portalUrl();
                            case RESTORE_UNCONFIRMED ->
                                "This network was restored from a backup. Wait until an administrator has confirmed that";
                            default -> null;
                        })
                        .orElse("This device may not log in. Ask an administrator"))
                .map(text -> Answers.text(401, text).withHeader(ApiResponse.REASON_PHRASE, text));
    }

    private static String page(RequestContext request, Parameters parameters) {
        return switch (parameters.get("method").orElse("")) {
            case "password" -> "username";
            case "cert" -> "cert";
            case "ext-jwt" -> "ext-jwt";
            default -> request.peer().certificates().leaf().isPresent() ? "cert" : "username";
        };
    }

    private ApiResponse callback(RequestContext request) {
        context.issuer(request);
        String id = request.parameter("id").orElse("");
        if (id.isEmpty()) {
            return Answers.text(400, "auth request callback is missing id");
        }
        Optional<AuthorizationRequest> begun = context.browser().find(request, id);
        if (begun.isEmpty()) {
            return ResponseFormat.isPage(request)
                    ? LoginPage.ended().answer(400)
                    : Answers.text(400, "request not found");
        }
        if (!context.browser().mayContinue(begun.get(), request)) {
            return LoginPage.begunElsewhere().answer(403);
        }
        String redirect = begun.get().redirectUri();
        String state = begun.get().state();
        ApiResponse answer = Answers.redirect(context.services()
                .logins()
                .code(begun.get())
                .map(code -> Answers.with(redirect, "code", code, "state", state))
                .orElseGet(() -> Answers.with(
                        redirect,
                        "error",
                        "interaction_required",
                        "error_description",
                        "the login is not complete",
                        "state",
                        state)));
        return ResponseFormat.isPage(request) ? context.browser().forget(begun.get(), answer) : answer;
    }
}
