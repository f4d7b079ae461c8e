package io.zitipekko.actors.router.circuit;

import io.zitipekko.transport.channel.Channel;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.LaneShare;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.edge.EdgeContentType;
import io.zitipekko.transport.edge.EdgeFlags;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.xgress.CircuitControl;
import io.zitipekko.transport.xgress.XgressHeader;
import io.zitipekko.transport.xgress.end.CircuitClosed;
import io.zitipekko.transport.xgress.end.CircuitEnd;
import io.zitipekko.transport.xgress.end.Delivery;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.pekko.util.ByteString;

/**
 * An SDK connection in legacy data mode, joined with a circuit's end (protocol/02 section 11).
 *
 * <p><b>To the SDK:</b> at most one {@link LaneShare} of a connection waits in the channel's queue. The rest stays in
 * the circuit's receive buffer. So an SDK that does not read one connection fills only the window of that circuit; its
 * other connections continue.
 *
 * <p><b>From the SDK:</b> the protocol has no flow control per connection. When a circuit's window is full, the router
 * stops reading the whole channel until there is room.
 */
public final class SdkConnection implements LocalSide, SdkEnd {
    private static final int MAX_TRACES = 16;

    private final int connId;
    private final Channel channel;
    private final Consumer<SdkEnd> onGone;
    private final LaneShare share;
    private final AtomicBoolean paused = new AtomicBoolean();
    private final AtomicInteger writableCount = new AtomicInteger();
    /** Whether the connection is closed for the SDK, so that nothing more is sent to it. */
    private final AtomicBoolean over = new AtomicBoolean();

    /** Whether the SDK has all of the peer's data. Written in the calls of {@link #deliver}, which never overlap. */
    private boolean complete;

    private final Map<Integer, Message> traces = new ConcurrentHashMap<>();
    private volatile CircuitEnd end;
    private volatile boolean held;

    /** @param onGone called once with this object when the connection id is free again */
    @SuppressWarnings("NullAway.Init")
    public SdkConnection(int connId, Channel channel, Consumer<SdkEnd> onGone) {
        this.connId = connId;
        this.channel = channel;
        this.onGone = onGone;
        this.share = new LaneShare(channel, Lane.DEFAULT, this::onReadable);
    }

    @Override
    public void attached(CircuitEnd attachedEnd) {
        this.end = attachedEnd;
    }

    /** Delivers nothing until the SDK has sent data or the circuit has ended. Call it before the circuit starts. */
    public void holdUntilSdkSends() {
        held = true;
    }

    private void release() {
        if (held) {
            held = false;
            onReadable();
        }
    }

    // ---- messages from the SDK

    @Override
    public void onMessage(Message message) {
        switch (message.contentType()) {
            case EdgeContentType.DATA -> data(message);
            case EdgeContentType.STATE_CLOSED -> {
                finishOver();
                end.localClosed();
            }
            case EdgeContentType.TRACE_ROUTE -> trace(message);
            default -> {
                // No other message is valid on an open connection. Other implementations drop them, too.
            }
        }
    }

    private void data(Message message) {
        release();
        if (!message.content().isEmpty()) {
            int before = writableCount.get();
            if (end.send(message.content(), SdkMessages.payloadHeaders(message)) == CircuitEnd.SendResult.FULL) {
                pause();
                if (writableCount.get() != before) {
                    resume();
                }
            }
        }
        if ((SdkMessages.flags(message) & EdgeFlags.FIN) != 0) {
            end.halfClose();
        }
    }

    private void pause() {
        // Pause first, then set the mark. The thread that clears the mark resumes reading, which must not happen before
        // the pause.
        channel.pauseReading();
        if (!paused.compareAndSet(false, true)) {
            channel.resumeReading();
        }
    }

    private void resume() {
        if (paused.compareAndSet(true, false)) {
            channel.resumeReading();
        }
    }

    /** Answers a trace whose first hop is its last. Otherwise sends it along the circuit and remembers the request. */
    private void trace(Message request) {
        int count = request.headers().int32(EdgeHeader.TRACE_HOP_COUNT).orElse(0);
        // The count is unsigned. Commands ask for the far end with the largest number.
        int hops = count == 0 ? 0 : count - 1;
        if (hops == 0) {
            Headers.Builder headers = Headers.builder()
                    .int32(EdgeHeader.CONN_ID, connId)
                    .int32(EdgeHeader.TRACE_HOP_COUNT, 0)
                    .string(EdgeHeader.TRACE_HOP_TYPE, "xgress/edge")
                    .string(EdgeHeader.TRACE_HOP_ID, "");
            request.headers().uint64(EdgeHeader.TIMESTAMP).ifPresent(at -> headers.uint64(EdgeHeader.TIMESTAMP, at));
            answerTrace(request, headers);
            return;
        }
        if (traces.size() >= MAX_TRACES) {
            return;
        }
        traces.put(request.sequence(), request);
        Headers.Builder headers = Headers.builder()
                .int32(XgressHeader.TRACE_HOP_COUNT, hops)
                .int32(XgressHeader.TRACE_USER_VALUE, request.sequence());
        request.headers()
                .uint64(EdgeHeader.TIMESTAMP)
                .ifPresent(at -> headers.uint64(XgressHeader.TRACE_TIMESTAMP, at));
        end.sendControl(new CircuitControl(CircuitControl.Type.TRACE_ROUTE, end.circuitId(), headers.build()));
    }

    @Override
    public void onControl(CircuitControl control) {
        Headers answered = control.headers();
        Message request =
                traces.remove(answered.int32(XgressHeader.TRACE_USER_VALUE).orElse(0));
        if (request == null) {
            return;
        }
        Headers.Builder headers = Headers.builder()
                .int32(EdgeHeader.CONN_ID, connId)
                .int32(EdgeHeader.TRACE_HOP_COUNT, (int) control.hopCount())
                .string(
                        EdgeHeader.TRACE_HOP_TYPE,
                        answered.string(XgressHeader.TRACE_HOP_TYPE).orElse(""))
                .string(
                        EdgeHeader.TRACE_HOP_ID,
                        answered.string(XgressHeader.TRACE_HOP_ID).orElse(""));
        answered.uint64(XgressHeader.TRACE_TIMESTAMP).ifPresent(at -> headers.uint64(EdgeHeader.TIMESTAMP, at));
        answered.string(XgressHeader.TRACE_ERROR).ifPresent(error -> headers.string(EdgeHeader.TRACE_ERROR, error));
        answerTrace(request, headers);
    }

    private void answerTrace(Message request, Headers.Builder headers) {
        channel.reply(
                Lane.HIGH,
                request,
                Message.of(EdgeContentType.TRACE_ROUTE_RESPONSE, headers.build(), ByteString.emptyByteString()));
    }

    // ---- messages to the SDK

    @Override
    public void onReadable() {
        if (!held) {
            end.drain(this::deliver);
        }
    }

    private boolean deliver(Delivery delivery) {
        if (over.get()) {
            return true;
        }
        return switch (delivery) {
            case Delivery.Data data -> share.offer(SdkMessages.data(connId, data.payload()));
            case Delivery.Finished finished -> {
                // A peer that neither sends nor receives has closed the circuit. The close follows, so do not send a
                // misleading half-close.
                complete = finished.takesNoMore() || share.offer(SdkMessages.fin(connId));
                yield complete;
            }
            case Delivery.Closed last -> {
                if (finishOver()) {
                    // SDKs that look at the text know this one for a close in good order.
                    boolean inOrder = complete || last.how().cause() == CircuitClosed.Cause.FINISHED;
                    SdkMessages.sendBehindData(
                            channel,
                            SdkMessages.closed(
                                    connId,
                                    inOrder ? "close called" : last.how().text()));
                }
                yield true;
            }
        };
    }

    @Override
    public void onWritable() {
        writableCount.incrementAndGet();
        resume();
    }

    @Override
    public void onPeerStopped() {
        // An SDK cannot be told to stop sending on a single connection. The end refuses further data, which is dropped.
        onWritable();
    }

    // ---- closing

    @Override
    public void onEnded(CircuitClosed how) {
        release();
    }

    @Override
    public void onChannelClosed() {
        finishOver();
        end.localClosed();
    }

    @Override
    public void revoke(String text) {
        if (finishOver()) {
            SdkMessages.sendBehindData(channel, SdkMessages.closed(connId, text));
        }
        end.close(text);
    }

    private boolean finishOver() {
        if (!over.compareAndSet(false, true)) {
            return false;
        }
        resume();
        traces.clear();
        onGone.accept(this);
        return true;
    }
}
