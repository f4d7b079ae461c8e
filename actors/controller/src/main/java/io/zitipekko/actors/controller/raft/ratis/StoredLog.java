package io.zitipekko.actors.controller.raft.ratis;

import io.zitipekko.actors.controller.cluster.RemovedMembers;
import io.zitipekko.actors.controller.raft.entry.DecidedChanges;
import io.zitipekko.actors.controller.raft.entry.LogEntry;
import io.zitipekko.actors.controller.raft.entry.SnapshotFile;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.entity.Controller;
import io.zitipekko.actors.model.entity.RemovedController;
import io.zitipekko.actors.model.type.Controllers;
import io.zitipekko.actors.model.type.RemovedControllers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.SizeInBytes;

/**
 * The content of a stopped log's files. Its last entries need not be committed.
 *
 * @param term the highest term of an entry or snapshot
 * @param members the newest entry with a list of members; empty when a snapshot has replaced it
 * @param change number of the newest change of the model
 * @param removals the removed controllers by name, as far as the entries behind the snapshot tell. Empty for a controller
 *     that was added again
 * @param controllers the entries of controllers by name, as far as the entries behind the snapshot tell. Empty for a
 *     deleted one
 * @param replaced whether the newest snapshot contains more than all entries. It came from the leader
 */
record StoredLog(
        long term,
        Optional<LogEntryProto> members,
        long change,
        Map<String, Optional<RemovedMembers.Removal>> removals,
        Map<String, Optional<Controller>> controllers,
        boolean replaced) {
    /** The end of the name of both wanted types. */
    private static final byte[] KIND = Controllers.TYPE.name().getBytes(StandardCharsets.UTF_8);

    static final SizeInBytes MAX_ENTRY_SIZE = SizeInBytes.valueOf(LogEntry.MAX_BYTES + 64 * 1024);

    /**
     * Reads the whole log.
     *
     * @param segments folder of the log's segments
     */
    static StoredLog read(Path segments) throws IOException {
        Reader reader = new Reader();
        Optional<Path> snapshot = newestSnapshot(segments.resolveSibling("sm"));
        if (snapshot.isPresent()) {
            reader.term = at(snapshot.get()).getTerm();
            reader.inSnapshot = SnapshotFile.index(snapshot.get());
            reader.change = reader.inSnapshot;
        }
        for (LogSegmentPath segment : inOrder(segments)) {
            LogSegment.readSegmentFile(
                    segment.getPath().toFile(),
                    segment.getStartEnd(),
                    MAX_ENTRY_SIZE,
                    CorruptionPolicy.EXCEPTION,
                    null,
                    reader);
        }
        boolean replaced = reader.last.isPresent()
                && snapshot.filter(file -> at(file).getIndex() > reader.last.getAsLong())
                        .isPresent();
        return new StoredLog(
                reader.term,
                reader.members,
                reader.change,
                Map.copyOf(reader.removals),
                Map.copyOf(reader.controllers),
                replaced);
    }

    /** The files of a log, the oldest first. */
    static List<LogSegmentPath> inOrder(Path segments) throws IOException {
        return files(segments).stream()
                .map(file -> Optional.ofNullable(LogSegmentPath.matchLogSegment(file)))
                .flatMap(Optional::stream)
                .sorted(Comparator.comparing(LogSegmentPath::getStartEnd))
                .toList();
    }

    static Optional<Path> newestSnapshot(Path folder) throws IOException {
        return files(folder).stream()
                .filter(file -> SimpleStateMachineStorage.SNAPSHOT_REGEX
                        .matcher(file.getFileName().toString())
                        .matches())
                .max(Comparator.comparing(StoredLog::at));
    }

    private static TermIndex at(Path snapshot) {
        return SimpleStateMachineStorage.getTermIndexFromSnapshotFile(snapshot.toFile());
    }

    static List<Path> files(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.toList();
        }
    }

    private static final class Reader implements Consumer<LogEntryProto> {
        private long term;
        private OptionalLong last = OptionalLong.empty();
        private Optional<LogEntryProto> members = Optional.empty();
        private long inSnapshot;
        private long change;
        private final Map<String, Optional<RemovedMembers.Removal>> removals = new HashMap<>();
        private final Map<String, Optional<Controller>> controllers = new HashMap<>();

        @Override
        public void accept(LogEntryProto entry) {
            term = Math.max(term, entry.getTerm());
            last = OptionalLong.of(entry.getIndex());
            if (entry.hasConfigurationEntry()) {
                members = Optional.of(entry);
            }
            if (entry.hasStateMachineLogEntry()) {
                try {
                    read(entry.getStateMachineLogEntry().getLogData());
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        }

        private void read(ByteString data) throws IOException {
            byte[] bytes = data.toByteArray();
            long last = LogEntry.lastChange(bytes);
            change = Math.max(change, last);
            // Decoding all entries would double the time of a start.
            if (last <= inSnapshot || !contains(bytes, KIND)) {
                return;
            }
            LogEntry entry = LogEntry.decode(bytes);
            long number = entry.baseIndex();
            for (DecidedChanges set : entry.sets()) {
                number++;
                for (Change part : set.changes()) {
                    if (part.type().equals(RemovedControllers.TYPE)) {
                        note(part, number);
                    } else if (part.type().equals(Controllers.TYPE)) {
                        controllers.put(
                                part.id().value(),
                                part instanceof Change.Put<?> put && put.entity() instanceof Controller controller
                                        ? Optional.of(controller)
                                        : Optional.empty());
                    }
                }
            }
        }

        private void note(Change part, long number) {
            // The snapshot may still refuse a controller that was added again. Without it there may be no majority.
            removals.put(
                    part.id().value(),
                    part instanceof Change.Put<?> put && put.entity() instanceof RemovedController removed
                            ? Optional.of(new RemovedMembers.Removal(removed, number))
                            : Optional.empty());
        }

        private static boolean contains(byte[] bytes, byte[] word) {
            for (int at = 0; at <= bytes.length - word.length; at++) {
                if (bytes[at] == word[0] && Arrays.equals(bytes, at, at + word.length, word, 0, word.length)) {
                    return true;
                }
            }
            return false;
        }
    }
}
