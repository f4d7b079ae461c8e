package io.zitipekko.pki;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileOwnerTest {
    @TempDir
    Path folder;

    @Test
    void rootReplacesNoFileOfAnotherUser() throws IOException {
        Path file = folder.resolve("network");
        assertThat(FileOwner.refusal(file, "root")).isEmpty();
        Files.createFile(file);
        if (Files.getOwner(file).getName().equals("root")) {
            assertThat(FileOwner.refusal(file, "root")).isEmpty();
            Files.setOwner(
                    file,
                    FileSystems.getDefault().getUserPrincipalLookupService().lookupPrincipalByName("nobody"));
        }
        String owner = Files.getOwner(file).getName();

        assertThat(FileOwner.refusal(file, "root").orElseThrow()).contains(file.toString(), "sudo -u " + owner);
        assertThat(FileOwner.refusal(file, owner)).isEmpty();
    }
}
