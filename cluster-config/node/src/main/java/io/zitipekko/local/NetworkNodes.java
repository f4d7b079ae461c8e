package io.zitipekko.local;

/** The nodes of a quickstart: in this process, or each in its own. The methods block. */
public interface NetworkNodes {
    /** Starts new controllers and creates their administrator. */
    void startNew(String user, String password);

    /**
     * Starts controllers that have their data.
     *
     * @return false if {@link #awaitMesh} cannot be called, because it needs a password that no longer logs in
     */
    boolean startAgain(String user, String password);

    /** Starts a router that is enrolled. */
    void runRouter(int i);

    /** Waits until all routers are connected to their controllers and to each other. */
    void awaitMesh();

    /** Stops everything. */
    void close();
}
