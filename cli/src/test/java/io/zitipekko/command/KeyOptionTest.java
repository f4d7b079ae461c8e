package io.zitipekko.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

final class KeyOptionTest {
    @Test
    void theFileIsReadOnlyOnceBecauseItMayBeAPipe(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("key"), "pkcs11:///usr/lib/driver.so?id=e5&pin=1234\n");
        KeyOption option = CommandLine.populateCommand(new KeyOption(), "--key", file.toString());
        var first = option.url();

        Files.writeString(file, "");

        assertThat(option.url()).isPresent().isEqualTo(first);
    }
}
