package io.zitipekko.node.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.type.Restores;
import io.zitipekko.actors.model.writer.InMemoryModel;
import io.zitipekko.node.age.PrivateKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("starts a process")
class BackupComparisonTest {
    private static final Instant RESTORED = Instant.parse("2027-01-03T14:20:11Z");

    @TempDir
    Path folder;

    private final InMemoryModel model = InMemoryModel.create();

    private ModelView after(Change change) {
        model.propose(Samples.proposal(change)).toCompletableFuture().join();
        return model.view();
    }

    private Path home(String name, String marker) throws IOException {
        Path home = folder.resolve(name);
        Files.writeString(Files.createDirectories(home.resolve("data")).resolve("network"), marker);
        Files.createFile(home.resolve("controller.yml"));
        return home;
    }

    @Test
    void doubtsAHomeThatIsOlderThanTheBackup() {
        ModelView first = after(Samples.put(Samples.service("db")));
        ModelView second = after(Samples.put(Samples.service("wiki")));

        assertThat(BackupComparison.doubtAboutOrder(first, second)).isEmpty();
        assertThat(BackupComparison.doubtAboutOrder(second, second)).isEmpty();
        assertThat(BackupComparison.doubtAboutOrder(second, first).orElseThrow())
                .startsWith("is older than the backup");
    }

    @Test
    void doubtsAHomeFromTheOtherSideOfARestore() {
        ModelView former = after(Samples.put(Samples.service("db")));
        ModelView restored = after(Restores.note("ctrl1", Instant.EPOCH, List.of(), former, RESTORED));

        assertThat(BackupComparison.doubtAboutOrder(restored, former).orElseThrow())
                .startsWith("is from before the restore at " + RESTORED);
        assertThat(BackupComparison.doubtAboutOrder(former, restored).orElseThrow())
                .startsWith("was restored at " + RESTORED);
        assertThat(BackupComparison.doubtAboutOrder(restored, after(Samples.put(Samples.service("wiki")))))
                .isEmpty();
    }

    @Test
    void namesAHomeThatWasMovedIntoTheFormerOne() throws IOException {
        Path outer = home("net.old", "node=ctrl1");
        assertThat(BackupComparison.doubtsAboutHome(outer, outer.resolve("data")))
                .isEmpty();

        Path inner = home("net.old/net", "node=ctrl1");

        assertThat(BackupComparison.doubtsAboutHome(outer, outer.resolve("data")))
                .singleElement()
                .asString()
                .endsWith("You may mean " + inner);
        assertThatThrownBy(() -> BackupComparison.of(inner, folder, PrivateKeys.NONE))
                .hasMessageStartingWith(folder + " has no controller's data")
                .hasMessageEndingWith("You may mean " + outer);
    }

    @Test
    void doubtsTheHomeThatWasJustRestored() throws IOException {
        Path home = home("net", "node=ctrl1\nbackup=true\nbackup-time=" + RESTORED);

        assertThat(BackupComparison.doubtsAboutHome(home, home.resolve("data")))
                .singleElement()
                .asString()
                .contains("has not run yet");
    }

    @Test
    void saysThatAPathIsMissing() throws IOException {
        Path home = home("net", "node=ctrl1");
        Path missing = folder.resolve("net.old");

        assertThatThrownBy(() -> BackupComparison.of(home, missing, PrivateKeys.NONE))
                .hasMessageEndingWith("no such file or folder: " + missing);
        assertThatThrownBy(() -> BackupComparison.of(missing, home, PrivateKeys.NONE))
                .hasMessageEndingWith("no such file or folder: " + missing);
    }

    @Test
    void aRestoreOfAFolderOrOfNothingCreatesNoHome() {
        Path target = folder.resolve("target");

        assertThatThrownBy(() -> NetworkRestore.restore(folder, PrivateKeys.NONE, target, NetworkRestore.Former.NONE))
                .hasMessageContaining("is a folder");
        assertThatThrownBy(() -> NetworkRestore.restore(
                        folder.resolve("typo.zip"), PrivateKeys.NONE, target, NetworkRestore.Former.NONE))
                .hasMessageContaining("no such file");
        assertThat(target).doesNotExist();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aPipeIsNotCalledABrokenBackup() throws Exception {
        Path pipe = folder.resolve("stdin");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();

        assertThatThrownBy(() -> BackupComparison.of(pipe, folder, PrivateKeys.NONE))
                .hasMessageContaining("is a pipe");
        assertThatThrownBy(() -> NetworkRestore.restore(
                        pipe, PrivateKeys.NONE, folder.resolve("target"), NetworkRestore.Former.NONE))
                .hasMessageContaining("is a pipe");
    }
}
