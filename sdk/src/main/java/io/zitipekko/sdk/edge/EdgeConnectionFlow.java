package io.zitipekko.sdk.edge;

import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.transport.memory.Body;
import io.zitipekko.transport.memory.Loans;
import io.zitipekko.transport.secret.Incoming;
import io.zitipekko.transport.secret.SecretStreamException;
import io.zitipekko.transport.secret.SecretStreamFlow;
import io.zitipekko.transport.secret.SessionKeys;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.stage.AbstractGraphStageWithMaterializedValue;
import org.apache.pekko.stream.stage.AsyncCallback;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.stream.stage.InHandler;
import org.apache.pekko.stream.stage.OutHandler;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Opens a connection in an edge channel and carries its payloads. Applications get it only behind a {@link SecretStreamFlow}.
 *
 * <pre>
 *           +---------------------------------------+
 *    in ~&gt;  |  payloads; end of data                |  ~&gt; channel
 *   out &lt;~  |  open, payloads; end of data, closed  |  &lt;~ channel
 *           +---------------------------------------+
 * </pre>
 *
 * <p><b>Emits when</b> the connection has opened, or a payload has arrived
 *
 * <p><b>Back-pressures when</b> the connection is not open yet, or its window or its share of the channel's queue is
 * full. If the reader of {@code out} back-pressures, payloads wait up to a limit. Then the connection stops, or in data
 * mode the whole channel
 *
 * <p><b>Completes when</b> the peer has finished or closed. The end of {@code in} half-closes the connection. When both
 * directions have ended, the connection closes. Cancelling {@code out} drops further data
 *
 * <p><b>Fails when</b> the connection cannot be opened, a router ends it, or its channel is lost.
 * After a failure of {@code in}, the peer gets the earlier data and then an error
 *
 * @param <T> the result of opening
 */
@Internal
public final class EdgeConnectionFlow<T>
        extends AbstractGraphStageWithMaterializedValue<FlowShape<ByteString, Incoming>, CompletionStage<T>> {

    private static final String ORDERLY = "close called";
    static final String FAILED = "the application failed";

    private final Inlet<ByteString> in = Inlet.create("connection.in");
    private final Outlet<Incoming> out = Outlet.create("connection.out");
    private final FlowShape<ByteString, Incoming> shape = FlowShape.of(in, out);
    private final Framing framing;
    private final Supplier<CompletionStage<T>> opener;
    private final Function<T, OpenConnection> opened;

    private EdgeConnectionFlow(
            Framing framing, Supplier<CompletionStage<T>> opener, Function<T, OpenConnection> opened) {
        this.framing = framing;
        this.opener = opener;
        this.opened = opened;
    }

    /**
     * A flow that calls {@code opener} at each materialization, and materializes its result.
     *
     * @param opened finds the connection in that result
     */
    public static <T> Flow<ByteString, ByteString, CompletionStage<T>> of(
            Framing framing, Supplier<CompletionStage<T>> opener, Function<T, OpenConnection> opened) {
        return SecretStreamFlow.OPENING.join(
                Flow.fromGraph(new EdgeConnectionFlow<>(framing, opener, opened)), Keep.right());
    }

    /** A flow for a connection that opens at once. An exception of {@code opener} fails the stream. */
    public static Flow<ByteString, ByteString, NotUsed> of(Framing framing, Supplier<OpenConnection> opener) {
        return of(framing, () -> CompletableFuture.completedStage(opener.get()), Function.<OpenConnection>identity())
                .mapMaterializedValue(_ -> NotUsed.getInstance());
    }

    @Override
    public FlowShape<ByteString, Incoming> shape() {
        return shape;
    }

    @Override
    public Pair<GraphStageLogic, CompletionStage<T>> createLogicAndMaterializedValuePair(Attributes inherited) {
        CompletableFuture<T> result = new CompletableFuture<>();
        return Pair.create(new Logic(result), result);
    }

    private final class Logic extends GraphStageLogic implements InHandler, OutHandler, EdgeConnection.Listener {
        private final AsyncCallback<Runnable> events = createAsyncCallback(Runnable::run);
        // Null once the connection is open.
        private @Nullable CompletableFuture<T> opening;
        private @Nullable EdgeConnection connection;
        // From the opening until it is emitted.
        private @Nullable CipherEnd unannounced;
        // The peer's first payload if the opening has read it, until it is emitted.
        private ByteString received = ByteString.emptyByteString();
        // Whether the last write waits for room.
        private boolean blocked;
        // Whether in has completed. A failure of the stage closes that port too.
        private boolean inputEnded;
        private boolean finished;
        private boolean closed;

        Logic(CompletableFuture<T> result) {
            super(shape);
            this.opening = result;
            setHandlers(in, out, this);
        }

        @Override
        public void preStart() {
            CompletableFuture<T> result = Objects.requireNonNull(opening);
            // A stream that ends during the dial still half-closes, as if it had ended later.
            setKeepGoing(true);
            CompletableFuture.completedStage(opener).thenCompose(Supplier::get).whenComplete((value, failure) -> {
                if (failure == null) {
                    result.complete(value);
                    events.invoke(() -> onOpen(opened.apply(value)));
                } else {
                    result.completeExceptionally(ZitiException.unwrapped(failure));
                    events.invoke(() -> failStage(ZitiException.unwrapped(failure)));
                }
            });
        }

        private void onOpen(OpenConnection open) {
            EdgeConnection own = open.connection();
            opening = null;
            setKeepGoing(false);
            connection = own;
            own.attach(this);
            received = open.received();
            unannounced = new CipherEnd(open, framing);
            considerWrite();
            // Data or the end may have arrived already.
            considerPush();
        }

        @Override
        public void onPush() {
            blocked = !Objects.requireNonNull(connection).write(Loans.claim(grab(in)));
            considerWrite();
        }

        @Override
        public void onUpstreamFinish() {
            inputEnded = true;
            considerWrite();
        }

        @Override
        public void onUpstreamFailure(Throwable failure) {
            abort(failure);
        }

        @Override
        public void onPull() {
            considerPush();
        }

        @Override
        public void onDownstreamFinish(Throwable cause) {
            if (cause instanceof SecretStreamException) {
                abort(cause);
                return;
            }
            if (connection != null) {
                connection.discard();
            }
            considerPush();
            considerClose();
        }

        private void considerWrite() {
            EdgeConnection own = connection;
            if (own == null || closed || blocked) {
                return;
            }
            if (!isClosed(in)) {
                if (!hasBeenPulled(in)) {
                    pull(in);
                }
            } else if (!finished) {
                finished = true;
                own.finish();
                considerClose();
            }
        }

        private void considerPush() {
            EdgeConnection own = connection;
            if (unannounced != null && isAvailable(out)) {
                push(out, unannounced);
                unannounced = null;
            } else if (!received.isEmpty() && isAvailable(out)) {
                push(out, new Incoming.Payload(Body.of(received)));
                received = ByteString.emptyByteString();
            }
            // When the outlet is closed, this loop only looks for the end.
            while (own != null && !closed && (isClosed(out) || isAvailable(out))) {
                switch (own.poll()) {
                    case null -> {
                        return;
                    }
                    case EdgeConnection.Arrival.Data data -> {
                        if (isClosed(out)) {
                            data.body().release();
                        } else {
                            push(out, new Incoming.Payload(data.body()));
                        }
                    }
                    case EdgeConnection.Arrival.Finished _ -> {
                        if (!isClosed(out)) {
                            complete(out);
                        }
                        considerClose();
                    }
                    case EdgeConnection.Arrival.Closed end -> {
                        closed = true;
                        if (end.failure() == null) {
                            completeStage();
                        } else {
                            failStage(end.failure());
                        }
                    }
                }
            }
        }

        private void considerClose() {
            if (!closed && finished && isClosed(out)) {
                closed = true;
                completeStage();
            }
        }

        private void abort(Throwable failure) {
            closed = true;
            if (connection != null) {
                connection.abort(FAILED);
            }
            failStage(failure);
        }

        @Override
        public void onReadable() {
            events.invoke(this::considerPush);
        }

        @Override
        public void onWritable() {
            events.invoke(() -> {
                blocked = false;
                considerWrite();
            });
        }

        @Override
        public void postStop() {
            if (opening != null) {
                boolean failed = closed;
                CompletionStage<OpenConnection> open = opening.thenApply(opened);
                open.thenAccept(late -> {
                    if (failed) {
                        late.connection().abort(FAILED);
                    }
                    late.close(ORDERLY);
                });
            }
            if (connection != null) {
                if (!closed && !inputEnded) {
                    // The stream was killed, for example with its materializer. The peer must not take that for the
                    // end.
                    connection.abort(FAILED);
                }
                connection.close(ORDERLY);
            }
            if (unannounced != null) {
                Optional.ofNullable(unannounced.keys()).ifPresent(SessionKeys::close);
            }
        }
    }
}
