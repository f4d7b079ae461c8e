package io.zitipekko.bench.revocation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.bench.BenchException;
import io.zitipekko.bench.process.Agent;
import io.zitipekko.bench.process.BenchNetwork;
import java.util.ArrayList;
import java.util.List;

/** Victims that are connected at the same time, all in the client's process. */
final class Victims {
    private final BenchNetwork network;
    private final List<Victim> all;
    private List<String> sessions = List.of();

    Victims(BenchNetwork network, List<Victim> all) {
        this.network = network;
        this.all = all;
    }

    List<String> services() {
        return all.stream().map(Victim::service).toList();
    }

    /** Lets each victim log in and dial. */
    void connect() {
        ObjectNode arguments = Agent.arguments();
        ArrayNode members = arguments.putArray("members");
        all.forEach(victim -> {
            ObjectNode member = members.addObject()
                    .put("identity", victim.file().toString())
                    .put("service", victim.service())
                    .put("stored", victim.stored());
            victim.shown().ifPresent(shown -> member.put("shown", shown.toString()));
        });
        List<String> fresh = new ArrayList<>();
        network.client().call("join", arguments).path("sessions").forEach(session -> fresh.add(session.asText()));
        sessions = fresh;
    }

    /**
     * Ends the right of each victim and waits for the end of its circuit.
     *
     * @param byItself whether the right expires without a call; no circuit may then end before that
     * @return milliseconds between the two events; 0 for a circuit that was closed before the answer arrived
     */
    List<Double> end(boolean byItself) {
        List<Double> millis = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            long ending = all.get(i).ending().run(sessions.get(i));
            JsonNode ended = network.client()
                    .call("ended", Agent.arguments().put("index", i).put("millis", RevocationBench.TIMEOUT_MILLIS));
            if (ended.path("at").isNull()) {
                throw new BenchException("circuit " + (i + 1) + " of " + all.size() + " was still open after "
                        + RevocationBench.TIMEOUT_MILLIS + " ms");
            }
            double took = (ended.path("at").asLong() - ending) / 1e6;
            if (took < 0 && byItself) {
                throw new BenchException("circuit " + (i + 1) + " of " + all.size() + " was closed " + -took
                        + " ms before its access was revoked");
            }
            millis.add(Math.max(0, took));
        }
        return millis;
    }

    /** Lets each victim dial {@code circuits} times again to replace an ended circuit. Only the last one counts. */
    void dialAgain(int circuits) {
        network.client().call("dial-again", Agent.arguments().put("circuits", circuits));
    }

    /** Closes the circuits of all victims in the client's process and logs them out. */
    static void leave(BenchNetwork network) {
        network.client().call("leave", Agent.arguments());
    }
}
