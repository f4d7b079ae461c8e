package io.zitipekko.api.management.router;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.EdgeRouterBuilder;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Enrollments;
import io.zitipekko.api.entity.PublicSymbols;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiError;
import io.zitipekko.api.management.entity.EntityResource;
import io.zitipekko.api.management.entity.Fields;
import io.zitipekko.api.management.entity.ManagementContext;
import io.zitipekko.api.management.entity.Reading;
import java.time.Instant;
import java.util.List;

/**
 * All routers of the network, as {@code /transit-routers} and {@code /routers} show them. Routers without an edge are created and changed here. Edge
 * routers appear as verified and without an enrollment, and cannot be changed here. protocol/06 section 6.5.
 */
public final class TransitRouterResource extends EntityResource<EdgeRouter> {
    /** Fields that only {@code /edge-routers} shows. */
    private static final List<String> EDGE_ONLY = List.of(
            "capabilities",
            "capabilitiesMask",
            "certPem",
            "hostname",
            "supportedProtocols",
            "syncStatus",
            "versionInfo");

    private static final List<String> ENROLLMENT =
            List.of("enrollmentCreatedAt", "enrollmentExpiresAt", "enrollmentJwt", "enrollmentToken");

    /** @param collection {@code transit-routers} or {@code routers} */
    public TransitRouterResource(ManagementContext context, String collection) {
        super(
                context,
                collection,
                "router",
                EdgeRouters.TYPE,
                PublicSymbols.routers()
                        .bool("isVerified", TransitRouterResource::verified)
                        .build(),
                List.of());
    }

    private static boolean verified(EdgeRouter router) {
        return router.verified() || !router.transit();
    }

    @Override
    protected void describe(EdgeRouter router, ObjectNode out, Reading reading) {
        RouterShape.describe(router, out, reading);
        out.put("isVerified", verified(router));
        out.remove(EDGE_ONLY);
        if (!router.transit()) {
            out.remove(ENROLLMENT);
        }
        if (router.fingerprint() == null) {
            out.putNull("fingerprint");
        }
    }

    @Override
    protected EdgeRouter read(Fields<EdgeRouter> fields, String id, Instant now) {
        EdgeRouter before = fields.before();
        if (before != null && !before.transit()) {
            throw ApiError.of("CAN_NOT_UPDATE_ROUTER", 409, "Edge routers are changed under /edge-routers")
                    .because("id", "is an edge router", before.id());
        }
        EdgeRouterBuilder router = before == null
                ? EdgeRouterBuilder.builder().id(new RouterId(id)).transit(true)
                : EdgeRouterBuilder.builder(before);
        return router.meta(fields.meta(now))
                .name(fields.requiredText("name", EdgeRouter::name))
                .cost(fields.cost("cost", EdgeRouter::cost))
                .noTraversal(fields.bool("noTraversal", EdgeRouter::noTraversal, false))
                .disabled(fields.bool("disabled", EdgeRouter::disabled, false))
                .configs(RouterFields.configs(fields))
                .allowedNames(RouterFields.allowedNames(fields))
                .ctrlChanListeners(RouterFields.ctrlChanListeners(fields))
                .build();
    }

    @Override
    protected List<Change> deletion(EdgeRouter router, ModelView view, RequestContext request) {
        if (!router.transit()) {
            throw missing(request);
        }
        return super.deletion(router, view, request);
    }

    @Override
    protected List<Change> creation(EdgeRouter router, RequestContext request) {
        return List.of(
                new Change.Put<>(EdgeRouters.TYPE, router, null),
                new Change.Put<>(
                        Enrollments.TYPE, context.enrollments().prepareTransitRouter(router.id(), null), null));
    }
}
