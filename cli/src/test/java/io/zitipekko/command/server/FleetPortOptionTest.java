package io.zitipekko.command.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.actors.controller.settings.FleetSettings;
import io.zitipekko.actors.fleet.FleetPort;
import io.zitipekko.config.ControllerConfigReader;
import io.zitipekko.config.RouterConfigReader;
import io.zitipekko.local.ServerHome;
import io.zitipekko.transport.address.FreePorts;
import io.zitipekko.transport.address.TransportAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

final class FleetPortOptionTest {
    private static final String HOST = "ziti.example.com";

    private final int port = FreePorts.neighbors(4);
    private ServerHome home;

    @BeforeEach
    void create(@TempDir Path folder) {
        home = new ServerHome(folder);
        home.create(TransportAddress.tls(HOST, 1280), port + 3, "password");
    }

    private Optional<FleetSettings> apply(int fleetPort) throws IOException {
        return CommandLine.populateCommand(new FleetPortOption(), "--fleet-port=" + fleetPort)
                .apply(home, ControllerConfigReader.read(home.controllerFile()))
                .settings()
                .fleet();
    }

    private List<String> files() throws IOException {
        return List.of(Files.readString(home.controllerFile()), Files.readString(home.routerFile()));
    }

    @Test
    void bothNodesGetAPortAndZeroTakesThemAway() throws IOException {
        List<String> before = files();
        assertThat(before).noneMatch(file -> file.contains("fleet"));

        assertThat(apply(port).map(FleetSettings::port)).contains(new FleetPort(HOST, port, Optional.empty()));
        assertThat(RouterConfigReader.readFleetPort(home.routerFile()))
                .contains(new FleetPort(HOST, port + 1, Optional.empty()));

        assertThat(apply(0)).isEmpty();
        assertThat(files()).isEqualTo(before);
    }

    @Test
    void anotherPortKeepsWhatTheOperatorWrote() throws IOException {
        String section = "fleet:\n  # port: 1\n  host: 10.0.0.1\n  port: %s\n  maxRouters: 7\nmaxStaleness: 1h\n";
        String rest = Files.readString(home.controllerFile());
        Files.writeString(home.controllerFile(), (rest + section.formatted(6263)).replace("\n", "\r\n"));

        apply(port);

        assertThat(Files.readString(home.controllerFile()))
                .isEqualTo((rest + section.formatted(port)).replace("\n", "\r\n"));
    }

    @Test
    void aFailureChangesNeitherFile() throws IOException {
        Files.writeString(
                home.routerFile(),
                Files.readString(home.routerFile())
                        .replaceFirst("ctrl:\n.*\n.*\n", "ctrl: {endpoint: 'tls:localhost:1280'}\n"));
        List<String> before = files();

        assertThatThrownBy(() -> apply(port)).hasMessageContaining("by hand");
        assertThatThrownBy(() -> apply(port + 2)).hasMessageContaining("port " + (port + 3) + " is given twice");
        assertThatThrownBy(() -> apply(-1)).hasMessageContaining("expected: 1 to 65535");

        assertThat(files()).isEqualTo(before);
    }
}
