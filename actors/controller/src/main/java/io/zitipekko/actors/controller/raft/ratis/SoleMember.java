package io.zitipekko.actors.controller.raft.ratis;

import io.zitipekko.actors.controller.raft.RaftLogException;
import io.zitipekko.actors.controller.raft.RaftSettings.Member;
import io.zitipekko.actors.controller.raft.folder.LogTail;
import io.zitipekko.actors.controller.raft.folder.StoreFolder;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftPeer;

/**
 * Makes one controller the only member of its log, when a majority of the members is lost for good. Ratis keeps the
 * newest list of members in a file beside the log. This class replaces it by a newer list with one member.
 */
public final class SoleMember {
    private SoleMember() {}

    /**
     * Changes the log of a stopped controller. Blocks.
     *
     * @param self the controller, with its address for others
     * @throws RaftLogException when the folder holds no log of this controller, or is in use
     */
    public static void of(Path dataDir, String trustDomain, Member self) {
        try (StoreFolder folder = openLog(dataDir, trustDomain, self.nodeId())) {
            LogTail.repair(folder.segments());
            MembersFile members = new MembersFile(folder.segments());
            StoredLog log = StoredLog.read(folder.segments());
            members.write(0, newest(log, members) + 1, alone(self));
            new PartialSnapshots(folder.log()).deleteReplaced(log);
            folder.marker().recovered(UUID.randomUUID().toString());
            folder.marker().inUse();
        } catch (IOException e) {
            throw new RaftLogException(
                    "the Raft log in '" + dataDir + "' cannot be modified: " + Explanation.of(e)
                            + "; nothing was changed",
                    e);
        }
    }

    /**
     * The end of a controller's log.
     *
     * @param election number of the election after which the newest entry was written
     * @param change number of the newest change of the model
     * @param writtenAt time of the last write
     */
    public record End(long election, long change, Instant writtenAt) {}

    /**
     * Reads the end of a stopped controller's log. Blocks.
     *
     * @throws RaftLogException when the folder holds no log of this controller, or is in use
     */
    public static End end(Path dataDir, String trustDomain, String nodeId) {
        try (StoreFolder folder = openLog(dataDir, trustDomain, nodeId)) {
            LogTail.repair(folder.segments());
            StoredLog log = StoredLog.read(folder.segments());
            return new End(log.term(), log.change(), writtenAt(folder.segments()));
        } catch (IOException e) {
            throw new RaftLogException("the Raft log in '" + dataDir + "' cannot be read: " + Explanation.of(e), e);
        }
    }

    private static Instant writtenAt(Path segments) throws IOException {
        try (Stream<Path> files = Files.list(segments)) {
            Instant newest = Instant.EPOCH;
            for (Path file : files.filter(one -> one.getFileName().toString().startsWith("log_"))
                    .toList()) {
                Instant at = Files.getLastModifiedTime(file).toInstant();
                newest = at.isAfter(newest) ? at : newest;
            }
            return newest;
        }
    }

    private static StoreFolder openLog(Path dataDir, String trustDomain, String nodeId) {
        StoreFolder folder = StoreFolder.open(dataDir, trustDomain, nodeId);
        if (folder.logId().isEmpty()) {
            folder.close();
            throw new RaftLogException("data directory '" + dataDir + "' has no Raft log: there is nothing to recover");
        }
        return folder;
    }

    /** Index of the newest list of members, in the log or beside it. */
    private static long newest(StoredLog log, MembersFile members) throws IOException {
        return Stream.of(members.read(), log.members())
                .flatMap(Optional::stream)
                .mapToLong(LogEntryProto::getIndex)
                .max()
                .orElse(0);
    }

    private static RaftConfigurationProto alone(Member self) {
        RaftPeer peer = RaftPeer.newBuilder()
                .setId(self.nodeId())
                .setAddress(self.address())
                .build();
        return RaftConfigurationProto.newBuilder()
                .addPeers(peer.getRaftPeerProto())
                .build();
    }
}
