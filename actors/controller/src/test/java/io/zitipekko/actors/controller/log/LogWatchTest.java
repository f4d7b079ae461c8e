package io.zitipekko.actors.controller.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.zitipekko.actors.controller.cluster.FormerControllers;
import io.zitipekko.actors.controller.cluster.KnownControllers;
import io.zitipekko.actors.controller.log.artery.ArteryPeers;
import io.zitipekko.actors.controller.log.entry.LogEntry;
import io.zitipekko.actors.controller.log.entry.Replica;
import io.zitipekko.actors.controller.log.folder.LogOrigin;
import io.zitipekko.actors.controller.log.folder.StoreFolder;
import io.zitipekko.actors.controller.log.ratis.RatisModelLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogWatchTest {
    @TempDir
    Path folder;

    /** A log whose disk stores nothing after an entry. */
    private static final class HangingLog implements ModelLog {
        private OptionalLong unstored = OptionalLong.empty();

        @Override
        public OptionalLong unstored() {
            return unstored;
        }

        @Override
        public CompletionStage<Outcome> append(byte[] entry) {
            return new CompletableFuture<>();
        }

        @Override
        public void noEntryFollows() {}

        @Override
        public Optional<String> leader() {
            return Optional.of("n1");
        }

        @Override
        public CompletionStage<Boolean> caughtUp() {
            return CompletableFuture.completedFuture(true);
        }

        @Override
        public List<ModelLogSettings.Member> members() {
            return List.of();
        }

        @Override
        public CompletionStage<Void> changeMembers(
                List<ModelLogSettings.Member> present, List<ModelLogSettings.Member> next) {
            return new CompletableFuture<>();
        }

        @Override
        public CompletionStage<Void> handOver(String nodeId, Duration limit) {
            return new CompletableFuture<>();
        }

        @Override
        public void close() {}
    }

    @Test
    void aControllerWhoseDiskHangsHandsTheLeadOver() {
        HangingLog log = new HangingLog();
        LogLink link = new LogLink();
        link.log(log);
        AtomicInteger resigned = new AtomicInteger();
        LogWatch watch = new LogWatch(
                link, ModelLogSettings.joining(folder, "n1"), resigned::incrementAndGet, OptionalLong::empty, () -> 0);

        for (long entry = 1; entry <= 3; entry++) {
            log.unstored = OptionalLong.of(entry);
            watch.lookAtEntries();
        }
        assertThat(resigned).as("the disk is slow, but stores").hasValue(0);

        watch.lookAtEntries();
        assertThat(resigned).hasValue(1);
    }

    @Test
    void aLoneControllerTakesNoChangesWithoutItsFolder() throws IOException {
        LogLink link = new LogLink();
        link.log(new HangingLog());
        LogWatch watch =
                new LogWatch(link, ModelLogSettings.joining(folder, "n1"), () -> {}, OptionalLong::empty, () -> 0);
        Path log = Files.createDirectory(folder.resolve("raft"));

        watch.lookAtSpace();
        assertThat(link.failure()).isNotCompleted();

        Files.delete(log);
        watch.lookAtSpace();
        assertThat(link.failure()).isCompletedWithValueMatching(failure -> String.valueOf(failure.getMessage())
                .contains("was deleted or moved"));
        assertThat(watch.newStart()).isNotCompleted();
    }

    @Test
    void aLogThatRatisStopsWithoutAWordCountsAsFailed() {
        ModelLogSettings settings = ModelLogSettings.alone(folder, "n1", TestControllers.GROUP)
                .withSnapshots(new ModelLogSettings.SnapshotPolicy(1, 1));
        ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "ziti");
        Replica replica = new Replica((call, commit) -> {}, () -> {});
        Executor noSnapshots = task -> {
            throw new RejectedExecutionException("a fault outside the code that applies entries");
        };
        try (StoreFolder store = StoreFolder.open(folder, "", "n1");
                LogLink link = new LogLink()) {
            store.begin(TestControllers.GROUP, LogOrigin.BEGUN_HERE);
            ArteryPeers peers = new ArteryPeers(system, settings, new KnownControllers(replica::state), Runnable::run);
            link.log(RatisModelLog.start(settings, store, peers, new FormerControllers(), replica, noSnapshots, link));
            LogWatch watch = new LogWatch(link, settings, () -> {}, OptionalLong::empty, () -> 0);
            await().until(() -> link.caughtUp().toCompletableFuture().join());
            watch.lookAtEntries();
            watch.lookAtEntries();
            assertThat(link.failure()).isNotCompleted();

            for (int i = 0; i < 40; i++) {
                link.append(LogEntry.encode(0, "", List.of()));
            }
            await().until(link::stopped);
            watch.lookAtEntries();
            assertThat(link.failure()).as("a removal has time to be reported").isNotCompleted();
            watch.lookAtEntries();

            assertThat(link.failure()).isCompletedWithValueMatching(failure -> String.valueOf(failure.getMessage())
                    .contains("the Raft log stopped after an error"));
        } finally {
            system.terminate();
        }
    }
}
