package io.zitipekko.actors.controller.raft;

import static io.zitipekko.actors.model.Samples.proposal;
import static io.zitipekko.actors.model.Samples.put;
import static io.zitipekko.actors.model.Samples.service;
import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.controller.raft.RaftSettings.SnapshotPolicy;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.type.Services;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A snapshot of the leader first gets its place, then the log that it replaces is deleted. */
@Timeout(120)
class ReplacedLogTest {
    @TempDir
    Path folder;

    private TestControllers controllers;

    @BeforeEach
    void open() {
        controllers = new TestControllers(folder, new SnapshotPolicy(1, 1 << 20));
    }

    @AfterEach
    void close() {
        controllers.close();
    }

    private void write(int from, int to) {
        for (int i = from; i < to; i++) {
            TestControllers.await(controllers
                    .model("n1")
                    .propose(proposal(put(service("s" + i))))
                    .toCompletableFuture());
        }
    }

    private List<Path> files(String pattern) throws IOException {
        try (Stream<Path> files = Files.walk(controllers.dataDir("n1"))) {
            return files.filter(file -> file.getFileName().toString().matches(pattern))
                    .toList();
        }
    }

    @Test
    void aControllerThatWasKilledBetweenTheTwoGoesOnFromTheSnapshot() throws IOException {
        controllers.startFirst("n1");
        write(0, 3);
        Path oldLog = Files.createDirectory(folder.resolve("old"));
        copy(files("log_.*"), oldLog);
        write(3, 43);
        Awaitility.await().until(() -> !files("snapshot\\.\\d+_\\d+").isEmpty());
        controllers.stop("n1");
        for (Path segment : files("log_.*")) {
            Files.delete(segment);
        }
        try (Stream<Path> segments = Files.list(oldLog)) {
            copy(segments.toList(), files("raft-meta").get(0).getParent());
        }

        controllers.restart("n1");
        write(43, 44);

        assertThat(controllers.model("n1").view().all(Services.TYPE))
                .extracting(Service::name)
                .contains("s0", "s20", "s43");
    }

    private static void copy(List<Path> files, Path folder) throws IOException {
        for (Path file : files) {
            Files.copy(file, folder.resolve(file.getFileName()));
        }
    }
}
