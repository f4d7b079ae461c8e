package io.zitipekko.command.edge.diagnosis;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.tunneler.overlay.Catalog;
import io.zitipekko.bodies.ExplanationBody;
import io.zitipekko.bodies.json.Bodies;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The JSON of {@code explain}: steps in the order of the way, and the worst of their results. */
public record Steps(ObjectNode json) {
    static final String OK = "ok";
    static final String UNKNOWN = "unknown";
    static final String FAILED = "failed";

    public static Steps none(String identity, String service) {
        return none(identity, Optional.empty(), service);
    }

    /** No steps yet, for an identity of the tunneler. */
    public static Steps none(Catalog identity, String service) {
        return none(identity.name(), Optional.of(identity.displayName()), service);
    }

    private static Steps none(String identity, Optional<String> displayName, String service) {
        return new Steps(Bodies.json(new ExplanationBody(
                identity,
                service,
                displayName,
                OK,
                List.of(),
                Optional.empty(),
                Map.of(),
                Optional.empty(),
                List.of(),
                "")));
    }

    ExplanationBody body() {
        return Bodies.read(json, ExplanationBody.class);
    }

    public Steps ok(String step, String text) {
        return add(step, OK, text, "");
    }

    public Steps failed(String step, String text, String advice) {
        return add(step, FAILED, text, advice);
    }

    Steps unknown(String step, String text, String advice) {
        return add(step, UNKNOWN, text, advice);
    }

    private Steps add(String step, String result, String text, String advice) {
        json.withArray("steps")
                .add(Bodies.json(
                        new ExplanationBody.Step(step, result, text, advice, List.of(), Map.of(), Optional.empty())));
        return worsen(result);
    }

    /** Puts the steps of {@code earlier} before these, unless these have one of the same kind. */
    public Steps after(JsonNode earlier) {
        int index = 0;
        List<String> known = json.path("steps").findValuesAsText("step");
        for (JsonNode step : earlier.path("steps")) {
            if (!known.contains(step.path("step").asText())) {
                json.withArray("steps").insert(index++, step);
            }
        }
        return worsen(earlier.path("result").asText());
    }

    /** Names what nobody has looked at. It does not change the result. */
    public Steps unchecked(String text) {
        json.withArray("unchecked").add(text);
        return this;
    }

    private Steps worsen(String result) {
        List<String> order = List.of(OK, UNKNOWN, FAILED);
        if (order.indexOf(result) > order.indexOf(result())) {
            json.put("result", result);
        }
        return this;
    }

    String result() {
        return json.path("result").asText();
    }

    public boolean hasFailed() {
        return result().equals(FAILED);
    }
}
