package io.zitipekko.node.agent;

/** Whether the nodes of this process open sockets for the {@code agent} commands, ours and OpenZiti's. */
public final class AgentAccess {
    private static volatile boolean allowed = true;

    private AgentAccess() {}

    /** Call it before a node starts. */
    public static void allow(boolean allow) {
        allowed = allow;
    }

    public static boolean isAllowed() {
        return allowed;
    }
}
