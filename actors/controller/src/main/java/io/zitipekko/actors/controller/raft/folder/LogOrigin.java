package io.zitipekko.actors.controller.raft.folder;

/** How the log came into a data directory. The file {@code network} has these names. */
public enum LogOrigin {
    /** This controller began the log, alone or together with others. */
    BEGUN_HERE,
    /** Another controller added this one, with a vote. */
    JOINED,
    /** Another controller added this one, without a vote. */
    JOINED_WITHOUT_VOTE
}
