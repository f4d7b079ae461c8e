package io.zitipekko.tunneler.diagnosis;

import io.zitipekko.actors.tunneler.overlay.Catalog;
import io.zitipekko.bodies.ConnectionBody;
import io.zitipekko.bodies.ExplanationBody;
import io.zitipekko.bodies.ExplanationBody.Step;
import io.zitipekko.bodies.ExplanationBodyBuilder;
import io.zitipekko.tunneler.protocol.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Collects the steps of {@code explain}, in the order of the way. Its result is the worst of theirs. Not thread-safe. */
public final class Steps {
    static final String OK = "ok";
    static final String UNKNOWN = "unknown";
    static final String FAILED = "failed";

    private static final List<String> BEST_FIRST = List.of(OK, UNKNOWN, FAILED);

    private final ExplanationBodyBuilder body;
    private final List<String> unchecked = new ArrayList<>();

    public Steps(ExplanationBody start) {
        this.body = ExplanationBodyBuilder.builder(start);
    }

    public static Steps of(Response.Explanation explanation) {
        Steps steps = new Steps(explanation.body());
        explanation.unchecked().ifPresent(steps.unchecked::addAll);
        return steps;
    }

    public static Steps none(String identity, String service) {
        return none(identity, Optional.empty(), service);
    }

    /** No steps yet, for an identity of the tunneler. */
    public static Steps none(Catalog identity, String service) {
        return none(identity.name(), Optional.of(identity.displayName()), service);
    }

    private static Steps none(String identity, Optional<String> displayName, String service) {
        return new Steps(new ExplanationBody(
                identity,
                service,
                displayName,
                OK,
                List.of(),
                Optional.empty(),
                Map.of(),
                Optional.empty(),
                List.of(),
                ""));
    }

    public ExplanationBody body() {
        return body.build();
    }

    public Response.Explanation explanation() {
        return new Response.Explanation(
                body(), unchecked.isEmpty() ? Optional.empty() : Optional.of(List.copyOf(unchecked)));
    }

    public boolean hasFailed() {
        return body.result().equals(FAILED);
    }

    public Steps ok(String step, String text) {
        return add(step, OK, text, "");
    }

    public Steps failed(String step, String text, String advice) {
        return add(step, FAILED, text, advice);
    }

    public Steps unknown(String step, String text, String advice) {
        return add(step, UNKNOWN, text, advice);
    }

    /** Names what nobody has looked at. It does not change the result. */
    public Steps unchecked(String text) {
        unchecked.add(text);
        return this;
    }

    /** Puts these steps before those of {@code later}, and returns that. Of two steps of the same kind, the later one stays. */
    public Steps followedBy(Steps later) {
        List<String> known = later.body.steps().stream().map(Step::step).toList();
        Stream<Step> missing = body.steps().stream().filter(step -> !known.contains(step.step()));
        later.body.steps(Stream.concat(missing, later.body.steps().stream()).toList());
        return later.worsen(body.result());
    }

    public void service(String name) {
        body.service(name);
    }

    void connections(List<ConnectionBody> connections) {
        body.connections(connections);
    }

    void path(String path) {
        body.path(path);
    }

    private Steps add(String kind, String result, String text, String advice) {
        Step step = new Step(kind, result, text, advice, List.of(), Map.of(), Optional.empty());
        body.steps(Stream.concat(body.steps().stream(), Stream.of(step)).toList());
        return worsen(result);
    }

    private Steps worsen(String result) {
        if (BEST_FIRST.indexOf(result) > BEST_FIRST.indexOf(body.result())) {
            body.result(result);
        }
        return this;
    }
}
