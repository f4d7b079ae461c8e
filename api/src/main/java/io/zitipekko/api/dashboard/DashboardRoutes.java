package io.zitipekko.api.dashboard;

import io.zitipekko.actors.controller.diagnosis.Diagnosis;
import io.zitipekko.actors.controller.fabric.FabricDirectory;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.api.http.ApiContext;
import io.zitipekko.api.http.ApiHandler;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.http.caller.Access;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/** The dashboard's files, and below {@code data/} what they show. That JSON is private to the page, and may change with it. */
public final class DashboardRoutes {

    /** The first segment of all its paths. */
    public static final String PATH = "dashboard";

    /** The data names entities of every type, so only administrators get it, read-only ones included. */
    private static final Access READ_ALL = Access.permission("diagnosis", Access.Action.READ);

    private final FabricDirectory fabric;
    private final Diagnosis diagnosis;
    private final SharedResult<Snapshot> snapshot;

    private DashboardRoutes(ApiContext api, FabricDirectory fabric, Diagnosis diagnosis, Duration unmeasured) {
        this.fabric = fabric;
        this.diagnosis = diagnosis;
        Traffic traffic = new Traffic();
        api.events().subscribe(traffic::on);
        this.snapshot = new SharedResult<>(
                () -> new Snapshot(
                        api.model().view(),
                        fabric,
                        api.cluster(),
                        diagnosis.health(Integer.MAX_VALUE),
                        traffic,
                        unmeasured),
                System::nanoTime,
                delay -> CompletableFuture.delayedExecutor(delay.toMillis(), TimeUnit.MILLISECONDS, Runnable::run));
    }

    /** @param unmeasured the latency that a link has until it is measured */
    public static ApiRoutes routes(ApiContext api, FabricDirectory fabric, Diagnosis diagnosis, Duration unmeasured) {
        PageFiles files = new PageFiles();
        return ApiRoutes.under("/" + PATH)
                .open("GET", "", ApiHandler.direct(request -> files.answer(request, PageFiles.INDEX)))
                .open("GET", "{file}", ApiHandler.direct(request -> files.answer(request, request.variable("file"))))
                .get("data/{name}", READ_ALL, new DashboardRoutes(api, fabric, diagnosis, unmeasured)::data)
                .build();
    }

    private CompletionStage<ApiResponse> data(RequestContext request) {
        return snapshot.get().thenApply(network -> ApiResponse.ok(Json.tree(data(request, network)))
                .withHeader("Cache-Control", "no-store"));
    }

    private Object data(RequestContext request, Snapshot network) {
        String name = request.variable("name");
        String router = request.parameter("router").orElse("");
        if (name.equals("overview")) {
            return Overview.of(network, router);
        }
        String service = request.parameter("service").orElse("");
        Search search = Search.of(request);
        Tables tables = new Tables(network, fabric, search, request.now());
        return switch (name) {
            case "problems" -> tables.problems();
            case "controllers" -> tables.controllers();
            case "routers" -> tables.routers();
            case "links" -> tables.links(router);
            case "services" -> tables.services();
            case "identities" -> tables.identities();
            case "hosts" -> tables.hosts(service);
            case "dialers" -> tables.allowed(service, PolicyType.DIAL);
            case "binders" -> tables.allowed(service, PolicyType.BIND);
            case "circuits" -> tables.circuits(service);
            case "refusals" ->
                search.in(
                        diagnosis.refusals().all(),
                        refusal -> Stream.of(refusal.identity(), refusal.service(), refusal.reason()),
                        Function.identity());
            default -> throw ApiErrors.notFound();
        };
    }
}
