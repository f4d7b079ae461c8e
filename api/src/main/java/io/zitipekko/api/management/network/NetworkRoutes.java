package io.zitipekko.api.management.network;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.type.Enrollments;
import io.zitipekko.api.http.ApiHandler;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiError;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.http.caller.Access;
import io.zitipekko.api.management.entity.ManagementContext;
import io.zitipekko.transport.text.Cause;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * The network as one file. These operations are our own; OpenZiti's controller lacks them. Administrators may apply a file, and
 * {@code admin_readonly} is enough to export and plan.
 */
public final class NetworkRoutes {
    /** No permission has this name. */
    private static final Access READ_EVERYTHING = Access.permission("network", Access.Action.READ);

    /** For the plan, and for the commit of a huge change. A caller that is cut off does not learn whether its file was applied. */
    private static final Duration EXTRA_TIME = TimeLimit.LONGEST.plusSeconds(60);

    private static final int PLACES = 8;

    /** An export or a long file can take a good part of the heap, so two of them never run together. */
    private static final int PLACES_OF_LONG = PLACES / 2 + 1;

    private final ManagementContext context;
    private final Sections sections;
    private final Semaphore places = new Semaphore(PLACES);

    public NetworkRoutes(ManagementContext context) {
        this.context = context;
        this.sections = new Sections(context);
    }

    public void addTo(ApiRoutes.Builder routes) {
        routes.get("network", READ_EVERYTHING, ApiHandler.slow(EXTRA_TIME, ApiHandler.direct(this::export)))
                .post("network/plan", READ_EVERYTHING, ApiHandler.slow(EXTRA_TIME, ApiHandler.direct(this::plan)))
                .post("network/apply", Access.ADMIN, ApiHandler.slow(EXTRA_TIME, this::apply));
    }

    private ApiResponse export(RequestContext request) {
        Optional<String> format = request.parameter("format");
        if (format.isPresent() && !format.get().equals("openziti")) {
            throw ApiErrors.couldNotValidate("format", "should be openziti, or absent", format.get());
        }
        return bounded(PLACES_OF_LONG, () -> {
            NetworkExport export = new NetworkExport(sections, context.reading(request));
            return ApiResponse.ok(format.isPresent() ? export.fileForOpenZiti() : export.file());
        });
    }

    private ApiResponse plan(RequestContext request) {
        return ApiResponse.ok(planned(request, request.jsonObject()).report());
    }

    private Planner.Plan planned(RequestContext request, ObjectNode body) {
        return bounded(
                body.has(PlanRequest.COMPRESSED) ? PLACES_OF_LONG : 1,
                () -> new Renaming(sections, context.reading(request), PlanRequest.of(body)).plan());
    }

    /** The writer refuses the proposal if one of its entities has changed since the plan, so it never does more than the report says. */
    private CompletionStage<ApiResponse> apply(RequestContext request) {
        ObjectNode body = request.jsonObject();
        Planner.Plan plan = planned(request, body);
        if (!plan.valid()) {
            throw ApiError.of("COULD_NOT_VALIDATE", 400, "The network file cannot be applied")
                    .because("it has mistakes or failing tests, so no change was made", plan.report());
        }
        ApiResponse done = ApiResponse.ok(plan.report());
        if (plan.changes().isEmpty()) {
            return CompletableFuture.completedFuture(done);
        }
        List<Change> changes = new ArrayList<>(plan.changes());
        if (body.path("createOnly").asBoolean()) {
            // Scripts that follow an import expect the tokens of its routers.
            for (Change change : plan.changes()) {
                if (change instanceof Change.Put<?> put
                        && put.expected() == null
                        && put.entity() instanceof EdgeRouter router) {
                    changes.add(new Change.Put<>(
                            Enrollments.TYPE, context.enrollments().prepareRouter(router.id(), null), null));
                }
            }
        }
        return context.writes().put(request.author(), changes).handle((commit, failure) -> {
            if (failure == null) {
                return done;
            }
            if (ModelException.is(
                    failure,
                    ModelException.Kind.CONFLICT,
                    ModelException.Kind.NOT_FOUND,
                    ModelException.Kind.NOT_UNIQUE)) {
                throw ApiError.of(
                                "CONFLICT",
                                409,
                                "The network has changed since the plan, so no change was made: try again")
                        .because("UNHANDLED", String.valueOf(Cause.of(failure).getMessage()));
            }
            throw new CompletionException(Cause.of(failure));
        });
    }

    private <T> T bounded(int needed, Supplier<T> work) {
        if (!places.tryAcquire(needed)) {
            throw ApiErrors.tooManyRequests()
                    .because("UNHANDLED", "other network files are being planned or exported: try again shortly");
        }
        try {
            return work.get();
        } finally {
            places.release(needed);
        }
    }
}
