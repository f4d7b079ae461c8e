package io.zitipekko.actors.router.edge.access;

import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.control.DevicePosture;
import java.util.Collection;

/**
 * Handles the control connections' messages and questions about sessions. Each call returns at once and may come from
 * any thread.
 */
public interface SessionEvents {
    /**
     * Message 20102: these service sessions have ended. They are given by token and by id, which is the token's
     * {@code jti}.
     */
    void onServiceSessionsRemoved(Collection<String> tokens, Collection<String> ids);

    /** Message 50104: all that a device with an access token has reported to a controller. */
    void onDevicePosture(DevicePosture posture);

    /** The tokens of legacy API sessions with an open channel here, for message 20203. */
    Collection<String> liveApiSessionTokens();

    /** The tokens of service sessions in use here, for message 20213 after a reconnect. */
    Collection<String> liveServiceSessionTokens();

    /**
     * The ids of those service sessions in use here that belong to legacy API sessions. OpenZiti's controllers store only
     * these, and compare ids with message 20213.
     */
    Collection<String> storedServiceSessionIds();

    /** Message 20217 that does not come as a reply. Some controllers answer like this. */
    void onTerminatorCreated(Message answer);
}
