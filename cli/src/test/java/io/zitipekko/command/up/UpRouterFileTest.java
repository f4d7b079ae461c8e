package io.zitipekko.command.up;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class UpRouterFileTest {
    @Test
    void anEmptyConfigFileGetsAWayOutThatNeedsNoBackup(@TempDir Path folder) throws IOException {
        UpHome home = new UpHome(folder);
        Files.createFile(home.routerFile());

        assertThatThrownBy(() -> UpRouter.isEnrolled(home))
                .hasMessageContainingAll("router.yml is empty", "delete it", "--router --re-enroll");
    }
}
