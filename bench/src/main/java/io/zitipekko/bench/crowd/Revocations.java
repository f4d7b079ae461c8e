package io.zitipekko.bench.crowd;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.bench.BenchException;
import io.zitipekko.bench.process.Agent;
import io.zitipekko.bench.report.Figure;
import io.zitipekko.bench.report.Report;
import io.zitipekko.transport.text.Cause;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Disables clients that have an open connection. Times the API's response and the connection's end, both from the request. */
final class Revocations {
    private static final Duration ECHO_TIMEOUT = Duration.ofSeconds(1);

    private final Company company;
    private final Agent clients;
    private final String name;
    private final Report report;
    private final List<Double> closed = new ArrayList<>();
    private final List<Double> answered = new ArrayList<>();
    private Optional<String> failure = Optional.empty();
    private int tried;

    Revocations(Company company, Agent clients, String name, Report report) {
        this.company = company;
        this.clients = clients;
        this.name = name;
        this.report = report;
    }

    static List<String> figures(String name) {
        return List.of(name, name + ".response");
    }

    int tried() {
        return tried;
    }

    /** Does nothing if the chosen client's connection does not work yet. A failure loses only these figures. */
    void takeOne() {
        JsonNode victim = clients.call("crowd-victim", Agent.arguments().put("millis", ECHO_TIMEOUT.toMillis()))
                .path("client");
        if (victim.isMissingNode()) {
            return;
        }
        tried++;
        try {
            revoke(victim.asInt());
        } catch (RuntimeException e) {
            failure = Optional.of(Cause.text(e));
        }
    }

    private void revoke(int client) {
        String id = company.identityId(client);
        long began = System.nanoTime();
        company.disable(id);
        answered.add((System.nanoTime() - began) / 1e6);
        long at = clients.call("crowd-revoked", Agent.arguments().put("client", client))
                .path("at")
                .asLong();
        if (at < began) {
            throw new BenchException("the connection has broken before its revocation");
        }
        closed.add((at - began) / 1e6);
    }

    void report() {
        if (failure.isPresent() || closed.isEmpty()) {
            figures(name).forEach(figure -> report.missing(figure, failure.orElse("no open connection works")));
        } else {
            report.add(Figure.of(name, "ms", closed));
            report.add(Figure.of(name + ".response", "ms", answered));
        }
    }
}
