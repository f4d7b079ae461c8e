package io.zitipekko.sdk.edge;

import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.edge.EdgeContentType;
import io.zitipekko.transport.edge.EdgeHeader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tells a router over a working channel what was closed in a silent one. Otherwise its dead terminators would get dials,
 * and the peers of its circuits would wait, until TCP gives up after minutes. Thread-safe.
 */
final class RepeatedCloses {
    private static final int MAX_CHANNELS = 16;

    /** By the connection id of the silent channel. At most one message for each of its sinks. */
    private final Map<String, List<Message>> waiting = new LinkedHashMap<>();

    private @Nullable EdgeChannel successor;

    /** @param close has been sent in {@code silent}, and ends a circuit or a listener */
    synchronized void repeat(EdgeChannel silent, Message close) {
        String id = silent.channel().connectionId();
        waiting.computeIfAbsent(id, _ -> new ArrayList<>())
                .add(close.withHeaders(close.headers().toBuilder()
                        .string(EdgeHeader.FORMER_CHANNEL, id)
                        .build()));
        if (waiting.size() > MAX_CHANNELS) {
            waiting.remove(waiting.keySet().iterator().next());
        }
        flush();
    }

    synchronized void closed(EdgeChannel silent) {
        waiting.remove(silent.channel().connectionId());
        repeat(silent, Message.of(EdgeContentType.CHANNEL_CLOSED, Headers.EMPTY, ""));
    }

    /** @param working null while there is no such channel */
    synchronized void sendOver(@Nullable EdgeChannel working) {
        successor = working;
        flush();
    }

    private void flush() {
        EdgeChannel working = successor;
        if (working != null && !working.isClosed()) {
            if (working.channel().handshake().headers().bool(EdgeHeader.CHANGES_CHANNELS)) {
                waiting.values().forEach(closes -> closes.forEach(working::sendInOrder));
            }
            waiting.clear();
        }
    }
}
