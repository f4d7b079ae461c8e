package io.zitipekko.api.oidc;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.controller.oidc.OidcException;
import io.zitipekko.actors.controller.oidc.OidcException.Code;
import io.zitipekko.actors.controller.oidc.grant.IssuedTokens;
import io.zitipekko.actors.controller.oidc.grant.TokenGrants;
import io.zitipekko.actors.controller.oidc.grant.TokenGrants.Client;
import io.zitipekko.actors.controller.oidc.grant.TokenGrants.Kind;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiResponse;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** The token endpoint (protocol/05 section 6.4). */
final class TokenRoutes {
    static final String TOKEN_EXCHANGE = "urn:ietf:params:oauth:grant-type:token-exchange";

    private static final String KIND = "urn:ietf:params:oauth:token-type:";
    private static final Map<String, Kind> KINDS = Map.of(
            KIND + "access_token", Kind.ACCESS, KIND + "refresh_token", Kind.REFRESH, KIND + "id_token", Kind.ID);

    /** Time that a client has for the next token while its present one is still valid. */
    private static final Duration TO_RENEW = Duration.ofMinutes(1);

    private final OidcContext context;

    TokenRoutes(OidcContext context) {
        this.context = context;
    }

    void addTo(ApiRoutes.Builder routes) {
        routes.open("POST", "oauth/token", Answers.refusing(this::token));
    }

    private CompletionStage<ApiResponse> token(RequestContext request) {
        String issuer = context.issuer(request);
        Parameters parameters = Parameters.of(request);
        return switch (parameters.required("grant_type")) {
            case "authorization_code" -> redeem(client(request, parameters, issuer), parameters);
            case "refresh_token" ->
                refresh(client(request, parameters, issuer), parameters).thenApply(tokens -> {
                    context.growingChains().notice(request.peer().certificates());
                    return tokens;
                });
            case TOKEN_EXCHANGE -> exchange(client(request, parameters, issuer), parameters);
            // OpenZiti names this grant in its discovery, but has no client that may use it.
            case "client_credentials" ->
                throw new OidcException(Code.UNAUTHORIZED_CLIENT, "the client_credentials grant is not supported");
            default -> throw new OidcException(Code.UNSUPPORTED_GRANT_TYPE, "the grant_type is not supported");
        };
    }

    private CompletionStage<ApiResponse> redeem(Client client, Parameters parameters) {
        String code = parameters.required("code");
        String verifier = parameters
                .get("code_verifier")
                .orElseThrow(() -> new OidcException(Code.INVALID_REQUEST, "code_verifier required"));
        return context.services()
                .grants()
                .redeem(client, code, parameters.get("redirect_uri").orElse(""), verifier)
                .thenApply(TokenRoutes::answer);
    }

    private CompletionStage<ApiResponse> refresh(Client client, Parameters parameters) {
        return context.services()
                .grants()
                .refresh(client, shown(parameters.required("refresh_token"), parameters))
                .thenApply(TokenRoutes::answer);
    }

    private CompletionStage<ApiResponse> exchange(Client client, Parameters parameters) {
        String token = parameters.required("subject_token");
        Kind subject = kind("subject_token_type", parameters.required("subject_token_type"));
        Kind wanted = parameters
                .get("requested_token_type")
                .map(type -> kind("requested_token_type", type))
                .orElse(subject == Kind.ACCESS ? Kind.ACCESS : Kind.REFRESH);
        if (!parameters.all("audience").stream()
                .allMatch(audience -> audience.isEmpty() || OidcContext.isClient(audience))) {
            throw new OidcException(Code.INVALID_REQUEST, "invalid audience requested");
        }
        return context.services()
                .grants()
                .exchange(client, shown(token, parameters), subject, wanted)
                .thenApply(tokens -> exchanged(tokens, wanted));
    }

    private static Kind kind(String parameter, String type) {
        Kind kind = KINDS.get(type);
        if (kind == null) {
            throw new OidcException(
                    Code.INVALID_REQUEST,
                    parameter + " is not supported (expected: access_token, refresh_token or id_token of " + KIND
                            + ")");
        }
        return kind;
    }

    private static TokenGrants.Shown shown(String token, Parameters parameters) {
        return new TokenGrants.Shown(
                token, parameters.words("scope"), parameters.get("csr_pem").orElse(null));
    }

    /** The requesting client. All clients are public, so the id is enough. */
    static Client client(RequestContext request, Parameters parameters, String issuer) {
        String id = BasicCredentials.user(request)
                .or(() -> parameters.get("client_id"))
                .orElseThrow(() -> new OidcException(Code.INVALID_REQUEST, "client_id must be provided"));
        if (!OidcContext.isClient(id)) {
            throw new OidcException(Code.INVALID_CLIENT, "client not found");
        }
        return new Client(
                id,
                issuer,
                request.peer().certificates(),
                request.peer().remote().getAddress().getHostAddress(),
                parameters.get("router_token").filter("true"::equals).isPresent());
    }

    private static ApiResponse answer(IssuedTokens tokens) {
        ObjectNode out = Json.object();
        out.put("access_token", tokens.accessToken()).put("token_type", "Bearer");
        return rest(out, tokens);
    }

    /** The requested token is in {@code access_token}, whatever its kind (RFC 8693 section 2.2.1). Only a refresh token has a field of its own. */
    private static ApiResponse exchanged(IssuedTokens tokens, Kind wanted) {
        ObjectNode out = Json.object();
        out.put("access_token", tokens.accessToken())
                .put("issued_token_type", KIND + wanted.name().toLowerCase(Locale.ROOT) + "_token")
                .put("token_type", wanted == Kind.ID ? "N_A" : "Bearer");
        return rest(out, tokens);
    }

    /**
     * Some SDKs request the next token only when the told time is over. A router closes their channels as soon as the
     * token ends, so clients are told a shorter time.
     */
    private static Duration toldLifetime(Duration lifetime) {
        Duration half = lifetime.dividedBy(2);
        return lifetime.minus(half.compareTo(TO_RENEW) < 0 ? half : TO_RENEW);
    }

    private static ApiResponse rest(ObjectNode out, IssuedTokens tokens) {
        if (tokens.refreshToken() != null) {
            out.put("refresh_token", tokens.refreshToken());
        }
        out.put("expires_in", toldLifetime(tokens.expiresIn()).toSeconds());
        if (tokens.idToken() != null) {
            out.put("id_token", tokens.idToken());
        }
        out.put("scope", String.join(" ", tokens.scopes()));
        if (tokens.sessionCertPem() != null) {
            out.put("session_cert", tokens.sessionCertPem());
        }
        if (tokens.routerToken() != null) {
            out.put("router_token", tokens.routerToken());
        }
        return Answers.secret(out);
    }
}
