package io.zitipekko.actors.controller.raft.member;

/** What {@link Membership} must know about the members to change their list safely. */
interface MemberStates {
    /** Node id of this controller. */
    String self();

    /** Whether this controller leads and has applied all entries of earlier leaders. */
    boolean leads();

    /** Whether the process of another controller has exited. */
    boolean ended(String nodeId);

    /** Whether beats arrive from another controller. */
    boolean reachable(String nodeId);

    /** The latest model index that a member has applied; -1 if unknown. */
    long index(String nodeId);
}
