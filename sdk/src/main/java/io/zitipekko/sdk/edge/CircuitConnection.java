package io.zitipekko.sdk.edge;

import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.transport.channel.Channel;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.LaneShare;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.direct.DirectPaths;
import io.zitipekko.transport.direct.Follower;
import io.zitipekko.transport.edge.EdgeContentType;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.memory.Body;
import io.zitipekko.transport.memory.SharedMemory;
import io.zitipekko.transport.secret.SessionKeys;
import io.zitipekko.transport.verified.VerifiedPeer;
import io.zitipekko.transport.xgress.CircuitId;
import io.zitipekko.transport.xgress.XgressOptions;
import io.zitipekko.transport.xgress.end.CircuitClosed;
import io.zitipekko.transport.xgress.end.CircuitEnd;
import io.zitipekko.transport.xgress.end.CircuitMemory;
import io.zitipekko.transport.xgress.end.Delivery;
import io.zitipekko.transport.xgress.end.EndStatus;
import io.zitipekko.transport.xgress.end.PathCondition;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A connection in an edge channel that is itself the end of its circuit (protocol/02 section 12). Routers only pass on
 * its payloads and acknowledgements.
 *
 * <pre>
 *            CircuitConnection
 *   write ~&gt; | CircuitEnd: window,       | ~&gt; a share of the channel's lane ~&gt; router
 *    poll &lt;~ |   retransmission, order   | &lt;~ the circuit's messages        &lt;~ router
 * </pre>
 *
 * <p>When the reader stops, only the circuit's receive buffer fills up. The peer learns of this and stops sending. The
 * channel keeps reading for its other connections. Very many slow readers get less each, so that all of them together
 * leave room in the heap.
 *
 * <p>After {@link #close} the connection stays in its channel until the peer has acknowledged all data, or for 30 s
 * without progress.
 *
 * <p>A connection that resumes has one such object for each of its circuits. They share the end, and the stream keeps the
 * first.
 */
@Internal
public final class CircuitConnection extends EdgeConnection {
    private static final String TRACE_TYPE = "sdk/java";
    private static final CircuitMemory MEMORY = CircuitMemory.of(SharedMemory.CONNECTIONS);

    /** Idle connections wait longer on a silent channel, because thousands of dials would overload the other routers. */
    private static final long BUSY_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final CircuitId circuit;
    private final CircuitEnd end;
    private final ToRouter toRouter = new ToRouter();
    private final CompletableFuture<Void> gone = new CompletableFuture<>();
    private final AtomicBoolean started = new AtomicBoolean();
    private volatile @Nullable Listener listener;
    private volatile @Nullable Follower follower;
    // Used by the stream that polls, one thread at a time.
    private boolean finished;
    private volatile long lastMessage = System.nanoTime();
    private volatile boolean orderly;
    /** Why this circuit is gone. */
    private volatile @Nullable String left;

    /** @param side the end of the circuit that this is; the initiator dialed */
    public CircuitConnection(EdgeChannel edge, ConnId id, String name, CircuitId circuit, CircuitEnd.Side side) {
        this(edge, id, name, circuit, side, MEMORY);
    }

    /** @param memory limit on the data that waits for slow readers */
    CircuitConnection(
            EdgeChannel edge, ConnId id, String name, CircuitId circuit, CircuitEnd.Side side, CircuitMemory memory) {
        super(edge, id, name);
        this.circuit = circuit;
        this.end = new CircuitEnd(
                new CircuitEnd.Spec(circuit, side, XgressOptions.SDK, TRACE_TYPE, memory),
                toRouter,
                new ToStream(),
                edge.timer());
    }

    /** A further circuit for this end. Call {@link #resume} when it is registered in its channel. */
    public CircuitConnection(EdgeChannel edge, ConnId id, String name, CircuitId circuit, CircuitEnd end) {
        super(edge, id, name);
        this.circuit = circuit;
        this.end = end;
        started.set(true);
    }

    /**
     * Lets a new connection take a direct path. Call it before it is registered in its channel.
     *
     * @param verdict the headers of the Dial or StateConnected
     * @param sentAt a {@link DirectPaths#now} before this end sent the dial or its answer
     */
    public void offerDirect(Headers verdict, long sentAt) {
        follower = edge.news().direct().follow(end, edge.channel(), verdict, sentAt);
    }

    /** Adds what the dialer needs for a direct path to the headers of the DialSuccess. */
    public void answerDirect(Headers.Builder headers) {
        Objects.requireNonNull(follower).answer(headers);
    }

    /** The ends have agreed on their keys, which are only read. */
    public void opened(String service, @Nullable SessionKeys keys, Optional<VerifiedPeer> peer) {
        Objects.requireNonNull(follower).opened(service, keys, peer);
    }

    /** @param verdict the headers of the Dial or StateConnected */
    public void resume(Headers verdict) {
        edge.news().direct().resumes(end, edge.channel(), verdict);
        if (end.resume(circuit, toRouter) && left != null) {
            // It was lost before the end had taken it.
            end.unrouted(toRouter, left);
        }
    }

    public CircuitEnd end() {
        return end;
    }

    /**
     * Starts the connection, when it is registered in its channel and the router is ready. Idempotent. A dialed one starts at its first use,
     * so that its start shares a write with its first payloads.
     */
    public void start() {
        if (started.compareAndSet(false, true)) {
            end.start();
        }
    }

    private void use() {
        if (end.side() == CircuitEnd.Side.INITIATOR) {
            start();
        }
    }

    CircuitId circuit() {
        return circuit;
    }

    /** Completes when the connection has left its channel. */
    CompletionStage<Void> gone() {
        return gone;
    }

    // ---- messages from the channel

    @Override
    public void onMessage(Message message) {
        if (message.contentType() == EdgeContentType.STATE_CLOSED) {
            String reason = Refusals.text(message);
            orderly = isOrderly(reason);
            lose(reason);
        } else {
            if (end.side() == CircuitEnd.Side.INITIATOR) {
                lastMessage = edge.liveness().carried();
            }
            // Malformed messages and other types change nothing.
            end.receive(message);
        }
    }

    @Override
    public void onChannelClosed(String reason) {
        lose(reason);
        tellIfStranded();
    }

    private void lose(String reason) {
        left = reason;
        end.unrouted(toRouter, reason);
    }

    @Override
    public void onSilence() {
        if (System.nanoTime() - lastMessage < BUSY_NANOS) {
            end.stall(toRouter);
        }
    }

    @Override
    public void onSuperseded() {
        end.move(toRouter);
        tellIfStranded();
    }

    private void tellIfStranded() {
        PathCondition now = end.condition();
        if (end.side() == CircuitEnd.Side.TERMINATOR && (now == PathCondition.MOVING || now.waits())) {
            edge.news().stranded(edge, circuit);
        }
    }

    // ---- methods for the stream

    @Override
    void attach(Listener reader) {
        listener = reader;
        use();
    }

    @Override
    @Nullable
    Arrival poll() {
        while (true) {
            switch (end.poll()) {
                case null -> {
                    return null;
                }
                case Delivery.Data data -> {
                    return new Arrival.Data(data.payload().content());
                }
                case Delivery.Closed closed -> {
                    return new Arrival.Closed(failure(closed.how()));
                }
                case Delivery.Finished half -> {
                    finished = true;
                    // A peer that takes no more data has closed the connection. The close follows at once.
                    if (!half.takesNoMore()) {
                        return new Arrival.Finished();
                    }
                }
            }
        }
    }

    private @Nullable ZitiException failure(CircuitClosed how) {
        // After the peer's end of data nothing can be missing, whatever the reason of the close.
        boolean whole = finished || orderly;
        return switch (how.cause()) {
            case FINISHED, LOCAL -> null;
            case UNROUTED -> whole ? null : new ZitiException(name() + ": " + how.text());
            case TIMED_OUT, PROTOCOL -> new ZitiException(name() + ": " + how.text());
        };
    }

    @Override
    void discard() {
        // The stream keeps polling and drops the data, so the window stays open.
    }

    @Override
    boolean write(Body body) {
        CircuitEnd.SendResult result = end.send(body, Headers.EMPTY);
        if (result == CircuitEnd.SendResult.CLOSED) {
            dropsWrites = true;
        }
        return result != CircuitEnd.SendResult.FULL;
    }

    @Override
    void finish() {
        end.finish();
    }

    @Override
    public void close(String reason) {
        use();
        end.localClosed();
    }

    @Override
    void abort(String reason) {
        use();
        end.localFailed(reason);
    }

    long undelivered() {
        return end.undelivered();
    }

    /** The state of the end, for inspection. */
    EndStatus status() {
        return end.status();
    }

    private final class ToStream implements CircuitEnd.Local {
        @Override
        public void onReadable() {
            Listener told = listener;
            if (told != null) {
                told.onReadable();
            }
        }

        @Override
        public void onWritable() {
            Listener told = listener;
            if (told != null) {
                told.onWritable();
            }
        }

        @Override
        public void onPeerStopped() {
            // Further data is dropped. The close that follows ends the stream.
        }
    }

    private final class ToRouter implements CircuitEnd.Fabric {
        private final Channel channel = edge.channel();
        private final LaneShare share = new LaneShare(channel, Lane.DEFAULT, this::onRoom);

        private void onRoom() {
            end.fabricWritable();
        }

        @Override
        public boolean offer(Message message) {
            if (message.contentType() != EdgeContentType.XG_PAYLOAD) {
                return channel.offer(Lane.HIGH, message) || channel.isClosed();
            }
            edge.expectAnswer();
            Headers headers = message.headers().withInt32(EdgeHeader.CONN_ID, id().value());
            return share.offer(message.withHeaders(headers));
        }

        @Override
        public boolean tellsOfRoom() {
            return true;
        }

        @Override
        public void carriedDirectly(long sent, long received) {
            ByteBuffer counts =
                    ByteBuffer.allocate(2 * Long.BYTES).putLong(sent).putLong(received);
            Headers headers = Headers.EMPTY.withInt32(EdgeHeader.CONN_ID, id().value());
            edge.sendInOrder(Message.of(EdgeContentType.DIRECT_BYTES, headers, counts.array()));
        }

        @Override
        public void onClosed(CircuitClosed how) {
            edge.unregister(id());
            if (how.cause() != CircuitClosed.Cause.UNROUTED) {
                // The connection id keeps the close behind the last payloads.
                Headers headers = Headers.EMPTY.withInt32(EdgeHeader.CONN_ID, id().value());
                edge.sendInOrder(Message.of(EdgeContentType.XG_CLOSE, headers, circuit.value()));
            }
            gone.complete(null);
        }
    }

    @Override
    public String toString() {
        return super.toString() + ", " + end;
    }
}
