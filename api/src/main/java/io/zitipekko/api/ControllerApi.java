package io.zitipekko.api;

import io.zitipekko.actors.controller.history.use.UseHistory;
import io.zitipekko.api.client.ClientApi;
import io.zitipekko.api.client.ClientContext;
import io.zitipekko.api.dashboard.DashboardRoutes;
import io.zitipekko.api.dashboard.PreviewRoutes;
import io.zitipekko.api.fabric.ClusterMembership;
import io.zitipekko.api.fabric.DataIntegrityRoutes;
import io.zitipekko.api.fabric.FabricApi;
import io.zitipekko.api.health.HealthRoutes;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.RouteTable;
import io.zitipekko.api.http.server.ApiServer;
import io.zitipekko.api.management.ManagementApi;
import io.zitipekko.api.management.entity.ManagementContext;
import io.zitipekko.api.management.network.AccessPreview;
import io.zitipekko.api.oidc.OidcApi;
import io.zitipekko.api.oidc.OidcContext;
import io.zitipekko.api.request.AccessRequestRoutes;
import io.zitipekko.api.scim.ScimApi;
import io.zitipekko.api.scim.ScimTokenRoutes;
import io.zitipekko.api.specification.SpecificationRoutes;
import io.zitipekko.transport.tls.TlsPeer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.util.ByteString;

/** The client, management, fabric and OpenID APIs, the health checks and the web pages of a controller, on one listener. */
public final class ControllerApi {
    private ControllerApi() {}

    /**
     * The routes of a listener, for an {@link ApiServer}.
     *
     * @param controllerId id of this controller, for inspections
     * @param bindings names of the offered APIs, as in a node file: {@code edge-client}, {@code edge-management}, {@code fabric},
     *     {@code health-checks}. The listener serves no others, except {@code oidc}
     * @param oidc the OpenID provider; empty if this listener does not offer it
     * @param membership the controllers of the network; empty for a lone controller
     * @param others more routes of this listener, such as those of the endpoint for Prometheus and web pages
     */
    public static List<ApiRoutes> routes(
            ClientContext context,
            UseHistory use,
            String controllerId,
            Set<String> bindings,
            Optional<OidcContext> oidc,
            Optional<ClusterMembership> membership,
            List<ApiRoutes> others) {
        List<ApiRoutes> routes = routes(context, use, controllerId, bindings, membership);
        routes.addAll(others);
        if (others.stream().anyMatch(page -> page.basePath().equals("/" + DashboardRoutes.PATH))) {
            AccessPreview access =
                    new AccessPreview(context.fabric(), use, context.api().handlers());
            routes.add(new PreviewRoutes(context.api(), access, RouteTable.of(routes)).route());
        }
        routes.addAll(SpecificationRoutes.describing(routes, context.api()));
        if (bindings.contains("edge-management") && !bindings.contains("edge-client")) {
            routes.add(ClientApi.firstContact(context));
        }
        oidc.ifPresent(provider -> routes.add(OidcApi.routes(provider)));
        return routes;
    }

    /** The HTTP server with these {@link #routes}, which a {@code TlsServerProtocol} attaches to each connection. */
    public static Function<TlsPeer, Flow<ByteString, ByteString, NotUsed>> handler(
            ClientContext context,
            UseHistory use,
            String controllerId,
            Set<String> bindings,
            Optional<OidcContext> oidc,
            Optional<ClusterMembership> membership,
            List<ApiRoutes> others) {
        return ApiServer.handler(context.api(), routes(context, use, controllerId, bindings, oidc, membership, others));
    }

    private static List<ApiRoutes> routes(
            ClientContext context,
            UseHistory use,
            String controllerId,
            Set<String> bindings,
            Optional<ClusterMembership> membership) {
        ManagementContext management = ManagementContext.of(context.api(), context.sessions(), context.fabric());
        List<ApiRoutes> routes = new ArrayList<>();
        if (bindings.contains("edge-client")) {
            routes.add(ClientApi.routes(context));
            routes.add(new AccessRequestRoutes(context).ofClients());
            routes.add(ScimApi.routes(context.api()));
        }
        if (bindings.contains("edge-management")) {
            ApiRoutes.Builder integrity = ApiRoutes.under(ManagementApi.BASE);
            new DataIntegrityRoutes(context.api().model()).addTo(integrity);
            routes.add(integrity.build());
            routes.add(new ScimTokenRoutes(context.api()).routes());
            routes.add(ClientApi.managementRoutes(context));
            routes.add(ManagementApi.routes(management, use));
            routes.add(new AccessRequestRoutes(context).ofAdministrators());
        }
        if (bindings.contains("fabric")) {
            routes.add(FabricApi.routes(management, controllerId, membership));
        }
        if (bindings.contains("health-checks")) {
            routes.add(new HealthRoutes(context.api().model(), context.api().cluster()).routes());
        }
        return routes;
    }
}
