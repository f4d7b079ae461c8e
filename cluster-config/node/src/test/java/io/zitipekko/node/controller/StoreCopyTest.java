package io.zitipekko.node.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.node.NodeException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreCopyTest {
    @Test
    void copiesAllFilesExceptTheLockTheOpenCircuitsAndTheHistory(@TempDir Path folder) throws IOException {
        Path data = folder.resolve("data");
        Files.createDirectories(data.resolve("raft/group/current"));
        Files.createDirectories(data.resolve("raft/group/sm"));
        Files.writeString(data.resolve("lock"), "");
        Files.writeString(data.resolve("circuits.json"), "{}");
        Files.writeString(Files.createDirectory(data.resolve("history")).resolve("history.db"), "");
        Files.writeString(data.resolve("raft/group/current/log_inprogress_0"), "RaftLog1");
        Files.writeString(data.resolve("network"), "node=c1\n");
        Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwx------"));
        Path copy = folder.resolve("backup/today");

        StoreCopy.copy(data, copy);

        assertThat(copy.resolve("raft/group/current/log_inprogress_0")).hasContent("RaftLog1");
        assertThat(copy.resolve("network")).content().contains("node=c1", "backup=true");
        assertThat(data.resolve("network")).hasContent("node=c1");
        assertThat(copy.resolve("raft/group/sm")).isEmptyDirectory();
        assertThat(copy.resolve("lock")).doesNotExist();
        assertThat(copy.resolve("circuits.json")).doesNotExist();
        assertThat(copy.resolve("history/history.db")).doesNotExist();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(copy)))
                .isEqualTo("rwx------");
        assertThatThrownBy(() -> StoreCopy.copy(data, copy)).hasMessageContaining("exists: choose another");
        assertThatThrownBy(() -> StoreCopy.copy(folder.resolve("none"), folder.resolve("x")))
                .hasMessageContaining("no data directory");
    }

    @Test
    void refusesAFolderWithoutANetwork(@TempDir Path folder) throws IOException {
        Path data = Files.createDirectory(folder.resolve("data"));
        Files.writeString(data.resolve("hosts.json"), "{}");

        assertThatThrownBy(() -> StoreCopy.copy(data, folder.resolve("copy")))
                .hasMessageContaining("no network in the data directory");

        assertThat(folder.resolve("copy")).doesNotExist();
    }

    @Test
    void repeatsACopyWhoseLogHasAGap(@TempDir Path folder) throws IOException {
        Path data = folder.resolve("data");
        Path log = Files.createDirectories(data.resolve("raft/group/current")).resolve("log_inprogress_0");
        // An older piece without the beginning of the record, and a newer one with its end.
        Files.writeString(log, "RaftLog1" + "\0".repeat(100) + "end of a record");
        Path copy = folder.resolve("copy");

        assertThatThrownBy(() -> StoreCopy.copy(data, copy)).hasMessageContaining("writes faster");

        assertThat(copy).doesNotExist();
    }

    @Test
    void copiesAFolderWhoseFilesComeAndGo(@TempDir Path folder) throws Exception {
        Path data = folder.resolve("data");
        Path snapshots = Files.createDirectories(data.resolve("raft/group/tmp"));
        CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
            try {
                for (int i = 0; i < 300; i++) {
                    Files.createDirectories(snapshots.resolve("snapshot-1/part"));
                    StoreCopy.delete(snapshots.resolve("snapshot-1"));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        while (!writer.isDone()) {
            try {
                StoreCopy.copy(data, folder.resolve("copy"));
            } catch (NodeException tooOften) {
                assertThat(tooOften).hasMessageContaining("writes faster");
            }
            StoreCopy.delete(folder.resolve("copy"));
        }
        writer.get();
    }
}
