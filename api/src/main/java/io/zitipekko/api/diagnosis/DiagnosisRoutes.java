package io.zitipekko.api.diagnosis;

import io.zitipekko.actors.controller.diagnosis.Answer;
import io.zitipekko.actors.controller.diagnosis.DeviceVerdict;
import io.zitipekko.actors.controller.diagnosis.Diagnosis;
import io.zitipekko.actors.controller.diagnosis.HostSteps;
import io.zitipekko.actors.controller.diagnosis.Question;
import io.zitipekko.actors.controller.diagnosis.Step;
import io.zitipekko.actors.controller.session.AuthenticatedSession;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.policy.DirectRule;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.access.RequestRights;
import io.zitipekko.actors.model.type.people.DeviceNames;
import io.zitipekko.actors.model.type.people.ReservedAttributes;
import io.zitipekko.actors.model.type.people.Selection;
import io.zitipekko.actors.model.type.people.Suggestions;
import io.zitipekko.api.client.ClientContext;
import io.zitipekko.api.dashboard.ServiceAddresses;
import io.zitipekko.api.entity.Words;
import io.zitipekko.api.http.ApiHandler;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.http.caller.Access;
import io.zitipekko.api.management.ManagementApi;
import io.zitipekko.api.management.RestoreRoutes;
import io.zitipekko.bodies.ExplanationBody;
import io.zitipekko.bodies.HealthBody;
import io.zitipekko.bodies.PublicUrlBody;
import io.zitipekko.bodies.ReasonBody;
import io.zitipekko.bodies.RequestableService;
import io.zitipekko.bodies.RestoreBody;
import io.zitipekko.bodies.StatusBody;
import io.zitipekko.bodies.destination.DialedAddress;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.text.DayDuration;
import io.zitipekko.transport.text.Reason;
import io.zitipekko.transport.text.SimilarNames;
import io.zitipekko.transport.xgress.CircuitId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/** The operations below {@code diagnosis/}, and {@code public-url}. OpenZiti has none of them. Names are parameters, because they may have any character. */
public final class DiagnosisRoutes {

    /** The answers name entities of every type, so only administrators get them, read-only ones included. */
    private static final Access READ_ALL = Access.permission("diagnosis", Access.Action.READ);

    private static final int DEFAULT_LIMIT = 5;
    private static final int MAX_LIMIT = 500;
    private static final int MAX_PARAMETER_LENGTH = 4096;

    private final Diagnosis diagnosis;
    private final ClientContext context;

    private DiagnosisRoutes(Diagnosis diagnosis, ClientContext context) {
        this.diagnosis = diagnosis;
        this.context = context;
    }

    /** @param bindings the APIs of the listener */
    public static List<ApiRoutes> routes(Set<String> bindings, Diagnosis diagnosis, ClientContext context) {
        DiagnosisRoutes handlers = new DiagnosisRoutes(diagnosis, context);
        List<ApiRoutes> routes = new ArrayList<>();
        if (bindings.contains("edge-management")) {
            routes.add(ApiRoutes.under(ManagementApi.BASE)
                    .get("diagnosis/explain", READ_ALL, handlers::explain)
                    .get("public-url", Access.AUTHENTICATED, ApiHandler.direct(_ -> handlers.publicUrl()))
                    .get("diagnosis/hosting", READ_ALL, ApiHandler.direct(handlers::hosting))
                    .get("diagnosis/paths", READ_ALL, handlers::paths)
                    .get("diagnosis/status", READ_ALL, handlers::status)
                    .get(
                            "diagnosis/refusals",
                            READ_ALL,
                            ApiHandler.direct(_ -> ApiResponse.ok(
                                    Json.tree(diagnosis.refusals().all()))))
                    .build());
        }
        if (bindings.contains("edge-client")) {
            routes.add(ApiRoutes.under("/edge/client/v1")
                    .get("diagnosis/explain", Access.AUTHENTICATED, handlers::explainOwn)
                    .get("diagnosis/requestable", Access.AUTHENTICATED, ApiHandler.direct(handlers::requestable))
                    .get("diagnosis/connections", Access.AUTHENTICATED, handlers::connections)
                    .build());
        }
        return routes;
    }

    private CompletionStage<ApiResponse> explain(RequestContext request) {
        ModelView view = context.api().model().view();
        String name = required(request, "identity");
        boolean reserved = ReservedAttributes.isReserved(name) && ReservedAttributes.inUse(view);
        Optional<Selection> people = reserved
                        || Diagnosis.find(view, Identities.TYPE, Identities.BY_NAME, name)
                                .isEmpty()
                ? Selection.of(view, name)
                : Optional.empty();
        if (people.isEmpty()) {
            Identity identity = Diagnosis.find(view, Identities.TYPE, Identities.BY_NAME, name)
                    .orElseThrow(() -> {
                        Reason unknown = Reason.Code.UNKNOWN_NAME.with(
                                PlainText.of(name), SimilarNames.question(Suggestions.of(view, name)));
                        return ApiErrors.notFound(unknown.text()).coded(unknown);
                    });
            return answer(request, identity, Optional.empty());
        }
        return diagnosis
                .explain(people.get(), identity -> question(request, identity, Optional.empty()))
                .thenApply(answer -> {
                    // One member's device does not speak for the others.
                    Optional<String> sample = answer.devices().stream()
                            .filter(_ -> people.get() instanceof Selection.OfGroup)
                            .map(DeviceVerdict::displayName)
                            .findAny();
                    return ApiResponse.ok(body(name, required(request, "service"), sample, Optional.empty(), answer));
                });
    }

    private CompletionStage<ApiResponse> explainOwn(RequestContext request) {
        AuthenticatedSession session = context.session(request);
        return answer(request, session.identity(), Optional.of(session));
    }

    /** The services that the caller may ask for. A tunneler keeps their addresses from its other networks. */
    private ApiResponse requestable(RequestContext request) {
        ModelView view = context.api().model().view();
        Identity caller = context.session(request).identity();
        return ApiResponse.ok(view.all(Services.TYPE).stream()
                .flatMap(service -> RequestRights.longest(view, caller, service).stream()
                        .map(longest -> new RequestableService(
                                service.id().value(),
                                service.name(),
                                ServiceAddresses.hosts(view, service),
                                DayDuration.text(longest))))
                .toList());
    }

    private CompletionStage<ApiResponse> connections(RequestContext request) {
        IdentityId caller = context.session(request).identity().id();
        return Optional.of(required(request, "circuit"))
                .filter(id -> id.length() <= CircuitId.MAX_LENGTH)
                .map(CircuitId::new)
                .flatMap(id -> diagnosis.connections(caller, id, request.peer().tls()))
                .orElseThrow(() -> ApiErrors.notFound("this controller knows no such open circuit of yours"))
                .thenApply(ApiResponse::ok);
    }

    private CompletionStage<ApiResponse> answer(
            RequestContext request, Identity identity, Optional<AuthenticatedSession> own) {
        Question question = question(request, identity, own);
        return diagnosis
                .explain(question)
                .thenApply(answer -> ApiResponse.ok(body(
                        identity.name(),
                        question.service(),
                        Optional.of(DeviceNames.of(context.api().model().view(), identity)),
                        Optional.of(answer.appData().isEmpty() ? "" : question.instance()),
                        answer)));
    }

    private Question question(RequestContext request, Identity identity, Optional<AuthenticatedSession> own) {
        Question question = new Question(
                identity,
                required(request, "service"),
                optional(request, "instance").orElse(""),
                optional(request, "address").map(DiagnosisRoutes::address),
                !optional(request, "trial").orElse("true").equals("false"),
                request.requireCaller().identityId(),
                own,
                request.peer().tls());
        if (question.trial()
                && question.address().isPresent()
                && own.isEmpty()
                && !request.requireCaller().admin()) {
            // Otherwise a reader could scan every subnet that a host forwards to.
            throw ApiErrors.notPermitted(
                    "only administrators may choose the address of a trial connection: leave out the address");
        }
        return diagnosis.aimed(question);
    }

    private static ExplanationBody body(
            String identity, String service, Optional<String> displayName, Optional<String> instance, Answer answer) {
        List<ExplanationBody.Device> devices = answer.devices().stream()
                .map(device -> new ExplanationBody.Device(
                        device.identity(),
                        device.displayName(),
                        device.inUse(),
                        Words.dashed(device.result()),
                        device.obstacle().map(DiagnosisRoutes::body)))
                .toList();
        return new ExplanationBody(
                identity,
                service,
                displayName,
                Words.dashed(Step.Result.of(answer.steps())),
                answer.steps().stream().map(DiagnosisRoutes::body).toList(),
                Optional.of(devices).filter(some -> !some.isEmpty()),
                answer.appData(),
                instance,
                answer.connections(),
                answer.path());
    }

    private static ExplanationBody.Step body(Step step) {
        return new ExplanationBody.Step(
                Words.dashed(step.kind()),
                Words.dashed(step.result()),
                step.text(),
                step.advice(),
                step.commands(),
                new TreeMap<>(step.details()),
                step.remedy().map(remedy -> new ReasonBody(remedy.code().name(), remedy.values())));
    }

    private static TransportAddress address(String text) {
        try {
            return DialedAddress.typed(text);
        } catch (IllegalArgumentException _) {
            throw ApiErrors.couldNotValidate("address", "expected [udp:]HOST:PORT", text);
        }
    }

    private ApiResponse hosting(RequestContext request) {
        Identity host = named(request, "identity", Identities.TYPE, Identities.BY_NAME);
        Service service = named(request, "service", Services.TYPE, Services.BY_NAME);
        Answer answer = HostSteps.of(context.api().model().view(), context.fabric(), host, service, request.now());
        return ApiResponse.ok(body(host.name(), service.name(), Optional.empty(), Optional.empty(), answer));
    }

    private CompletionStage<ApiResponse> paths(RequestContext request) {
        return diagnosis
                .ways(
                        named(request, "service", Services.TYPE, Services.BY_NAME),
                        optional(request, "instance").orElse(""),
                        request.peer().tls())
                .thenApply(ApiResponse::ok);
    }

    private ApiResponse publicUrl() {
        return ApiResponse.ok(new PublicUrlBody(context.api().settings().publicUrl()));
    }

    private CompletionStage<ApiResponse> status(RequestContext request) {
        String limit = optional(request, "limit").orElse(Integer.toString(DEFAULT_LIMIT));
        if (!limit.matches("\\d{1,3}") || Integer.parseInt(limit) > MAX_LIMIT) {
            throw ApiErrors.couldNotValidate("limit", "expected 0 to " + MAX_LIMIT, limit);
        }
        return diagnosis
                .checkedHealth(request.requireCaller().identityId(), Integer.parseInt(limit))
                .thenApply(this::status);
    }

    private ApiResponse status(HealthBody health) {
        String noDirectPaths = DirectRule.refusal(context.api().model().view()).orElse("");
        List<RestoreBody> restores =
                RestoreRoutes.unconfirmed(context.api().model().view());
        return ApiResponse.ok(new StatusBody(
                health.healthy() && restores.isEmpty(),
                health,
                diagnosis.gaps(),
                noDirectPaths,
                diagnosis.backups(),
                diagnosis.restartsDue(),
                diagnosis.warnings(),
                restores));
    }

    private <E extends Entity> E named(
            RequestContext request, String parameter, EntityType<E> type, EntityType.Key<E> byName) {
        String name = required(request, parameter);
        return Diagnosis.find(context.api().model().view(), type, byName, name)
                .orElseThrow(() ->
                        ApiErrors.notFound("no " + parameter + " has the name or id '" + PlainText.of(name) + "'"));
    }

    private static String required(RequestContext request, String parameter) {
        return optional(request, parameter).orElseThrow(() -> ApiErrors.required(parameter));
    }

    private static Optional<String> optional(RequestContext request, String parameter) {
        Optional<String> value = request.parameter(parameter).filter(text -> !text.isEmpty());
        if (value.filter(text -> text.length() > MAX_PARAMETER_LENGTH).isPresent()) {
            throw ApiErrors.couldNotValidate(
                    parameter, "expected at most " + MAX_PARAMETER_LENGTH + " characters", null);
        }
        return value;
    }
}
