package io.zitipekko.api.fabric;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.api.http.ApiHandler;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiError;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.http.caller.Access;
import io.zitipekko.api.management.entity.Fields;
import io.zitipekko.transport.text.Cause;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * Lists, adds and removes controllers, and changes the leader. A controller without an address for others answers each
 * operation with an error. protocol/06 section 7.
 */
final class ClusterRoutes {
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(8);

    private final Optional<ClusterMembership> membership;

    /** @param membership empty for a lone controller */
    ClusterRoutes(Optional<ClusterMembership> membership) {
        this.membership = membership;
    }

    void addTo(ApiRoutes.Builder routes) {
        routes.get("cluster/list-members", Access.ADMIN, ApiHandler.direct(_ -> list()))
                .post("cluster/add-member", Access.ADMIN, this::add)
                .post("cluster/remove-member", Access.ADMIN, this::remove)
                .post("cluster/transfer-leadership", Access.ADMIN, this::transfer);
    }

    private ClusterMembership membership() {
        return membership.orElseThrow(
                () -> ApiError.of("SERVER_NOT_RUNNING_IN_HA_MODE", 400, "This controller is not part of a cluster"));
    }

    /** The answer has no {@code meta}, as in OpenZiti. */
    private ApiResponse list() {
        ObjectNode out = Json.object();
        ArrayNode data = out.putArray("data");
        membership().members().forEach(member -> data.add(json(member)));
        return ApiResponse.json(200, out);
    }

    private static ObjectNode json(ClusterMembership.ListedMember member) {
        ObjectNode out = Json.object()
                .put("id", member.id())
                .put("address", member.address())
                .put("voter", member.voter())
                .put("leader", member.leader())
                .put("version", member.version())
                .put("connected", member.connected())
                .put("readOnly", false)
                .put("preferredLeader", member.preferredLeader());
        if (member.index() >= 0) {
            out.put("index", member.index()).put("checksum", member.checksum());
        }
        if (!member.note().isEmpty()) {
            // Our own field. OpenZiti's clients ignore it.
            out.put("note", member.note());
        }
        if (!member.removalLoses().isEmpty()) {
            out.put("removalLoses", member.removalLoses());
        }
        return out;
    }

    private CompletionStage<ApiResponse> add(RequestContext request) {
        ClusterMembership members = membership();
        Fields<?> body = Fields.create(request.jsonObject());
        String address = body.requiredText("address", _ -> "");
        boolean voter = body.requiredBool("isVoter", _ -> true);
        // A new member may need a minute for a large model, but clients wait only some seconds. The list of members
        // shows
        // how it goes on.
        return done(members.add(address, voter, request.author()))
                .toCompletableFuture()
                .copy()
                .completeOnTimeout(ApiResponse.empty(), ANSWER_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    private CompletionStage<ApiResponse> remove(RequestContext request) {
        ClusterMembership members = membership();
        Fields<?> body = Fields.create(request.jsonObject());
        String id = body.requiredText("id", _ -> "");
        if (body.bool("withoutHistory", _ -> false, false)) {
            return done(members.remove(id, request.author()));
        }
        return done(members.handOver(id).thenCompose(progress -> {
            if (!progress.done()) {
                throw ApiError.of(
                        "HANDOVER_IN_PROGRESS",
                        409,
                        "Controller '" + id + "' is not removed yet, because it is handing over its history ("
                                + progress.records() + " records so far): repeat the request");
            }
            return members.remove(id, request.author());
        }));
    }

    private CompletionStage<ApiResponse> transfer(RequestContext request) {
        ClusterMembership members = membership();
        String id = Fields.create(request.jsonObject()).text("newLeaderId", _ -> "", "");
        return members.transferLeadership(Optional.of(id).filter(text -> !text.isBlank()))
                .handle((_, failure) -> {
                    if (failure == null) {
                        return ApiResponse.empty();
                    }
                    if (Cause.of(failure) instanceof ModelException refusal
                            && refusal.kind() != ModelException.Kind.NO_LEADER) {
                        throw ApiError.of("TRANSFER_LEADERSHIP_ERROR", 400, String.valueOf(refusal.getMessage()));
                    }
                    throw new CompletionException(Cause.of(failure));
                });
    }

    private static CompletionStage<ApiResponse> done(CompletionStage<Void> work) {
        return work.thenApply(_ -> ApiResponse.empty());
    }
}
