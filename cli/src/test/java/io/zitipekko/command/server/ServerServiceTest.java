package io.zitipekko.command.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.local.ServerHome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

class ServerServiceTest {
    @ParameterizedTest
    @CsvSource({
        "--hardened, --hardened",
        "--hardened=false, ''",
        "--no-strict, --no-strict",
        "--strict --hardened, --strict --hardened"
    })
    void theUnitGetsTheOptionsThatOnlyARunningServerApplies(String typed, String ofUnit) {
        ParseResult parsed =
                new CommandLine(new ServerCommand()).parseArgs(("--service --address a.example " + typed).split(" "));

        assertThat(String.join(" ", ServerService.ofUnit(parsed))).isEqualTo(ofUnit);
    }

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
