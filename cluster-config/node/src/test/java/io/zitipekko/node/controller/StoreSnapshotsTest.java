package io.zitipekko.node.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreSnapshotsTest {
    private static final Clock NOON = Clock.fixed(Instant.parse("2030-01-02T12:34:56Z"), ZoneOffset.UTC);

    @TempDir
    Path folder;

    private Path data;
    private StoreSnapshots snapshots;

    @BeforeEach
    void store() throws IOException {
        data = Files.createDirectories(folder.resolve("ctrl1-data"));
        Files.writeString(data.resolve("network"), "id");
        snapshots = new StoreSnapshots(data, () -> 42, NOON);
    }

    @Test
    void aCopyWithoutANameStandsBesideTheData() {
        String copy = snapshots.take("");

        assertThat(copy).isEqualTo(folder.resolve("ctrl1-data-20300102-123456").toString());
        assertThat(Path.of(copy, "network")).content().contains("id", "backup=true");
    }

    @Test
    void placeholdersAreFilled() {
        assertThat(snapshots.take("__DB_DIR__/b-__RAFT_INDEX__-DATE"))
                .isEqualTo(folder.resolve("b-42-20300102").toString());
    }

    @Test
    void onlyOneCopyAMinuteIsMade() {
        snapshots.take("");

        assertThatThrownBy(() -> snapshots.take("__DB_DIR__/other")).hasMessageContaining("once per minute");
        assertThat(folder.resolve("other")).doesNotExist();
    }

    @Test
    void nobodyWaitsForAnotherCallersCopy() {
        AtomicReference<Throwable> second = new AtomicReference<>();
        StoreSnapshots[] busy = new StoreSnapshots[1];
        // The index is read while the first copy is being made.
        busy[0] = new StoreSnapshots(
                data,
                () -> {
                    if (second.get() == null) {
                        second.set(catchThrowable(() -> busy[0].take("__DB_DIR__/second")));
                    }
                    return 42;
                },
                NOON);

        busy[0].take("");

        assertThat(second.get()).hasMessageContaining("once per minute");
        assertThat(folder.resolve("second")).doesNotExist();
    }

    @Test
    void aPlaceThatCannotBeUsedIsExplained() {
        assertThatThrownBy(() -> snapshots.take(data + "/inside")).hasMessageContaining("inside the data directory");
        assertThatThrownBy(() -> snapshots.take(data.toString())).hasMessageContaining("choose another folder");
        assertThatThrownBy(() -> snapshots.take("a\0b")).hasMessageContaining("path");
        assertThat(snapshots.take("")).as("a failure does not count").isNotEmpty();
    }
}
