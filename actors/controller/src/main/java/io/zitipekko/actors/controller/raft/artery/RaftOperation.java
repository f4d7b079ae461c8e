package io.zitipekko.actors.controller.raft.artery;

import java.time.Duration;
import java.util.Optional;

/** The kinds of requests between members. The wire number is the ordinal. */
public enum RaftOperation {
    REQUEST_VOTE,
    APPEND_ENTRIES,
    /** The last part of a snapshot is answered when the model is loaded. */
    INSTALL_SNAPSHOT(Duration.ofMinutes(2)),
    START_ELECTION,
    READ_INDEX,
    /** A leader asks a controller to join its log. */
    INVITE(Duration.ofSeconds(4)),
    /** Any member asks the leader to change the list of members. */
    CHANGE_MEMBERS(Duration.ofMinutes(5)),
    /** The leader tells a controller that it is no longer a member. */
    DISMISS,
    /**
     * A controller that hears no leader asks another one which controllers that one refuses. A starting one also asks for
     * the newest change that was heard from its name. All ask it now and then, so that firewalls know the connections of
     * answers.
     */
    LIST_REMOVED,
    /** A member whose leader has ended asks the others for the newest entry of their logs. They answer at once. */
    NEWEST_ENTRY(Duration.ofMillis(300));

    private final Optional<Duration> limit;

    RaftOperation() {
        this.limit = Optional.empty();
    }

    RaftOperation(Duration limit) {
        this.limit = Optional.of(limit);
    }

    /** Longest time for an answer; empty for the ordinary one. */
    Optional<Duration> limit() {
        return limit;
    }

    /** Whether only a leader sends this request, again and again. */
    boolean isOfLeader() {
        return this == APPEND_ENTRIES || this == INSTALL_SNAPSHOT;
    }

    /** Whether the request is for the running log. */
    boolean ofLog() {
        return ordinal() <= READ_INDEX.ordinal() || this == NEWEST_ENTRY;
    }
}
