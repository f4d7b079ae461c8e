package io.zitipekko.actors.router.forwarder;

import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.xgress.XgressContentType;
import io.zitipekko.transport.xgress.XgressHeader;

/**
 * Removes the headers that belong to the last hop: channel headers such as reply-for and heartbeats, and edge headers.
 * A forwarded reply-for could otherwise answer one of our own requests. The RTT stamp stays, because it belongs to the
 * sender (protocol/04 section 2.5).
 */
final class HopHeaders {
    private static final int FIRST_EDGE_HEADER = 1000;

    private HopHeaders() {}

    /** A copy without the headers of the last hop. Does not copy the headers when there are none to remove. */
    static Message of(Message message) {
        return Message.of(message.contentType(), headers(message), message.content());
    }

    private static Headers headers(Message message) {
        return message.contentType() == XgressContentType.CONTROL
                ? message.headers().filtered(id -> id >= XgressHeader.TRACE_HOP_COUNT && id < FIRST_EDGE_HEADER)
                : message.headers()
                        .filtered(id -> XgressHeader.isPayloadHeader(id)
                                || id >= XgressHeader.CIRCUIT_ID && id <= XgressHeader.RTT_STAMP);
    }
}
