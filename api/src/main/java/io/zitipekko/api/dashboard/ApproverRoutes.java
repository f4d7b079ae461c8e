package io.zitipekko.api.dashboard;

import io.zitipekko.actors.controller.login.external.ApproverSessions;
import io.zitipekko.actors.controller.login.external.SsoRefusal;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.AccessRequest;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.id.AccessRequestId;
import io.zitipekko.actors.model.type.access.AccessRequests;
import io.zitipekko.actors.model.type.access.Decider;
import io.zitipekko.actors.token.InvalidTokenException;
import io.zitipekko.api.http.ApiContext;
import io.zitipekko.api.http.ApiHandler;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiError;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.http.caller.Access;
import io.zitipekko.transport.text.Cause;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * All that an approver's browser can do. Nothing here reads the {@link Snapshot}, which is for administrators. The
 * session is a bearer token, never a cookie, so no other site can make a browser use it.
 */
public final class ApproverRoutes {
    private final ApiContext api;
    private final ApproverSessions sessions;

    private ApproverRoutes(ApiContext api, ApproverSessions sessions) {
        this.api = api;
        this.sessions = sessions;
    }

    public static ApiRoutes routes(ApiContext api, ApproverSessions sessions) {
        ApproverRoutes routes = new ApproverRoutes(api, sessions);
        // ANONYMOUS waits until this controller knows as much as the one that signed the bearer token.
        return ApiRoutes.under("/" + DashboardRoutes.PATH + "/approver")
                .post("session", Access.ANONYMOUS, routes::logIn)
                .get("requests", Access.ANONYMOUS, ApiHandler.direct(routes::list))
                .get("requests/{id}", Access.ANONYMOUS, ApiHandler.direct(routes::one))
                .post("requests/{id}/approve", Access.ANONYMOUS, request -> routes.decide(request, true))
                .post("requests/{id}/deny", Access.ANONYMOUS, request -> routes.decide(request, false))
                .build();
    }

    private CompletionStage<ApiResponse> logIn(RequestContext request) {
        String idToken = request.bearers().stream().findFirst().orElseThrow(() -> ApiErrors.required("Authorization"));
        return sessions.open(idToken, request.source())
                .thenApply(token -> answer(Json.object()
                        .put("token", token)
                        .put(
                                "name",
                                sessions.person(token)
                                        .orElseThrow(ApiErrors::unauthorized)
                                        .name())))
                .exceptionallyCompose(failure -> CompletableFuture.failedStage(refusal(Cause.of(failure))));
    }

    /** Only the owner of a valid ID token learns why. */
    private static Throwable refusal(Throwable cause) {
        if (cause instanceof SsoRefusal) {
            return ApiError.of("SSO_REFUSED", 401, String.valueOf(cause.getMessage()));
        }
        return cause instanceof InvalidTokenException ? ApiErrors.unauthorized() : cause;
    }

    private ApiResponse list(RequestContext request) {
        Decider decider = Decider.of(approver(request));
        ModelView view = api.model().view();
        return answer(RequestRow.of(
                view, AccessRequests.decidable(view, decider, request.now()), Search.of(request), request.now()));
    }

    /** Also a request that is no longer pending, because old messages still link to it. */
    private ApiResponse one(RequestContext request) {
        Decider decider = Decider.of(approver(request));
        ModelView view = api.model().view();
        AccessRequest found =
                AccessRequests.visible(view, request.id("id", AccessRequestId::new), decider, request.now());
        if (decider.made(found)) {
            throw ApiErrors.notFound("this request is your own: someone else must approve it");
        }
        return answer(RequestRow.of(view, found, request.now()));
    }

    private record Decision(@Nullable String comment) {}

    private CompletionStage<ApiResponse> decide(RequestContext request, boolean approve) {
        Person person = approver(request);
        AccessRequestId id = request.id("id", AccessRequestId::new);
        String comment =
                Objects.requireNonNullElse(request.jsonAs(Decision.class).comment(), "");
        ModelView view = api.model().view();
        List<Change> changes = approve
                ? AccessRequests.approve(view, id, Decider.of(person), comment, request.now())
                : AccessRequests.deny(view, id, Decider.of(person), comment, request.now());
        Proposal.Author author = new Proposal.Author("person", person.id().value(), person.name(), request.source());
        return api.model().propose(new Proposal(changes, author)).thenApply(commit -> answer(Json.object()));
    }

    private Person approver(RequestContext request) {
        return request.bearers().stream().findFirst().flatMap(sessions::person).orElseThrow(ApiErrors::unauthorized);
    }

    private static ApiResponse answer(Object data) {
        return ApiResponse.ok(Json.tree(data)).withHeader("Cache-Control", "no-store");
    }
}
