package io.zitipekko.api.oidc.login;

import io.zitipekko.actors.controller.login.AuthQuery;
import io.zitipekko.actors.controller.login.TokenAnswer;
import io.zitipekko.actors.controller.oidc.login.AuthorizationRequest;
import io.zitipekko.actors.controller.oidc.login.LoginStep;
import io.zitipekko.actors.controller.oidc.login.Logins;
import io.zitipekko.api.http.ApiHandler;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiError;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.http.caller.Challenge;
import io.zitipekko.api.oidc.Answers;
import io.zitipekko.api.oidc.OidcContext;
import io.zitipekko.api.oidc.page.LoginPage;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;

/** Checks the first factor of a log-in and names the factors that it still lacks (protocol/05 section 6.3, steps 2 to 4). */
public final class LoginRoutes {
    private static final Pattern ID = Pattern.compile("[A-Za-z0-9._-]{1,8192}");
    private static final int MAX_CSR_LENGTH = 8192;

    private final OidcContext context;

    public LoginRoutes(OidcContext context) {
        this.context = context;
    }

    public void addTo(ApiRoutes.Builder routes) {
        for (String path : List.of("username", "password")) {
            routes.open("GET", "login/" + path, ApiHandler.direct(request -> page(request, LoginPage.password(""))));
            routes.open("POST", "login/" + path, Answers.toPeople(this::byPassword));
        }
        routes.open("GET", "login/cert", ApiHandler.direct(request -> page(request, LoginPage.certificate())));
        routes.open("POST", "login/cert", Answers.toPeople(this::byCertificate));
        routes.open("GET", "login/ext-jwt", ApiHandler.direct(request -> page(request, LoginPage.externalToken())));
        routes.open("POST", "login/ext-jwt", Answers.toPeople(this::byExternalToken));
        routes.open("GET", "login/auth-queries", ApiHandler.direct(this::queries));
    }

    /** Repeats the id in a header, where OpenZiti's Go SDK reads it. Does so even for an unknown id. */
    private ApiResponse page(RequestContext request, LoginPage page) {
        context.issuer(request);
        String id = request.parameter("authRequestID")
                .filter(text -> ID.matcher(text).matches())
                .orElse("");
        Optional<AuthorizationRequest> begun = context.browser().find(request, id);
        if (begun.isPresent() && !context.browser().mayContinue(begun.get(), request)) {
            return LoginPage.begunElsewhere().answer(403);
        }
        boolean ended = ResponseFormat.isPage(request) && begun.isEmpty();
        ApiResponse answer = (ended ? LoginPage.ended() : page.of(id, context.redirectUri(id))).answer(200);
        return id.isEmpty() ? answer : answer.withHeader("auth-request-id", id);
    }

    private CompletionStage<ApiResponse> byCertificate(RequestContext request) {
        LoginBrowser.checkOwnSite(request);
        String issuer = context.issuer(request);
        LoginBody body = LoginBody.of(request);
        AuthorizationRequest begun = context.begun(request, body.id());
        return context.services()
                .logins()
                .byCertificate(begun, request.peer().certificates(), accompanied(request, body))
                .thenApply(step -> answer(request, issuer, body.id(), step, LoginPage.certificate()));
    }

    private CompletionStage<ApiResponse> byExternalToken(RequestContext request) {
        String issuer = context.issuer(request);
        LoginBody body = LoginBody.of(request);
        AuthorizationRequest begun = context.begun(request, body.id());
        return context.services()
                .logins()
                .byExternalToken(begun, accompanied(request, body))
                .thenApply(step -> answer(request, issuer, body.id(), step, LoginPage.externalToken()));
    }

    private CompletionStage<ApiResponse> byPassword(RequestContext request) {
        String issuer = context.issuer(request);
        LoginBody body = LoginBody.of(request);
        AuthorizationRequest begun = context.begun(request, body.id());
        Optional<String> username = body.text("username");
        Optional<String> password = body.text("password");
        if (username.isEmpty() || password.isEmpty()) {
            throw ApiErrors.couldNotValidate("username", "username and password fields are required", null);
        }
        return context.services()
                .logins()
                .byPassword(begun, username.get(), password.get(), accompanied(request, body))
                .thenApply(step -> answer(request, issuer, body.id(), step, LoginPage.password(username.get())));
    }

    private static Logins.Accompanied accompanied(RequestContext request, LoginBody body) {
        String csr = body.text("csrPem").orElse(null);
        if (csr != null && csr.length() > MAX_CSR_LENGTH) {
            throw ApiErrors.couldNotValidate("csrPem", "at most " + MAX_CSR_LENGTH + " characters", null);
        }
        if (csr != null && ResponseFormat.isPage(request)) {
            throw ApiErrors.couldNotValidate(
                    "csrPem", "certificates are not issued to browsers: accept application/json", null);
        }
        return new Logins.Accompanied(body.details(), request.bearers(), csr);
    }

    private ApiResponse answer(RequestContext request, String issuer, String id, LoginStep step, LoginPage page) {
        return switch (step) {
            case LoginStep.Complete _ -> context.next(request, issuer, id);
            case LoginStep.Outstanding outstanding -> {
                List<Challenge> challenges = challenges(outstanding);
                ApiResponse next = context.next(request, issuer, id);
                yield challenges.isEmpty() ? next : next.withHeader("WWW-Authenticate", Challenge.header(challenges));
            }
            case LoginStep.Busy busy -> refuse(request, id, page, ApiErrors.of(busy.why()), Answers.BUSY);
            case LoginStep.Refused refused -> {
                ApiError refusal = refused.token() != null
                        ? ApiErrors.refusedToken(
                                refused.token(), refused.reason(), "", refused.signers(), context.portalUrl())
                        : ApiErrors.invalidAuth().because(refused.told());
                yield refuse(request, id, page, refusal, "Login failed. Check your credentials, then try again.");
            }
        };
    }

    /** A browser gets the login page again, with the notice. Other clients get the error. */
    private ApiResponse refuse(RequestContext request, String id, LoginPage page, ApiError refusal, String notice) {
        if (ResponseFormat.by(request) == ResponseFormat.PAGE) {
            return page.of(id, context.redirectUri(id)).saying(notice).answer(refusal.status());
        }
        throw refusal;
    }

    /** Names the signer whose token the identity's policy requires, and tells what is wrong with the given one. */
    private static List<Challenge> challenges(LoginStep.Outstanding step) {
        TokenAnswer token = step.token();
        return token == null
                ? List.of()
                : step.queries().stream()
                        .filter(AuthQuery.ExternalToken.class::isInstance)
                        .flatMap(query -> ((AuthQuery.ExternalToken) query).signer().stream())
                        .map(signer -> Challenge.secondaryToken(token, signer))
                        .toList();
    }

    private ApiResponse queries(RequestContext request) {
        context.issuer(request);
        AuthorizationRequest begun = context.services()
                .requests()
                .find(request.parameter("id").orElse(""))
                .orElseThrow(ApiErrors::invalidAuth);
        return AuthQueries.answer(context.services().logins().outstanding(begun).orElse(List.of()));
    }
}
