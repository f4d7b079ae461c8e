package io.zitipekko.actors.controller.raft;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;

/**
 * Makes decided changes durable and delivers them to every member in the same order. The interface is small, so that
 * another store can replace the present one. {@link io.zitipekko.actors.controller.raft.entry.Replica} applies the
 * delivered entries, also after restarts and from snapshots.
 */
public interface ReplicatedLog extends AutoCloseable {
    /**
     * Appends an encoded {@link io.zitipekko.actors.controller.raft.entry.LogEntry}. Completes when the entry is durable
     * on a majority and applied here. Fails with {@link RaftLogException} when this log accepts no more entries.
     */
    CompletionStage<Outcome> append(byte[] entry);

    /**
     * Says that no entry follows the last one soon. The other members then learn at once that it is committed. Otherwise
     * they learn it with the next entry.
     */
    void noEntryFollows();

    /** The leading member, as far as this one knows. */
    Optional<String> leader();

    /**
     * Whether the leader's heartbeats arrive here, or at the leader, whether a quorum answers them. A member gives up its leader only
     * seconds later, and the others may have elected a new one by then.
     */
    default boolean isInTouch() {
        return true;
    }

    /**
     * Asks the leader whether this member has applied every entry that was committed before this call. False when there
     * is no leader or it is not ready.
     */
    CompletionStage<Boolean> caughtUp();

    /** Like {@link #caughtUp}, and a majority has also shown that the leader was not deposed before this call. */
    default CompletionStage<Boolean> confirmCurrent() {
        return caughtUp();
    }

    /** The members, according to the newest configuration that this member knows. Empty before it has joined. */
    List<RaftSettings.Member> members();

    /**
     * Replaces the list of members. Only the leader can. Completes when the new list is in force and new members follow.
     * Fails with {@link io.zitipekko.actors.model.ModelException}.
     *
     * @param present the list to replace. If another change has replaced it already, this one fails, because it would undo
     *     the other
     */
    CompletionStage<Void> changeMembers(List<RaftSettings.Member> present, List<RaftSettings.Member> next);

    /**
     * Makes another member the leader. Only the leader can. Fails with
     * {@link io.zitipekko.actors.model.ModelException} when that takes longer than {@code limit}.
     */
    CompletionStage<Void> handOver(String nodeId, Duration limit);

    /** Index of the oldest entry that is not on this member's disk yet; empty when all are. */
    default OptionalLong unstored() {
        return OptionalLong.empty();
    }

    /** Whether the log has stopped without {@link #close}. Its {@link Listener} does not hear of each such stop. */
    default boolean stopped() {
        return false;
    }

    /** Releases all resources. Blocks until that is done. */
    @Override
    void close();

    /** The result of an appended entry. */
    enum Outcome {
        /** The entry is durable and applied. */
        APPLIED,
        /** The entry is durable but did not follow the current state. No member changed anything. */
        CONFLICT,
        /** This member did not accept the entry, or does not know its result. A later leader knows. */
        UNKNOWN
    }

    /** Receives the log's events. Called on the log's threads, so it must not block. */
    interface Listener {
        /** This member leads and has applied all entries of earlier leaders. */
        void leading();

        /** This member no longer leads. */
        void notLeading();

        /** This member learned of a new leader, which may be itself. */
        void leaderChanged();

        /** The others say that this member was removed. Its log has stopped. */
        void removed();

        /** This member's log accepts no more entries. */
        void failed(RaftLogException reason);
    }
}
