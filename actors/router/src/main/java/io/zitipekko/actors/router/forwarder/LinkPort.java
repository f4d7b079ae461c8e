package io.zitipekko.actors.router.forwarder;

import io.zitipekko.transport.xgress.XgressAddress;

/**
 * A link, as the forwarder uses it. {@link Destination#offer} sends payloads and controls on the default lane of its
 * channel, acknowledgements on the high lane.
 */
public interface LinkPort extends Destination {
    /** The link id. */
    XgressAddress address();

    /**
     * Stops reading from the link. Calls are counted (see {@link io.zitipekko.transport.channel.Channel#pauseReading}).
     */
    void pauseReading();

    /** Undoes one {@link #pauseReading}. */
    void resumeReading();
}
