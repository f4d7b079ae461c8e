package io.zitipekko.actors.tunneler.socks;

import io.zitipekko.actors.tunneler.dial.Dials;
import io.zitipekko.actors.tunneler.overlay.Circuit;
import io.zitipekko.actors.tunneler.overlay.Client;
import io.zitipekko.actors.tunneler.overlay.Protocol;
import io.zitipekko.transport.text.Explanation;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.stream.stage.AbstractInHandler;
import org.apache.pekko.stream.stage.AbstractOutHandler;
import org.apache.pekko.stream.stage.AsyncCallback;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.stream.stage.TimerGraphStageLogic;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * One client of the proxy. Materialize it once.
 *
 * <pre>
 *   from the client --> handshake --> circuit
 *                           |            |
 *   to the client   <--- replies <-------+
 * </pre>
 *
 * <p><b>Emits</b> the handshake's replies, and then what the circuit receives.
 *
 * <p><b>Back-pressures</b> after the handshake, when the circuit does.
 *
 * <p><b>Completes</b> with the circuit, or after a refusal. Then it still drains its input, because a reset could destroy
 * the reply.
 *
 * <p><b>Cancels</b> when a client without a circuit reaches the timeout. It fails when an open circuit fails.
 */
final class ProxyStage extends GraphStage<FlowShape<ByteString, ByteString>> {
    private static final String DEADLINE = "deadline";

    /** Completes when the client's dial begins, or the client is gone. */
    final CompletableFuture<Done> settled = new CompletableFuture<>();

    private final Inlet<ByteString> in = Inlet.create("ProxyStage.fromClient");
    private final Outlet<ByteString> out = Outlet.create("ProxyStage.toClient");
    private final FlowShape<ByteString, ByteString> shape = FlowShape.of(in, out);
    private final Dials dials;
    private final InetSocketAddress source;
    private final Function<Byte, Handshake> handshakes;
    private final Duration timeout;
    private final Consumer<String> refusals;

    /** @param refusals gets the reason when the handshake fails; {@link Dials} reports those of dials */
    ProxyStage(
            Dials dials,
            InetSocketAddress source,
            Function<Byte, Handshake> handshakes,
            Duration timeout,
            Consumer<String> refusals) {
        this.dials = dials;
        this.source = source;
        this.handshakes = handshakes;
        this.timeout = timeout;
        this.refusals = refusals;
    }

    @Override
    public FlowShape<ByteString, ByteString> shape() {
        return shape;
    }

    @Override
    public GraphStageLogic createLogic(Attributes attributes) {
        return new Logic();
    }

    private final class Logic extends TimerGraphStageLogic {
        private @Nullable Handshake handshake;

        Logic() {
            super(shape);
            setHandler(in, new AbstractInHandler() {
                @Override
                public void onPush() {
                    read(grab(in));
                }

                @Override
                public void onUpstreamFinish() {
                    emitThen(ByteString.emptyByteString(), () -> complete(out));
                }
            });
            setHandler(out, eagerTerminateOutput());
        }

        @Override
        public void preStart() {
            scheduleOnce(DEADLINE, timeout);
            pull(in);
        }

        @Override
        public void onTimer(Object key) {
            completeStage();
        }

        @Override
        public void postStop() {
            settled.complete(Done.done());
        }

        private void read(ByteString bytes) {
            if (bytes.isEmpty()) {
                pull(in);
                return;
            }
            if (handshake == null) {
                handshake = handshakes.apply(bytes.head());
            }
            Step step = handshake.read(bytes);
            if (step instanceof Step.More more) {
                if (more.reply().nonEmpty()) {
                    emit(out, more.reply());
                }
                pull(in);
            } else if (step instanceof Step.End end) {
                if (!end.refusal().isEmpty()) {
                    refusals.accept(end.refusal());
                }
                end(end.reply());
            } else if (step instanceof Step.Connect connect) {
                cancelTimer(DEADLINE);
                new Relay(handshake, connect).dial();
                handshake = null;
            }
        }

        /** Runs {@code then} after all replies so far have left. */
        private void emitThen(ByteString reply, Runnable then) {
            emit(out, reply, then::run);
        }

        private void end(ByteString reply) {
            scheduleOnce(DEADLINE, timeout);
            emitThen(reply, () -> complete(out));
            drain();
        }

        private void drain() {
            setHandler(in, new AbstractInHandler() {
                @Override
                public void onPush() {
                    pull(in);
                }

                @Override
                public void onUpstreamFinish() {}
            });
            if (!isClosed(in) && !hasBeenPulled(in)) {
                pull(in);
            }
        }

        /** Joins the client to its circuit. Each direction ends by itself. */
        private final class Relay {
            private final SubSourceOutlet<ByteString> toServer = new SubSourceOutlet<>("ProxyStage.toServer");
            private final SubSinkInlet<ByteString> fromServer = new SubSinkInlet<>("ProxyStage.fromServer");
            private final Step.Connect connect;
            /** Null once the dial has its result, to free its memory. */
            private @Nullable Handshake asked;
            /** The bytes of the client that wait for the circuit's demand. */
            private ByteString waiting;
            /** Whether the server gets nothing after those. */
            private boolean sentAll;
            /** Whether the client has its reply, so that the server's data, end or failure may follow. */
            private boolean open;

            private @Nullable Throwable failure;

            Relay(Handshake asked, Step.Connect connect) {
                this.asked = asked;
                this.connect = connect;
                this.waiting = connect.early();
            }

            void dial() {
                InetSocketAddress target = connect.target();
                Client client =
                        new Client(Protocol.TCP, source, target, target.isUnresolved() ? target.getHostString() : "");
                boolean known = dials.table().find(client).isPresent();
                // The client's last bytes may still wait when both of its directions have ended.
                setKeepGoing(true);
                handleClient();
                handleServer();
                Circuit circuit = Source.fromGraph(toServer.source())
                        .viaMat(dials.intercepted(client), Keep.right())
                        .to(fromServer.sink())
                        .withAttributes(Circuit.EVENT_LOOP)
                        .run(subFusingMaterializer());
                fromServer.pull();
                AsyncCallback<Optional<Throwable>> result = createAsyncCallback(failed -> dialed(known, failed));
                circuit.opened().whenComplete((opened, failed) -> result.invoke(Optional.ofNullable(failed)));
                settled.complete(Done.done());
            }

            private void dialed(boolean known, Optional<Throwable> failed) {
                if (failed.isPresent() && asked != null) {
                    String reason = Explanation.of(failed.get());
                    if (!toServer.isClosed()) {
                        toServer.fail(failed.get());
                    }
                    setKeepGoing(false);
                    end(asked.refused(known ? Refusal.ofDial(reason) : Refusal.NO_SERVICE, reason));
                } else {
                    emitThen(connect.granted(), this::opened);
                }
                asked = null;
            }

            private void opened() {
                open = true;
                setHandler(out, new AbstractOutHandler() {
                    @Override
                    public void onPull() {
                        receive();
                    }
                });
                receive();
            }

            private void handleClient() {
                setHandler(in, new AbstractInHandler() {
                    @Override
                    public void onPush() {
                        ByteString bytes = grab(in);
                        waiting = connect.rest().apply(bytes);
                        sentAll = waiting.size() < bytes.size();
                        send();
                    }

                    @Override
                    public void onUpstreamFinish() {
                        sentAll = true;
                        send();
                    }
                });
                toServer.setHandler(new AbstractOutHandler() {
                    @Override
                    public void onPull() {
                        send();
                    }

                    @Override
                    public void onDownstreamFinish(Throwable cause) {
                        stopSending();
                    }
                });
            }

            private void stopSending() {
                setKeepGoing(false);
                drain();
            }

            private void send() {
                if (toServer.isClosed()) {
                    return;
                }
                if (waiting.nonEmpty() && toServer.isAvailable()) {
                    toServer.push(waiting);
                    waiting = ByteString.emptyByteString();
                }
                if (waiting.isEmpty() && sentAll) {
                    toServer.complete();
                    stopSending();
                } else if (waiting.isEmpty() && !hasBeenPulled(in)) {
                    pull(in);
                }
            }

            private void handleServer() {
                fromServer.setHandler(new AbstractInHandler() {
                    @Override
                    public void onPush() {
                        receive();
                    }

                    @Override
                    public void onUpstreamFinish() {
                        receive();
                    }

                    @Override
                    public void onUpstreamFailure(Throwable cause) {
                        failure = cause;
                        receive();
                    }
                });
            }

            private void receive() {
                if (!open) {
                    return;
                }
                if (fromServer.isAvailable() && isAvailable(out)) {
                    push(out, fromServer.grab());
                }
                if (failure != null) {
                    failStage(failure);
                } else if (!fromServer.isAvailable() && fromServer.isClosed()) {
                    complete(out);
                } else if (!fromServer.isAvailable() && !fromServer.hasBeenPulled()) {
                    fromServer.pull();
                }
            }
        }
    }
}
