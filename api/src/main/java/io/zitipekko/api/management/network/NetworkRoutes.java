package io.zitipekko.api.management.network;

import io.zitipekko.actors.controller.diagnosis.HostLimits;
import io.zitipekko.actors.controller.diagnosis.WebTrials;
import io.zitipekko.actors.controller.history.use.UseHistory;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.type.Enrollments;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.web.WebApps;
import io.zitipekko.actors.model.type.web.WebDomain;
import io.zitipekko.api.http.ApiHandler;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.RequestReader;
import io.zitipekko.api.http.answer.ApiError;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.http.caller.Access;
import io.zitipekko.api.management.entity.ManagementContext;
import io.zitipekko.api.management.entity.Reading;
import io.zitipekko.bodies.ExposedService;
import io.zitipekko.bodies.ExposedServiceBuilder;
import io.zitipekko.bodies.PlanBody;
import io.zitipekko.bodies.PlanRequestBody;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.transport.control.WebQuestion;
import io.zitipekko.transport.text.Cause;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
    private static final Duration EXTRA_TIME = TimeLimit.MAX_DURATION.plusSeconds(60);

    private static final int PLACES = 8;

    /** An export or a long file can take a good part of the heap, so two of them never run together. */
    private static final int PLACES_OF_LONG = PLACES / 2 + 1;

    private final ManagementContext context;
    private final UseHistory use;
    private final Sections sections;
    private final Semaphore places = new Semaphore(PLACES);

    public NetworkRoutes(ManagementContext context, UseHistory use) {
        this.use = use;
        this.context = context;
        this.sections = new Sections(context);
    }

    public void addTo(ApiRoutes.Builder routes) {
        routes.get("network", READ_EVERYTHING, ApiHandler.slow(EXTRA_TIME, ApiHandler.direct(this::export)))
                .post("network/plan", READ_EVERYTHING, ApiHandler.slow(EXTRA_TIME, this::plan))
                .get("network/exposed", READ_EVERYTHING, ApiHandler.direct(this::exposed))
                .get("network/unused", READ_EVERYTHING, ApiHandler.slow(EXTRA_TIME, this::unused))
                .get("network/proposal", READ_EVERYTHING, ApiHandler.slow(EXTRA_TIME, this::proposal))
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

    private ApiResponse exposed(RequestContext request) {
        Reading reading = context.reading(request);
        String name = service(request, reading.view())
                .orElseThrow(() -> ApiErrors.required("service"))
                .name();
        return bounded(1, () -> {
            Exposures exposures = new Exposures(sections, new EntityForms(sections, reading), reading.view());
            return ApiResponse.ok(new ExposedService.Options(
                    exposures.version(name), exposures.shortForm(name).orElse(null)));
        });
    }

    private static Optional<Service> service(RequestContext request, ModelView view) {
        return request.parameter("service")
                .map(name -> view.find(Services.TYPE, Services.BY_NAME, name)
                        .orElseThrow(() -> ApiErrors.couldNotValidate("service", "no service has this name", name)));
    }

    private static Duration period(RequestContext request) {
        String seconds = request.parameter("seconds").orElseThrow(() -> ApiErrors.required("seconds"));
        if (!seconds.matches("[1-9]\\d{0,8}")) {
            throw ApiErrors.couldNotValidate("seconds", "expected 1 to 999999999", seconds);
        }
        return Duration.ofSeconds(Long.parseLong(seconds));
    }

    private CompletionStage<ApiResponse> proposal(RequestContext request) {
        Duration period = period(request);
        Reading reading = context.reading(request);
        Service service = service(request, reading.view()).orElseThrow(() -> ApiErrors.required("service"));
        SubnetProposal proposal = bounded(1, () -> new SubnetProposal(sections, reading, service));
        return DestinationHistory.read(use, service, period)
                .thenApplyAsync(
                        recorded -> bounded(1, () -> ApiResponse.ok(proposal.of(recorded))),
                        context.api().handlers());
    }

    private CompletionStage<ApiResponse> unused(RequestContext request) {
        Duration period = period(request);
        ModelView view = context.model().view();
        Optional<Service> only = service(request, view);
        return use.of(only.map(service -> Set.of(service.id())).orElse(Set.of()))
                .thenApplyAsync(
                        network -> bounded(
                                1,
                                () -> ApiResponse.ok(new UnusedAccess(
                                                view,
                                                only.<Collection<Service>>map(List::of)
                                                        .orElseGet(() -> view.all(Services.TYPE)),
                                                network,
                                                period)
                                        .report(context.fabric().circuits()))),
                        context.api().handlers());
    }

    private CompletionStage<ApiResponse> plan(RequestContext request) {
        return answer(planned(request, body(request)));
    }

    private static PlanRequestBody body(RequestContext request) {
        return RequestReader.STRICT.read(request.jsonObject(), PlanRequestBody.class);
    }

    private CompletionStage<ApiResponse> answer(Planner.Plan plan) {
        return RecentUse.addTo(plan.losses(), use, context.api().handlers())
                .thenCompose(_ -> plan.recorded()
                        .map(check -> check.run(use, context.api().handlers()))
                        .orElse(CompletableFuture.completedStage(List.of())))
                .thenApply(recorded -> ApiResponse.ok(plan.with(effects ->
                                effects.recordedUse(Optional.of(recorded).filter(some -> !some.isEmpty())))
                        .report()));
    }

    private Planner.Plan planned(RequestContext request, PlanRequestBody body) {
        return bounded(
                body.gzippedFile().isPresent() ? PLACES_OF_LONG : 1,
                () -> new Renaming(sections, context.reading(request), PlanRequest.of(body)).plan());
    }

    /** The writer refuses the proposal if one of its entities has changed since the plan, so it never does more than the report says. */
    private CompletionStage<ApiResponse> apply(RequestContext request) {
        PlanRequestBody body = body(request);
        Planner.Plan plan = planned(request, body);
        if (!plan.valid()) {
            throw ApiError.of("COULD_NOT_VALIDATE", 400, "The network file cannot be applied")
                    .because("it has mistakes or failing tests, so no change was made", Bodies.json(plan.report()));
        }
        if (plan.changes().isEmpty()) {
            return tried(plan, body).thenCompose(this::answer);
        }
        List<Change> changes = new ArrayList<>(plan.changes());
        if (body.createOnly().orElse(false)) {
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
        return context.writes()
                .put(request.author(), changes)
                .handle((_, failure) -> {
                    if (failure == null) {
                        return plan;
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
                                .because("UNHANDLED", Cause.text(failure));
                    }
                    throw new CompletionException(Cause.of(failure));
                })
                // After the commit, so that a silent controller does not delay the end of access.
                .thenCompose(applied -> withRefusals(applied, body))
                .thenCompose(applied -> tried(applied, body))
                .thenCompose(this::answer);
    }

    /** Adds the hosts whose limits block the file's only service, if the caller asks for that. */
    private CompletionStage<Planner.Plan> withRefusals(Planner.Plan plan, PlanRequestBody body) {
        ModelView view = context.model().view();
        Optional<ExposedService> exposed = plan.report().effects().flatMap(PlanBody.Effects::exposed);
        Optional<Service> service = body.rename()
                .or(() -> body.file()
                        .flatMap(file -> file.path(NetworkFile.EXPOSE)
                                .propertyStream()
                                .findFirst()
                                .map(Map.Entry::getKey)))
                .flatMap(name -> view.find(Services.TYPE, Services.BY_NAME, name));
        if (!body.trial().orElse(false)
                || exposed.filter(one -> !one.target().isEmpty()).isEmpty()
                || service.isEmpty()) {
            return CompletableFuture.completedStage(plan);
        }
        return new HostLimits(view, context.fabric(), context.identities())
                .against(service.get(), exposed.get().target())
                .thenApply(refusals ->
                        plan.with(effects -> effects.exposed(Optional.of(ExposedServiceBuilder.builder(exposed.get())
                                .refusals(Optional.of(refusals).filter(all -> !all.isEmpty()))
                                .build()))));
    }

    /** Adds what a host says about the file's only web app, if the caller asks for that. */
    private CompletionStage<Planner.Plan> tried(Planner.Plan plan, PlanRequestBody body) {
        ModelView view = context.model().view();
        Optional<WebDomain> domain = sections.settings.webDomain();
        Optional<ExposedService> exposed = plan.report().effects().flatMap(PlanBody.Effects::exposed);
        ExposedService.Web web = exposed.flatMap(ExposedService::web).orElse(null);
        if (!body.trial().orElse(false)
                || web == null
                // Only a tunneler makes the trial.
                || exposed.flatMap(ExposedService::application).orElse(false)
                || exposed.flatMap(ExposedService::refusals).isPresent()) {
            return CompletableFuture.completedStage(plan);
        }
        String url = web.url();
        return new WebApps(view, domain)
                .served().stream()
                        .filter(app -> domain.orElseThrow().origin(app.name()).equals(url))
                        .findFirst()
                        .map(app -> new WebTrials(view, context.fabric()).of(app, url))
                        .orElse(CompletableFuture.completedStage(""))
                        .thenApply(answer -> {
                            ExposedService.Web tried = new ExposedService.Web(
                                    url,
                                    web.domain(),
                                    web.acme(),
                                    Optional.of(!answer.isEmpty()),
                                    Optional.of(answer.equals(WebQuestion.FINE) ? "" : answer));
                            return plan.with(effects ->
                                    effects.exposed(exposed.map(service -> ExposedServiceBuilder.builder(service)
                                            .web(Optional.of(tried))
                                            .build())));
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
