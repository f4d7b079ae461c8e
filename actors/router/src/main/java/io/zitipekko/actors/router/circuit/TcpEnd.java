package io.zitipekko.actors.router.circuit;

import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.memory.Body;
import io.zitipekko.transport.memory.Loans;
import io.zitipekko.transport.secret.SecretStreamFlow;
import io.zitipekko.transport.secret.SessionKeys;
import io.zitipekko.transport.verified.Wire;
import io.zitipekko.transport.xgress.end.CircuitClosed;
import io.zitipekko.transport.xgress.end.CircuitEnd;
import io.zitipekko.transport.xgress.end.Delivery;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.StreamTcpException;
import org.apache.pekko.stream.SubscriptionWithCancelException;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.stage.AbstractInHandler;
import org.apache.pekko.stream.stage.AbstractOutHandler;
import org.apache.pekko.stream.stage.AsyncCallback;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Joins a TCP connection with a circuit's end (protocol/04 sections 3.5 and 6).
 *
 * <pre>
 *             +--------------+
 *  read  ---&gt; |   TcpEnd     | ---&gt; send()   --+
 *  (socket)   |              |                 |  CircuitEnd
 *  write &lt;--- |              | &lt;--- poll()   --+
 *             +--------------+
 * </pre>
 *
 * <p>Emits when the circuit has data and the socket takes it. Waiting payloads are written together, up to 64 KiB.
 *
 * <p>Back-pressures the socket while the circuit's window is full. When the socket takes no data, it stays in the
 * circuit's receive buffer and fills only the window of this circuit.
 *
 * <p>Completes the write side when the peer has finished (half-close: the socket can still be read), and both sides
 * when the circuit has ended. The end of the socket's data finishes this direction of the circuit.
 *
 * <p>Fails when the circuit ends in the middle of the peer's data, so that the socket's program does not take it for
 * complete.
 *
 * <p>Cancels when the socket can no longer be written. If it has failed, its data is read to the end first. The
 * circuit's local side is then closed, and the peer gets all data that the socket has sent.
 */
public final class TcpEnd implements LocalSide {
    private static final int MAX_WRITE = 64 << 10;

    private final AtomicBoolean signalled = new AtomicBoolean();
    private final Consumer<TcpEnd> whenEnded;
    private volatile @Nullable CircuitEnd end;
    private volatile @Nullable AsyncCallback<NotUsed> wake;
    private volatile @Nullable Wire steps;
    private volatile boolean peerStopped;
    /** Whether the circuit has reported room since the stage last looked. */
    private volatile boolean roomy;

    private volatile boolean started;

    public TcpEnd() {
        this(_ -> {});
    }

    /** @param whenEnded gets this end once, when the circuit has ended; must not block */
    public TcpEnd(Consumer<TcpEnd> whenEnded) {
        this.whenEnded = whenEnded;
    }

    /** The flow to join with the connection. Materialize it once, after the end is attached. */
    public Flow<ByteString, ByteString, NotUsed> flow() {
        return Flow.fromGraph(new Stage(MAX_WRITE));
    }

    /** Like {@link #flow}, but each element is one payload, as an encrypted connection needs it. */
    public Flow<ByteString, ByteString, NotUsed> messages() {
        return Flow.fromGraph(new Stage(1));
    }

    /**
     * Like {@link #flow}, with end-to-end encryption. Closes the keys.
     *
     * @param keys the result of the key exchange with the other end
     */
    public Flow<ByteString, ByteString, NotUsed> encrypted(SessionKeys keys) {
        return SecretStreamFlow.ofBytes(keys).join(messages());
    }

    /** Like {@link #encrypted}, but each element stays one message, as datagrams need it. */
    public Flow<ByteString, ByteString, NotUsed> encryptedMessages(SessionKeys keys) {
        return SecretStreamFlow.of(keys).join(messages());
    }

    /** The circuit for a verification. It is used until the flow starts. */
    public Wire wire() {
        CircuitEnd circuit = boundEnd();
        Wire wire = new Wire() {
            @Override
            protected void send(ByteString payload) {
                circuit.send(payload);
            }

            @Override
            protected @Nullable ByteString poll() {
                return switch (circuit.poll()) {
                    case null -> null;
                    case Delivery.Data data -> data.payload().body();
                    case Delivery.Finished _ -> throw new IllegalStateException("the other end closed the connection");
                    case Delivery.Closed last ->
                        throw new IllegalStateException(last.how().text());
                };
            }

            @Override
            protected void close(String reason) {
                circuit.localClosed();
            }
        };
        steps = wire;
        return wire;
    }

    @Override
    public void attached(CircuitEnd attachedEnd) {
        end = attachedEnd;
    }

    @Override
    public void onReadable() {
        Wire wire = steps;
        if (wire != null) {
            wire.onReadable();
        }
        signal();
    }

    @Override
    public void onWritable() {
        roomy = true;
        signal();
    }

    @Override
    public void onPeerStopped() {
        peerStopped = true;
        signal();
    }

    @Override
    public void onEnded(CircuitClosed how) {
        whenEnded.accept(this);
    }

    /** The connection failed to open or is no longer wanted. */
    public void abandon(String reason) {
        CircuitEnd attached = end;
        if (attached != null) {
            attached.close(reason);
        }
    }

    /** Nobody will start the flow of this end. Does nothing if it has started. */
    public void abandonUnused(String reason) {
        if (!started) {
            abandon(reason);
        }
    }

    /** Wakes the stage once for any number of events. */
    private void signal() {
        AsyncCallback<NotUsed> callback = wake;
        if (callback != null && signalled.compareAndSet(false, true)) {
            callback.invoke(NotUsed.getInstance());
        }
    }

    public CircuitEnd boundEnd() {
        CircuitEnd attached = end;
        if (attached == null) {
            throw new IllegalStateException("the connection's flow was started before it was bound to a circuit");
        }
        return attached;
    }

    private final class Stage extends GraphStage<FlowShape<ByteString, ByteString>> {
        private final Inlet<ByteString> read = Inlet.create("TcpEnd.read");
        private final Outlet<ByteString> write = Outlet.create("TcpEnd.write");
        private final FlowShape<ByteString, ByteString> shape = FlowShape.of(read, write);
        /** Payloads are joined until an element has this size. */
        private final int enough;

        Stage(int enough) {
            this.enough = enough;
        }

        @Override
        public FlowShape<ByteString, ByteString> shape() {
            return shape;
        }

        @Override
        public GraphStageLogic createLogic(Attributes attributes) {
            return new Logic(this, Loans.areAllowed(attributes));
        }
    }

    private final class Logic extends GraphStageLogic {
        private final Inlet<ByteString> read;
        private final Outlet<ByteString> write;
        private final int enough;
        private final CircuitEnd circuit = boundEnd();
        /** Whether the circuit answered FULL. Reading stops until the circuit has room. */
        private boolean full;
        /** An element that was polled while earlier data had to be pushed first. */
        private @Nullable Delivery next;

        private final boolean lends;

        Logic(Stage stage, boolean lends) {
            super(stage.shape());
            this.lends = lends;
            this.read = stage.read;
            this.write = stage.write;
            this.enough = stage.enough;
            setHandler(read, new AbstractInHandler() {
                @Override
                public void onPush() {
                    full = circuit.send(Loans.claim(grab(read)), Headers.EMPTY) != CircuitEnd.SendResult.OPEN;
                    considerPull();
                }

                @Override
                public void onUpstreamFinish() {
                    circuit.finish();
                    stopWhenBothDone();
                }

                @Override
                public void onUpstreamFailure(Throwable failure) {
                    circuit.localClosed();
                    completeStage();
                }
            });
            setHandler(write, new AbstractOutHandler() {
                @Override
                public void onPull() {
                    considerPush();
                }

                @Override
                public void onDownstreamFinish(Throwable cause) {
                    if (isClosed(read) || cause instanceof SubscriptionWithCancelException.NonFailureCancellation) {
                        circuit.localClosed();
                        completeStage();
                    } else {
                        // Programs may reset a connection as soon as they have sent everything.
                        considerPush();
                    }
                }
            });
        }

        @Override
        public void preStart() {
            started = true;
            steps = null;
            setKeepGoing(true);
            wake = createAsyncCallback(_ -> {
                signalled.set(false);
                onSignal();
            });
            // Events may have arrived before the callback existed.
            onSignal();
        }

        private void onSignal() {
            // Data from the peer causes signals, too, and makes no room.
            if (roomy) {
                roomy = false;
                full = false;
            }
            considerPull();
            considerPush();
        }

        private void considerPull() {
            if (!full && !peerStopped && !isClosed(read) && !hasBeenPulled(read)) {
                pull(read);
            }
        }

        private void considerPush() {
            if (isClosed(write)) {
                // The write side is closed, so only the end of the circuit can follow.
                Delivery left = next;
                next = null;
                while (left == null || !(left instanceof Delivery.Closed)) {
                    left = circuit.poll();
                    if (left == null) {
                        return;
                    }
                }
                completeStage();
                return;
            }
            if (!isAvailable(write)) {
                return;
            }
            List<Body> out = new ArrayList<>();
            for (int size = 0; next == null && size < enough; ) {
                next = circuit.poll();
                if (next == null) {
                    break;
                }
                if (next instanceof Delivery.Data data) {
                    out.add(
                            lends
                                    ? data.payload().content()
                                    : Body.of(data.payload().body()));
                    size += out.getLast().size();
                    next = null;
                }
            }
            if (!out.isEmpty()) {
                push(write, Loans.lend(out));
            } else if (next instanceof Delivery.Finished) {
                next = null;
                complete(write);
                stopWhenBothDone();
                considerPush();
            } else if (next instanceof Delivery.Closed last) {
                if (last.how().cause() == CircuitClosed.Cause.FINISHED) {
                    completeStage();
                } else {
                    failStage(new StreamTcpException(
                            "the circuit failed: " + last.how().text()));
                }
            }
        }

        /**
         * Stops the stage when both directions of the socket are closed. The circuit may still wait for
         * acknowledgements, which do not concern the socket.
         */
        private void stopWhenBothDone() {
            if (isClosed(read) && isClosed(write)) {
                completeStage();
            }
        }

        @Override
        public void postStop() {
            wake = null;
            circuit.localClosed();
        }
    }
}
