package io.zitipekko.config.section;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class BackupSectionTest {
    @TempDir
    Path folder;

    private static BackupSettings read(Path data) {
        return BackupSection.read(new Section(Map.of()), data);
    }

    @Test
    void backupsAreOnAndBesideTheData() throws IOException {
        BackupSettings settings = read(Files.createDirectory(folder.resolve("data")));

        assertThat(settings.enabled()).isTrue();
        assertThat(settings.directory()).isEqualTo(folder.resolve("backups"));
    }

    /** As a container's volume is, whose parent is lost with the container. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void theyAreInsideADataDirectoryThatIsAMountOfItsOwn() {
        assertThat(read(Path.of("/proc")).directory()).isEqualTo(Path.of("/proc/backups"));
    }
}
