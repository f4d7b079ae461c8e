package io.zitipekko.api.client;

import com.fasterxml.jackson.databind.node.ArrayNode;
import io.zitipekko.actors.controller.enrollment.EnrollmentException;
import io.zitipekko.actors.controller.session.AuthenticatedSession;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.id.AuthenticatorId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.api.client.json.AuthenticatorJson;
import io.zitipekko.api.client.json.IdentityJson;
import io.zitipekko.api.client.json.RouterJson;
import io.zitipekko.api.entity.Lists;
import io.zitipekko.api.entity.PublicSymbols;
import io.zitipekko.api.entity.Usernames;
import io.zitipekko.api.http.ApiHandler;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.http.caller.Access;
import io.zitipekko.api.query.Page;
import io.zitipekko.api.query.Query;
import io.zitipekko.api.query.SymbolTable;
import io.zitipekko.api.query.Window;
import io.zitipekko.transport.text.Cause;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Lets identities read their own data and change their own credentials (protocol/05 sections 7.6, 8.1 and 8.2). */
final class CurrentIdentityRoutes {
    private static final String AUTHENTICATORS = "current-identity/authenticators";

    private static final SymbolTable<Authenticator> SYMBOLS =
            PublicSymbols.authenticators().build();

    private static final SymbolTable<EdgeRouter> ROUTERS = PublicSymbols.routers()
            .strings("roleAttributes", EdgeRouter::roleAttributes)
            .bool("isVerified", EdgeRouter::verified)
            .bool("isTunnelerEnabled", EdgeRouter::tunnelerEnabled)
            .build();

    private final ClientContext context;

    CurrentIdentityRoutes(ClientContext context) {
        this.context = context;
    }

    record ExtendBody(@Nullable String clientCertCsr) {}

    record VerifyBody(@Nullable String clientCert) {}

    /** A new user name, a new password or both. The current password proves that the caller may change them. */
    record PasswordBody(
            @Nullable String username,
            @Nullable String password,
            @Nullable String currentPassword) {
        @Override
        public String toString() {
            return "PasswordBody[***]";
        }
    }

    void addTo(ApiRoutes.Builder routes) {
        routes.get("current-identity", Access.SDK, ApiHandler.direct(this::identity));
        routes.get("current-identity/edge-routers", Access.SDK, ApiHandler.direct(this::routers));
        routes.get(AUTHENTICATORS, Access.AUTHENTICATED, ApiHandler.direct(this::authenticators));
        routes.get(AUTHENTICATORS + "/{id}", Access.AUTHENTICATED, ApiHandler.direct(this::authenticator));
        routes.put(AUTHENTICATORS + "/{id}", Access.AUTHENTICATED, request -> changePassword(request, true));
        routes.patch(AUTHENTICATORS + "/{id}", Access.AUTHENTICATED, request -> changePassword(request, false));
        routes.post(AUTHENTICATORS + "/{id}/extend", Access.AUTHENTICATED, this::extend);
        routes.post(AUTHENTICATORS + "/{id}/extend-verify", Access.AUTHENTICATED, this::verify);
    }

    private ApiResponse identity(RequestContext request) {
        Identity identity = context.session(request).identity();
        return ApiResponse.ok(IdentityJson.of(identity, context.view(), context.fabric(), request.now()));
    }

    private ApiResponse routers(RequestContext request) {
        Identity identity = context.sessionForRouters(request).identity();
        ModelView view = context.view();
        Collection<RouterId> ids = identity.admin()
                ? view.all(EdgeRouters.TYPE).stream().map(EdgeRouter::id).toList()
                : view.policies().routersWithGrants(identity.id());
        Query<EdgeRouter> query = Lists.query(request, ROUTERS);
        List<EdgeRouter> routers = RouterJson.inOrder(ids, view);
        if (request.parameter("limit").isPresent()) {
            return Lists.answer(
                    request,
                    query,
                    routers,
                    ROUTERS,
                    view,
                    router -> RouterJson.listed(router, view, context.fabric()));
        }
        // SDKs take the first page for the whole list, so it has all routers unless the caller sets a limit.
        ArrayNode out = Json.array();
        Page.of(routers, query, Window.whole(query), ROUTERS, view)
                .items()
                .forEach(router -> out.add(RouterJson.listed(router, view, context.fabric())));
        return Lists.whole(out);
    }

    private ApiResponse authenticators(RequestContext request) {
        AuthenticatedSession caller = context.session(request);
        Identity identity = caller.identity();
        ModelView view = context.view();
        return Lists.answer(
                request,
                view.findAll(
                        Authenticators.TYPE,
                        Authenticators.BY_IDENTITY,
                        identity.id().value()),
                SYMBOLS,
                view,
                authenticator -> AuthenticatorJson.of(authenticator, caller));
    }

    private ApiResponse authenticator(RequestContext request) {
        return ApiResponse.ok(AuthenticatorJson.of(own(request), context.session(request)));
    }

    /** @param whole whether the body needs both user name and password, as for PUT */
    private CompletionStage<ApiResponse> changePassword(RequestContext request, boolean whole) {
        Authenticator authenticator = own(request);
        PasswordBody body = request.jsonAs(PasswordBody.class);
        if (body.currentPassword() == null) {
            throw ApiErrors.required("currentPassword");
        }
        if (whole && (body.username() == null || body.password() == null)) {
            throw ApiErrors.required(body.username() == null ? "username" : "password");
        }
        if (body.username() != null
                && authenticator.credential() instanceof Authenticator.Password current
                && !body.username().equals(current.username())) {
            Usernames.checkChanged("username", body.username());
        }
        return context.sessions()
                .authenticatorRenewals()
                .changePassword(
                        authenticator,
                        body.currentPassword(),
                        body.username(),
                        body.password(),
                        request.requireCaller().apiSessionId(),
                        request.source())
                // Otherwise the history would record a refused enrollment.
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        Cause.of(failure) instanceof EnrollmentException refusal ? ApiErrors.of(refusal) : failure))
                .thenApply(_ -> ApiResponse.empty());
    }

    private CompletionStage<ApiResponse> extend(RequestContext request) {
        Authenticator authenticator = renewable(request);
        String csr = request.jsonAs(ExtendBody.class).clientCertCsr();
        if (csr == null) {
            throw ApiErrors.required("clientCertCsr");
        }
        return context.sessions()
                .authenticatorRenewals()
                .extend(authenticator, request.peer().certificates(), csr, request.source())
                .thenApply(renewal -> ApiResponse.ok(
                        Json.object().put("clientCert", renewal.clientCertPem()).put("ca", renewal.caPem())));
    }

    private CompletionStage<ApiResponse> verify(RequestContext request) {
        Authenticator authenticator = renewable(request);
        String pem = request.jsonAs(VerifyBody.class).clientCert();
        if (pem == null) {
            throw ApiErrors.required("clientCert");
        }
        return context.sessions()
                .authenticatorRenewals()
                .verify(authenticator, pem, request.source())
                .thenApply(_ -> ApiResponse.empty());
    }

    /** Renewals answer 401 for the authenticator of another identity, as OpenZiti does. */
    private Authenticator renewable(RequestContext request) {
        Authenticator found = context.view()
                .get(Authenticators.TYPE, request.id("id", AuthenticatorId::new))
                .orElseThrow(() -> ClientContext.notFound("authenticator", request.variable("id")));
        if (!found.identityId().equals(request.requireCaller().identityId())) {
            throw ApiErrors.unauthorized();
        }
        return found;
    }

    private Authenticator own(RequestContext request) {
        return context.view()
                .get(Authenticators.TYPE, request.id("id", AuthenticatorId::new))
                .filter(found ->
                        found.identityId().equals(request.requireCaller().identityId()))
                .orElseThrow(() -> ClientContext.notFound("authenticator", request.variable("id")));
    }
}
