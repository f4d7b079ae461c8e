package io.zitipekko.actors.tunneler.proxy;

import io.zitipekko.actors.tunneler.overlay.Circuit;
import io.zitipekko.transport.http.BadMessageException;
import io.zitipekko.transport.text.Explanation;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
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
 * One client of a proxy. Materialize it once.
 *
 * <pre>
 *   from the client --> handshake --> circuit
 *                        ^  |            |
 *      next HTTP request +--|------------+
 *                           |            |
 *   to the client   <--- replies <-------+
 * </pre>
 *
 * <p>A tunnel keeps its circuit to the end. HTTP requests are served one after another, each by the circuit of the
 * previous one if it has the same target. So a server never sees what a client means for another.
 *
 * <p><b>Emits</b> the handshake's replies, and what the circuit receives.
 *
 * <p><b>Back-pressures</b> when the circuit does, and while a request waits for its turn.
 *
 * <p><b>Completes</b> with a tunnel, the last response or a refusal. Then it still drains its input, because a reset could
 * destroy the reply.
 *
 * <p><b>Cancels</b> when a client without a request reaches the timeout. It fails when a tunnel or a response breaks.
 */
public final class ProxyStage<T> extends GraphStage<FlowShape<ByteString, ByteString>> {
    private static final String DEADLINE = "deadline";
    private static final ByteString NOTHING = ByteString.emptyByteString();
    /** A client may pause for this many timeouts between two requests. */
    private static final int IDLE_TIMEOUTS = 12;

    private enum Phase {
        READING,
        DIALING,
        RELAYING,
        ENDING
    }

    /** Completes when the client's dial begins, or the client is gone. */
    public final CompletableFuture<Done> settled = new CompletableFuture<>();

    /** Completes on the stage's thread when it has stopped. */
    public final CompletableFuture<Done> stopped = new CompletableFuture<>();

    /** Set by each event of either side. Whoever looks for idle clients clears it. */
    public final AtomicBoolean active = new AtomicBoolean();

    private final CompletableFuture<Throwable> aborted = new CompletableFuture<>();
    private final Inlet<ByteString> in = Inlet.create("ProxyStage.fromClient");
    private final Outlet<ByteString> out = Outlet.create("ProxyStage.toClient");
    private final FlowShape<ByteString, ByteString> shape = FlowShape.of(in, out);
    private final Servers<T> servers;
    private final Function<Byte, Handshake<T>> handshakes;
    private final Duration timeout;
    private final Consumer<String> refusals;

    /** @param refusals gets the reason when the handshake fails, but not when a dial does */
    public ProxyStage(
            Servers<T> servers, Function<Byte, Handshake<T>> handshakes, Duration timeout, Consumer<String> refusals) {
        this.servers = servers;
        this.handshakes = handshakes;
        this.timeout = timeout;
        this.refusals = refusals;
    }

    /** Resets the client and closes its circuit, from any thread. */
    public void abort(Throwable cause) {
        aborted.complete(cause);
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
        private Phase phase = Phase.READING;
        private @Nullable Handshake<T> handshake;
        private @Nullable Server server;
        /** Null in a tunnel. */
        private @Nullable HttpExchange exchange;

        /** The handshake that has not been told of its end yet. The next three belong to it. */
        private @Nullable Handshake<T> unfinished;

        private int status;
        private long requestBytes;
        private long responseBytes;

        private ByteString fromClient = NOTHING;
        private ByteString forServer = NOTHING;
        private ByteString forClient = NOTHING;

        Logic() {
            super(shape);
            setHandler(in, new AbstractInHandler() {
                @Override
                public void onPush() {
                    fromClient = fromClient.concat(grab(in));
                    pump();
                }

                @Override
                public void onUpstreamFinish() {
                    pump();
                }
            });
            setHandler(out, new AbstractOutHandler() {
                @Override
                public void onPull() {
                    pump();
                }
            });
        }

        @Override
        public void preStart() {
            // The client's last bytes may still wait when both of its directions have ended.
            setKeepGoing(true);
            scheduleOnce(DEADLINE, timeout);
            AsyncCallback<Throwable> abort = createAsyncCallback(cause -> {
                // A host learns of a broken circuit only from the controller, which can take seconds.
                closeServer();
                reset(cause);
            });
            var _ = aborted.thenAccept(abort::invoke);
            pull(in);
        }

        @Override
        public void onTimer(Object key) {
            completeStage();
        }

        @Override
        public void postStop() {
            finish(false, null);
            settled.complete(Done.done());
            stopped.complete(Done.done());
        }

        private void finish(boolean whole, @Nullable Throwable failure) {
            Handshake<T> over = unfinished;
            if (over != null) {
                unfinished = null;
                over.ended(new Handshake.Outcome(status, requestBytes, responseBytes, whole, isClosed(in), failure));
            }
            status = 0;
            requestBytes = 0;
            responseBytes = 0;
        }

        private void pump() {
            active.lazySet(true);
            Phase before;
            do {
                before = phase;
                flush();
                if (phase == Phase.READING) {
                    read();
                } else if (phase == Phase.RELAYING && server != null) {
                    relay(server);
                } else if (phase == Phase.DIALING && server != null && servers.readsWhileDialing()) {
                    sendEarly(server);
                }
            } while (phase != before);
            flush();
            if (phase == Phase.ENDING) {
                drain();
            }
            if (fromClient.isEmpty() && !isClosed(in) && !hasBeenPulled(in)) {
                pull(in);
            }
        }

        private void flush() {
            if (forClient.nonEmpty() && isAvailable(out)) {
                push(out, forClient);
                forClient = NOTHING;
            }
        }

        private void read() {
            if (server != null && (server.receives.isAvailable() || server.receives.isClosed())) {
                closeServer();
            }
            if (fromClient.nonEmpty()) {
                Handshake<T> reader = handshake == null ? handshakes.apply(fromClient.head()) : handshake;
                handshake = reader;
                unfinished = reader;
                Step<T> step = reader.read(fromClient);
                fromClient = NOTHING;
                switch (step) {
                    case Step.More<T> more -> forClient = forClient.concat(more.reply());
                    case Step.End<T> end -> {
                        if (!end.refusal().isEmpty()) {
                            refusals.accept(end.refusal());
                        }
                        end(end.reply(), null);
                    }
                    case Step.Connect<T> connect -> connect(reader, connect);
                }
            }
            if (phase == Phase.READING && isClosed(in)) {
                end(NOTHING, null);
            }
        }

        private void connect(Handshake<T> asked, Step.Connect<T> connect) {
            cancelTimer(DEADLINE);
            handshake = null;
            exchange = connect.exchange().orElse(null);
            forServer = connect.head();
            fromClient = connect.rest();
            if (server != null && exchange != null && server.target.equals(connect.target())) {
                server.mayBeStale = true;
                phase = Phase.RELAYING;
                return;
            }
            closeServer();
            phase = Phase.DIALING;
            T target = connect.target();
            AsyncCallback<Optional<Throwable>> dialed = createAsyncCallback(failed -> {
                if (phase != Phase.DIALING) {
                    return;
                }
                if (failed.isPresent()) {
                    String reason = Explanation.of(failed.get());
                    end(asked.refused(servers.refusal(target, reason), reason), failed.get());
                } else {
                    forClient = forClient.concat(connect.granted());
                    phase = Phase.RELAYING;
                }
                pump();
            });
            server = new Server(target);
            server.dial().whenComplete((_, failed) -> dialed.invoke(Optional.ofNullable(failed)));
            settled.complete(Done.done());
        }

        private void sendEarly(Server to) {
            try {
                send(to);
            } catch (BadMessageException e) {
                refusals.accept(String.valueOf(e.getMessage()));
                end(Objects.requireNonNull(exchange).page(e), e);
            }
        }

        private void relay(Server to) {
            HttpExchange http = exchange;
            try {
                send(to);
                receive(to);
                if (http != null && http.isUpgraded()) {
                    exchange = null;
                    send(to);
                    receive(to);
                } else if (http != null && http.isOver() && forClient.isEmpty()) {
                    next(http, to);
                }
            } catch (BadMessageException e) {
                if (http == null || http.hasResponded()) {
                    reset(e);
                } else if (to.mayBeStale && to.receives.isClosed()) {
                    // Its close has crossed the request. The client sees the same, and knows whether it may retry.
                    end(NOTHING, e);
                } else {
                    refusals.accept(String.valueOf(e.getMessage()));
                    end(http.page(e), e);
                }
            }
        }

        private void send(Server to) throws BadMessageException {
            while (forServer.nonEmpty() ? to.takes(forServer) : fromClient.nonEmpty()) {
                MessageBody.Split split =
                        exchange == null ? new MessageBody.Split(fromClient, NOTHING) : exchange.toServer(fromClient);
                forServer = split.passed();
                fromClient = split.rest();
                requestBytes += forServer.size();
                if (forServer.isEmpty()) {
                    break;
                }
            }
            if (forServer.isEmpty() && fromClient.isEmpty() && isClosed(in) && !to.sends.isClosed()) {
                to.sends.complete();
            }
        }

        private void receive(Server from) throws BadMessageException {
            HttpExchange http = exchange;
            if (http != null && http.isOver()) {
                return;
            }
            if (forClient.isEmpty() && from.receives.isAvailable()) {
                ByteString bytes = from.receives.grab();
                from.mayBeStale = false;
                if (!from.receives.isClosed()) {
                    from.receives.pull();
                }
                forClient = http == null ? bytes : http.toClient(bytes);
                status = http == null ? status : http.status();
                responseBytes += forClient.size();
                flush();
            }
            boolean ended = forClient.isEmpty() && from.receives.isClosed() && !from.receives.isAvailable();
            if (http == null && from.failure != null) {
                reset(from.failure);
            } else if (http == null && ended) {
                // Each direction of a tunnel ends by itself.
                complete(out);
                if (from.sends.isClosed()) {
                    finish(true, null);
                    phase = Phase.ENDING;
                    scheduleOnce(DEADLINE, timeout);
                }
            } else if (http != null && ended && !http.isOver() && !http.isUpgraded()) {
                if (from.failure != null) {
                    throw BadMessageException.ofServer(Explanation.of(from.failure));
                }
                http.serverEnded();
            }
        }

        private void next(HttpExchange over, Server last) {
            exchange = null;
            finish(true, null);
            if (!over.keepsClient()) {
                end(NOTHING, null);
                return;
            }
            if (!over.keepsServer() || forServer.nonEmpty() || last.sends.isClosed()) {
                closeServer();
            }
            phase = Phase.READING;
            scheduleOnce(DEADLINE, timeout.multipliedBy(IDLE_TIMEOUTS));
        }

        private void end(ByteString reply, @Nullable Throwable failure) {
            responseBytes += reply.size();
            finish(reply.nonEmpty(), failure);
            closeServer();
            forClient = forClient.concat(reply);
            phase = Phase.ENDING;
            scheduleOnce(DEADLINE, timeout);
        }

        private void reset(Throwable cause) {
            finish(false, cause);
            phase = Phase.ENDING;
            failStage(cause);
        }

        private void drain() {
            fromClient = NOTHING;
            if (forClient.isEmpty()) {
                complete(out);
                setKeepGoing(false);
            }
        }

        private void closeServer() {
            if (server != null) {
                if (!server.sends.isClosed()) {
                    server.sends.complete();
                }
                server.receives.cancel();
                server = null;
            }
        }

        /** The two ends of a circuit. */
        private final class Server {
            final SubSourceOutlet<ByteString> sends = new SubSourceOutlet<>("ProxyStage.toServer");
            final SubSinkInlet<ByteString> receives = new SubSinkInlet<>("ProxyStage.fromServer");
            final T target;
            /** It was idle, and has sent nothing since. */
            boolean mayBeStale;

            @Nullable
            Throwable failure;

            Server(T target) {
                this.target = target;
            }

            CompletionStage<?> dial() {
                sends.setHandler(new AbstractOutHandler() {
                    @Override
                    public void onPull() {
                        pump();
                    }

                    @Override
                    public void onDownstreamFinish(Throwable cause) {
                        pump();
                    }
                });
                receives.setHandler(new AbstractInHandler() {
                    @Override
                    public void onPush() {
                        pump();
                    }

                    @Override
                    public void onUpstreamFinish() {
                        pump();
                    }

                    @Override
                    public void onUpstreamFailure(Throwable cause) {
                        failure = cause;
                        pump();
                    }
                });
                CompletionStage<?> opened = Source.fromGraph(sends.source())
                        .viaMat(servers.dial(target), Keep.right())
                        .to(receives.sink())
                        .withAttributes(Circuit.RELAY)
                        .run(subFusingMaterializer());
                receives.pull();
                return opened;
            }

            /** What a server no longer reads is dropped. */
            boolean takes(ByteString bytes) {
                if (!sends.isClosed() && !sends.isAvailable()) {
                    return false;
                }
                if (!sends.isClosed()) {
                    sends.push(bytes);
                }
                return true;
            }
        }
    }
}
