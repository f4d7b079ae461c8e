package io.zitipekko.transport.xgress.end;

import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.memory.Body;
import io.zitipekko.transport.xgress.Acknowledgement;
import io.zitipekko.transport.xgress.CircuitControl;
import io.zitipekko.transport.xgress.CircuitId;
import io.zitipekko.transport.xgress.Payload;
import io.zitipekko.transport.xgress.XgressContentType;
import io.zitipekko.transport.xgress.XgressHeader;
import io.zitipekko.transport.xgress.XgressOptions;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * One end of a circuit (protocol/04 section 3). The fabric may drop, repeat and reorder messages. This class turns it
 * into a reliable, ordered and flow-controlled stream of byte messages in each direction.
 *
 * <pre>
 *   local side                    CircuitEnd                       fabric side
 *   (SDK connection,   send() --&gt; window, retransmission --&gt; Fabric.offer()   (forwarder, link,
 *    TCP socket)       poll() &lt;-- order, acknowledgement &lt;-- receive()         SDK channel)
 * </pre>
 *
 * <p><b>Threads.</b> Every method may be called from any thread at any time, also from within a callback. A short lock
 * guards the state and is never held while a port is called. Nothing blocks. A callback runs on the thread that caused
 * it, which may belong to a link, the local side or the timer. Calls of {@link Fabric#offer} never overlap. Callbacks
 * of {@link Local} may overlap; they only tell the local side to look again.
 *
 * <p><b>Back-pressure of sent data.</b> {@link #send} returns {@link SendResult#FULL} when the window or the fabric's
 * queue is full. Then stop reading the local side until {@link Local#onWritable}. Data passed to {@code send} is
 * accepted even then, so a few messages that were already on their way do no harm. A caller that ignores FULL and keeps
 * sending causes the circuit to close.
 *
 * <p><b>Back-pressure of received data.</b> Received data is stored until the local side takes it by {@link #poll} or
 * {@link #drain}. Acknowledgements report the stored bytes to the peer. Take only data that can be written now. A
 * payload that finds no room here or in the {@link CircuitMemory} is not acknowledged, so the peer sends it again.
 *
 * <p><b>Life cycle.</b> Create the end, register it for {@link #receive} in the forwarding table, then call
 * {@link #start}. The end is closed when {@link Fabric#onClosed} is called. Then remove it from the table and report a
 * fault to the controller, unless the cause is UNROUTED. Data received before can still be polled. The last polled
 * element is {@link Delivery.Closed}.
 *
 * <p><b>Resuming.</b> After {@link #allowResume} the end outlives its circuit: that fabric is closed, and the end keeps
 * its data until {@link #resume} gives it another, or {@link #giveUp} closes it.
 *
 * <p><b>Direct paths.</b> After {@link #offerDirect} payloads and acknowledgements may also take a {@link DirectEnd.Way}.
 * Notices and the closing messages always take the fabric, so that a close does not overtake them.
 */
public final class CircuitEnd {
    /** The role of this end. The terminator sets the originator bit and waits for the initiator's first payload. */
    public enum Side {
        INITIATOR,
        TERMINATOR
    }

    /** The result of {@link #send}. */
    public enum SendResult {
        /** The data was accepted. Continue. */
        OPEN,
        /** The data was accepted. Wait for {@link Local#onWritable} before sending more. */
        FULL,
        /** The data was refused, because this direction has ended. */
        CLOSED
    }

    /** The port to the network. */
    public interface Fabric {
        /**
         * Queues a message (payload, acknowledgement or control) for the other end. Must not block.
         *
         * @return false when the queue for this kind of message is full. Call {@link #fabricWritable} when there is
         *     room again; a fabric that cannot tell may omit the call, since the end tries again every 20 ms. For a
         *     message without a route return true and drop it, because the end sends it again later
         */
        boolean offer(Message message);

        /**
         * Whether a call of {@link CircuitEnd#fabricWritable} follows each payload that {@link #offer} refused. The end
         * then needs no timer for it. This saves work where refusals are frequent.
         */
        default boolean tellsOfRoom() {
            return false;
        }

        /** These bytes have taken a direct path since the last call. */
        default void carriedDirectly(long sent, long received) {}

        /** The end has closed, or has left this circuit. Called exactly once. */
        void onClosed(CircuitClosed how);
    }

    /** The port to the application. */
    public interface Local {
        /** {@link #poll} has data again, after it returned null or {@link #drain} found no more. */
        void onReadable();

        /** {@link #send} accepts data again, after it returned {@link SendResult#FULL}. */
        void onWritable();

        /** The peer takes no more data. Stop reading the local side; further data is refused. */
        void onPeerStopped();

        /** The answer to a trace route that this side sent by {@link #sendControl}. */
        default void onControl(CircuitControl control) {}

        /** The end has closed. Data received before can still be taken. */
        default void onEnded(CircuitClosed how) {}
    }

    /**
     * Properties of an end.
     *
     * @param traceType name of this end in answers to trace routes, e.g. {@code xgress/transport}, {@code xgress/edge}
     * @param memory limit on the received and the unacknowledged data, shared with other circuits
     */
    public record Spec(CircuitId circuitId, Side side, XgressOptions options, String traceType, CircuitMemory memory) {

        /** An end without a shared memory limit. Only its options limit the received data. */
        public Spec(CircuitId circuitId, Side side, XgressOptions options, String traceType) {
            this(circuitId, side, options, traceType, CircuitMemory.unbounded());
        }
    }

    private final Spec spec;
    private final Local local;
    private final CircuitTimer timer;
    private final Object lock = new Object();

    // The lock guards {@code state} and all fields below.
    private final CircuitState state;
    private final CircuitPath path;
    private @Nullable Runnable watcher;
    private final Alarm alarm;
    private boolean started;
    // Whether a thread is calling Fabric.offer. That thread checks the state again before it stops.
    private boolean emitting;
    // Whether a thread is calling the sink of drain, and whether it must check again.
    private boolean draining;
    private boolean drainAgain;

    public CircuitEnd(Spec spec, Fabric fabric, Local local, CircuitTimer timer) {
        this(spec, fabric, local, timer, 0);
    }

    /** Starts with another sequence than 0, to test the end of the sequence numbers. */
    CircuitEnd(Spec spec, Fabric fabric, Local local, CircuitTimer timer, int firstSequence) {
        this.spec = spec;
        this.local = local;
        this.timer = timer;
        this.path = new CircuitPath(spec.circuitId(), fabric, spec.side() == Side.INITIATOR);
        this.state = new CircuitState(spec, path, timer, firstSequence);
        this.alarm = new Alarm(timer, lock, state, this::onTimer);
    }

    public Side side() {
        return spec.side();
    }

    /** The present circuit, or the last one. */
    public CircuitId circuitId() {
        synchronized (lock) {
            return path.id();
        }
    }

    /**
     * Starts the circuit. The initiator sends its first payload; the terminator begins to wait for it. Call it once.
     */
    public void start() {
        change(s -> {
            if (started) {
                throw new IllegalStateException("circuit end " + path.id() + " was already started");
            }
            started = true;
            s.start();
        });
    }

    /**
     * Handles a payload, acknowledgement or control message from the fabric. Takes its body over. Malformed messages are dropped.
     *
     * @return false when the message was malformed, so that the caller can count it
     */
    public boolean receive(Message message) {
        return receive(message, false);
    }

    boolean receive(Message message, boolean direct) {
        if (direct && message.contentType() == XgressContentType.CONTROL) {
            return false;
        }
        // Decode outside the lock.
        Consumer<CircuitState> arrival;
        try {
            arrival = switch (message.contentType()) {
                case XgressContentType.PAYLOAD -> {
                    Payload payload = Payload.from(message);
                    yield s -> s.onPayload(payload, direct);
                }
                case XgressContentType.ACKNOWLEDGEMENT -> {
                    Acknowledgement ack = Acknowledgement.from(message);
                    yield s -> s.onAcknowledgement(ack, direct);
                }
                case XgressContentType.CONTROL -> {
                    CircuitControl control = CircuitControl.from(message);
                    yield s -> s.onControl(control);
                }
                default -> null;
            };
        } catch (IllegalArgumentException malformed) {
            // The link that delivered it stays up (protocol/04 section 2.3). The caller counts the message.
            return false;
        }
        if (arrival == null) {
            return false;
        }
        change(arrival);
        return true;
    }

    /** The fabric has room again, after {@link Fabric#offer} returned false. */
    public void fabricWritable() {
        change(CircuitState::unblock);
    }

    /**
     * Sends one message of application data. The peer receives it with the same boundaries. Empty bodies are ignored.
     */
    public SendResult send(ByteString body) {
        return send(body, Headers.EMPTY);
    }

    public SendResult send(ByteString body, Headers payloadHeaders) {
        return send(Body.of(body), payloadHeaders);
    }

    /**
     * Sends one message of application data. Takes the body over.
     *
     * @param payloadHeaders headers for the peer, such as trace UUID and edge flags; only channel numbers 2000 to 2255
     *     are allowed
     */
    public SendResult send(Body body, Headers payloadHeaders) {
        payloadHeaders.forEach((id, _) -> {
            if (!XgressHeader.isPayloadHeader(id)) {
                throw new IllegalArgumentException("payload header: " + id + " (expected: 2000..2255)");
            }
        });
        synchronized (lock) {
            if (!state.isSendOpen()) {
                body.release();
                return SendResult.CLOSED;
            }
            state.send(body, payloadHeaders);
        }
        settle();
        synchronized (lock) {
            return state.sendResult();
        }
    }

    /**
     * The local side has no more data. After all sent data, the peer receives a half-close: FIN header and EOF.
     * Idempotent.
     */
    public void finish() {
        change(CircuitState::finish);
    }

    /**
     * Like {@link #finish}, but sends only the FIN header. A legacy SDK's FIN needs this, because its direction ends
     * only with StateClosed. Idempotent.
     */
    public void halfClose() {
        change(CircuitState::halfClose);
    }

    /**
     * The local side has closed both directions in good order, by a legacy SDK's StateClosed or by closing its TCP
     * connection. The peer still receives the data sent before. Data from the peer is acknowledged and discarded. Then
     * the circuit closes. Idempotent.
     */
    public void localClosed() {
        change(CircuitState::localClosed);
    }

    /**
     * The local side has failed in the middle of its data. The peer still receives the data sent before, but no end of
     * it. So it can tell the failure from a close when the router ends the circuit. Idempotent; has no effect after
     * {@link #localClosed}.
     */
    public void localFailed(String reason) {
        change(s -> s.localFailed(reason));
    }

    /**
     * Closes the circuit at once, even with data under way. The peer receives a CircuitEnd, and {@link Fabric#onClosed}
     * is called with cause LOCAL. If the fabric has no room for the CircuitEnd, the call waits until there is room, at
     * most a fifth of a second. Idempotent.
     */
    public void close(String reason) {
        change(s -> s.close(new CircuitClosed(CircuitClosed.Cause.LOCAL, reason), true));
    }

    /**
     * The circuit was removed from the forwarding table (Unroute). Sends no more messages. Received data can still be
     * polled. Idempotent.
     */
    public void unrouted(String reason) {
        change(s -> s.unrouted(reason));
    }

    /** Like {@link #unrouted(String)}, unless the end has left the circuit of this fabric. */
    public void unrouted(Fabric of, String reason) {
        change(s -> {
            if (of.equals(path.fabric())) {
                s.unrouted(reason);
            }
        });
    }

    /**
     * Lets the end outlive its circuit. Call it once, when the other end has agreed.
     *
     * @param wait the longest time without a circuit. The caller enforces it
     * @param onChange told now and after each change of {@link #condition}, on any thread; must not block
     */
    public void allowResume(Duration wait, Runnable onChange) {
        change(_ -> {
            watcher = onChange;
            path.allowResume(wait.toNanos());
        });
    }

    /**
     * Prepares the end for a direct path. Call it once, before the end starts or receives anything.
     *
     * @param offer for the other end, which gets it with the first payload
     * @param refusal why the network allows no direct path; empty if it does
     */
    public DirectEnd offerDirect(ByteString offer, String refusal) {
        synchronized (lock) {
            return new DirectEnd(this, state.offerDirect(offer, refusal));
        }
    }

    public boolean mayResume() {
        synchronized (lock) {
            return path.mayResume();
        }
    }

    public PathCondition condition() {
        synchronized (lock) {
            return path.condition();
        }
    }

    /** Like {@link #move}, but only until something arrives from the other end. No effect on a host, which cannot dial. */
    public void stall(Fabric of) {
        change(_ -> {
            if (of.equals(path.fabric())) {
                path.stall();
            }
        });
    }

    /** Asks for a new circuit in place of this fabric's, which is used until then. No effect unless the end may resume. */
    public void move(Fabric of) {
        change(_ -> {
            if (of.equals(path.fabric())) {
                path.move();
            }
        });
    }

    /**
     * Goes on over another circuit, and sends again what was not acknowledged. Register the fabric for
     * {@link #receive} first.
     *
     * @return false if the connection has ended. The fabric is then closed
     */
    public boolean resume(CircuitId circuit, Fabric fabric) {
        boolean resumed;
        synchronized (lock) {
            resumed = state.resume(circuit, fabric);
        }
        settle();
        if (!resumed) {
            fabric.onClosed(new CircuitClosed(CircuitClosed.Cause.LOCAL, "the connection has ended"));
        }
        return resumed;
    }

    /** No other circuit will come. Closes the end as if its circuit had been removed for this reason. Idempotent. */
    public void giveUp(String reason) {
        change(s -> {
            if (!s.isClosed()) {
                path.lose(PathCondition.LOST, new CircuitClosed(CircuitClosed.Cause.LOCAL, reason));
                s.close(new CircuitClosed(CircuitClosed.Cause.UNROUTED, reason), false);
            }
        });
    }

    /**
     * Takes the next element for the local side. Null when there is none; {@link Local#onReadable} then reports the
     * next one.
     */
    public @Nullable Delivery poll() {
        Delivery next;
        boolean changed;
        synchronized (lock) {
            next = state.poll();
            changed = state.hasNewsFromPoll();
        }
        if (changed) {
            settle();
        }
        return next;
    }

    /**
     * Passes the received elements to {@code sink} until it returns false. The refused element is <em>not</em> taken:
     * the next call offers it again. Threads may call this method at the same time; one of them does the work, in
     * order. So no lock is needed to call it both from {@link Local#onReadable} and from a callback that reports room.
     * Use either this method or {@link #poll}, not both.
     */
    public void drain(Predicate<Delivery> sink) {
        synchronized (lock) {
            drainAgain = true;
            if (draining) {
                return;
            }
            draining = true;
        }
        boolean going = true;
        while (going) {
            Delivery next;
            synchronized (lock) {
                drainAgain = false;
                next = state.poll();
                going = draining = next != null;
            }
            if (next != null && !sink.test(next)) {
                synchronized (lock) {
                    state.pollUndone(next);
                    going = draining = drainAgain;
                }
            }
        }
        settle();
    }

    /** Sends a trace-route request of the local side. */
    public void sendControl(CircuitControl control) {
        change(s -> s.sendControl(control));
    }

    public boolean isClosed() {
        synchronized (lock) {
            return state.isClosed();
        }
    }

    /** Number of sent bytes that the peer has not acknowledged. */
    public long undelivered() {
        synchronized (lock) {
            return state.undelivered();
        }
    }

    /** The bytes that may be in flight now. */
    public long window() {
        synchronized (lock) {
            return state.window();
        }
    }

    /** The present state, for inspection. */
    public EndStatus status() {
        synchronized (lock) {
            return state.status();
        }
    }

    <T> T read(Supplier<T> value) {
        synchronized (lock) {
            return value.get();
        }
    }

    void change(Consumer<CircuitState> change) {
        synchronized (lock) {
            change.accept(state);
        }
        settle();
    }

    /** Acts on a change: sends messages, calls the ports, sets the timer. Call it without the lock. */
    private void settle() {
        // The local side gets its data before the acknowledgement leaves, because TLS and the socket take their time.
        callBack(false);
        emit();
        callBack(true);
        alarm.settle();
    }

    private void emit() {
        synchronized (lock) {
            if (emitting) {
                return;
            }
            emitting = true;
        }
        while (true) {
            CircuitOutput.Outgoing next;
            Fabric fabric;
            int unblocked;
            synchronized (lock) {
                next = state.nextOutgoing();
                unblocked = state.timesUnblocked();
                fabric = path.fabric();
                if (next == null || fabric == null) {
                    emitting = false;
                    return;
                }
            }
            boolean taken = false;
            try {
                taken = next.way() == null
                        ? fabric.offer(next.message())
                        : next.way().offer(next.message());
            } finally {
                if (!taken) {
                    synchronized (lock) {
                        state.notTaken(
                                next, unblocked, next.entry() == null || next.way() == null && !fabric.tellsOfRoom());
                    }
                }
            }
        }
    }

    /** @param sent whether all messages have left, so that the end of the circuit may be reported */
    private void callBack(boolean sent) {
        Hints.Update news;
        Fabric fabric;
        List<CircuitPath.Left> left;
        Runnable watching;
        List<Runnable> direct;
        synchronized (lock) {
            news = state.takeNews(sent && !emitting);
            direct = state.takeDirectCalls(sent && !emitting);
            fabric = path.fabric();
            left = path.takeLeft();
            watching = path.takeChange() ? watcher : null;
        }
        if (!left.isEmpty()) {
            left.forEach(old -> old.fabric().onClosed(old.how()));
        }
        if (!direct.isEmpty()) {
            direct.forEach(Runnable::run);
        }
        if (watching != null) {
            watching.run();
        }
        if (news == null) {
            return;
        }
        if (news.control() != null) {
            local.onControl(news.control());
        }
        if (news.peerStopped()) {
            local.onPeerStopped();
        }
        if (news.writable()) {
            local.onWritable();
        }
        if (news.readable()) {
            local.onReadable();
        }
        if (news.closed() != null) {
            if (fabric != null) {
                fabric.onClosed(news.closed());
            }
            local.onEnded(news.closed());
        }
    }

    private void onTimer() {
        change(s -> s.onTime(timer.nanoTime()));
    }

    /** One line for inspection, without content. */
    @Override
    public String toString() {
        synchronized (lock) {
            return "CircuitEnd[" + circuitId() + ", " + spec.side() + ", " + state + "]";
        }
    }
}
