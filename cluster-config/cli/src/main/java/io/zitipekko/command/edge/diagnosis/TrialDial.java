package io.zitipekko.command.edge.diagnosis;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.CommandFailure;
import io.zitipekko.command.run.Foreground;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.dial.RouteTrace;
import io.zitipekko.transport.text.ProgramName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** A dial without data as one identity, for {@code explain} and {@code ping}. A command makes it, or a tunneler for it. Blocks. */
public final class TrialDial {
    private static final Duration HOP_TIMEOUT = Duration.ofSeconds(2);

    private final ZitiContext ziti;
    private final String service;
    private final DialChoice choice;

    TrialDial(ZitiContext ziti, String service, DialChoice choice) {
        this.ziti = ziti;
        this.service = service;
        this.choice = choice;
    }

    /** @param address empty for the service's first */
    public TrialDial(ZitiContext ziti, String service, String address) {
        this(ziti, service, DialChoice.of(address));
    }

    /**
     * Dials first: that reports this device's posture, and shows whether this machine reaches a router.
     *
     * @param outcome gets the reason if the dial is refused, and nothing if it succeeds
     */
    public Steps explain(Consumer<Optional<String>> outcome) {
        CompletionStage<ArrayNode> dialed = choice.dial(ziti, service)
                .thenCompose(trace -> ConnectionTable.of(ziti, trace).whenComplete((rows, failure) -> trace.close()));
        Optional<String> refusal = Foreground.await(dialed.handle(
                (connection, failure) -> Optional.ofNullable(failure).map(ZitiException::reasonOf)));
        Steps steps = new Steps(ManagementClient.object(Foreground.await(ziti.get(choice.explain(service, true)))));
        JsonNode last =
                steps.json().path("steps").path(steps.json().path("steps").size() - 1);
        // Without an address the host must refuse, which is no fault.
        if (refusal.isPresent() && last.path("details").has("needs")) {
            return steps;
        }
        outcome.accept(refusal);
        if (refusal.isEmpty()) {
            steps.json().set("connections", Foreground.await(dialed));
        } else if (!steps.hasFailed() || last.path("step").asText().equals("target")) {
            // The controller keeps the host's reason from users, but their own dial gets it.
            steps.failed("dial", refusal.get(), "");
        }
        return steps;
    }

    /** Without a dial: the controller's steps, if they end with the offer to ask for the service. */
    public Optional<Steps> offerToAsk() {
        // OpenZiti's controllers cannot explain, and a busy one refuses to. The caller has a true answer anyway.
        return Foreground.await(ziti.get(choice.explain(service, false))
                        .thenApply(answer -> Optional.of(new Steps(ManagementClient.object(answer))))
                        .exceptionally(unanswered -> Optional.empty()))
                .filter(steps -> steps.json().findValue("mayAskFor") != null);
    }

    /** The round trip to each hop, and the connections on the way. */
    public JsonNode ping() {
        List<RouteTrace.Hop> hops = new ArrayList<>();
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        try (RouteTrace trace = Foreground.await(choice.dial(ziti, service).exceptionally(failure -> {
            throw new CommandFailure(
                    Terminal.text(ZitiException.reasonOf(failure)) + ": '" + ProgramName.typed()
                            + " explain' finds the cause",
                    failure);
        }))) {
            // The first round would also measure the loading of classes.
            Hops.walk(trace, 1, 2, HOP_TIMEOUT, (hop, number) -> {});
            // Hop 1 is the circuit's near end, in the same router as hop 2.
            Hops.walk(trace, 2, Hops.MOST, HOP_TIMEOUT, (hop, number) -> hops.add(hop));
            json.set("connections", Foreground.await(ConnectionTable.of(ziti, trace)));
        }
        ArrayNode rows = json.putArray("hops");
        for (int i = 0; i < hops.size(); i++) {
            RouteTrace.Hop hop = hops.get(i);
            String time = hop.error().isEmpty() ? Terminal.millis(hop.time()) : hop.error();
            if (Hops.isRouter(hop)) {
                rows.addObject()
                        .put("time", time)
                        .put("routerId", hop.id())
                        .put("router", Hops.ownRouterName(ziti, hop.id()).orElse(null));
            } else if (i == hops.size() - 1) {
                rows.addObject().put("time", time).put("end", hop.type().isEmpty() ? "next hop" : "host of " + service);
            }
        }
        // Some SDKs never answer as hosts, so the circuit's far end is enough.
        return json.put(
                "reached",
                hops.stream().anyMatch(hop -> !Hops.isRouter(hop) && hop.error().isEmpty()));
    }
}
