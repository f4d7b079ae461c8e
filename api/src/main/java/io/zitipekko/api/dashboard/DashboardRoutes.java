package io.zitipekko.api.dashboard;

import com.nimbusds.oauth2.sdk.util.URLUtils;
import io.zitipekko.actors.controller.diagnosis.Diagnosis;
import io.zitipekko.actors.controller.diagnosis.RecentRefusals;
import io.zitipekko.actors.controller.fabric.FabricDirectory;
import io.zitipekko.actors.controller.history.query.ClusterHistory;
import io.zitipekko.actors.controller.history.use.ClusterUse;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.access.AccessRequests;
import io.zitipekko.actors.model.type.people.DeviceNames;
import io.zitipekko.api.history.ActivityPage;
import io.zitipekko.api.history.sentence.Reasons;
import io.zitipekko.api.http.ApiContext;
import io.zitipekko.api.http.ApiHandler;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.http.caller.Access;
import io.zitipekko.bodies.json.Bodies;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The dashboard's files, and below {@code data/} what they show. That JSON is private to the page, and may change with it. */
public final class DashboardRoutes {

    /** The first segment of all its paths. */
    public static final String PATH = "dashboard";

    /** The data names entities of every type, so only administrators get it, read-only ones included. */
    private static final Access READ_ALL = Access.permission("diagnosis", Access.Action.READ);

    /** @param service empty for a login */
    public record RefusalRow(
            Instant at,
            String identityId,
            String identity,
            String displayName,
            String serviceId,
            String service,
            String reason) {}

    private final FabricDirectory fabric;
    private final Diagnosis diagnosis;
    private final Contacts contacts;
    private final SharedResult<Snapshot> snapshot;

    private DashboardRoutes(ApiContext api, FabricDirectory fabric, Diagnosis diagnosis, Duration unmeasured) {
        this.fabric = fabric;
        this.diagnosis = diagnosis;
        Traffic traffic = new Traffic();
        api.events().subscribe(traffic::on);
        this.contacts = new Contacts(api.model(), api.clock().instant());
        api.events().subscribe(contacts::on);
        this.snapshot = SharedResult.of(() -> new Snapshot(
                api.model().view(),
                fabric,
                api.cluster(),
                diagnosis.health(Integer.MAX_VALUE),
                diagnosis::workedAt,
                traffic,
                unmeasured,
                api.settings().webDomain()));
    }

    /** @param unmeasured the latency that a link has until it is measured */
    public static ApiRoutes routes(
            ApiContext api,
            FabricDirectory fabric,
            Diagnosis diagnosis,
            ClusterUse use,
            ClusterHistory history,
            Duration unmeasured) {
        DashboardRoutes routes = new DashboardRoutes(api, fabric, diagnosis, unmeasured);
        SharedResult<Settings.LoginPage> login = SharedResult.of(
                () -> new Settings(api.model().view(), api.clock().instant()).loginPage());
        return PageFiles.under(PATH, DashboardRoutes::toPortal)
                .get("data/login", Access.ANONYMOUS, _ -> login.get().thenApply(DashboardRoutes::fresh))
                .get(
                        "data/backups",
                        READ_ALL,
                        ApiHandler.direct(_ -> fresh(new Settings.Backups(
                                api.cluster().self(), api.cluster().members().size() > 1, diagnosis.backups()))))
                // Old messages in Slack link here. The browser keeps the fragment, which names the request.
                .open(
                        "GET",
                        "approvals",
                        ApiHandler.direct(_ -> new ApiResponse(302, "", new byte[0], Map.of("Location", "/portal/"))))
                .get(
                        "data/lookup",
                        Access.ADMIN,
                        ApiHandler.direct(request -> fresh(Lookup.of(api.model().view(), request))))
                .get(
                        "data/requests/{id}",
                        Access.ADMIN,
                        ApiHandler.direct(
                                request -> fresh(Lookup.request(api.model().view(), request))))
                // A form reads this right after its change, so the snapshot would be too old.
                .get(
                        "data/providers",
                        READ_ALL,
                        ApiHandler.direct(
                                request -> fresh(new Settings(api.model().view(), request.now()).providers())))
                .get(
                        "data/steps",
                        READ_ALL,
                        _ -> use.of(Set.of())
                                .thenCombineAsync(
                                        routes.snapshot.get(),
                                        (used, network) -> fresh(FirstSteps.of(network, used)),
                                        api.handlers()))
                .get(
                        "data/timeline",
                        READ_ALL,
                        request -> routes.snapshot
                                .get()
                                .thenCompose(network -> use.timeline(TimelineQueries.of(request, network)))
                                .thenApply(DashboardRoutes::fresh))
                .get(
                        "data/destinations",
                        READ_ALL,
                        request -> routes.snapshot
                                .get()
                                .thenCompose(network -> new DestinationTables(network)
                                        .busiest(
                                                network.service(request.parameter("service")
                                                        .orElse("")),
                                                use))
                                .thenApply(DashboardRoutes::fresh))
                .get("data/activity", READ_ALL, request -> ActivityPage.answer(request, api, history))
                .get("data/{name}", READ_ALL, routes::data)
                .build();
    }

    static ApiResponse fresh(Object data) {
        return ApiResponse.ok(Bodies.tree(data)).withHeader("Cache-Control", "no-store");
    }

    /** Providers know one redirect URI, the dashboard's. The state of a login that began in the portal says so. */
    private static Optional<ApiResponse> toPortal(RequestContext request) {
        return request.parameter("state")
                .filter(state -> state.startsWith("portal."))
                .map(_ -> new ApiResponse(
                        302,
                        "",
                        new byte[0],
                        Map.of(
                                "Location", "/portal/?" + URLUtils.serializeParameters(request.query()),
                                "Cache-Control", "no-store",
                                "Referrer-Policy", "no-referrer")));
    }

    private CompletionStage<ApiResponse> data(RequestContext request) {
        contacts.note(request.requireCaller().identityId(), request.now());
        return snapshot.get()
                .thenApply(network -> fresh(data(request, network))
                        .withHeader("Age", Long.toString(network.age().toSeconds())));
    }

    private Object data(RequestContext request, Snapshot network) {
        String router = request.parameter("router").orElse("");
        Supplier<Service> service =
                () -> network.service(request.parameter("service").orElse(""));
        Optional<Owner> owner = request.parameter("person")
                .map(network::person)
                .or(() -> request.parameter("identity").map(network::identity).map(Owner::of));
        Search search = Search.of(request);
        Tables tables = new Tables(network, fabric, search, request.now());
        PeopleTables people = new PeopleTables(network, contacts, request.now());
        AccessTables access = new AccessTables(network, request.now());
        Function<PolicyType, Object> allowed = type ->
                owner.map(who -> access.of(who, type, search)).orElseGet(() -> access.to(service.get(), type, search));
        return switch (request.variable("name")) {
            case "counts" -> Overview.Counts.of(network);
            case "gaps" -> diagnosis.gaps();
            case "warnings" -> diagnosis.warnings();
            case "administrators" ->
                search.in(
                        new Settings(network.view, request.now()).administrators(),
                        each -> Stream.of(each.name()),
                        Function.identity());
            case "map" -> Overview.of(network, router);
            case "problems" -> tables.problems();
            case "controllers" -> tables.controllers();
            case "routers" -> tables.routers();
            case "links" -> tables.links(router);
            case "services" -> tables.services();
            case "service" -> tables.service(service.get());
            case "hosts" -> tables.hosts(service.get());
            case "circuits" ->
                request.parameter("service").isPresent() ? tables.circuits(service.get()) : tables.circuits(owner);
            case "overlaps" -> new DestinationTables(network).overlaps(service.get(), search, request.now());
            case "access" ->
                new AccessExport(network, request.now())
                        .after(request.parameter("after").orElse(""));
            case "find" -> Finder.find(network, search);
            case "policies" -> new PolicyTables(network, access).ofServices(request.parameter("group"), search);
            case "router-policies" -> new PolicyTables(network, access).ofRouters(search);
            case "machines" -> people.identities(network.machines, search);
            case "devices" -> people.identities(network.devices, search);
            case "group" ->
                people.group(network.group(request.parameter("group").orElse("")));
            case "people" -> people.people(request.parameter("group"), search);
            case "choices" -> new Choices(network).of(request.parameters("kind"), search);
            case "groups" -> people.groups(search);
            case "person" ->
                people.person(network.person(request.parameter("person").orElse("")), Names.MANY);
            case "identities" -> people.identities(owner.map(Owner::identities).orElse(network.identities), search);
            case "identity" ->
                people.identity(network.identity(request.parameter("identity").orElse("")), Names.MANY);
            case "dial" -> allowed.apply(PolicyType.DIAL);
            case "bind" -> allowed.apply(PolicyType.BIND);
            case "grants" -> access.grants(owner, search);
            case "ask" -> access.whoMayAsk(service.get(), search);
            case "requests" ->
                RequestRow.of(network.view, AccessRequests.pending(network.view, request.now()), search, request.now());
            case "refusals" ->
                search.in(
                        diagnosis.refusals().all(),
                        refusal -> Stream.of(
                                refusal.identity(),
                                shown(network, refusal),
                                refusal.service(),
                                Reasons.of(refusal.code(), refusal.cause())),
                        refusal -> new RefusalRow(
                                refusal.at(),
                                refusal.identityId(),
                                refusal.identity(),
                                shown(network, refusal),
                                refusal.serviceId(),
                                refusal.service(),
                                Reasons.of(refusal.code(), refusal.cause())));
            default -> throw ApiErrors.notFound();
        };
    }

    private static String shown(Snapshot network, RecentRefusals.Refusal refusal) {
        return network.view
                .find(Identities.TYPE, Identities.BY_NAME, refusal.identity())
                .map(identity -> DeviceNames.of(network.view, identity))
                .orElse(refusal.identity());
    }
}
