package io.zitipekko.api.client.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.controller.fabric.FabricDirectory;
import io.zitipekko.actors.controller.status.RouterStatus;
import io.zitipekko.actors.controller.status.RouterStatus.SyncStatus;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.trust.TrustedRouters;
import io.zitipekko.api.entity.Links;
import io.zitipekko.api.entity.Shapes;
import io.zitipekko.api.http.Json;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The JSON of routers for SDKs. SDKs compare {@code name} and {@code supportedProtocols} to find the same router in different answers. So these
 * values must be identical everywhere, byte for byte, and only this class writes them (protocol/05 sections 8.2 and 13).
 */
public final class RouterJson {
    private RouterJson() {}

    /** A router in the list {@code /current-identity/edge-routers}. */
    public static ObjectNode listed(EdgeRouter router, ModelView view, FabricDirectory fabric) {
        ObjectNode out = Shapes.base(router, "edge-routers", Links.below("edge-routers"));
        out.setAll(common(router, view, fabric));
        if (!router.appData().isEmpty()) {
            out.set("appData", Json.tree(router.appData()));
        }
        return out;
    }

    /** The routers of a service session or of {@code /services/{id}/edge-routers}. */
    public static ArrayNode all(Collection<RouterId> ids, ModelView view, FabricDirectory fabric) {
        ArrayNode out = Json.array();
        inOrder(ids, view).forEach(router -> {
            ObjectNode one = common(router, view, fabric);
            one.set("urls", one.get("supportedProtocols"));
            out.add(one);
        });
        return out;
    }

    /** The enrolled edge routers with these ids, by name. Hosts bind at the first few, so those come first that apps need. */
    public static List<EdgeRouter> inOrder(Collection<RouterId> ids, ModelView view) {
        return ids.stream()
                .map(id -> view.get(EdgeRouters.TYPE, id))
                .flatMap(Optional::stream)
                .filter(router -> router.verified() && !router.transit())
                .sorted(Comparator.comparing((EdgeRouter router) -> !TrustedRouters.has(view, router.id()))
                        .thenComparing(EdgeRouter::name))
                .toList();
    }

    /** The network interfaces of a router; null if it is not connected or has not reported any. */
    public static JsonNode interfaces(Optional<RouterStatus> status) {
        ArrayNode out = Json.array();
        status.ifPresent(online -> online.interfaces().forEach(one -> {
            ObjectNode each = out.addObject()
                    .put("name", one.name())
                    .put("hardwareAddress", one.hardwareAddress())
                    .put("mtu", one.mtu())
                    .put("index", one.index())
                    .put("isUp", flag(one.flags(), 0))
                    .put("isBroadcast", flag(one.flags(), 1))
                    .put("isLoopback", flag(one.flags(), 2))
                    .put("isMulticast", flag(one.flags(), 4))
                    .put("isRunning", flag(one.flags(), 5));
            each.set("addresses", Shapes.texts(one.addresses()));
        }));
        return out.isEmpty() ? NullNode.getInstance() : out;
    }

    private static boolean flag(long flags, int bit) {
        return (flags >> bit & 1) == 1;
    }

    private static ObjectNode common(EdgeRouter router, ModelView view, FabricDirectory fabric) {
        // SDKs cannot connect to a router that has not reported its listeners yet. They see it as offline.
        Optional<RouterStatus> status = fabric.router(router.id())
                .filter(known -> !known.supportedProtocols().isEmpty());
        ObjectNode out = Json.object();
        out.put("name", router.name());
        out.put("hostname", status.map(RouterStatus::hostname).orElse(""));
        out.put("isOnline", status.isPresent() && !router.disabled());
        ObjectNode protocols = out.putObject("supportedProtocols");
        status.ifPresent(known -> known.supportedProtocols().forEach(protocols::put));
        out.put(
                "syncStatus",
                status.map(RouterStatus::syncStatus).orElse(SyncStatus.UNKNOWN).json());
        out.put("cost", router.cost());
        out.put("noTraversal", router.noTraversal());
        out.put("disabled", router.disabled());
        if (TrustedRouters.has(view, router.id())) {
            out.put("trusted", true);
        }
        ArrayNode capabilities = out.putArray("capabilities");
        status.ifPresent(known -> known.capabilities().forEach(capabilities::add));
        status.ifPresent(known -> out.put("version", known.version().version()));
        return out;
    }
}
