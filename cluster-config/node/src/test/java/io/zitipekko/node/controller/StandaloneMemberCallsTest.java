package io.zitipekko.node.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.config.ControllerConfigReader;
import io.zitipekko.local.LocalNetwork;
import io.zitipekko.local.NetworkHome;
import io.zitipekko.node.agent.LocalController;
import io.zitipekko.node.cluster.MemberCall;
import io.zitipekko.transport.address.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** A controller without others answers OpenZiti's commands for a cluster as a cluster of one. */
@Isolated("finds the controller by a name that those of other tests have, too")
class StandaloneMemberCallsTest {
    @TempDir
    Path folder;

    @Test
    void theCommandForANewClusterMakesTheFirstAdministrator() {
        NetworkHome home = new NetworkHome(folder, FreePorts.neighbors(2), 1);
        home.prepare();
        try (LocalNetwork network = new LocalNetwork(home)) {
            network.startController();
            LocalController lone = LocalController.find(
                    Optional.of(ProcessHandle.current().pid()),
                    Optional.of(ControllerConfigReader.read(home.controllerFile())
                            .settings()
                            .nodeId()),
                    Duration.ofMinutes(1));

            JsonNode members = answer(lone, new MemberCall.ListMembers());
            assertThat(members).hasSize(1);
            assertThat(members.get(0).path("leader").asBoolean()).isTrue();
            assertThat(members.get(0).path("version").asText()).startsWith("ziti-pekko-");

            answer(lone, new MemberCall.Initialize("keeper", "of-the-keys", "Default Admin"));

            assertThat(network.login("keeper", "of-the-keys").get("identities")).isNotEmpty();
            assertThatThrownBy(() -> answer(lone, new MemberCall.Initialize("other", "of-other-keys", "Other")))
                    .hasMessageContaining("already initialized");
            assertThatThrownBy(() -> answer(lone, new MemberCall.Add("tls:localhost:1", true)))
                    .hasMessageContaining("cluster.pekko");
        }
    }

    private static JsonNode answer(LocalController lone, MemberCall call) {
        return lone.call(call, Duration.ofMinutes(1));
    }
}
