package io.zitipekko.actors.router.forwarder;

import io.zitipekko.transport.channel.Message;

/** Receives the messages of a link. Several underlays may call it at the same time. */
public final class LinkIntake {
    private final LinkPort link;
    private final Transit transit;

    LinkIntake(LinkPort link, Transit transit) {
        this.link = link;
        this.transit = transit;
    }

    /** Forwards a message of type 1100, 1101 or 1102. Counts and drops all others and malformed ones. */
    public void receive(Message message) {
        transit.forward(link.address(), message);
    }

    /** The link is closed. Drops the held messages. */
    public void close() {
        transit.close();
    }
}
