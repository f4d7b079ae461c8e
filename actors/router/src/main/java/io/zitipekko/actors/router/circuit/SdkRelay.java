package io.zitipekko.actors.router.circuit;

import io.zitipekko.actors.router.forwarder.Forwarder;
import io.zitipekko.actors.router.forwarder.LocalEnd;
import io.zitipekko.actors.router.forwarder.Transit;
import io.zitipekko.transport.channel.Channel;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.LaneShare;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.ChannelHeaders;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.edge.EdgeContentType;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.xgress.CircuitControl;
import io.zitipekko.transport.xgress.CircuitId;
import io.zitipekko.transport.xgress.PathNotice;
import io.zitipekko.transport.xgress.PayloadFlags;
import io.zitipekko.transport.xgress.XgressAddress;
import io.zitipekko.transport.xgress.XgressContentType;
import io.zitipekko.transport.xgress.XgressHeader;
import io.zitipekko.transport.xgress.XgressOptions;
import io.zitipekko.transport.xgress.end.CircuitMemory;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * A circuit whose end is in the SDK itself (SDK flow control). The router only passes on its messages and adds the
 * SDK's connection id (protocol/04 section 7).
 *
 * <pre>
 *  link ~&gt; waiting, as much as one window ~&gt; a share of the SDK's lane ~&gt; SDK
 * </pre>
 *
 * <p>Payloads wait here when the SDK's channel has no room. Stopping the network for one slow SDK would delay a whole
 * link, and dropping the payloads would cost the far end a time-out per burst. A sender that follows the protocol never
 * has more than one window of {@value #MAX_WAITING} bytes under way. Payloads beyond that, or beyond this circuit's
 * share of the {@link CircuitMemory}, are dropped, and the far end sends them again. A payload of any length is accepted
 * when no other waits: otherwise it could never pass. Acknowledgements and controls never wait, because the next one
 * replaces them.
 */
public final class SdkRelay implements LocalEnd, SdkEnd {
    /**
     * The largest window that peers start with (protocol/04 section 3.1), plus the cost of its messages in addition to
     * their bodies.
     */
    static final int MAX_WAITING = 5 << 20;

    private static final int MESSAGE_COST = 256;

    /**
     * OpenZiti's SDKs report their reader's progress only if their last report was above this (protocol/04 section 3.3).
     * So after a lower one, the application may have read everything.
     */
    private static final int REPORTS_PROGRESS_ABOVE = 10_000;

    private final int connId;
    private final CircuitId circuit;
    private final XgressAddress address;
    private final boolean initiator;
    private final Channel channel;
    private final Forwarder forwarder;
    private final Transit transit;
    private final Consumer<SdkEnd> onGone;
    private final AtomicBoolean over = new AtomicBoolean();
    private final LaneShare share;
    /** Bytes that the application has not read, as the SDK reported last. Not positive when unknown. */
    private volatile int unread;
    /** Whether the SDK gets the other end's last payload. */
    private volatile boolean complete;
    /** Whether the SDK has sent its last payload. */
    private volatile boolean ended;
    /** Whether both ends understand a {@link PathNotice}. */
    private volatile boolean resumable;
    /** The circuit's tags while its controller allows a direct path; otherwise null. */
    private volatile @Nullable Map<String, String> allowedDirect;
    /** The same from the first lease on. The SDK may then report bytes also after a withdrawal or the end. */
    private volatile @Nullable Map<String, String> leased;
    /** Whether the ends search or have a direct path, which shows that both understand a {@link PathNotice}. */
    private volatile boolean searches;

    private volatile boolean routerStops;

    // Guarded by this.
    private final CircuitMemory.Part memory;
    private final ArrayDeque<Message> waiting = new ArrayDeque<>();
    private int waitingBytes;
    private boolean flushing;
    private boolean roomAgain;

    /**
     * @param initiator whether the SDK is the initiator's end
     * @param transit forwards the messages of the SDK's channel
     * @param onGone called once with this object when the connection id is free again
     */
    public SdkRelay(
            int connId,
            CircuitId circuit,
            XgressAddress address,
            boolean initiator,
            Channel channel,
            CircuitEnds ends,
            Transit transit,
            Consumer<SdkEnd> onGone) {
        this.connId = connId;
        this.circuit = circuit;
        this.address = address;
        this.initiator = initiator;
        this.channel = channel;
        this.forwarder = ends.forwarder();
        this.memory = ends.memory().part();
        this.transit = transit;
        this.onGone = onGone;
        this.share = new LaneShare(channel, Lane.DEFAULT, this::flush);
    }

    /** Call it before the SDK learns of the circuit. */
    public void markResumable() {
        resumable = true;
    }

    /** Call it before the SDK learns of the circuit. */
    public void allowDirect(Map<String, String> tags) {
        allowedDirect = Map.copyOf(tags);
    }

    /**
     * The answer to the dial counts as the first lease of both ends. Call it before passing that answer on.
     *
     * @param tags of the circuit
     */
    public void firstLease(Map<String, String> tags) {
        searches = true;
        leased = Map.copyOf(tags);
        forwarder.direct().leased(tags);
    }

    public boolean hasLeased() {
        return leased != null;
    }

    /** Handles {@link EdgeContentType#DIRECT_BYTES}. */
    public void countDirect(Message report) {
        // After a resume, the first report may be about the former circuit.
        Map<String, String> tags = leased != null ? leased : allowedDirect;
        if (tags != null) {
            forwarder.direct().count(circuit, tags, initiator, report.body().asByteBuffer());
        }
    }

    /** Whether a message may pass. Without permission no search and no lease does, so one honest router keeps a circuit routed. */
    private boolean admits(Message message) {
        PathNotice notice =
                message.contentType() == XgressContentType.ACKNOWLEDGEMENT ? PathNotice.in(flags(message)) : null;
        if (notice != PathNotice.NOTE && notice != PathNotice.LEASE) {
            return true;
        }
        Map<String, String> tags = allowedDirect;
        if (tags == null) {
            return false;
        }
        searches = true;
        if (notice == PathNotice.LEASE) {
            leased = tags;
            forwarder.direct().leased(tags);
        }
        return true;
    }

    @Override
    public void tell(PathNotice notice) {
        if (notice == PathNotice.ROUTED) {
            allowedDirect = null;
        }
        if (searches || (resumable && notice != PathNotice.ROUTED)) {
            offer(notice.toMessage(circuit, !initiator));
        }
    }

    /** Speaks for the SDK, which cannot. */
    public void tellOtherEnd(PathNotice notice) {
        if ((resumable || searches) && !over.get()) {
            forwarder.forward(address, notice.toMessage(circuit, initiator));
        }
    }

    public CircuitId circuit() {
        return circuit;
    }

    /** Whether the SDK dialed the circuit. Otherwise it hosts the service. */
    public boolean initiator() {
        return initiator;
    }

    /** The SDK's id for the connection. */
    public int connId() {
        return connId;
    }

    public XgressAddress address() {
        return address;
    }

    /** Whether the SDK has sent the payload that ends the circuit. It does so when it closes this end. */
    public boolean hasEnded() {
        return ended;
    }

    /** Asks the SDK for values about this circuit (protocol/02 section 13). */
    public CompletionStage<Message> inspect(String value, Duration timeout) {
        Headers headers = Headers.builder()
                .int32(EdgeHeader.CONN_ID, connId)
                .strings(EdgeHeader.INSPECT_REQUESTED_VALUES, List.of(value))
                .build();
        return channel.request(Lane.HIGH, Message.of(EdgeContentType.INSPECT_REQUEST, headers, ""), timeout);
    }

    @Override
    public String kind() {
        return "xg-edge-fwd";
    }

    // ---- messages from the network

    @Override
    public boolean offer(Message message) {
        if (over.get() || !admits(message)) {
            return true;
        }
        Message out = forSdk(message);
        if (message.contentType() != XgressContentType.PAYLOAD) {
            if (!channel.offer(Lane.HIGH, out)) {
                forwarder.counters().countDropped();
            }
            return true;
        }
        synchronized (this) {
            if (over.get()) {
                return true;
            }
            int size = out.content().size() + MESSAGE_COST;
            boolean alone = waiting.isEmpty();
            if (!alone && waitingBytes + size > MAX_WAITING || !memory.take(size, alone)) {
                forwarder.counters().countDropped();
                return true;
            }
            waiting.add(alone ? out : out.compact());
            waitingBytes += size;
            if (PayloadFlags.has(flags(message), PayloadFlags.CIRCUIT_END | PayloadFlags.EOF)) {
                complete = true;
            }
        }
        flush();
        return true;
    }

    /**
     * Passes on waiting messages while there is room. Several threads may call this at the same time; one of them does
     * the work, in order.
     */
    private void flush() {
        synchronized (this) {
            roomAgain = true;
            if (flushing) {
                return;
            }
            flushing = true;
        }
        while (true) {
            Message next;
            synchronized (this) {
                roomAgain = false;
                next = waiting.peek();
                if (next == null) {
                    flushing = false;
                    return;
                }
            }
            boolean taken = share.offer(next);
            synchronized (this) {
                if (taken) {
                    // The queue may have changed if the circuit has ended in the meantime.
                    if (waiting.peek() == next) {
                        waiting.remove();
                        waitingBytes -= next.content().size() + MESSAGE_COST;
                        memory.give(next.content().size() + MESSAGE_COST);
                    }
                } else if (!roomAgain) {
                    flushing = false;
                    return;
                }
            }
        }
    }

    private Message forSdk(Message message) {
        Headers headers = message.headers().withInt32(EdgeHeader.CONN_ID, connId);
        OptionalInt request = isTrace(message, CircuitControl.Type.TRACE_ROUTE_RESPONSE)
                ? headers.int32(XgressHeader.TRACE_USER_VALUE)
                : OptionalInt.empty();
        return message.withHeaders(
                request.isPresent() ? headers.withInt32(ChannelHeaders.REPLY_FOR, request.getAsInt()) : headers);
    }

    @Override
    public void whenWritable(Runnable once) {
        once.run();
    }

    /**
     * OpenZiti's SDK for Go drops unread data when the router closes the connection, and its application sees a normal
     * end. Without the other end's last payload, an application that has read everything waits for this close.
     */
    @Override
    public boolean holdsUnread() {
        return complete && unread > 0;
    }

    /** The SDK may still take waiting messages for a while. */
    @Override
    public void unrouted() {
        if (leave()) {
            close("xgress unrouted");
            forwarder.later(XgressOptions.DEFAULTS.maxCloseWait(), this::keepOnlyTheEnd);
        }
    }

    // ---- messages from the SDK

    /** Handles a payload, acknowledgement, control or close of this circuit. */
    public void fromSdk(Message message) {
        if (over.get()) {
            return;
        }
        if (message.contentType() == EdgeContentType.XG_CLOSE) {
            abandon();
        } else if (isTrace(message, CircuitControl.Type.TRACE_ROUTE)) {
            transit.forward(
                    address,
                    message.withHeaders(message.headers().toBuilder()
                            .int32(XgressHeader.TRACE_USER_VALUE, message.sequence())
                            .build()));
        } else if (!admits(message)) {
            // The withdrawal came before the search, when this SDK might not have understood it.
            offer(PathNotice.ROUTED.toMessage(circuit, !initiator));
        } else {
            note(message);
            transit.forward(address, withSource(message));
        }
    }

    /** The other end connects to the address in a note without a proof, so the SDK must not choose it. */
    private Message withSource(Message message) {
        if (message.contentType() != EdgeContentType.XG_ACKNOWLEDGEMENT
                || PathNotice.in(flags(message)) != PathNotice.NOTE) {
            return message;
        }
        byte[] ip = channel.peer().remote().getAddress().getAddress();
        ByteBuffer source = ByteBuffer.allocate(PathNotice.SOURCE_BYTES)
                .putShort(10, (short) -1)
                .put(PathNotice.SOURCE_BYTES - ip.length, ip);
        return Message.of(
                message.contentType(),
                message.headers(),
                ByteString.fromByteBuffer(source).concat(message.body().drop(PathNotice.SOURCE_BYTES)));
    }

    private void note(Message message) {
        if (message.contentType() == EdgeContentType.XG_ACKNOWLEDGEMENT) {
            unread = message.headers().int32(XgressHeader.RECEIVE_BUFFER).orElse(0);
        } else if (message.contentType() == EdgeContentType.XG_PAYLOAD) {
            if (PayloadFlags.has(flags(message), PayloadFlags.CIRCUIT_END)) {
                ended = true;
            }
            if (!message.content().isEmpty() && unread <= REPORTS_PROGRESS_ABOVE) {
                // An application that has read everything and goes on writing must learn soon that nobody reads.
                unread = 0;
            }
        }
    }

    private static int flags(Message payload) {
        return payload.headers().int32(XgressHeader.FLAGS).orElse(0);
    }

    private static boolean isTrace(Message message, CircuitControl.Type type) {
        return message.contentType() == EdgeContentType.XG_CONTROL
                && !message.body().isEmpty()
                && message.body().head() == type.code();
    }

    @Override
    public void onMessage(Message message) {
        if (message.contentType() == EdgeContentType.STATE_CLOSED) {
            abandon();
        }
    }

    // ---- closing

    @Override
    public void onChannelClosed() {
        tellOtherEnd(PathNotice.LEFT);
        abandon();
    }

    @Override
    public void onHungUp() {
        tellOtherEnd(routerStops ? PathNotice.LEFT : PathNotice.HUNG_UP);
        abandon();
    }

    /** A channel that this router closes as it stops can look as if the SDK had closed it. */
    @Override
    public void onRouterStopping() {
        routerStops = true;
    }

    /** The SDK has lost its permission, so it does not receive earlier messages either. */
    @Override
    public void revoke(String text) {
        // The SDK answers its notice with a close, and after that nothing would reach the other end.
        tellOtherEnd(PathNotice.ACCESS_LOST);
        tell(PathNotice.ACCESS_LOST);
        drop();
    }

    @Override
    public void dismiss(String text) {
        tellOtherEnd(PathNotice.LEFT);
        drop();
    }

    private void drop() {
        if (leave()) {
            forget();
            // SDKs know this text for circuits of this kind, whatever the reason of their end.
            close("xgress unrouted");
        }
    }

    /** Sends the close behind the waiting messages. */
    private void close(String text) {
        synchronized (this) {
            waiting.add(SdkMessages.closed(connId, text));
        }
        flush();
    }

    /** The SDK has closed the connection, so the waiting messages are dropped. */
    private void abandon() {
        if (leave()) {
            forget();
        }
    }

    private synchronized void keepOnlyTheEnd() {
        Message closed = waiting.peekLast();
        forget();
        if (closed != null) {
            waiting.add(closed);
        }
    }

    private synchronized void forget() {
        waiting.clear();
        waitingBytes = 0;
        memory.end();
    }

    private boolean leave() {
        if (!over.compareAndSet(false, true)) {
            return false;
        }
        forwarder.detach(circuit, address, this, initiator);
        onGone.accept(this);
        return true;
    }
}
