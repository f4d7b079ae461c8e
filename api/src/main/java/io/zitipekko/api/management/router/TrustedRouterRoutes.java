package io.zitipekko.api.management.router;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.trust.TrustedRouters;
import io.zitipekko.api.http.ApiHandler;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.http.caller.Access;
import io.zitipekko.api.management.entity.ManagementContext;
import io.zitipekko.bodies.TrustedRoutersBody;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The trusted routers. Only administrators change them. OpenZiti has no such operations. */
public record TrustedRouterRoutes(ManagementContext context) {
    private static final String PATH = "trusted-routers";

    public void addTo(ApiRoutes.Builder routes) {
        routes.get(PATH, Access.permission("router", Access.Action.READ), ApiHandler.direct(_ -> state()))
                .put(
                        PATH + "/{id}",
                        Access.ADMIN,
                        request -> change(
                                request, view -> TrustedRouters.add(view, router(request, view), "", request.now())))
                .delete(
                        PATH + "/{id}",
                        Access.ADMIN,
                        request -> change(request, view -> TrustedRouters.remove(view, router(request, view))));
    }

    private ApiResponse state() {
        ModelView view = context.model().view();
        return ApiResponse.ok(new TrustedRoutersBody(
                true,
                view.all(TrustedRouters.TYPE).stream()
                        .flatMap(mark -> view
                                .get(EdgeRouters.TYPE, mark.id())
                                .map(router -> new TrustedRoutersBody.Router(
                                        router.id().value(), router.name(), mark.controller()))
                                .stream())
                        .sorted(Comparator.comparing(TrustedRoutersBody.Router::name))
                        .toList()));
    }

    private static EdgeRouter router(RequestContext request, ModelView view) {
        return view.get(EdgeRouters.TYPE, request.id("id", RouterId::new))
                .orElseThrow(
                        () -> ApiErrors.notFound("there is no router with the id '" + request.variable("id") + "'"));
    }

    private CompletionStage<ApiResponse> change(RequestContext request, Function<ModelView, List<Change>> changes) {
        return context.writes().derived(request.author(), changes::apply).thenApply(_ -> state());
    }
}
