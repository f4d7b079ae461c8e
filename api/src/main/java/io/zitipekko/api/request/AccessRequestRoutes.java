package io.zitipekko.api.request;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.controller.session.AuthenticatedSession;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.AccessRequest;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.id.AccessRequestId;
import io.zitipekko.actors.model.id.GrantId;
import io.zitipekko.actors.model.type.access.AccessRequests;
import io.zitipekko.actors.model.type.access.Decider;
import io.zitipekko.actors.model.type.access.Grants;
import io.zitipekko.api.client.ClientContext;
import io.zitipekko.api.entity.Lists;
import io.zitipekko.api.entity.Symbols;
import io.zitipekko.api.http.ApiHandler;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiError;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.http.caller.Access;
import io.zitipekko.api.management.ManagementApi;
import io.zitipekko.api.management.entity.Fields;
import io.zitipekko.api.management.entity.Writes;
import io.zitipekko.api.query.SymbolTable;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.DayDuration;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;

/** The operations below {@code access-requests}, in the client and the management API. OpenZiti has none of them. */
public final class AccessRequestRoutes {
    private static final String COLLECTION = "access-requests";
    private static final String REFUSED = "ACCESS_REQUEST_REFUSED";

    /** People type an id, so it is short and has no characters that look alike. It is no secret. */
    private static final String ID_CHARACTERS = "abcdefghjkmnpqrstuvwxyz23456789";

    private static final int ID_LENGTH = 8;

    private final ClientContext context;
    private final SecureRandom random = new SecureRandom();

    public AccessRequestRoutes(ClientContext context) {
        this.context = context;
    }

    public ApiRoutes ofClients() {
        return ApiRoutes.under("/edge/client/v1")
                .get(COLLECTION, Access.AUTHENTICATED, ApiHandler.direct(this::listOwn))
                .post(COLLECTION, Access.AUTHENTICATED, this::ask)
                .post(COLLECTION + "/{id}/approve", Access.AUTHENTICATED, call -> decide(call, client(call), true))
                .post(COLLECTION + "/{id}/deny", Access.AUTHENTICATED, call -> decide(call, client(call), false))
                .build();
    }

    public ApiRoutes ofAdministrators() {
        return ApiRoutes.under(ManagementApi.BASE)
                .get(
                        COLLECTION,
                        Access.permission("access-request", Access.Action.READ),
                        ApiHandler.direct(this::listAll))
                .post(COLLECTION + "/{id}/approve", Access.ADMIN, call -> decide(call, caller(call), true))
                .post(COLLECTION + "/{id}/deny", Access.ADMIN, call -> decide(call, caller(call), false))
                .build();
    }

    private Identity caller(RequestContext call) {
        return context.session(call).identity();
    }

    /** Routers see the tokens of clients, so a token alone must not be enough (decision 0021). */
    private Identity client(RequestContext call) {
        AuthenticatedSession session = context.session(call);
        if (!session.provesCertificate()) {
            throw ApiError.of(
                    REFUSED, 403, "access requests need a login with a certificate: use an enrolled identity");
        }
        return session.identity();
    }

    private ModelView view() {
        return context.api().model().view();
    }

    private ApiResponse listOwn(RequestContext call) {
        ModelView view = view();
        Decider caller = Decider.of(view, client(call));
        List<AccessRequest> requests = Stream.concat(
                        AccessRequests.madeBy(view, caller).stream(),
                        AccessRequests.decidable(view, caller, call.now()).stream())
                .sorted(Comparator.comparing(request -> request.id().value()))
                .toList();
        return list(call, requests, view);
    }

    private ApiResponse listAll(RequestContext call) {
        ModelView view = view();
        return list(call, view.all(AccessRequests.TYPE), view);
    }

    private static ApiResponse list(RequestContext call, Collection<AccessRequest> requests, ModelView view) {
        SymbolTable<AccessRequest> symbols = Symbols.<AccessRequest>base()
                .string("status", request -> request.status(call.now()).word())
                .string("serviceId", request -> request.serviceId().value())
                .build();
        return Lists.answer(call, requests, symbols, view, request -> json(request, view, call.now()));
    }

    private CompletionStage<ApiResponse> ask(RequestContext call) {
        Identity identity = client(call);
        Fields<AccessRequest> fields = Fields.create(call.jsonObject());
        fields.demand("service", "durationSeconds", "reason");
        String service = fields.text("service", request -> "", "");
        long seconds = fields.integer("durationSeconds", AccessRequest::durationSeconds, 0);
        String reason = fields.text("reason", AccessRequest::reason, "");
        if (seconds < 1 || seconds > Grants.LONGEST.toSeconds()) {
            throw ApiError.of(
                    REFUSED, 400, "duration '" + seconds + "s': expected 1s to " + DayDuration.text(Grants.LONGEST));
        }
        AccessRequestId id = newId();
        return change(
                call,
                id,
                view -> List.of(AccessRequests.ask(
                        view, id, identity, service, Duration.ofSeconds(seconds), reason, call.now())));
    }

    private AccessRequestId newId() {
        StringBuilder id = new StringBuilder();
        random.ints(ID_LENGTH, 0, ID_CHARACTERS.length()).forEach(at -> id.append(ID_CHARACTERS.charAt(at)));
        return new AccessRequestId(id.toString());
    }

    private CompletionStage<ApiResponse> decide(RequestContext call, Identity identity, boolean approved) {
        AccessRequestId id = call.id("id", AccessRequestId::new);
        JsonNode given = call.json().path("comment");
        String comment = given.isMissingNode() || given.isNull() ? "" : Fields.text("comment", given);
        return change(
                call,
                id,
                view -> approved
                        ? AccessRequests.approve(view, id, Decider.of(view, identity), comment, call.now())
                        : AccessRequests.deny(view, id, Decider.of(view, identity), comment, call.now()));
    }

    /** Answers with the request as the change has left it. */
    private CompletionStage<ApiResponse> change(
            RequestContext call, AccessRequestId id, Function<ModelView, List<Change>> derive) {
        return CompletableFuture.completedStage(new Writes(context.api().model()))
                .thenCompose(writes -> writes.derived(call.author(), derive))
                .exceptionallyCompose(failure -> CompletableFuture.failedStage(forUsers(Cause.of(failure))))
                .thenApply(done -> {
                    ModelView view = view();
                    return ApiResponse.ok(view.get(AccessRequests.TYPE, id)
                            .map(request -> json(request, view, call.now()))
                            .orElseThrow(() -> ApiErrors.notFound("request " + id + " was deleted meanwhile")));
                });
    }

    /** The usual errors speak of fields and entities, which users do not know. */
    private static Throwable forUsers(Throwable failure) {
        if (!(failure instanceof ModelException refusal)) {
            return failure;
        }
        String message = String.valueOf(refusal.getMessage());
        return switch (refusal.kind()) {
            case INVALID -> ApiError.of(REFUSED, 400, message);
            case PROTECTED -> ApiError.of(REFUSED, 403, message);
            case NOT_FOUND -> ApiError.of(REFUSED, 404, message);
            case OVERLOADED -> ApiError.of(REFUSED, 429, message);
            default -> refusal;
        };
    }

    private static ObjectNode json(AccessRequest request, ModelView view, Instant now) {
        ObjectNode out = Json.object()
                .put("id", request.id().value())
                .put("createdAt", Json.date(request.meta().createdAt()))
                .put("status", request.status(now).word())
                .put("personId", Objects.toString(request.personId(), null))
                .put("personName", AccessRequests.personName(view, request))
                .put("identityId", request.identityId().value())
                .put("identityName", AccessRequests.identityName(view, request))
                .put("forPerson", request.forPerson())
                .put("serviceId", request.serviceId().value())
                .put("serviceName", AccessRequests.serviceName(view, request))
                .put("durationSeconds", request.durationSeconds())
                .put("reason", request.reason())
                .put("expiresAt", Json.date(request.expiresAt()));
        AccessRequest.Decision decision = request.decision();
        if (decision != null) {
            out.put("decidedAt", Json.date(request.meta().updatedAt()))
                    .put("decidedBy", decision.deciderName())
                    .put("comment", decision.comment());
        }
        view.get(Grants.TYPE, new GrantId(request.id().value()))
                .ifPresent(grant -> out.put("grantExpiresAt", Json.date(grant.expiresAt())));
        return out;
    }
}
