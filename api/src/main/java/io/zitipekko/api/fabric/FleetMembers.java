package io.zitipekko.api.fabric;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.controller.status.LinkStatus;
import io.zitipekko.actors.controller.status.RouterStatus;
import io.zitipekko.actors.fleet.FleetNode;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.Fleet;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.type.Controllers;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.management.entity.Reading;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The routers of a fleet with the figures by which an operator sees whether they work. */
final class FleetMembers {
    private FleetMembers() {}

    /** All members in one list without pages, ordered by name. */
    static ApiResponse of(Fleet fleet, Reading reading) {
        Map<RouterId, Integer> links = new HashMap<>();
        for (LinkStatus link : reading.fabric().links()) {
            if (link.state() == LinkStatus.State.CONNECTED) {
                links.merge(link.source(), 1, Integer::sum);
                links.merge(link.dest(), 1, Integer::sum);
            }
        }
        Set<String> joined = reading.fabric().inActorCluster(FleetNode.Type.ROUTER);
        ArrayNode members = Json.array();
        FleetResource.routers(fleet, reading).stream()
                .sorted(Comparator.comparing(EdgeRouter::name))
                .forEach(router -> members.add(member(router, links.getOrDefault(router.id(), 0), reading)
                        .put("inActorCluster", joined.contains(router.id().value()))));
        return ApiResponse.ok(members);
    }

    private static ObjectNode member(EdgeRouter router, int links, Reading reading) {
        Optional<RouterStatus> status = reading.fabric().router(router.id());
        return Json.object()
                .put("id", router.id().value())
                .put("name", router.name())
                .put("state", state(router, status, reading))
                .put("isOnline", status.isPresent())
                .put(
                        "isReady",
                        !router.disabled()
                                && status.filter(FleetMembers::hasModel).isPresent())
                .put("isQuiesced", reading.fabric().isQuiesced(router.id()))
                .put("version", status.map(one -> one.version().release()).orElse(""))
                .put("connectedControllers", reading.fabric().controllersOf(router.id()))
                .put("controllerCount", Math.max(1, reading.view().count(Controllers.TYPE)))
                .put("links", links)
                .put("terminators", reading.fabric().terminators(router.id()).size())
                .put(
                        "connectedAt",
                        status.map(online -> Json.date(online.connectedAt())).orElse(null));
    }

    private static boolean hasModel(RouterStatus status) {
        return status.syncStatus() == RouterStatus.SyncStatus.DONE;
    }

    private static String state(EdgeRouter router, Optional<RouterStatus> status, Reading reading) {
        if (router.disabled()) {
            return "disabled";
        }
        if (status.isEmpty()) {
            return "offline";
        }
        if (reading.fabric().isQuiesced(router.id())) {
            return "quiesced";
        }
        return switch (status.get().syncStatus()) {
            case DONE -> "ready";
            case RESYNC_WAIT, ERROR, HELLO_TIMEOUT -> "without data model";
            default -> "starting";
        };
    }
}
