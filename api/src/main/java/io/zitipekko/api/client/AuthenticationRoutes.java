package io.zitipekko.api.client;

import io.zitipekko.actors.controller.login.password.PasswordHashing;
import io.zitipekko.actors.controller.session.AuthenticatedSession;
import io.zitipekko.actors.controller.session.AuthenticationResult;
import io.zitipekko.actors.controller.session.LoginRequest;
import io.zitipekko.actors.model.entity.ApiSession;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.ExternalJwtSigner;
import io.zitipekko.actors.model.type.ExternalJwtSigners;
import io.zitipekko.actors.model.type.StrictModes;
import io.zitipekko.api.client.json.ApiSessionJson;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiError;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.http.caller.Access;
import io.zitipekko.api.http.caller.Caller;
import io.zitipekko.api.http.caller.Challenge;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Log-in, log-out and the current API session (protocol/05 section 5). */
final class AuthenticationRoutes {
    private static final DateTimeFormatter EXPIRES_AT = DateTimeFormatter.ofPattern(
                    "yyyy-MM-dd HH:mm:ss.SS '+0000 UTC'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    /** Enrollments and administrators create such names, too. OpenZiti refuses their log-in. */
    private static final int MIN_USERNAME_LENGTH = 1;

    private static final int MAX_TEXT_LENGTH = 255;
    private static final int MAX_CONFIG_TYPES = 500;
    private static final List<String> ENV_FIELDS =
            List.of("arch", "os", "osRelease", "osVersion", "domain", "hostname");
    private static final List<String> SDK_FIELDS =
            List.of("type", "version", "branch", "revision", "appId", "appVersion");

    private final ClientContext context;
    private final boolean forManagement;
    private final SecondFactors factors;

    /** @param forManagement whether these are the routes of the management API */
    AuthenticationRoutes(ClientContext context, boolean forManagement) {
        this.context = context;
        this.forManagement = forManagement;
        this.factors = new SecondFactors(context.sessions().externalTokens());
    }

    /** The body of a log-in. Every field may be missing. */
    record LoginBody(
            @Nullable String username,
            @Nullable String password,
            @Nullable List<@Nullable String> configTypes,
            @Nullable Map<String, @Nullable Object> envInfo,
            @Nullable Map<String, @Nullable Object> sdkInfo) {
        @Override
        public String toString() {
            return "LoginBody[***]";
        }
    }

    void addTo(ApiRoutes.Builder routes) {
        routes.post("authenticate", Access.ANONYMOUS, this::authenticate);
        routes.get("current-api-session", Access.PARTIAL_SDK, context.tellingRetirements(this::current));
        routes.delete("current-api-session", Access.PARTIAL_SDK, this::logOut);
        routes.get("current-api-session/service-updates", Access.SDK, context.tellingRetirements(this::serviceUpdates));
    }

    private CompletionStage<ApiResponse> authenticate(RequestContext request) {
        String method = request.parameter("method")
                .orElseThrow(() -> ApiErrors.couldNotValidate("method", "method in query is required", null));
        LoginBody body = request.jsonAs(LoginBody.class);
        LoginRequest login = new LoginRequest(
                configTypes(body.configTypes()),
                info("envInfo", body.envInfo(), ENV_FIELDS),
                info("sdkInfo", body.sdkInfo(), SDK_FIELDS),
                request.peer().remote().getAddress().getHostAddress(),
                request.peer().certificates(),
                forManagement);
        if (!forManagement && List.of("password", "ext-jwt").contains(method) && StrictModes.isOn(context.view())) {
            throw ApiErrors.invalidAuth()
                    .because(
                            "UNHANDLED",
                            "this network is strict, and routers could use the token of a legacy login without a certificate: log in by OIDC, or at the management API");
        }
        return switch (method) {
            case "cert" ->
                context.sessions()
                        .apiSessions()
                        .authenticateByCertificate(request.peer().certificates(), login)
                        .thenCompose(result -> answer(result, request));
            case "password" ->
                context.sessions()
                        .apiSessions()
                        .authenticateByPassword(username(body), password(body), login)
                        .thenCompose(result -> answer(result, request));
            case "ext-jwt" ->
                context.sessions()
                        .apiSessions()
                        .authenticateByExternalToken(request.bearers(), login)
                        .thenCompose(result -> answer(result, request));
            default ->
                throw ApiErrors.couldNotValidate(
                        "method", "method in query should be one of [password cert ext-jwt]", method);
        };
    }

    private CompletionStage<ApiResponse> answer(AuthenticationResult result, RequestContext request) {
        return switch (result) {
            case AuthenticationResult.Authenticated(AuthenticatedSession session) ->
                factors.missing(session, request.bearers()).thenApply(missing -> answer(session, missing));
            case AuthenticationResult.Busy busy -> throw ApiErrors.of(busy.why());
            case AuthenticationResult.Refused refused
            when refused.token() != null -> {
                List<ExternalJwtSigner> signers = context.view().all(ExternalJwtSigners.TYPE).stream()
                        .filter(ExternalJwtSigner::enabled)
                        .toList();
                throw ApiErrors.refusedToken(
                        refused.token(),
                        refused.reason(),
                        refused.code(),
                        signers,
                        context.api().settings().portalUrl());
            }
            case AuthenticationResult.Refused refused ->
                throw ApiErrors.invalidAuth().because(refused.told());
        };
    }

    private ApiResponse answer(AuthenticatedSession session, SecondFactors.Missing missing) {
        ApiResponse answer = ApiResponse.ok(ApiSessionJson.of(session, missing.queries(), context.view()))
                .withHeader("zt-session", session.session().token())
                .withHeader(
                        "expiration-seconds", Long.toString(session.timeout().toSeconds()))
                .withHeader("expires-at", EXPIRES_AT.format(session.expiresAt()));
        Optional<Authenticator.Certificate> certificate = ApiSessionJson.certificate(session.session(), context.view());
        if (certificate.filter(c -> c.extendRequest() != null).isPresent()) {
            answer = answer.withHeader("ziti-authenticator-extend-requested", "true");
            if (certificate.get().keyRollRequested()) {
                answer = answer.withHeader("ziti-authenticator-roll-key-requested", "true");
            }
        }
        return missing.challenges().isEmpty()
                ? answer
                : answer.withHeader("WWW-Authenticate", Challenge.header(missing.challenges()));
    }

    private ApiResponse current(RequestContext request) {
        return ApiResponse.ok(ApiSessionJson.of(
                context.session(request), request.requireCaller().outstanding(), context.view()));
    }

    private CompletionStage<ApiResponse> logOut(RequestContext request) {
        Caller caller = request.requireCaller();
        if (caller.byToken().isPresent()) {
            return context.sessions()
                    .revocations()
                    .end(caller.apiSessionId(), caller.identityId(), request.author())
                    .thenApply(_ -> ApiResponse.empty());
        }
        return context.sessions()
                .apiSessions()
                .delete(request.requireCaller().apiSessionId(), request.author())
                .thenApply(_ -> ApiResponse.empty());
    }

    private ApiResponse serviceUpdates(RequestContext request) {
        ApiSession session = context.session(request).session();
        context.sessions().identities().routerless().polled(session.identityId());
        Instant last = context.sessions()
                .serviceChanges()
                .lastChange(session.identityId(), session.meta().createdAt());
        return ApiResponse.ok(Json.object().put("lastChangeAt", Json.date(last)));
    }

    private static String username(LoginBody body) {
        return credential("username", body.username(), MIN_USERNAME_LENGTH);
    }

    private static String password(LoginBody body) {
        return credential("password", body.password(), PasswordHashing.MIN_LENGTH);
    }

    /** Refuses a user name or password that is shorter or longer than any valid one. */
    private static String credential(String field, @Nullable String value, int shortest) {
        if (value == null || value.isEmpty()) {
            throw ApiErrors.couldNotValidate(field, "username and password fields are required", null);
        }
        if (value.length() < shortest || value.length() > PasswordHashing.MAX_LENGTH) {
            throw ApiErrors.inBody(
                    field, "should be " + shortest + " to " + PasswordHashing.MAX_LENGTH + " characters long", null);
        }
        return value;
    }

    private static List<String> configTypes(@Nullable List<@Nullable String> wanted) {
        if (wanted == null) {
            return List.of();
        }
        if (wanted.size() > MAX_CONFIG_TYPES) {
            throw ApiErrors.couldNotValidate("configTypes", "at most " + MAX_CONFIG_TYPES + " entries", wanted.size());
        }
        return wanted.stream().filter(Objects::nonNull).map(String::valueOf).toList();
    }

    /** Returns the known fields that have a text. Ignores all other fields that an SDK sends. */
    private static Map<String, Object> info(
            String name, @Nullable Map<String, @Nullable Object> sent, List<String> fields) {
        Map<String, Object> out = new LinkedHashMap<>();
        // The C SDK writes appID.
        Map<String, @Nullable Object> known = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        known.putAll(sent == null ? Map.of() : sent);
        for (String field : fields) {
            Object value = known.get(field);
            if (value instanceof String text && !text.isEmpty()) {
                if (text.length() > MAX_TEXT_LENGTH) {
                    throw tooLong(name + "." + field, text);
                }
                out.put(field, text);
            }
        }
        return out;
    }

    private static ApiError tooLong(String field, String text) {
        return ApiErrors.couldNotValidate(
                field, "should be at most " + MAX_TEXT_LENGTH + " characters, has " + text.length(), null);
    }
}
