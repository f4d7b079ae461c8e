package io.zitipekko.api.account;

import com.nimbusds.oauth2.sdk.GrantType;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.as.AuthorizationServerMetadata;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import io.zitipekko.actors.controller.login.account.AccountLinks;
import io.zitipekko.actors.controller.login.account.AccountLogins;
import io.zitipekko.actors.controller.login.account.AccountRefusal;
import io.zitipekko.actors.controller.login.account.AccountTokens;
import io.zitipekko.actors.controller.login.account.NewCredentials;
import io.zitipekko.actors.controller.login.totp.TotpCode;
import io.zitipekko.actors.controller.work.BoundedWork;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.type.Companies;
import io.zitipekko.actors.model.type.FieldRules;
import io.zitipekko.actors.model.type.people.Accounts;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.api.client.ClientContext;
import io.zitipekko.api.http.ApiHandler;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.ApiSettings;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.oidc.login.LoginBrowser;
import io.zitipekko.api.oidc.page.AccountPages;
import io.zitipekko.api.oidc.page.LoginPage;
import io.zitipekko.transport.text.Cause;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The built-in provider, under whichever name of the controller a browser has used. Its token endpoint is the one that redeems the codes of
 * all providers. Only that browser's own pages may send its forms, because a web app counts as the same site.
 */
public final class AccountRoutes {
    static final String PATH = ApiSettings.ACCOUNTS;

    private static final Pattern HOST = Pattern.compile("[A-Za-z0-9.:\\[\\]-]{1,260}");
    private static final DateTimeFormatter LABEL_TIME =
            DateTimeFormatter.ofPattern("(uuuu-MM-dd HH.mm)", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final List<String> PARAMETERS = List.of(
            "response_type",
            "response_mode",
            "client_id",
            "redirect_uri",
            "scope",
            "state",
            "nonce",
            "code_challenge",
            "code_challenge_method",
            "prompt",
            "max_age",
            "login_hint",
            "request",
            "request_uri");

    private final ClientContext context;
    private final AccountLogins logins;
    private final AccountTokens tokens;

    private AccountRoutes(ClientContext context) {
        this.context = context;
        this.logins = context.sessions().accounts();
        this.tokens = logins.tokens();
    }

    public static ApiRoutes routes(ClientContext context) {
        AccountRoutes own = new AccountRoutes(context);
        return ApiRoutes.under(PATH)
                .open("GET", ".well-known/openid-configuration", own.shown(own::discovery))
                .open("GET", "authorize", own.shown(own::authorize))
                .open("POST", "authorize", own.sent(own::logIn))
                .open("GET", "setup", own.shown(own::showSetUp))
                .open("POST", "setup", own.sent(own::setUp))
                .open(
                        "GET",
                        "password",
                        own.shown(request ->
                                own.passwordPage(own.nameInSession(request)).answer(200)))
                .open("POST", "password", own.sent(own::changePassword))
                .open("GET", "totp", own.shown(own::showApp))
                .open("POST", "totp", own.sent(own::changeApp))
                .open(
                        "GET",
                        "done",
                        own.shown(_ -> own.pages()
                                .done("It is saved", "There is nothing more to do on this page.")
                                .answer(200)))
                .open("POST", "logout", own::logOut)
                .build();
    }

    private ApiHandler shown(Function<RequestContext, ApiResponse> page) {
        return sentOrShown(ApiHandler.direct(page::apply));
    }

    private ApiHandler sent(ApiHandler form) {
        return sentOrShown(request -> {
            LoginBrowser.checkOwnSite(request);
            return form.handle(request);
        });
    }

    private ApiHandler sentOrShown(ApiHandler handler) {
        return request -> {
            try {
                provider();
                return handler.handle(request);
            } catch (Unusable link) {
                return CompletableFuture.completedStage(pages().done("This link does not work", Cause.text(link))
                        .answer(400));
            }
        };
    }

    /** What the browser has opened leads nowhere, so there is no form to show again. */
    private static final class Unusable extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Unusable(String reason) {
            super(reason, null, false, false);
        }
    }

    private AccountPages pages() {
        return new AccountPages(Companies.name(context.api().model().view()).orElse(""));
    }

    private SsoProvider provider() {
        return Accounts.provider(context.api().model().view())
                .orElseThrow(() -> new Unusable("This network keeps no accounts. Log in at the portal."));
    }

    private static String origin(RequestContext request) {
        return "https://"
                + request.header("host")
                        .filter(HOST.asMatchPredicate())
                        .filter(AccountRoutes::isAuthority)
                        .orElseThrow(() -> ApiErrors.required("Host"));
    }

    private static boolean isAuthority(String host) {
        try {
            return new URI("https://" + host).getAuthority() != null;
        } catch (URISyntaxException malformed) {
            return false;
        }
    }

    private ApiResponse discovery(RequestContext request) {
        String origin = origin(request);
        AuthorizationServerMetadata metadata = new AuthorizationServerMetadata(new Issuer(origin + PATH));
        metadata.setAuthorizationEndpointURI(URI.create(origin + PATH + "/authorize"));
        metadata.setTokenEndpointURI(URI.create(
                origin + "/edge/client/v1/sso/providers/" + provider().id() + "/token"));
        metadata.setResponseTypes(List.of(ResponseType.CODE));
        metadata.setGrantTypes(List.of(GrantType.AUTHORIZATION_CODE));
        metadata.setCodeChallengeMethods(List.of(CodeChallengeMethod.S256));
        metadata.setSupportsAuthorizationResponseIssuerParam(true);
        return ApiResponse.bytes(200, ApiResponse.JSON, metadata.toString().getBytes(StandardCharsets.UTF_8));
    }

    private static Authorization authorization(String query, RequestContext request) {
        try {
            return Authorization.parse(query, origin(request));
        } catch (IllegalArgumentException e) {
            throw new Unusable("The request for a login is refused, because " + e.getMessage() + ".");
        }
    }

    private ApiResponse authorize(RequestContext request) {
        Map<String, List<String>> given = new LinkedHashMap<>();
        PARAMETERS.stream()
                .filter(name -> request.parameter(name).isPresent())
                .forEach(name -> given.put(name, request.parameters(name)));
        if (given.values().stream().anyMatch(values -> values.size() > 1)) {
            throw new Unusable("The request for a login is refused, because it repeats a parameter.");
        }
        Authorization asked = authorization(URLUtils.serializeParameters(given), request);
        return session(request)
                .filter(login -> asked.isContentWith(login, request.now()))
                .map(login -> redirect(asked.answer(tokens, login).toString()))
                .orElseGet(() -> logInPage(asked, asked.loginHint()).answer(200));
    }

    private LoginPage logInPage(Authorization asked, String name) {
        return pages().logIn(PATH + "/authorize", name, asked.goal()).of(asked.query(), asked.redirectUri());
    }

    private CompletionStage<ApiResponse> logIn(RequestContext request) {
        Authorization asked = authorization(field(request, "id"), request);
        return orAgain(
                logins.logIn(credentials(request))
                        .thenCompose(login -> alone(login, request))
                        .thenApply(login -> AccountCookie.SESSION.set(
                                redirect(asked.answer(tokens, login).toString()), tokens.cookie(login))),
                logInPage(asked, field(request, "username")));
    }

    /** A browser is one person's. The sessions of anybody else end there, and the person's own goes on, so that one logout ends it all. */
    private CompletionStage<AccountTokens.Login> alone(AccountTokens.Login login, RequestContext request) {
        PersonId person = login.account().id();
        AccountTokens.Login before = session(request).orElse(null);
        CompletionStage<?> apps =
                context.sessions().browsers().endOfOther(request.headers("cookie"), person, request.source());
        if (before == null) {
            return apps.thenApply(_ -> login);
        }
        return before.account().id().equals(person)
                ? apps.thenApply(_ -> login.continuing(before))
                : apps.thenCompose(_ -> tokens.logOut(before)).thenApply(_ -> login);
    }

    private ApiResponse showSetUp(RequestContext request) {
        String link = request.parameter("token").orElse("");
        return withNewSecret(request, link, secret -> setUpPage(request, link, secret));
    }

    private LoginPage setUpPage(RequestContext request, String link, String secret) {
        Person person = AccountLinks.owner(context.api().model().view(), link, request.now())
                .orElseThrow(
                        () -> new Unusable(
                                "It was used, has expired, or was replaced. If you have set up your account, log in. Otherwise ask an administrator for a new link."));
        return pages().setUp(PATH + "/setup", person.name(), secret, appUrl(request, person.name(), secret))
                .of(link, "");
    }

    private CompletionStage<ApiResponse> setUp(RequestContext request) {
        String link = field(request, "id");
        LoginPage page = setUpPage(request, link, sentSecret(request));
        return withNewPassword(
                request,
                page,
                password -> logins.setUp(link, password, newApp(request), request.source())
                        .thenCompose(login -> alone(login, request))
                        .thenApply(login -> AccountCookie.SESSION.set(
                                pages().done(
                                                "Your account is ready",
                                                "From now on, log in with your name, your password and a code.")
                                        .answer(200),
                                tokens.cookie(login))));
    }

    private LoginPage passwordPage(String name) {
        return pages().password(PATH + "/password", name);
    }

    private CompletionStage<ApiResponse> changePassword(RequestContext request) {
        return withNewPassword(
                request,
                passwordPage(field(request, "username")),
                password -> logins.changePassword(credentials(request), password, request.source())
                        .thenApply(_ -> changed("Your password is changed")));
    }

    /** Without a session, nothing tells this person from the browser's next one, so each view has its own secret. */
    private ApiResponse showApp(RequestContext request) {
        String name = nameInSession(request);
        String purpose =
                AccountCookie.SESSION.of(request).filter(_ -> !name.isEmpty()).orElseGet(AccountLinks::newToken);
        return withNewSecret(request, purpose, secret -> appPage(request, name, secret));
    }

    /** The label has the time, or an app would overwrite the entry whose code the form still needs. */
    private LoginPage appPage(RequestContext request, String name, String secret) {
        String label = FieldRules.shortened(name, People.MAX_NAME_LENGTH) + " " + LABEL_TIME.format(request.now());
        return pages().app(PATH + "/totp", name, secret, appUrl(request, label.strip(), secret));
    }

    private CompletionStage<ApiResponse> changeApp(RequestContext request) {
        return orAgain(
                logins.changeApp(credentials(request), newApp(request), request.source())
                        .thenApply(_ -> changed("Your authenticator app is replaced")),
                appPage(request, field(request, "username"), sentSecret(request)));
    }

    private ApiResponse changed(String title) {
        return AccountCookie.SESSION.set(
                pages().done(title, "You are logged out everywhere. Log in again, also on your devices.")
                        .answer(200),
                "");
    }

    /** The pages call it at each logout, whatever their provider. */
    private CompletionStage<ApiResponse> logOut(RequestContext request) {
        LoginBrowser.checkOwnSite(request);
        return session(request)
                .<CompletionStage<?>>map(tokens::logOut)
                .orElseGet(() -> CompletableFuture.completedStage(null))
                .thenApply(_ -> AccountCookie.SESSION.set(ApiResponse.empty(), ""));
    }

    private Optional<AccountTokens.Login> session(RequestContext request) {
        return AccountCookie.SESSION.of(request).flatMap(tokens::session);
    }

    private String nameInSession(RequestContext request) {
        return session(request)
                .flatMap(login -> context.api()
                        .model()
                        .view()
                        .get(People.TYPE, login.account().id()))
                .map(Person::name)
                .orElse("");
    }

    private static CompletionStage<ApiResponse> withNewPassword(
            RequestContext request, LoginPage page, Function<String, CompletionStage<ApiResponse>> save) {
        String password = field(request, "new");
        return password.equals(field(request, "repeated"))
                ? orAgain(save.apply(password), page)
                : CompletableFuture.completedStage(
                        page.saying("The two new passwords differ.").answer(400));
    }

    /** Shows the form again, with the reason. */
    private static CompletionStage<ApiResponse> orAgain(CompletionStage<ApiResponse> outcome, LoginPage page) {
        return outcome.exceptionallyCompose(failure -> {
            Throwable cause = Cause.of(failure);
            if (cause instanceof AccountRefusal) {
                return CompletableFuture.completedStage(
                        page.saying(Cause.text(cause)).answer(400));
            }
            if (ModelException.is(failure, ModelException.Kind.NO_LEADER)) {
                return CompletableFuture.completedStage(
                        page.saying("Too few of the network's servers are running. Try again later.")
                                .answer(503));
            }
            return cause instanceof BoundedWork.Overloaded
                    ? CompletableFuture.completedStage(
                            page.saying("There are too many logins. Try again in a few seconds.")
                                    .answer(429))
                    : CompletableFuture.failedStage(failure);
        });
    }

    /** The secret depends on the browser, so whoever has seen a link before knows nothing. */
    private static ApiResponse withNewSecret(RequestContext request, String purpose, Function<String, LoginPage> page) {
        Optional<String> known = AccountCookie.NEW_APP.of(request).filter(NewCredentials::isTotpSecret);
        String seed = known.orElseGet(NewCredentials::totpSecret);
        ApiResponse answer =
                page.apply(NewCredentials.totpSecret(seed, purpose)).answer(200);
        return known.isPresent() ? answer : AccountCookie.NEW_APP.set(answer, seed);
    }

    /** A form that comes back keeps its secret. */
    private static String sentSecret(RequestContext request) {
        return Optional.of(field(request, "secret"))
                .filter(NewCredentials::isTotpSecret)
                .orElseGet(NewCredentials::totpSecret);
    }

    private static String appUrl(RequestContext request, String name, String secret) {
        return TotpCode.url(origin(request).replaceAll("^https://|:\\d+$", ""), name, secret);
    }

    private static AccountLogins.Credentials credentials(RequestContext request) {
        return new AccountLogins.Credentials(
                field(request, "username"),
                field(request, "password"),
                field(request, "code"),
                request.source().remoteAddress());
    }

    private static AccountLogins.NewApp newApp(RequestContext request) {
        return new AccountLogins.NewApp(field(request, "secret"), field(request, "firstCode"));
    }

    private static String field(RequestContext request, String name) {
        return request.form().getOrDefault(name, List.of()).stream().findFirst().orElse("");
    }

    /** 303, so that the browser does not send the password on (RFC 9700, section 4.12). */
    private static ApiResponse redirect(String location) {
        return ApiResponse.empty()
                .withStatus(303)
                .withHeader("Location", location)
                .withHeader("Cache-Control", "no-store")
                .withHeader("Referrer-Policy", "no-referrer");
    }
}
