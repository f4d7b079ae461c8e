package io.zitipekko.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.command.local.UpFolder;
import io.zitipekko.command.systemd.ServerUnit;
import io.zitipekko.node.agent.TunnelerClient;
import io.zitipekko.transport.system.InstalledFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class OwnInstallationTest {
    @Test
    void commandsOfTestsDoNotReachTheTunnelerOrTheServerOfWhoeverRunsThem() throws IOException {
        Path root = Path.of(System.getProperty(InstalledFiles.ROOT));

        assertThat(List.of(UpFolder.usual().path(), TunnelerClient.ownSocket(), ServerUnit.UNIT.file()))
                .allMatch(place -> place.startsWith(root));
    }
}
