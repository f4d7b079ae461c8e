package io.zitipekko.api.fabric;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.Fleet;
import io.zitipekko.actors.model.entity.FleetBuilder;
import io.zitipekko.actors.model.id.FleetId;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Fleets;
import io.zitipekko.api.entity.Symbols;
import io.zitipekko.api.http.ApiHandler;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.http.answer.Envelope;
import io.zitipekko.api.http.caller.Access;
import io.zitipekko.api.management.entity.EntityResource;
import io.zitipekko.api.management.entity.Fields;
import io.zitipekko.api.management.entity.ManagementContext;
import io.zitipekko.api.management.entity.Reading;
import io.zitipekko.api.query.SymbolTable;
import io.zitipekko.bodies.FleetBody;
import io.zitipekko.bodies.FleetBodyBuilder;
import io.zitipekko.bodies.json.Bodies;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Fleets: routers that enroll with one common token. OpenZiti has no such resource. */
final class FleetResource extends EntityResource<Fleet> {
    private static final String COLLECTION = "fleets";
    /** A command at work stores its progress more often. */
    private static final Duration HELD = Duration.ofSeconds(30);

    private static final SymbolTable<Fleet> SYMBOLS = Symbols.<Fleet>base()
            .string("name", Fleet::name)
            .strings("roleAttributes", Fleet::roleAttributes)
            .integer("limit", Fleet::limit)
            .datetime("expiresAt", Fleet::expiresAt)
            .build();

    FleetResource(ManagementContext context) {
        super(context, COLLECTION, _ -> Access.ADMIN, Fleets.TYPE, SYMBOLS, List.of("routers"));
    }

    @Override
    public void addTo(ApiRoutes.Builder routes) {
        super.addTo(routes);
        routes.post(COLLECTION + "/{id}/token", may(Access.Action.UPDATE), this::replaceToken)
                .delete(COLLECTION + "/{id}/token", may(Access.Action.UPDATE), this::revokeToken)
                .put(COLLECTION + "/{id}/rollout", may(Access.Action.UPDATE), this::putRollout)
                .delete(
                        COLLECTION + "/{id}/rollout",
                        may(Access.Action.UPDATE),
                        request -> alter(
                                request, fleet -> fleet.with().rollout(null).build()))
                .get(COLLECTION + "/{id}/members", may(Access.Action.READ), ApiHandler.direct(request -> {
                    Reading reading = context.reading(request);
                    return FleetMembers.of(existing(reading.view(), request), reading);
                }));
    }

    /** The routers of a fleet, ordered by id. */
    static List<EdgeRouter> routers(Fleet fleet, Reading reading) {
        return reading.view()
                .findAll(EdgeRouters.TYPE, EdgeRouters.BY_FLEET, fleet.id().value());
    }

    @Override
    protected void describe(Fleet fleet, ObjectNode out, Reading reading) {
        List<EdgeRouter> routers = routers(fleet, reading);
        out.setAll(Bodies.json(FleetBodyBuilder.builder()
                .entity(fields(fleet))
                .name(fleet.name())
                .roleAttributes(fleet.roleAttributes().isEmpty() ? null : List.copyOf(fleet.roleAttributes()))
                .allowedNames(fleet.allowedNames().isEmpty() ? null : fleet.allowedNames())
                .limit(fleet.limit())
                .expiresAt(fleet.expiresAt())
                .isRevoked(fleet.token() == null)
                .routerCount(routers.size())
                .onlineCount(routers.stream()
                        .filter(router -> reading.fabric().router(router.id()).isPresent())
                        .count())
                .rollout(Bodies.tree(fleet.rollout()))
                .isRolloutHeld(fleet.rollout() != null && fleet.rollout().isHeld(reading.now()))
                .enrollmentJwt(context.enrollments().fleetToken(fleet).orElse(null))
                .build()));
    }

    @Override
    protected Fleet read(Fields<Fleet> fields, String id, Instant now) {
        FleetBody.Patch body = fields.as(FleetBody.Patch.class);
        Fleet before = fields.before();
        return FleetBuilder.builder()
                .id(new FleetId(id))
                .meta(fields.meta(now))
                .name(fields.required("name", body.name(), Fleet::name))
                .roleAttributes(
                        new TreeSet<>(fields.kept(body.roleAttributes(), fleet -> List.copyOf(fleet.roleAttributes()))
                                .orElse(List.of())))
                .limit(fields.required("limit", body.limit().map(FleetResource::limit), Fleet::limit))
                .expiresAt(fields.required("expiresAt", body.expiresAt(), Fleet::expiresAt))
                // A PUT without the field must not lift the limit.
                .allowedNames(body.allowedNames().orElse(before == null ? List.of() : before.allowedNames()))
                .token(before == null ? secret() : before.token())
                .rollout(before == null ? null : before.rollout())
                .build();
    }

    private static int limit(long given) {
        // The model names the allowed numbers.
        return (int) Math.max(0, Math.min(Integer.MAX_VALUE, given));
    }

    private static String secret() {
        return UUID.randomUUID().toString();
    }

    /** The answer has the token, so that one request is enough. */
    @Override
    protected ApiResponse created(Fleet fleet) {
        String id = fleet.id().value();
        return ApiResponse.ok(new FleetBody.Created(
                        id, Envelope.self(COLLECTION, id), context.enrollments().fleetToken(fleet)))
                .withStatus(201);
    }

    private CompletionStage<ApiResponse> replaceToken(RequestContext request) {
        String token = secret();
        return alter(request, fleet -> fleet.with().token(token).build());
    }

    private CompletionStage<ApiResponse> revokeToken(RequestContext request) {
        return alter(request, fleet -> fleet.with().token(null).build());
    }

    private CompletionStage<ApiResponse> putRollout(RequestContext request) {
        Fleet.Rollout rollout = request.jsonAs(Fleet.Rollout.class);
        if (rollout.operation() == null || rollout.operation().isBlank()) {
            throw ApiErrors.required("operation");
        }
        if (rollout.done().size() + rollout.underWay().size() > Fleets.MAX_ROUTERS) {
            throw ApiErrors.couldNotValidate(
                    "done",
                    "at most " + Fleets.MAX_ROUTERS + " routers",
                    rollout.done().size());
        }
        int hosts = rollout.underWay().values().stream()
                .mapToInt(router -> router == null ? 0 : router.hosts().size())
                .sum();
        if (hosts > Fleets.MAX_AWAITED_HOSTS) {
            throw ApiErrors.couldNotValidate("underWay", "at most " + Fleets.MAX_AWAITED_HOSTS + " hosts", hosts);
        }
        Instant longest = request.now().plus(HELD);
        Instant asked = rollout.heldUntil();
        Instant end = asked != null && asked.isBefore(longest) ? asked : longest;
        return alter(request, fleet -> {
            Fleet.Rollout before = fleet.rollout();
            if (before != null && before.isHeld(request.now()) && !Objects.equals(before.runBy(), rollout.runBy())) {
                throw ApiErrors.canNotBeUpdated("another operation is in progress on fleet '" + fleet.name() + "' ("
                        + before.operation() + "): wait until it finishes");
            }
            return fleet.with().rollout(rollout.heldUntil(end)).build();
        });
    }

    private CompletionStage<ApiResponse> alter(RequestContext request, Function<Fleet, Fleet> change) {
        return change(request, before -> {
            Fleet after = change.apply(before)
                    .with()
                    .meta(before.meta().touched(request.now()))
                    .build();
            return List.of(new Change.Put<>(Fleets.TYPE, after, before));
        });
    }
}
