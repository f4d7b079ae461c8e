package io.zitipekko.actors.controller.raft.ratis;

import io.zitipekko.actors.controller.cluster.RemovedMembers;
import io.zitipekko.actors.controller.raft.RaftLogException;
import io.zitipekko.actors.controller.raft.RaftSettings;
import io.zitipekko.actors.controller.raft.artery.ArteryPeers;
import io.zitipekko.actors.controller.raft.folder.StoreFolder;
import io.zitipekko.actors.controller.raft.member.LastHeard;
import io.zitipekko.transport.text.ProgramName;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/**
 * The return of one of several controllers. It applies the end of its log only when it hears a leader, but must refuse
 * removed controllers before. And it must have each change that it once confirmed: with older data, it could help to elect
 * a leader that lacks acknowledged changes.
 */
final class ReturningMember {
    private ReturningMember() {}

    /**
     * Asks the other members. Blocks.
     *
     * @param log the content of the stopped log
     * @throws RaftLogException when the folder is older than this controller's last run
     */
    static void check(
            StoreFolder folder, StoredLog log, RaftSettings settings, ArteryPeers peers, RemovedMembers former)
            throws IOException {
        former.removedInLog(log.removals());
        peers.known().storedInLog(log.controllers());
        List<String> others =
                others(new MembersFile(folder.segments()).read(), log.members(), settings.nodeId(), peers);
        if (others.isEmpty()) {
            return;
        }
        if (folder.marker().isBackup()) {
            throw old(folder, "is a backup");
        }
        long heard = LastHeard.ask(peers, others, settings.nodeId());
        if (heard > log.change()) {
            throw old(
                    folder,
                    "stops at index " + log.change() + ", but controller '" + settings.nodeId()
                            + "' had already reached index " + heard);
        }
    }

    private static RaftLogException old(StoreFolder folder, String fault) {
        return new RaftLogException("data directory '" + folder.path() + "' " + fault
                + ", and this controller is part of an HA cluster: starting it with stale data could lose changes."
                + " If another machine now has this controller's name, leave this one off. Otherwise remove this"
                + " controller from the cluster, empty the folder, and add it again. To restore the whole cluster"
                + " from a backup, stop all controllers and run '" + ProgramName.typed()
                + " ops cluster recover' first");
    }

    /** Newest addresses of the other members. */
    private static List<String> others(
            Optional<LogEntryProto> beside, Optional<LogEntryProto> within, String self, ArteryPeers peers) {
        return Stream.of(beside, within)
                .flatMap(Optional::stream)
                .max(Comparator.comparing(LogEntryProto::getIndex))
                .map(LogEntryProto::getConfigurationEntry)
                .map(members -> Stream.concat(members.getPeersList().stream(), members.getListenersList().stream())
                        .filter(peer -> !peer.getId().toStringUtf8().equals(self))
                        .map(peer -> peers.address(peer.getId().toStringUtf8()).orElse(peer.getAddress()))
                        .filter(address -> !address.equals(RaftSettings.Member.NO_ADDRESS))
                        .toList())
                .orElse(List.of());
    }
}
