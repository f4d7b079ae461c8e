package io.zitipekko.actors.controller.raft.ratis;

import io.zitipekko.actors.controller.raft.entry.SnapshotFile;
import io.zitipekko.actors.controller.raft.folder.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.util.MD5FileUtil;

/**
 * The rests of interrupted snapshots, each of which may be as large as the model. Ratis receives each snapshot in a new
 * folder below {@code tmp}, which then replaces the folder {@code sm}. It never deletes the folder of an attempt that failed.
 */
final class PartialSnapshots {
    /** No part of a snapshot takes as long to arrive. */
    private static final Duration GIVEN_UP = Duration.ofMinutes(10);

    private final Path log;
    private final Path snapshots;
    private final Path arriving;

    /** @param log folder of a log */
    PartialSnapshots(Path log) {
        this.log = log;
        this.snapshots = log.resolve("sm");
        this.arriving = log.resolve("tmp");
    }

    /**
     * Brings the old snapshots back, if the process ended when they had made room for a new one. Without them, the log has no
     * beginning. It must not run.
     */
    void restore() throws IOException {
        if (!Files.exists(snapshots)) {
            Optional<Path> newest = replaced().stream().max(Comparator.comparing(Path::toString));
            if (newest.isPresent()) {
                Files.move(newest.get(), snapshots, StandardCopyOption.ATOMIC_MOVE);
            }
        }
    }

    /**
     * Writes the checksum of the newest snapshot if it is missing. Ratis would otherwise begin with an older snapshot, behind
     * which the log is gone.
     */
    void addChecksum() throws IOException {
        Optional<Path> newest = StoredLog.newestSnapshot(snapshots);
        if (newest.isPresent()
                && !MD5FileUtil.getDigestFileForFile(newest.get().toFile()).exists()) {
            SnapshotFile.checkWhole(newest.get());
            MD5FileUtil.saveMD5File(
                    newest.get().toFile(),
                    MD5FileUtil.computeMd5ForFile(newest.get().toFile()));
        }
    }

    /** The folders of old snapshots that have made room for a new one. Their names end with the time. */
    private List<Path> replaced() throws IOException {
        return StoredLog.files(log).stream()
                .filter(file -> file.getFileName().toString().startsWith("sm.tmp"))
                .toList();
    }

    /** Deletes all rests. The log must not run. */
    void delete() throws IOException {
        for (Path folder : replaced()) {
            delete(folder);
        }
        for (Path file : StoredLog.files(snapshots)) {
            if (file.getFileName().toString().matches("snapshot\\..*\\.(new|unfinished|tmp)")) {
                delete(file);
            }
        }
        for (Path attempt : StoredLog.files(arriving)) {
            delete(attempt);
        }
    }

    /**
     * Deletes the old log, if the process ended when a newer snapshot of the leader had just got its place. Ratis would keep
     * the last file of that log, and then refuse each new entry because of the gap between them.
     */
    void deleteReplaced(StoredLog old) throws IOException {
        if (!old.replaced()) {
            return;
        }
        Path segments = log.resolve("current");
        MembersFile members = new MembersFile(segments);
        Optional<LogEntryProto> known = members.read();
        if (old.members().isPresent()
                && known.filter(file -> file.getIndex() >= old.members().get().getIndex())
                        .isEmpty()) {
            LogEntryProto newest = old.members().get();
            members.write(newest.getTerm(), newest.getIndex(), newest.getConfigurationEntry());
        }
        for (LogSegmentPath segment : StoredLog.inOrder(segments)) {
            Files.delete(segment.getPath());
        }
    }

    /** Deletes the rests of attempts that failed some time ago. */
    void deleteGivenUp(Instant now) throws IOException {
        for (Path attempt : StoredLog.files(arriving)) {
            if (newest(attempt).filter(at -> at.isBefore(now.minus(GIVEN_UP))).isPresent()) {
                delete(attempt);
            }
        }
    }

    /** Brings a snapshot that has just arrived onto the disk. The log that it replaces is deleted next. */
    void sync() throws IOException {
        try (Stream<Path> all = Files.exists(arriving) ? Files.walk(arriving) : Stream.empty()) {
            for (Path file : all.toList()) {
                DurableFile.sync(file);
            }
        }
    }

    private static Optional<Instant> newest(Path folder) throws IOException {
        Optional<Instant> newest = Optional.empty();
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path file : all.toList()) {
                Instant at = Files.getLastModifiedTime(file).toInstant();
                newest = newest.filter(at::isBefore).or(() -> Optional.of(at));
            }
        }
        return newest;
    }

    private static void delete(Path file) throws IOException {
        if (!Files.exists(file)) {
            return;
        }
        try (Stream<Path> all = Files.walk(file)) {
            for (Path part : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(part);
            }
        }
    }
}
