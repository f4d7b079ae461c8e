package io.zitipekko.actors.controller.fabric.control;

import static io.zitipekko.bodies.json.SharedMapper.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.controller.fabric.router.ConnectedRouter;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.type.trust.RouterExclusions;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.channel.message.Results;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.proto.InspectRequest;
import io.zitipekko.transport.control.proto.InspectResponse;
import io.zitipekko.transport.identity.Fingerprint;
import io.zitipekko.transport.logging.LogLine;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.thread.Background;
import io.zitipekko.transport.thread.Timers;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.StreamSupport;

/** Tells a router that it is out of the network, and stores whether it has stopped. Thread-safe. */
public record Exclusions(Model model, Timers timers) {
    private static final String CIRCUITS = "router-circuits";

    /** Time for the last message, which may be on another of the channel's connections than the first to close. */
    private static final long READS_WITHIN_MILLIS = 250;

    private static final Duration ANSWERS_WITHIN = Duration.ofSeconds(4);

    /** The router may be disabled and then deleted while its answer is on the way. */
    private static final int ATTEMPTS = 3;

    /**
     * Sends the last message, asks whether the router has stopped, and closes its channel.
     *
     * @param certificate the excluded one. A router that has renewed it is still connected with an older one
     */
    void tell(ConnectedRouter router, Fingerprint certificate, String reason) {
        router.dismiss(ControlContentType.DATA_STATE_CHANGE_SET, Routers.disabled(router.id()));
        CompletionStage<Boolean> answer = timers.pause(Duration.ofMillis(READS_WITHIN_MILLIS))
                .thenCompose(_ -> hasStopped(router))
                .orTimeout(ANSWERS_WITHIN.toMillis(), TimeUnit.MILLISECONDS);
        answer.whenComplete((stopped, failure) -> {
            router.close(reason);
            if (failure == null && stopped) {
                settle(router, certificate);
            } else {
                LogLine.warn(Routers.LOG)
                        .router(router.id())
                        .log("{} is excluded ({}), but has not confirmed that it has no circuits left", router, reason);
            }
        });
    }

    /** Without a controller no router gets a new circuit. So one that cannot confirm has stopped if it has none. */
    private static CompletionStage<Boolean> hasStopped(ConnectedRouter router) {
        if (router.status().isOurs()) {
            return router.request(
                            Lane.HIGH,
                            Message.of(ControlContentType.CONFIRM_EXCLUSION, Headers.EMPTY, ""),
                            ANSWERS_WITHIN)
                    .thenApply(Results::isSuccess);
        }
        byte[] inspection =
                InspectRequest.newBuilder().addRequestedValues(CIRCUITS).build().toByteArray();
        return router.request(
                        Lane.HIGH,
                        Message.of(ControlContentType.INSPECT_REQUEST, Headers.EMPTY, inspection),
                        ANSWERS_WITHIN)
                .thenApplyAsync(Exclusions::showsNoOpenCircuit, Background.THREADS);
    }

    private static boolean showsNoOpenCircuit(Message answer) {
        try {
            for (InspectResponse.InspectValue value :
                    InspectResponse.parseFrom(answer.bodyBytes()).getValuesList()) {
                if (value.getName().equals(CIRCUITS)) {
                    JsonNode circuits = JSON.readTree(value.getValue()).path("circuits");
                    return circuits.isObject()
                            && StreamSupport.stream(circuits.spliterator(), false)
                                    .allMatch(Exclusions::hasEnded);
                }
            }
            return false;
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** OpenZiti's routers list a closed circuit for some more seconds. */
    private static boolean hasEnded(JsonNode circuit) {
        JsonNode ends = circuit.path("destinations");
        return ends.isObject()
                && StreamSupport.stream(ends.spliterator(), false)
                        .allMatch(end -> end.asText().equals("missing"));
    }

    /** Stores that the router has stopped. Never fails: otherwise it is asked again when it connects. */
    public CompletionStage<Void> settle(ConnectedRouter router, Fingerprint certificate) {
        return settle(router, certificate, ATTEMPTS).exceptionally(failure -> {
            LogLine.warn(Routers.LOG)
                    .router(router.id())
                    .log("{} has stopped, but stays unconfirmed: {}", router, Explanation.of(failure));
            return null;
        });
    }

    private CompletionStage<Void> settle(ConnectedRouter router, Fingerprint certificate, int attempts) {
        String id = router.id().value();
        Proposal.Author author = new Proposal.Author("router", id, id, router.source("confirm exclusion"));
        return RouterExclusions.settlement(model.view(), router.id(), certificate)
                .map(change -> model.propose(new Proposal(List.of(change), author))
                        .thenAccept(_ -> {})
                        .exceptionallyCompose(failure -> attempts > 1
                                ? timers.pause(Duration.ofMillis(READS_WITHIN_MILLIS))
                                        .thenCompose(_ -> settle(router, certificate, attempts - 1))
                                : CompletableFuture.failedStage(failure)))
                .orElseGet(() -> CompletableFuture.completedStage(null));
    }
}
