package io.zitipekko.actors.router.circuit;

import io.zitipekko.actors.router.forwarder.ForwardOutcome;
import io.zitipekko.actors.router.forwarder.Forwarder;
import io.zitipekko.actors.router.forwarder.LocalEnd;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.xgress.CircuitId;
import io.zitipekko.transport.xgress.XgressAddress;
import io.zitipekko.transport.xgress.XgressOptions;
import io.zitipekko.transport.xgress.end.CircuitClosed;
import io.zitipekko.transport.xgress.end.CircuitEnd;
import io.zitipekko.transport.xgress.end.CircuitMemory;
import io.zitipekko.transport.xgress.end.CircuitTimer;
import io.zitipekko.transport.xgress.end.EndStatus;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Creates the ends of circuits at this router. Connects each end to the forwarder on one side, and to an SDK or TCP
 * connection on the other. A closed end removes itself from the forwarder, which reports this to the circuit's owner.
 */
public final class CircuitEnds {
    private final Forwarder forwarder;
    private final CircuitTimer timer;
    private final CircuitMemory memory;

    /** @param memory limit on received data that waits here for slow readers */
    public CircuitEnds(Forwarder forwarder, CircuitTimer timer, CircuitMemory memory) {
        this.forwarder = forwarder;
        this.timer = timer;
        this.memory = memory;
    }

    public Forwarder forwarder() {
        return forwarder;
    }

    /** The memory limit that all circuits of this router share. */
    public CircuitMemory memory() {
        return memory;
    }

    /** The router's precise timer. */
    public CircuitTimer timer() {
        return timer;
    }

    /**
     * Creates the terminator's end. The end can be reached at once; its route follows.
     *
     * @param traceType name of the end in answers to trace routes, e.g. {@code xgress/edge}
     * @throws io.zitipekko.transport.control.RouteException when the address is in use
     */
    public CircuitEnd egress(
            CircuitId circuit, XgressAddress address, XgressOptions options, String traceType, LocalSide local) {
        Attachment attachment = new Attachment(circuit, CircuitEnd.Side.TERMINATOR, address, options, traceType, local);
        forwarder.attachEgress(address, attachment);
        return attachment.end;
    }

    /**
     * Creates the initiator's end of a circuit that is already routed. Empty when the circuit was removed in the
     * meantime.
     */
    public Optional<CircuitEnd> ingress(
            CircuitId circuit, XgressAddress address, XgressOptions options, String traceType, LocalSide local) {
        Attachment attachment = new Attachment(circuit, CircuitEnd.Side.INITIATOR, address, options, traceType, local);
        return forwarder.attachIngress(circuit, address, attachment) ? Optional.of(attachment.end) : Optional.empty();
    }

    private final class Attachment implements LocalEnd {
        private final CircuitId circuit;
        private final CircuitEnd.Side side;
        private final XgressAddress address;
        private final LocalSide local;
        private final CircuitEnd end;

        Attachment(
                CircuitId circuit,
                CircuitEnd.Side side,
                XgressAddress address,
                XgressOptions options,
                String traceType,
                LocalSide local) {
            this.circuit = circuit;
            this.side = side;
            this.address = address;
            this.local = local;
            this.end = new CircuitEnd(
                    new CircuitEnd.Spec(circuit, side, options, traceType, memory), new ToFabric(), local, timer);
            local.attached(end);
        }

        @Override
        public boolean offer(Message message) {
            end.receive(message);
            return true;
        }

        @Override
        public void whenWritable(Runnable once) {
            once.run();
        }

        @Override
        public Optional<EndStatus> status() {
            return Optional.of(end.status());
        }

        @Override
        public void unrouted() {
            end.unrouted("the controller removed the circuit");
        }

        /** Sends the end's messages through the forwarding tables, like all other messages. */
        private final class ToFabric implements CircuitEnd.Fabric {
            /**
             * Number of immediate attempts when room appears while we ask for it. Afterwards the end's own timer tries
             * again.
             */
            private static final int TRIES = 3;

            /**
             * Whether this end waits for room. It waits at most once; otherwise it would be served more often than
             * others.
             */
            private final AtomicBoolean inTurn = new AtomicBoolean();

            @Override
            public boolean offer(Message message) {
                for (int i = 0; i < TRIES; i++) {
                    if (forwarder.forward(address, message) != ForwardOutcome.NO_ROOM) {
                        return true;
                    }
                    if (!inTurn.compareAndSet(false, true)) {
                        return false;
                    }
                    Wake wake = new Wake(inTurn);
                    forwarder.whenWritable(address, message, wake);
                    if (wake.arm()) {
                        return false;
                    }
                }
                return false;
            }

            @Override
            public void onClosed(CircuitClosed how) {
                forwarder.detach(circuit, address, Attachment.this, side == CircuitEnd.Side.INITIATOR);
                local.onEnded(how);
            }
        }

        /**
         * Reports room to the end. The room may appear before the end knows that there was none; it is then reported at
         * once.
         */
        private final class Wake implements Runnable {
            private final AtomicBoolean inTurn;
            private boolean armed;
            private boolean fired;

            Wake(AtomicBoolean inTurn) {
                this.inTurn = inTurn;
            }

            /** Returns false when room has already been reported. */
            synchronized boolean arm() {
                armed = true;
                return !fired;
            }

            @Override
            public void run() {
                inTurn.set(false);
                boolean tell;
                synchronized (this) {
                    tell = armed && !fired;
                    fired = true;
                }
                if (tell) {
                    end.fabricWritable();
                }
            }
        }
    }
}
