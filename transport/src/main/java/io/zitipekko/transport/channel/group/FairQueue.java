package io.zitipekko.transport.channel.group;

import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.ContentTypes;
import io.zitipekko.transport.channel.message.Headers;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * The waiting messages of a lane, by fair queueing: all flows with data get the same bytes per second, and a short
 * message of an idle flow is next. A flow is a connection on an edge channel, and a circuit on a link. Thread-safe.
 *
 * <ul>
 *   <li>The messages of a flow keep their order, so a close follows its data. Acknowledgements belong to no flow.
 *   <li>All other messages keep their order too, and go first. So data never overtakes the reply that opens its
 *       connection.
 * </ul>
 */
final class FairQueue {
    // Numbers of the edge and xgress protocols, whose packages build on this one.

    private static final int ACKNOWLEDGEMENT = 1101;

    private static final int CONN_ID = 1000;
    private static final int CIRCUIT_ID = 2256;

    /** The short messages of more flows could keep a lane so full that no waiting sender gets its turn. */
    private static final int FEW_FLOWS = 256;

    private static final class Flow {
        final int id;
        final ArrayDeque<Outgoing> messages = new ArrayDeque<>(4);
        /** The value of {@link #served} at which its first message would be through, if flows took turns by the byte. */
        long finish;

        Flow(int id, long finish) {
            this.id = id;
            this.finish = finish;
        }
    }

    private final ArrayDeque<Outgoing> ahead = new ArrayDeque<>();
    private final Map<Integer, Flow> flows = new HashMap<>();
    private final PriorityQueue<Flow> turns = new PriorityQueue<>(Comparator.comparingLong(flow -> flow.finish));
    /** The bytes that a flow would have sent if it had always had data. */
    private long served;

    private volatile int size;

    synchronized void add(Outgoing outgoing) {
        Message message = outgoing.message();
        boolean data = isData(message);
        // A message that finds the queue empty is next anyway.
        boolean sorted = size > 0 && (data || !flows.isEmpty() && message.contentType() != ACKNOWLEDGEMENT);
        OptionalInt id = sorted ? flowOf(message) : OptionalInt.empty();
        Flow flow = id.isPresent() ? flows.get(id.getAsInt()) : null;
        if (flow == null && data && id.isPresent()) {
            flow = new Flow(id.getAsInt(), served + outgoing.size());
            flows.put(flow.id, flow);
            turns.add(flow);
        }
        (flow == null ? ahead : flow.messages).add(outgoing);
        size = size + 1;
    }

    synchronized @Nullable Outgoing poll() {
        if (size == 0) {
            return null;
        }
        size = size - 1;
        if (!ahead.isEmpty()) {
            return ahead.remove();
        }
        Flow flow = turns.remove();
        Outgoing next = flow.messages.remove();
        // It always advances, so a series of new flows cannot starve an old one.
        long share = Math.max(1, next.size() / flows.size());
        served = Math.max(flow.finish - next.size(), Math.min(flow.finish, served + share));
        if (flow.messages.isEmpty()) {
            flows.remove(flow.id);
        } else {
            flow.finish += flow.messages.element().size();
            turns.add(flow);
        }
        return next;
    }

    boolean isEmpty() {
        return size == 0;
    }

    /** Whether this is data of a flow that has none waiting, and there are few flows. */
    synchronized boolean startsFlow(Message message) {
        OptionalInt id = isData(message) ? flowOf(message) : OptionalInt.empty();
        return id.isPresent() && flows.size() < FEW_FLOWS && !flows.containsKey(id.getAsInt());
    }

    private static boolean isData(Message message) {
        return ContentTypes.isCircuitData(message.contentType());
    }

    /** Two circuits with the same hash only share their turns. */
    private static OptionalInt flowOf(Message message) {
        Headers headers = message.headers();
        OptionalInt connection = headers.int32(CONN_ID);
        if (connection.isPresent()) {
            return connection;
        }
        return headers.bytes(CIRCUIT_ID)
                .map(circuit -> OptionalInt.of(Arrays.hashCode(circuit)))
                .orElse(OptionalInt.empty());
    }
}
