package io.zitipekko.api.health;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.controller.cluster.ClusterMember;
import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.id.ControllerId;
import io.zitipekko.actors.model.type.Controllers;
import io.zitipekko.api.http.ApiHandler;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.http.caller.Access;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Tells load balancers and monitoring whether this controller works. Everybody has access, as in OpenZiti. The check of
 * the store has OpenZiti's name. It passes while the controller can read and change its store. One of several
 * controllers has a second check, {@code cluster}. OpenZiti's answers have status 200 whatever the result;
 * {@code ready} has 503 for a controller that cannot serve. protocol/06 section 7.2.
 */
public final class HealthRoutes {
    /** Tells a search for the leader that this controller does not lead. OpenZiti answers 429 instead of 503. */
    private static final int NOT_THE_LEADER = 429;

    private static final int UNAVAILABLE = 503;
    /** A controller that lacks the leader's changes for this long needs attention. */
    private static final Duration MAX_LAG = Duration.ofSeconds(10);

    private final Model model;
    private final ControllerCluster cluster;
    private final HealthChecks checks;
    private final HealthChecks readiness;

    public HealthRoutes(Model model, ControllerCluster cluster) {
        this.model = model;
        this.cluster = cluster;
        this.checks = usualChecks();
        this.readiness = usualChecks()
                .add("leader", () -> cluster.members().size() > 1, this::leaderFault, NullNode::getInstance);
    }

    private HealthChecks usualChecks() {
        return new HealthChecks()
                .add("bolt.read", this::storeFault)
                .add("cluster", () -> cluster.members().size() > 1, this::membershipFault, NullNode::getInstance);
    }

    public ApiRoutes routes() {
        ApiRoutes.Builder routes = ApiRoutes.under("/health-checks");
        for (String version : new String[] {"", "v1"}) {
            String below = version.isEmpty() ? "" : version + "/";
            routes.get(version, Access.ANONYMOUS, ApiHandler.direct(request -> ApiResponse.json(200, health(request))))
                    .get(below + "controller/raft", Access.ANONYMOUS, ApiHandler.direct(this::leadership))
                    .get(below + "live", Access.ANONYMOUS, ApiHandler.direct(_ -> live()))
                    .get(below + "ready", Access.ANONYMOUS, ApiHandler.direct(this::ready));
        }
        return routes.build();
    }

    private ObjectNode health(RequestContext request) {
        return json(checks, request);
    }

    private static ObjectNode json(HealthChecks which, RequestContext request) {
        return which.json(request.parameter("type").equals(Optional.of("short")), request.now());
    }

    /** Answers as long as this process works, so that nobody restarts a controller that waits for others. */
    private static ApiResponse live() {
        return ApiResponse.json(200, alive());
    }

    /** The answer of a node that lives. */
    public static ObjectNode alive() {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        body.putObject("meta");
        body.putObject("data").put("healthy", true).putArray("checks");
        return body;
    }

    private ApiResponse ready(RequestContext request) {
        ObjectNode body =
                json(request.parameter("allowStale").equals(Optional.of("true")) ? checks : readiness, request);
        return ApiResponse.json(body.at("/data/healthy").asBoolean() ? 200 : UNAVAILABLE, body);
    }

    private ApiResponse leadership(RequestContext request) {
        ObjectNode body = health(request);
        boolean leads = cluster.leads() && model.fault().isEmpty();
        body.putObject("raft").put("isRaftEnabled", true).put("isLeader", leads);
        return ApiResponse.json(leads ? 200 : NOT_THE_LEADER, body);
    }

    private Optional<String> storeFault() {
        return model.storeFault()
                .or(() -> model.view().index() > 0 ? Optional.empty() : Optional.of("the store has no model yet"));
    }

    /** The reason why this controller should not serve beside the others; empty if it may, and for a lone controller. */
    private Optional<String> membershipFault() {
        List<ClusterMember> members = cluster.members();
        if (members.size() < 2) {
            return Optional.empty();
        }
        Optional<ClusterMember> self =
                members.stream().filter(m -> m.id().equals(cluster.self())).findFirst();
        if (self.isEmpty()) {
            return Optional.of("this controller is no longer a cluster member");
        }
        if (self.get().differs()) {
            return Optional.of(
                    "its model differs from the leader's: stop it, remove it from the cluster, empty its data"
                            + " directory, start it, and add it again");
        }

        if (self.get().behind().compareTo(MAX_LAG) >= 0) {
            return Optional.of(
                    "it has lagged behind the leader for " + self.get().behind().toSeconds() + " s");
        }
        return model.view()
                        .get(Controllers.TYPE, new ControllerId(cluster.self()))
                        .isPresent()
                ? Optional.empty()
                : Optional.of("its key and addresses are not yet published to the cluster");
    }

    /** If so many members have exited that the others have no quorum either, none could serve better than this one. */
    private Optional<String> leaderFault() {
        List<ClusterMember> voters =
                cluster.members().stream().filter(ClusterMember::voter).toList();
        long others = voters.stream()
                .filter(voter -> !voter.id().equals(cluster.self()) && !cluster.ended(voter.id()))
                .count();
        return cluster.leader().isEmpty() && 2 * others > voters.size()
                ? Optional.of("it has no Raft leader, so it may lack the changes of the others")
                : Optional.empty();
    }
}
