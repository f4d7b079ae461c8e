package io.zitipekko.api.management;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.HistoryLoss;
import io.zitipekko.actors.model.id.ControllerId;
import io.zitipekko.actors.model.type.HistoryLosses;
import io.zitipekko.actors.model.type.Restores;
import io.zitipekko.actors.model.type.people.SsoAdministrators;
import io.zitipekko.api.http.ApiHandler;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.http.caller.Access;
import io.zitipekko.api.management.entity.ManagementContext;
import io.zitipekko.bodies.RestoreBody;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** The restores that await a confirmation. OpenZiti has no such operations. */
public record RestoreRoutes(ManagementContext context) {
    private static final String PATH = "unconfirmed-restores";
    private static final int MAX_ADMINISTRATORS = 100;

    void addTo(ApiRoutes.Builder routes) {
        routes.get(
                        PATH,
                        Access.permission("diagnosis", Access.Action.READ),
                        ApiHandler.direct(
                                _ -> ApiResponse.ok(unconfirmed(context.model().view()))))
                .post(PATH + "/{id}/confirm", Access.ADMIN, this::confirm);
    }

    public static List<RestoreBody> unconfirmed(ModelView view) {
        return Restores.unconfirmed(view).stream()
                .map(restore -> new RestoreBody(
                        restore.id(),
                        restore.backup().truncatedTo(ChronoUnit.SECONDS),
                        restore.at().truncatedTo(ChronoUnit.SECONDS),
                        restore.reasons(),
                        SsoAdministrators.withOthers(view).stream()
                                .limit(MAX_ADMINISTRATORS)
                                .toList()))
                .toList();
    }

    /** By its id, so that nobody confirms a restore that they have not seen. */
    private CompletionStage<ApiResponse> confirm(RequestContext request) {
        return context.writes()
                .derived(
                        request.author(),
                        view -> Restores.confirm(
                                restore(request, view), request.author().name(), request.now()))
                .thenApply(_ -> ApiResponse.empty());
    }

    private static HistoryLoss restore(RequestContext request, ModelView view) {
        return view.get(HistoryLosses.TYPE, request.id("id", ControllerId::new))
                .filter(Restores::isOne)
                .orElseThrow(
                        () -> ApiErrors.notFound("there is no restore with the id '" + request.variable("id") + "'"));
    }
}
