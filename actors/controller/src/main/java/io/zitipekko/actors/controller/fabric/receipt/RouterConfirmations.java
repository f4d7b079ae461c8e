package io.zitipekko.actors.controller.fabric.receipt;

import static io.zitipekko.bodies.json.SharedMapper.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.controller.fabric.FabricDirectory;
import io.zitipekko.actors.controller.status.RevocationReceipt.Node;
import io.zitipekko.actors.controller.status.RevocationReceipt.State;
import io.zitipekko.actors.controller.status.RouterStatus;
import io.zitipekko.actors.model.Deadline;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.channel.message.Results;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.ControlHeader;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.xgress.CircuitId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;

/**
 * Asks routers about one revocation. Ours confirm it themselves. OpenZiti's can only be inspected.
 *
 * @param view a model in which the identities are disabled
 * @param circuits their known circuits
 */
record RouterConfirmations(
        FabricDirectory fabric,
        ModelView view,
        List<IdentityId> identities,
        Set<CircuitId> circuits,
        Deadline deadline) {
    private static final String POSITION = "router-data-model-index";
    private static final String CHANNELS = "identity-connection-statuses";
    private static final String CIRCUITS = "router-circuits";

    /** Requests that wait at one router, so that a large group does not fill its control channel. */
    private static final int AT_ONCE = 100;

    /** Never fails. */
    CompletionStage<Node> of(EdgeRouter router) {
        Optional<RouterStatus> status = fabric.router(router.id());
        if (status.isEmpty()) {
            return CompletableFuture.completedFuture(
                    node(router, State.UNCONFIRMED, "it is not connected to any reachable controller"));
        }
        boolean confirms = status.get().isOurs();
        return (confirms ? ask(router, 0) : deadline.await(() -> inspect(router)))
                .exceptionally(failure -> Optional.of(
                        Cause.of(failure) instanceof TimeoutException
                                ? "it did not answer"
                                : Explanation.of(Cause.of(failure))))
                .thenApply(obstacle -> obstacle.map(reason -> node(router, State.UNCONFIRMED, reason))
                        .orElseGet(() -> node(router, confirms ? State.CONFIRMED : State.INSPECTED, "")));
    }

    private static Node node(EdgeRouter router, State state, String reason) {
        return new Node(router.id().value(), router.name(), state, reason);
    }

    /** Asks about the identities from this position on, up to the first obstacle. */
    private CompletionStage<Optional<String>> ask(EdgeRouter router, int from) {
        int to = Math.min(identities.size(), from + AT_ONCE);
        CompletionStage<Optional<String>> first = CompletableFuture.completedFuture(Optional.empty());
        for (IdentityId identity : identities.subList(from, to)) {
            first = first.thenCombine(ask(router, identity), (earlier, own) -> earlier.or(() -> own));
        }
        return first.thenComposeAsync(
                obstacle -> obstacle.isPresent() || to == identities.size()
                        ? CompletableFuture.completedFuture(obstacle)
                        : ask(router, to),
                deadline.executor());
    }

    private CompletionStage<Optional<String>> ask(EdgeRouter router, IdentityId identity) {
        Headers headers = Headers.builder()
                .uint64(ControlHeader.DATA_MODEL_INDEX, view.index())
                .string(ControlHeader.REVOKED_IDENTITY, identity.value())
                .build();
        return fabric.ask(
                        router.id(),
                        Message.of(ControlContentType.CONFIRM_REVOCATION, headers, view.timelineId()),
                        deadline.left())
                .thenApply(answer ->
                        Results.isSuccess(answer) ? Optional.empty() : Optional.of(PlainText.of(answer.bodyText())));
    }

    /** The index comes first. Once the router has it, the identity cannot connect again after the second look. */
    private CompletionStage<Optional<String>> inspect(EdgeRouter router) {
        return value(router, POSITION).thenCompose(position -> {
            long index = position.path("index").asLong();
            if (router.transit() && index == 0) {
                // It needs no data model, because no identity connects to it.
                return CompletableFuture.completedFuture(Optional.empty());
            }
            if (index < view.index() || !position.path("timeline").asText().equals(view.timelineId())) {
                return CompletableFuture.completedFuture(
                        Optional.of("its data model is at index " + index + ", and lacks change " + view.index()));
            }
            return identities.contains(new IdentityId(router.id().value())) ? openCircuit(router) : openChannel(router);
        });
    }

    private CompletionStage<Optional<String>> openChannel(EdgeRouter router) {
        return value(router, CHANNELS).thenApply(all -> {
            if (!all.has("identity_connections")) {
                return Optional.of("it does not report which identities are connected");
            }
            return identities.stream()
                    .flatMap(identity -> all.path("identity_connections")
                            .path(identity.value())
                            .path("connections")
                            .valueStream())
                    .filter(channel -> !channel.path("closed").asBoolean())
                    .findAny()
                    .map(_ -> "the identity is still connected to it");
        });
    }

    /** A router's own identity has no channel. */
    private CompletionStage<Optional<String>> openCircuit(EdgeRouter router) {
        return value(router, CIRCUITS)
                .thenApply(all -> circuits.stream()
                        .filter(circuit -> all.path("circuits").has(circuit.value()))
                        .findFirst()
                        .map(circuit -> "it still has circuit " + circuit));
    }

    private CompletionStage<JsonNode> value(EdgeRouter router, String name) {
        return fabric.inspect(router.id(), List.of(name), deadline.left())
                .thenApplyAsync(
                        answer -> {
                            String text = answer.values().get(name);
                            if (text == null) {
                                throw new IllegalStateException("it lacks the inspection " + name);
                            }
                            try {
                                return JSON.readTree(text);
                            } catch (JsonProcessingException e) {
                                throw new IllegalStateException("its inspection " + name + " is not JSON", e);
                            }
                        },
                        deadline.executor());
    }
}
