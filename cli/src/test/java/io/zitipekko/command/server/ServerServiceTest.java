package io.zitipekko.command.server;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.local.ServerHome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerServiceTest {
    @Test
    void theServiceGetsOnlyAnEmptyFolderOrAServers(@TempDir Path folder) throws IOException {
        ServerHome home = new ServerHome(folder);
        ServerService.requireOnlyServer(new ServerHome(folder.resolve("new")));
        ServerService.requireOnlyServer(home);

        Files.createFile(folder.resolve("notes"));
        assertThatThrownBy(() -> ServerService.requireOnlyServer(home)).hasMessageContaining("has other files");

        Files.createFile(folder.resolve("server.lock"));
        ServerService.requireOnlyServer(home);

        Files.createDirectory(folder.resolve(".ssh"));
        assertThatThrownBy(() -> ServerService.requireOnlyServer(home)).hasMessageContaining("has other files");
    }
}
