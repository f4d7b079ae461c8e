package io.zitipekko.actors.controller.raft.ratis;

import io.zitipekko.actors.controller.raft.folder.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;

/**
 * Ratis' file with the newest list of members, which it reads before the log. If the disk is full, Ratis leaves an empty
 * file. The list is then only in the log, and lost as soon as a snapshot replaces that part of the log.
 */
final class MembersFile {
    private final Path file;

    /** @param segments folder of the log's segments */
    MembersFile(Path segments) {
        this.file = segments.resolve("raft-meta.conf");
    }

    /** The list with its place in the log; empty when the file is missing or damaged. */
    Optional<LogEntryProto> read() throws IOException {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(LogEntryProto.parseFrom(Files.readAllBytes(file)))
                    .filter(LogEntryProto::hasConfigurationEntry);
        } catch (InvalidProtocolBufferException damaged) {
            return Optional.empty();
        }
    }

    boolean isDamaged() throws IOException {
        return Files.exists(file) && read().isEmpty();
    }

    void write(long term, long index, RaftConfigurationProto members) throws IOException {
        DurableFile.replace(
                file,
                LogEntryProto.newBuilder()
                        .setTerm(term)
                        .setIndex(index)
                        .setConfigurationEntry(members)
                        .build()
                        .toByteArray());
    }

    void delete() throws IOException {
        Files.deleteIfExists(file);
    }
}
