package io.zitipekko.api.fabric;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.controller.history.exchange.HistoryHandover;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.api.management.ManagementWorld;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class ConnectedPeersTest {
    private static ClusterMembership.ListedMember member(String id, boolean leader) {
        return new ClusterMembership.ListedMember(
                id, "tls:" + id + ":1280", true, leader, "v2", true, false, 7, "", "", "");
    }

    @Test
    void peersHaveOpenZitisForm() {
        assertThat(InspectionRoutes.peers(List.of(member("ctrl1", true), member("ctrl2", false)), "ctrl1"))
                .hasToString("[{\"id\":\"ctrl1\",\"addr\":\"tls:ctrl1:1280\",\"isVoter\":true,\"isLeader\":true,"
                        + "\"version\":\"v2\",\"isConnected\":true,\"isPreferredLeader\":false,\"isSelf\":true,"
                        + "\"raftConnCount\":0},"
                        + "{\"id\":\"ctrl2\",\"addr\":\"tls:ctrl2:1280\",\"isVoter\":true,\"isLeader\":false,"
                        + "\"version\":\"v2\",\"isConnected\":true,\"isPreferredLeader\":false,\"isSelf\":false,"
                        + "\"raftConnCount\":1}]");
    }

    @Test
    void anInspectionTellsThePositionOfEachControllerInReach() {
        ClusterMembership.ListedMember away = new ClusterMembership.ListedMember(
                "ctrl-4", "tls:ctrl-4:1280", true, false, "v2", false, false, 7, "", "unreachable", "");
        ManagementWorld world = new ManagementWorld(Optional.of(
                new Listed(List.of(member("ctrl-1", true), member("ctrl-2", false), member("ctrl-3", false), away))));
        try {
            JsonNode all = positions(world, ".*");

            assertThat(all.findValuesAsText("appId")).containsExactly("ctrl-1", "ctrl-2", "ctrl-3");
            assertThat(all.at("/1/name").asText()).isEqualTo("data-model-index");
            assertThat(all.at("/1/value/index").asLong()).isEqualTo(7);
            assertThat(all.at("/1/value/timeline")).isEqualTo(all.at("/0/value/timeline"));
            assertThat(positions(world, "ctrl-3").findValuesAsText("appId")).containsExactly("ctrl-3");
        } finally {
            world.close();
        }
    }

    @Test
    void aTransferToAStrangerIsTheCallersMistake() {
        try (ManagementWorld world = new ManagementWorld(Optional.of(new Listed(List.of(member("ctrl-1", true)))))) {
            assertThat(world.fabric("GET", "cluster/list-members", "").data()).hasSize(1);
            world.fabric("POST", "cluster/transfer-leadership", "{\"newLeaderId\":\"stranger\"}")
                    .refused(400, "TRANSFER_LEADERSHIP_ERROR");
        }
    }

    private static JsonNode positions(ManagementWorld world, String regex) {
        return world.fabric(
                        "POST",
                        "inspections",
                        "{\"appRegex\":\"" + regex + "\",\"requestedValues\":[\"data-model-index\"]}")
                .ok()
                .json()
                .get("values");
    }

    /** Controllers that never change. */
    private record Listed(List<ListedMember> members) implements ClusterMembership {
        @Override
        public CompletionStage<Void> add(String controlAddress, boolean voter, Proposal.Author author) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletionStage<HistoryHandover.Progress> handOver(String id) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletionStage<Void> remove(String id, Proposal.Author author) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletionStage<Void> transferLeadership(Optional<String> id) {
            return CompletableFuture.failedStage(
                    new ModelException(ModelException.Kind.INVALID, "not a voting member"));
        }
    }
}
