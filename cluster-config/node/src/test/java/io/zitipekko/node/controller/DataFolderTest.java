package io.zitipekko.node.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.config.ControllerConfig;
import io.zitipekko.config.ControllerConfigReader;
import io.zitipekko.local.NetworkHome;
import io.zitipekko.transport.address.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataFolderTest {
    @Test
    void aMissingFolderIsNamedWithItsWholePath() {
        assertThatThrownBy(() -> DataFolder.requireData(Path.of("no-data-here")))
                .hasMessageContaining(Path.of("no-data-here").toAbsolutePath().toString());
    }

    @Test
    void aControllerDoesNotStartWithAnInterruptedImport(@TempDir Path folder) throws IOException {
        NetworkHome home = new NetworkHome(folder, FreePorts.neighbors(2), 1);
        home.prepare();
        ControllerConfig file = ControllerConfigReader.read(home.controllerFile());
        Files.createDirectories(file.dataDir());
        Files.createFile(file.dataDir().resolve("import.unfinished"));

        assertThat(ControllerNode.start(file, Clock.systemUTC()))
                .failsWithin(Duration.ofSeconds(30))
                .withThrowableThat()
                .withMessageContaining("run the import again");
        assertThat(file.dataDir().resolve("raft")).doesNotExist();
    }
}
