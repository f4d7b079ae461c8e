package io.zitipekko.transport.channel.group;

import io.zitipekko.transport.channel.hello.UnderlayInfo;

/** One transport connection, as its channel uses it. Every method may be called from any thread. */
public interface Underlay {
    UnderlayInfo info();

    /**
     * Wakes the underlay if it is idle, so that it soon calls {@link UnderlayGroup#drain}. Returns whether it was idle.
     */
    boolean tryWake();

    /** Whether its last write was short, so that nothing is likely to queue in its socket. */
    boolean isLight();

    /** Continues reading. */
    void resume();

    /** Sends the queued messages, if the peer takes them within a short time, and ends. */
    void shutDown(String reason);
}
