package io.zitipekko.node.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.node.age.PrivateKeys;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NetworkRestoreTest {
    @TempDir
    Path folder;

    private Path archive(String config, String other) throws IOException {
        Path archive = folder.resolve("backup.zip");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(archive))) {
            zip.putNextEntry(new ZipEntry("controller.yml"));
            zip.write(config.getBytes(StandardCharsets.UTF_8));
            zip.putNextEntry(new ZipEntry(other));
            zip.putNextEntry(new ZipEntry("data/raft/group/current/"));
        }
        return archive;
    }

    @Test
    void onlyThePathsInAConfigFileChange() throws IOException {
        String config =
                "# 🔑 mine\r\nidentity: {cert: &c %s, server_cert: *c, ca: 'pem:x'} # too\r\nname: pki/a.pem\r\n";
        Path target = folder.resolve("target");

        Path restored = NetworkRestore.restore(
                        archive(config.replace("%s", "pki/a.pem"), "pki/a.pem"),
                        PrivateKeys.NONE,
                        target,
                        NetworkRestore.Former.NONE)
                .controllerFile();

        assertThat(Files.readString(restored))
                .isEqualTo(config.replace("%s", "\"" + target.resolve("pki/a.pem") + "\""));
    }

    @Test
    void anEntryOutsideTheTargetIsRefusedAndNothingStays() throws IOException {
        Path target = folder.resolve("a/target");
        for (String name : List.of(
                "../../../outside", "pki/../../x", folder.resolve("outside").toString(), "..\\x")) {
            Path archive = archive("v: 3", name);

            assertThatThrownBy(
                            () -> NetworkRestore.restore(archive, PrivateKeys.NONE, target, NetworkRestore.Former.NONE))
                    .hasMessageContaining("leads outside");

            assertThat(target).isEmptyDirectory();
            assertThat(folder.resolve("outside")).doesNotExist();
        }
    }

    @Test
    void aTruncatedArchiveIsRefused() throws IOException {
        Path archive = archive("v: 3", "data/network");
        Files.write(archive, Arrays.copyOf(Files.readAllBytes(archive), 100));

        assertThatThrownBy(() -> NetworkRestore.restore(
                        archive, PrivateKeys.NONE, folder.resolve("target"), NetworkRestore.Former.NONE))
                .hasMessageContaining("not an intact archive");
    }
}
