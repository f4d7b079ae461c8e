package io.zitipekko.api.dashboard;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.DryRun;
import io.zitipekko.api.http.ApiContext;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.RouteTable;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.http.caller.Access;
import io.zitipekko.api.management.ManagementApi;
import io.zitipekko.api.management.network.AccessPreview;
import io.zitipekko.transport.text.Cause;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;

/**
 * The dry run of a form's request. The request's own handler runs until it would propose its changes, and the writer's rules then check
 * those. So a preview is refused whenever its confirmation would be, and shows what that would store.
 */
public record PreviewRoutes(ApiContext api, AccessPreview access, RouteTable routes) {
    /** These handlers do nothing before their first proposal. */
    private static final Pattern TRIED = Pattern.compile("PUT (company|history/period|sso-providers/[^/]+/scim)"
            + "|POST (grants|identities|enrollments|sso-providers|webhooks|people/(account|invite|approve|revoke|undo-revocation))"
            + "|POST (grants/[^/]+/extend|access-requests/[^/]+/(approve|deny)|identities/[^/]+/(revoke|undo-revocation))"
            + "|POST (enrollments/[^/]+/refresh|unconfirmed-restores/[^/]+/confirm)"
            + "|PATCH (people|identities|sso-providers)/[^/]+"
            + "|DELETE ((grants|identities|webhooks|sso-providers)/[^/]+|sso-providers/[^/]+/scim)");

    /** @param path below the management API, perhaps with a query */
    public record Request(String method, String path, Optional<JsonNode> body) {}

    public ApiRoutes route() {
        return ApiRoutes.under("/" + DashboardRoutes.PATH)
                .post("data/preview", Access.ADMIN, this::preview)
                .build();
    }

    private CompletionStage<ApiResponse> preview(RequestContext request) {
        Request tried = request.body(Request.class);
        if (!TRIED.matcher(tried.method() + " " + tried.path().split("\\?", 2)[0])
                .matches()) {
            throw ApiErrors.couldNotValidate("path", "is no request of a form", tried.path());
        }
        byte[] body = tried.body().map(JsonNode::toString).orElse("").getBytes(StandardCharsets.UTF_8);
        return CompletableFuture.completedStage(request)
                .thenCompose(_ -> routes.tried(request, tried.method(), ManagementApi.BASE + "/" + tried.path(), body))
                .thenApply(_ -> List.<Change>of())
                .exceptionallyCompose(failure -> Cause.of(failure) instanceof DryRun ended
                        ? CompletableFuture.completedStage(ended.changes())
                        : CompletableFuture.failedStage(failure))
                .thenComposeAsync(
                        changes -> new Previews(api.model().view(), changes, request).of(access), api.handlers())
                .thenApply(DashboardRoutes::fresh);
    }
}
