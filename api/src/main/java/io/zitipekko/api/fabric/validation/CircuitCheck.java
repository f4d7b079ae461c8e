package io.zitipekko.api.fabric.validation;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.controller.fabric.FabricDirectory.Inspection;
import io.zitipekko.actors.controller.status.CircuitStatus;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.api.management.entity.ManagementContext;
import io.zitipekko.transport.management.proto.RouterCircuitDetail;
import io.zitipekko.transport.management.proto.RouterCircuitDetails;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * Compares the circuits in a router's forwarding table with those of the controllers. A circuit that ends in an SDK must also be known to the router's
 * side for SDKs and to the SDK itself.
 */
final class CircuitCheck implements RouterCheck<RouterCircuitDetails> {
    private static final String FORWARDER = "router-circuits";
    private static final String EDGE = "router-edge-circuits";
    private static final String SDK = "router-sdk-circuits";
    /** The kind of an end whose circuit goes on to the SDK. */
    private static final String IN_SDK = "xg-edge-fwd";

    private final ManagementContext context;
    private final String controllerId;

    CircuitCheck(ManagementContext context, String controllerId) {
        this.context = context;
        this.controllerId = controllerId;
    }

    @Override
    public CompletionStage<RouterCircuitDetails> check(EdgeRouter router) {
        return InspectedRouter.ask(
                context,
                router.id(),
                List.of(FORWARDER, EDGE, SDK),
                answer -> compare(router, InspectedRouter.value(answer, FORWARDER, "circuits"), SdkSide.of(answer)));
    }

    /**
     * The circuits that end in SDKs, as a router and its SDKs know them.
     *
     * @param silent circuits whose SDK has not answered
     * @param anySilent whether the router does not tell which SDKs have not answered
     */
    private record SdkSide(Set<String> edge, Set<String> sdk, Set<String> silent, boolean anySilent) {
        static SdkSide of(Inspection answer) {
            Set<String> silent = new HashSet<>();
            JsonNode told = InspectedRouter.whole(answer, SDK);
            JsonNode unknown = told.path("unknown");
            unknown.forEach(id -> silent.add(id.asText()));
            boolean anySilent = unknown.isMissingNode() && !told.path("errors").isEmpty();
            return new SdkSide(ids(answer, EDGE), ids(answer, SDK), silent, anySilent);
        }

        private static Set<String> ids(Inspection answer, String name) {
            Set<String> ids = new HashSet<>();
            InspectedRouter.value(answer, name, "circuits")
                    .forEach(circuit -> ids.add(circuit.path("circuitId").asText()));
            return ids;
        }

        boolean lacksInSdk(String id) {
            return !sdk.contains(id) && !silent.contains(id) && !anySilent;
        }
    }

    private RouterCircuitDetails compare(EdgeRouter router, JsonNode atRouter, SdkSide sdks) {
        Map<String, RouterCircuitDetail> circuits = new LinkedHashMap<>();
        for (CircuitStatus circuit : context.fabric().circuits()) {
            String id = circuit.id().value();
            if (circuit.nodes().contains(router.id())) {
                JsonNode there = atRouter.path(id);
                circuits.put(id, circuit(id, false, there, sdks));
            }
        }
        atRouter.fields().forEachRemaining(entry -> {
            // Another controller's circuits may be news that have not arrived here.
            if (entry.getValue().path("ctrlId").asText().equals(controllerId)) {
                circuits.computeIfAbsent(entry.getKey(), id -> circuit(id, true, entry.getValue(), sdks));
            }
        });
        return RouterCircuitDetails.newBuilder()
                .setRouterId(router.id().value())
                .setRouterName(router.name())
                .setValidateSuccess(true)
                .putAllDetails(circuits)
                .build();
    }

    private static RouterCircuitDetail circuit(String id, boolean missingHere, JsonNode there, SdkSide sdks) {
        RouterCircuitDetail.Builder circuit = RouterCircuitDetail.newBuilder()
                .setCircuitId(id)
                .setMissingInCtrl(missingHere)
                .setMissingInForwarder(there.isMissingNode());
        there.path("destinations")
                .fields()
                .forEachRemaining(entry ->
                        circuit.putDestinations(entry.getKey(), entry.getValue().asText()));
        if (circuit.getDestinationsMap().containsValue(IN_SDK)) {
            circuit.setMissingInEdge(!sdks.edge().contains(id)).setMissingInSdk(sdks.lacksInSdk(id));
        }
        return circuit.build();
    }

    @Override
    public boolean agrees(RouterCircuitDetails result) {
        return result.getDetailsMap().values().stream()
                .noneMatch(circuit -> circuit.getMissingInCtrl()
                        || circuit.getMissingInForwarder()
                        || circuit.getMissingInEdge()
                        || circuit.getMissingInSdk());
    }

    @Override
    public RouterCircuitDetails failed(EdgeRouter router, String reason) {
        return RouterCircuitDetails.newBuilder()
                .setRouterId(router.id().value())
                .setRouterName(router.name())
                .setMessage(reason)
                .build();
    }
}
