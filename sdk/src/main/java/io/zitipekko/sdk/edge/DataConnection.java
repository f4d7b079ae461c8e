package io.zitipekko.sdk.edge;

import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.transport.channel.Channel;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.LaneShare;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.edge.EdgeContentType;
import io.zitipekko.transport.edge.EdgeFlags;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.memory.Body;
import java.util.ArrayDeque;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * A connection in an edge channel that uses Data messages (protocol/02 section 11). Received data waits here for its
 * reader. When too much waits, reading of the channel stops, which also slows its other connections: this mode has no
 * other flow control. Sent data keeps its order, and the sender must wait when the channel is full. Thread-safe.
 */
@Internal
public final class DataConnection extends EdgeConnection {
    /** Reading of the channel stops when more than HIGH bytes wait for the reader, and continues below LOW. */
    static final int HIGH = 1 << 20;

    static final int LOW = 256 << 10;

    /** Memory counted for each waiting message in addition to its bytes. */
    private static final int MESSAGE_COST = 256;

    private static final int MAX_UNSENT = 8;

    private final Channel channel;
    private final LaneShare share;
    private final Headers dataHeaders;
    private final Headers finHeaders;

    // Guarded by this.
    private final ArrayDeque<Arrival> arrivals = new ArrayDeque<>();
    private long waitingBytes;
    private boolean paused;
    private boolean discarding;
    private boolean finished;
    private boolean closedByPeer;
    private boolean closedByUs;
    private boolean readWanted;
    private boolean writing;
    /** Waits for room: one write, a few steps of a verification, and the end. */
    private List<Message> unsent = List.of();

    private @Nullable Listener listener;
    private volatile @Nullable EdgeConnection successor;

    /** @param name for error texts, e.g. {@code connection to service 'echo' through router 'er1'} */
    public DataConnection(EdgeChannel edge, ConnId id, String name) {
        super(edge, id, name);
        this.channel = edge.channel();
        this.share = new LaneShare(channel, Lane.DEFAULT, this::sendUnsent);
        this.dataHeaders =
                Headers.builder().int32(EdgeHeader.CONN_ID, id.value()).build();
        this.finHeaders =
                dataHeaders.toBuilder().int32(EdgeHeader.FLAGS, EdgeFlags.FIN).build();
    }

    /**
     * Another kind of connection replaces this one, which has not been read or written yet. Further messages go to the
     * new one.
     *
     * @return false when this connection has already ended
     */
    public boolean yieldTo(EdgeConnection other) {
        synchronized (this) {
            if (closedByPeer || closedByUs) {
                return false;
            }
            successor = other;
        }
        edge.replace(this, other);
        return true;
    }

    // ---- messages from the channel

    @Override
    public void onMessage(Message message) {
        EdgeConnection other = successor;
        if (other != null) {
            other.onMessage(message);
            return;
        }
        switch (message.contentType()) {
            case EdgeContentType.DATA -> onData(message);
            case EdgeContentType.STATE_CLOSED -> {
                edge.unregister(id());
                onEnd(isOrderly(Refusals.text(message)) ? null : Refusals.of(name(), message));
            }
            case EdgeContentType.TRACE_ROUTE -> answerTrace(message);
            default -> {
                // No peer waits for an answer to any other message.
            }
        }
    }

    /** Says that the trace has reached the application. OpenZiti's routers pass it on to the host, and its command waits for the answer. */
    private void answerTrace(Message request) {
        Headers asked = request.headers();
        int hops = asked.int32(EdgeHeader.TRACE_HOP_COUNT).orElse(0);
        Headers.Builder answer = Headers.builder()
                .int32(EdgeHeader.CONN_ID, id().value())
                .int32(EdgeHeader.TRACE_HOP_COUNT, hops == 0 ? 0 : hops - 1)
                .string(EdgeHeader.TRACE_HOP_TYPE, "sdk/java")
                .string(EdgeHeader.TRACE_HOP_ID, "");
        asked.uint64(EdgeHeader.TIMESTAMP).ifPresent(at -> answer.uint64(EdgeHeader.TIMESTAMP, at));
        asked.int32(EdgeHeader.TRACE_SOURCE_REQUEST_ID)
                .ifPresent(source -> answer.int32(EdgeHeader.TRACE_SOURCE_REQUEST_ID, source));
        asked.bytes(EdgeHeader.UUID).ifPresent(id -> answer.bytes(EdgeHeader.UUID, id));
        // A full channel drops the answer. The command then reports a time-out.
        channel.offer(
                Lane.HIGH,
                Message.of(EdgeContentType.TRACE_ROUTE_RESPONSE, answer.build(), ByteString.emptyByteString()));
    }

    private void onData(Message message) {
        int flags = message.headers().int32(EdgeHeader.FLAGS).orElse(0);
        if ((flags & EdgeFlags.MULTIPART_MSG) != 0) {
            edge.unregister(id());
            onEnd(new ZitiException(name() + ": the peer sent a multipart message, which was not negotiated"));
            edge.sendClosed(id(), "multipart messages were not negotiated");
            return;
        }
        synchronized (this) {
            if (closedByPeer || closedByUs || finished) {
                return;
            }
            if (!message.content().isEmpty() && !discarding) {
                arrivals.add(new Arrival.Data(message.content()));
                waitingBytes += message.content().size() + MESSAGE_COST;
                if (waitingBytes > HIGH && !paused) {
                    paused = true;
                    // Pause within the lock, so that a reader on another thread cannot resume first.
                    channel.pauseReading();
                }
            }
            if ((flags & EdgeFlags.FIN) != 0) {
                finished = true;
                arrivals.add(new Arrival.Finished());
            }
        }
        wakeReader();
    }

    @Override
    public void onChannelClosed(String reason) {
        EdgeConnection other = successor;
        if (other != null) {
            other.onChannelClosed(reason);
            return;
        }
        onEnd(new ZitiException(name() + ": " + reason));
    }

    private void onEnd(@Nullable ZitiException failure) {
        boolean resume;
        synchronized (this) {
            if (closedByPeer || closedByUs) {
                return;
            }
            closedByPeer = true;
            // After the peer's FIN nothing can be missing, whatever the reason of the close.
            arrivals.add(new Arrival.Closed(finished ? null : failure));
            unsent = List.of();
            resume = takeResume();
        }
        if (resume) {
            channel.resumeReading();
        }
        wakeReader();
        wakeWriter();
    }

    private boolean takeResume() {
        boolean resume = paused;
        paused = false;
        return resume;
    }

    // ---- methods for the stream

    @Override
    void attach(Listener reader) {
        synchronized (this) {
            listener = reader;
        }
    }

    @Override
    @Nullable
    Arrival poll() {
        Arrival next;
        boolean resume = false;
        synchronized (this) {
            next = arrivals.poll();
            if (next == null) {
                readWanted = true;
            } else if (next instanceof Arrival.Data data) {
                waitingBytes -= data.body().size() + MESSAGE_COST;
                resume = waitingBytes < LOW && takeResume();
            }
        }
        if (resume) {
            channel.resumeReading();
        }
        return next;
    }

    /** Drops received data, so that the channel continues. */
    @Override
    void discard() {
        boolean resume;
        synchronized (this) {
            discarding = true;
            arrivals.removeIf(arrival -> arrival instanceof Arrival.Data);
            waitingBytes = 0;
            resume = takeResume();
        }
        if (resume) {
            channel.resumeReading();
        }
    }

    @Override
    boolean write(Body body) {
        return send(Message.of(EdgeContentType.DATA, dataHeaders, body));
    }

    @Override
    void finish() {
        send(Message.of(EdgeContentType.DATA, finHeaders, ByteString.emptyByteString()));
    }

    private boolean send(Message message) {
        synchronized (this) {
            if (closedByPeer || closedByUs) {
                dropsWrites = true;
                return true;
            }
            if (unsent.size() >= MAX_UNSENT) {
                throw new IllegalStateException(name() + ": written to before it was writable");
            }
            // Set this before the attempt, because room may appear during it.
            boolean first = unsent.isEmpty();
            unsent = first
                    ? List.of(message)
                    : Stream.concat(unsent.stream(), Stream.of(message)).toList();
            writing = true;
            if (first && share.offer(message)) {
                unsent = List.of();
                writing = false;
            }
            return unsent.isEmpty();
        }
    }

    private void sendUnsent() {
        synchronized (this) {
            while (!unsent.isEmpty()) {
                List<Message> waiting = unsent;
                if (!share.offer(waiting.getFirst())) {
                    return;
                }
                unsent = List.copyOf(waiting.subList(1, waiting.size()));
            }
        }
        wakeWriter();
    }

    @Override
    public void close(String reason) {
        boolean tell;
        boolean resume;
        List<Message> last;
        synchronized (this) {
            tell = !closedByPeer && !closedByUs;
            closedByUs = true;
            arrivals.clear();
            last = unsent;
            unsent = List.of();
            resume = takeResume();
        }
        edge.unregister(id());
        if (resume) {
            channel.resumeReading();
        }
        if (tell) {
            last.forEach(edge::sendInOrder);
            edge.sendClosed(id(), reason);
        }
    }

    private void wakeReader() {
        Listener told;
        synchronized (this) {
            told = readWanted && !arrivals.isEmpty() ? listener : null;
            readWanted &= told == null;
        }
        if (told != null) {
            told.onReadable();
        }
    }

    private void wakeWriter() {
        Listener told;
        synchronized (this) {
            told = writing ? listener : null;
            writing = false;
        }
        if (told != null) {
            told.onWritable();
        }
    }
}
