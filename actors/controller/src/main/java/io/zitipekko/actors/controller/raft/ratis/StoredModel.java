package io.zitipekko.actors.controller.raft.ratis;

import io.zitipekko.actors.controller.raft.RaftLogException;
import io.zitipekko.actors.controller.raft.entry.LogEntry;
import io.zitipekko.actors.controller.raft.entry.Replica;
import io.zitipekko.actors.controller.raft.entry.SnapshotFile;
import io.zitipekko.actors.controller.raft.folder.LogTail;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;

/** Reads the model from the files of a controller that does not run, or from a backup. Changes no file. */
public final class StoredModel {
    private StoredModel() {}

    /**
     * Reads the newest snapshot and the log behind it. Blocks.
     *
     * @throws RaftLogException when the folder holds no log, or its files cannot be read
     */
    public static ModelView read(Path dataDir) {
        try {
            Path segments = segments(dataDir);
            Replica replica = new Replica((_, _) -> {}, () -> {});
            Optional<Path> snapshot = StoredLog.newestSnapshot(segments.resolveSibling("sm"));
            if (snapshot.isPresent()) {
                replica.restore(SnapshotFile.read(snapshot.get()));
            }
            readLog(segments, entry -> apply(entry, replica));
            return replica.state();
        } catch (IOException | UncheckedIOException e) {
            throw new RaftLogException(
                    "the Raft log in '" + dataDir + "' cannot be read: " + Explanation.of(e)
                            + ". If its controller is running, make a backup and read that instead",
                    e);
        }
    }

    /** Whether {@link #read} stops at a damaged record, although others follow it. Blocks. */
    public static boolean endsEarly(Path dataDir) throws IOException {
        for (Path file : StoredLog.files(segments(dataDir))) {
            if (isOpen(file) && !LogTail.accepts(Files.readAllBytes(file))) {
                return true;
            }
        }
        return false;
    }

    /** Verifies the checksums of all that {@link #read} reads. It builds no model, for which a running controller has no memory. Blocks. */
    public static void check(Path dataDir) throws IOException {
        Path segments = segments(dataDir);
        Optional<Path> snapshot = StoredLog.newestSnapshot(segments.resolveSibling("sm"));
        if (snapshot.isPresent()) {
            SnapshotFile.checkWhole(snapshot.get());
        }
        readLog(segments, _ -> {});
    }

    private static void readLog(Path segments, Consumer<LogEntryProto> reader) throws IOException {
        for (LogSegmentPath segment : StoredLog.inOrder(segments)) {
            // The last record of a copy may be incomplete. It was never acknowledged.
            LogSegment.readSegmentFile(
                    segment.getPath().toFile(),
                    segment.getStartEnd(),
                    StoredLog.MAX_ENTRY_SIZE,
                    isOpen(segment.getPath()) ? CorruptionPolicy.WARN_AND_RETURN : CorruptionPolicy.EXCEPTION,
                    null,
                    reader);
        }
    }

    private static Path segments(Path dataDir) throws IOException {
        List<Path> logs = StoredLog.files(dataDir.resolve("raft")).stream()
                .map(folder -> folder.resolve("current"))
                .filter(Files::isDirectory)
                .toList();
        if (logs.size() != 1) {
            throw new RaftLogException("'" + dataDir + "' is not a controller's data directory: it has " + logs.size()
                    + " Raft logs (expected: 1)");
        }
        return logs.getFirst();
    }

    private static boolean isOpen(Path segment) {
        return segment.getFileName().toString().startsWith("log_inprogress");
    }

    /** The snapshot contains the first entries already. The replica ignores these. */
    private static void apply(LogEntryProto entry, Replica replica) {
        if (entry.hasStateMachineLogEntry()) {
            try {
                LogEntry decoded = LogEntry.decode(
                        entry.getStateMachineLogEntry().getLogData().toByteArray());
                if (decoded.baseIndex() > replica.state().index()) {
                    throw new IOException(
                            "the changes after index " + replica.state().index() + " are missing");
                }
                replica.apply(decoded, 0);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
