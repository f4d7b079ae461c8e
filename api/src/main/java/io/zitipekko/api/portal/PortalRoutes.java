package io.zitipekko.api.portal;

import io.zitipekko.actors.controller.diagnosis.Availability;
import io.zitipekko.actors.controller.event.access.ChangeRefused;
import io.zitipekko.actors.controller.history.HistoryQuery;
import io.zitipekko.actors.controller.history.query.ClusterHistory;
import io.zitipekko.actors.controller.login.TimeOrderedIds;
import io.zitipekko.actors.controller.login.external.PortalSessions;
import io.zitipekko.actors.controller.login.external.SsoRefusal;
import io.zitipekko.actors.controller.work.RateLimit;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.token.InvalidTokenException;
import io.zitipekko.api.client.ClientContext;
import io.zitipekko.api.dashboard.PageFiles;
import io.zitipekko.api.http.ApiHandler;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiError;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.http.caller.Access;
import io.zitipekko.api.management.entity.Writes;
import io.zitipekko.api.management.identity.SshKeyChanges;
import io.zitipekko.api.request.RequestChanges;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Reason;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The portal's files, and below {@code data/} all that a person's browser can read and do. That JSON is private to the
 * page. The session is a bearer token, never a cookie, so no other site can make a browser use it. {@link OwnApps} has a cookie of its own.
 */
public final class PortalRoutes {
    /** The first segment of all its paths. */
    public static final String PATH = "portal";

    /** Each change is a commit, a record of the history and perhaps a message to the approvers. */
    private static final int CHANGES_AT_ONCE = 60;

    private static final Duration CHANGE_INTERVAL = Duration.ofSeconds(10);

    /** Waits until this controller knows as much as the one that signed the bearer token. The handlers check that token. */
    private static final Access OWN_CHECK = Access.ANONYMOUS;

    public record Opened(String token, String person) {
        @Override
        public String toString() {
            return "Opened";
        }
    }

    private final ClientContext context;
    private final PortalSessions sessions;
    private final OwnApps apps;
    private final RateLimit<PersonId> changes;

    private PortalRoutes(ClientContext context) {
        this.context = context;
        this.sessions = context.sessions().portal();
        this.apps = new OwnApps(context);
        this.changes =
                new RateLimit<>(CHANGES_AT_ONCE, CHANGE_INTERVAL, context.api().clock());
    }

    /** @param history answers a query for the person with that id */
    public static ApiRoutes routes(
            ClientContext context,
            Function<Service, Availability> availability,
            BiFunction<String, HistoryQuery, CompletionStage<ClusterHistory.Answer>> history) {
        return new PortalRoutes(context)
                .routes(
                        new OwnServices(context.api().settings().webDomain(), availability),
                        new OwnConnections(history));
    }

    private ApiRoutes routes(OwnServices services, OwnConnections connections) {
        OwnRequests requests = new OwnRequests(new RequestChanges(context.api().model()));
        OwnDevices devices = new OwnDevices(context);
        OwnTotp totp = new OwnTotp(context);
        OwnSsh ssh = new OwnSsh(new SshKeyChanges(
                new Writes(context.api().model()),
                new TimeOrderedIds(context.api().clock())));
        return PageFiles.under(PATH)
                .post("data/session", OWN_CHECK, this::logIn)
                .get("data/me", OWN_CHECK, reading(visit -> Me.of(visit, context)))
                .post(
                        "data/totp/setup",
                        OWN_CHECK,
                        request -> totp.setUp(limited(request).recent())
                                .exceptionallyCompose(PortalRoutes::forPerson)
                                .thenApply(PortalRoutes::answer))
                .post(
                        "data/totp",
                        OWN_CHECK,
                        request -> totp.check(limited(request)).thenApply(PortalRoutes::answer))
                .get("data/services", OWN_CHECK, reading(services::all))
                .get("data/services/{id}/machines", OWN_CHECK, reading(OwnSsh::machines))
                .delete(
                        "data/services/{id}/grants",
                        OWN_CHECK,
                        changing(visit -> OwnServices.giveBack(
                                visit, new Writes(context.api().model()))))
                .get("data/askable/{id}", OWN_CHECK, reading(OwnServices::askable))
                .get("data/requests", OWN_CHECK, reading(OwnRequests::waiting))
                .get("data/requests/{id}", OWN_CHECK, reading(OwnRequests::one))
                .post("data/requests", OWN_CHECK, changing(requests::ask))
                .post("data/requests/{id}/approve", OWN_CHECK, changing(visit -> requests.decide(visit, true)))
                .post("data/requests/{id}/deny", OWN_CHECK, changing(visit -> requests.decide(visit, false)))
                .get("data/devices", OWN_CHECK, reading(devices::all))
                .get("data/devices/{id}", OWN_CHECK, reading(devices::one))
                .get(
                        "data/connections/{id}",
                        OWN_CHECK,
                        request -> connections.latest(visit(request)).thenApply(PortalRoutes::answer))
                .post("data/devices", OWN_CHECK, changing(visit -> devices.invite(visit.recent())))
                .post("data/devices/{id}/renew", OWN_CHECK, changing(visit -> devices.renew(visit.recent())))
                .post("data/devices/{id}/name", OWN_CHECK, changing(devices::name))
                .delete("data/devices/{id}", OWN_CHECK, changing(devices::remove))
                .get("data/ssh-keys", OWN_CHECK, reading(OwnSsh::keys))
                .post("data/ssh-keys", OWN_CHECK, changing(visit -> ssh.add(visit.recent())))
                .delete("data/ssh-keys/{keyId}", OWN_CHECK, changing(ssh::remove))
                .open("GET", "apps/open", ApiHandler.direct(apps::open))
                .get("data/apps/{name}", OWN_CHECK, reading(apps::one))
                .post(
                        "data/apps/{name}/login",
                        OWN_CHECK,
                        request -> apps.logIn(limited(request))
                                .exceptionallyCompose(PortalRoutes::forPerson)
                                .thenApply(PortalRoutes::setting))
                .post("data/logout", OWN_CHECK, request -> apps.logOut(request).thenApply(PortalRoutes::setting))
                .build();
    }

    private static ApiResponse setting(String cookie) {
        return answer(Map.of()).withHeader("Set-Cookie", cookie);
    }

    private CompletionStage<ApiResponse> logIn(RequestContext request) {
        String idToken = request.bearers().stream().findFirst().orElseThrow(() -> ApiErrors.required("Authorization"));
        return sessions.open(idToken, request.source())
                .thenCompose(token -> {
                    PersonId person = sessions.find(token)
                            .orElseThrow(ApiErrors::unauthorized)
                            .person()
                            .id();
                    return context.sessions()
                            .browsers()
                            .endOfOther(request.headers("cookie"), person, request.source())
                            .thenApply(_ -> answer(new Opened(token, person.value())));
                })
                .exceptionallyCompose(failure -> CompletableFuture.failedStage(refusal(Cause.of(failure))));
    }

    /** Only the owner of a valid ID token learns why. */
    private static Throwable refusal(Throwable cause) {
        if (cause instanceof SsoRefusal) {
            Reason reason = Reason.of(cause);
            return ApiError.of("SSO_REFUSED", 401, reason.forPerson().orElse(Cause.text(cause)))
                    .coded(reason);
        }
        return cause instanceof InvalidTokenException ? ApiErrors.unauthorized() : cause;
    }

    /** The model's refusals are also for administrators, and some advise their commands. */
    private static <T> CompletionStage<T> forPerson(Throwable failure) {
        return CompletableFuture.failedStage(
                Cause.of(failure) instanceof ModelException refusal
                        ? refusal.reason()
                                .forPerson()
                                .<Throwable>map(text -> new ModelException(
                                        refusal.kind(),
                                        text,
                                        refusal.field().orElse(null),
                                        refusal.value().orElse(null)))
                                .orElse(failure)
                        : failure);
    }

    private ApiHandler reading(Function<Visit, ?> read) {
        return ApiHandler.direct(request -> answer(read.apply(visit(request))));
    }

    private ApiHandler changing(Function<Visit, CompletionStage<?>> change) {
        return request -> {
            Visit visit = limited(request);
            return CompletableFuture.completedStage(visit)
                    .thenCompose(_ -> {
                        visit.readOnly().ifPresent(reason -> {
                            throw Visit.refusal(reason);
                        });
                        visit.requireCode();
                        return change.apply(visit);
                    })
                    .whenComplete((_, failure) -> {
                        if (failure != null && Cause.of(failure) instanceof ApiError error && error.status() == 403) {
                            context.api()
                                    .events()
                                    .publish(new ChangeRefused(
                                            request.now(),
                                            visit.person().id().value(),
                                            request.method() + " " + request.path()));
                        }
                    })
                    .exceptionallyCompose(PortalRoutes::forPerson)
                    .thenApply(PortalRoutes::answer);
        };
    }

    private Visit limited(RequestContext request) {
        Visit visit = visit(request);
        if (!changes.take(visit.person().id())) {
            throw ApiErrors.tooManyRequests()
                    .because("UNHANDLED", "you have made too many changes: try again in a minute");
        }
        return visit;
    }

    private Visit visit(RequestContext request) {
        PortalSessions.Session session =
                request.bearers().stream().findFirst().flatMap(sessions::find).orElseThrow(ApiErrors::unauthorized);
        return new Visit(request, session, context.api().model().view());
    }

    private static ApiResponse answer(Object data) {
        return ApiResponse.ok(Bodies.tree(data)).withHeader("Cache-Control", "no-store");
    }
}
