package io.zitipekko.command.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.config.ControllerConfig;
import io.zitipekko.config.ControllerConfigReader;
import io.zitipekko.local.LocalNetwork;
import io.zitipekko.local.NetworkHome;
import io.zitipekko.node.agent.LocalController;
import io.zitipekko.node.cluster.MemberCall;
import io.zitipekko.node.controller.ControllerInit;
import io.zitipekko.overlay.Jvm;
import io.zitipekko.transport.address.FreePorts;
import io.zitipekko.transport.provider.NativeCryptography;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Controllers with {@code cluster.pekko.peers}, as processes. Nobody adds them. */
@Tag("full")
@Tag("long")
class JoiningByItselfIT {
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final int CONTROLLERS = 3;

    @TempDir
    Path folder;

    private NetworkHome home;
    private ClusteredNetwork network;

    @BeforeEach
    void files() throws IOException {
        NativeCryptography.install();
        int port = FreePorts.neighbors(NetworkHome.ports(CONTROLLERS, 1));
        home = new NetworkHome(folder, port, 1, port, CONTROLLERS);
        home.prepare();
        String all = IntStream.range(0, CONTROLLERS)
                .mapToObj(i -> "\"tls:127.0.0.1:" + home.controllerPort(i) + "\"")
                .collect(Collectors.joining(", ", "peers: [", "]"));
        for (int i = 0; i < CONTROLLERS; i++) {
            Path file = home.controllerFile(i);
            Files.writeString(
                    file, Files.readString(file).replaceFirst("(pekko: \\{host: 127.0.0.1, port: \\d+)", "$1, " + all));
        }
        network = new ClusteredNetwork(new LocalNetwork(home), Jvm.program());
    }

    @AfterEach
    void stop() {
        network.close();
    }

    private void begin(int controller) {
        ControllerConfig file = ControllerConfigReader.read(home.controllerFile(controller));
        ControllerInit.init(file, "admin", "admin-password", ControllerInit.DEFAULT_NAME, Clock.systemUTC())
                .toCompletableFuture()
                .join();
    }

    private void start(int controller) {
        network.startController(controller);
        String name = NetworkHome.controllerName(controller);
        Awaitility.await(name + " answers")
                .atMost(PATIENCE)
                .until(() ->
                        LocalController.running(network.processes().pid(name)).isPresent());
    }

    private void awaitMembers(String... connected) {
        Awaitility.await("connected: " + List.of(connected))
                .atMost(PATIENCE)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(network.members())
                        .filteredOn(member -> member.path("connected").asBoolean())
                        .extracting(member -> member.path("id").asText())
                        .containsExactlyInAnyOrder(connected));
    }

    /** A leader lists a new member before the others know it. If it dies then, they may have no majority. */
    private void awaitThreeVotersAtEach() {
        for (int i = 0; i < CONTROLLERS; i++) {
            String name = NetworkHome.controllerName(i);
            Awaitility.await(name + " knows all voters")
                    .atMost(PATIENCE)
                    .ignoreExceptions()
                    .untilAsserted(() -> assertThat(membersAt(name))
                            .filteredOn(member -> member.path("voter").asBoolean()
                                    && member.path("connected").asBoolean())
                            .hasSize(CONTROLLERS));
        }
    }

    /** A controller opens its socket anew when it has joined. */
    private JsonNode membersAt(String name) {
        LocalController agent =
                LocalController.running(network.processes().pid(name)).orElseThrow();
        return agent.call(new MemberCall.ListMembers(), PATIENCE);
    }

    private void emptyData(int controller) throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve(NetworkHome.controllerName(controller)))) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    @Test
    void aNetworkBeginsOnlyWhenNoOtherControllerHasOneAndTheOthersJoinIt() throws IOException {
        assertThatThrownBy(() -> begin(0)).hasMessageContaining("the controller must be running");
        start(0);
        start(1);
        assertThatThrownBy(() -> begin(0))
                .as("the third one may have a network")
                .hasMessageContaining("has confirmed that it has none")
                .hasMessageContaining(":" + home.controllerPort(2));
        start(2);

        begin(0);

        awaitThreeVotersAtEach();
        network.processes().kill("ctrl1");
        emptyData(0);
        start(0);
        assertThatThrownBy(() -> begin(0))
                .as("it has lost its data")
                .hasMessageFindingMatch("has a network already|another controller is adding it");
        awaitMembers("ctrl2", "ctrl3");
        JsonNode first = network.members().get(0);
        assertThat(first.path("note").asText()).as("ctrl1").isEqualTo("unreachable");
    }
}
