package io.zitipekko.actors.controller.raft.artery;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.leader.LogAppender;

/**
 * Lets a leader tell the other members which entries are committed, so that they apply them. Each entry tells it of the
 * entries before it. When no entry follows, this class makes Ratis send a heartbeat at once. Otherwise the members would
 * hear it with the next regular heartbeat, up to half a second later. Thread-safe.
 */
public final class CommitNotifier {
    /** The senders of this member's newest leadership, by the member that they send to. */
    private final Map<RaftPeerId, LogAppender> senders = new ConcurrentHashMap<>();

    private volatile boolean entryFollows;

    /** Notes a sender that Ratis will use. */
    LogAppender noted(LogAppender sender) {
        senders.put(sender.getFollowerId(), sender);
        return sender;
    }

    /** An entry is about to be appended, and carries the news. */
    public void withNextEntry() {
        entryFollows = true;
    }

    /** No entry follows soon. */
    public void now() {
        entryFollows = false;
        for (LogAppender sender : senders.values()) {
            if (sender.isRunning() && sender.getFollower().getCommitIndex() < committed(sender)) {
                sender.triggerHeartbeat();
            }
        }
    }

    /**
     * Notes the answer of a member. If entries were committed after the request was made, the member needs another
     * message: Ratis forgets a heartbeat that is demanded while it makes a request.
     */
    void answered(AppendEntriesRequestProto request, AppendEntriesReplyProto reply) {
        LogAppender sender =
                senders.get(RaftPeerId.valueOf(request.getServerRequest().getReplyId()));
        if (entryFollows || sender == null || reply.getResult() != AppendResult.SUCCESS) {
            return;
        }
        long committed = committed(sender);
        // A member may have other entries there, from an earlier leader. Only the request says what it shares with this
        // one.
        long shared = request.getPreviousLog().getIndex() + request.getEntriesCount();
        if (request.getLeaderCommit() < committed && committed <= shared) {
            sender.triggerHeartbeat();
        }
    }

    private static long committed(LogAppender sender) {
        return sender.getRaftLog().getLastCommittedIndex();
    }
}
