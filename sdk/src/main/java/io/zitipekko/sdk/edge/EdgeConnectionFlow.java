package io.zitipekko.sdk.edge;

import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.transport.secret.SecretStreamException;
import java.util.Objects;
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
import org.apache.pekko.stream.stage.AbstractGraphStageWithMaterializedValue;
import org.apache.pekko.stream.stage.AsyncCallback;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.stream.stage.InHandler;
import org.apache.pekko.stream.stage.OutHandler;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Opens a connection in an edge channel and carries its data. One stage does all of it, because each further stage costs
 * memory in every idle connection.
 *
 * <pre>
 *           +---------------------------------+
 *    in ~&gt;  |  split, encrypt; end of data    |  ~&gt; channel
 *   out &lt;~  |  decrypt; end of data, closed   |  &lt;~ channel
 *           +---------------------------------+
 * </pre>
 *
 * <p><b>Emits when</b> a payload has arrived. Empty elements are dropped in both directions
 *
 * <p><b>Back-pressures when</b> the connection is not open yet, or its window or its share of the channel's queue is
 * full. If the reader of {@code out} back-pressures, payloads wait up to a limit. Then the connection stops, or in data
 * mode the whole channel
 *
 * <p><b>Completes when</b> the peer has finished or closed. The end of {@code in} half-closes the connection. When both
 * directions have ended, the connection closes. Cancelling {@code out} drops further data
 *
 * <p><b>Fails when</b> the connection cannot be opened, a router ends it, its channel is lost, a payload does not
 * decrypt, a verified connection is cut short, or a datagram is too long. After a failure of {@code in}, the peer gets the earlier data and then an error
 *
 * @param <T> the result of opening
 */
@Internal
public final class EdgeConnectionFlow<T>
        extends AbstractGraphStageWithMaterializedValue<FlowShape<ByteString, ByteString>, CompletionStage<T>> {
    /** Longest plain text of one payload in a stream of bytes, unless {@link PayloadSize} decides. Readers of other SDKs have problems with longer ones. */
    static final int CHUNK = 32 << 10;

    /** The most that UDP carries over IPv4. */
    static final int LONGEST_DATAGRAM = 65_507;

    private static final String ORDERLY = "close called";
    private static final String FAILED = "the application failed";

    private final Inlet<ByteString> in = Inlet.create("connection.in");
    private final Outlet<ByteString> out = Outlet.create("connection.out");
    private final FlowShape<ByteString, ByteString> shape = FlowShape.of(in, out);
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
        return Flow.fromGraph(new EdgeConnectionFlow<>(framing, opener, opened));
    }

    /** A flow for a connection that opens at once. An exception of {@code opener} fails the stream. */
    public static Flow<ByteString, ByteString, NotUsed> of(Framing framing, Supplier<OpenConnection> opener) {
        return of(framing, () -> CompletableFuture.completedStage(opener.get()), Function.<OpenConnection>identity())
                .mapMaterializedValue(open -> NotUsed.getInstance());
    }

    @Override
    public FlowShape<ByteString, ByteString> shape() {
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
        private @Nullable ConnectionCipher cipher;
        private @Nullable PayloadSize payloadSize;
        // The part of the last element that is not written yet.
        private ByteString unwritten = ByteString.emptyByteString();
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
            connection = own;
            own.attach(this);
            if (isClosed(out)) {
                own.discard();
            }
            if (open.keys() != null) {
                cipher = new ConnectionCipher(open.keys());
                blocked = !own.write(cipher.header());
                deliver(open.received());
            }
            considerWrite();
            // Data or the end may have arrived already.
            considerPush();
        }

        @Override
        public void onPush() {
            ByteString data = grab(in);
            if (framing == Framing.DATAGRAMS && data.size() > LONGEST_DATAGRAM) {
                abort(new IllegalArgumentException(
                        "datagram of " + data.size() + " bytes (expected: at most " + LONGEST_DATAGRAM + ")"));
                return;
            }
            unwritten = data;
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
            if (connection != null) {
                connection.discard();
            }
            considerPush();
            considerClose();
        }

        private void considerWrite() {
            EdgeConnection own = connection;
            if (own == null || closed) {
                return;
            }
            if (own.dropsWrites) {
                // Nothing back-pressures any more, so encrypting this would keep the event loop from all other work.
                unwritten = ByteString.emptyByteString();
            }
            while (!blocked && !unwritten.isEmpty()) {
                int most = framing == Framing.BYTES ? nextChunk(own) : LONGEST_DATAGRAM;
                ByteString next = unwritten.take(most);
                unwritten = unwritten.drop(most);
                blocked = !own.write(cipher == null ? next : cipher.encrypt(next));
            }
            setKeepGoing(!unwritten.isEmpty());
            if (blocked) {
                return;
            }
            if (!isClosed(in)) {
                if (!hasBeenPulled(in)) {
                    pull(in);
                }
            } else if (!finished) {
                finished = true;
                writeEnd(own);
                own.finish();
                considerClose();
            }
        }

        private int nextChunk(EdgeConnection own) {
            // In data mode the routers' buffers are made for short payloads.
            if (unwritten.size() <= CHUNK
                    || cipher == null
                    || !cipher.takesLongMessages()
                    || !(own instanceof CircuitConnection)) {
                return CHUNK;
            }
            long now = own.edge.timer().nanoTime();
            if (payloadSize == null) {
                payloadSize = new PayloadSize(now);
            }
            return payloadSize.next(unwritten.size(), now);
        }

        private void writeEnd(EdgeConnection own) {
            if (cipher != null) {
                cipher.end().ifPresent(own::write);
            }
        }

        private void considerPush() {
            EdgeConnection own = connection;
            // When the outlet is closed, this loop only looks for the end.
            while (own != null && !closed && (isClosed(out) || isAvailable(out))) {
                EdgeConnection.Arrival next = own.poll();
                if (next == null) {
                    return;
                }
                if (next instanceof EdgeConnection.Arrival.Data data) {
                    if (!isClosed(out)) {
                        deliver(data.body());
                    }
                } else if (isCutShort(next)) {
                    abort(new ZitiException(own.name() + ": "
                            + SecretStreamException.truncated().getMessage()));
                } else if (next instanceof EdgeConnection.Arrival.Finished) {
                    if (!isClosed(out)) {
                        complete(out);
                    }
                    considerClose();
                } else if (next instanceof EdgeConnection.Arrival.Closed end) {
                    closed = true;
                    if (end.failure() == null) {
                        completeStage();
                    } else {
                        failStage(end.failure());
                    }
                }
            }
        }

        /** Whether a router's word is all that says that the peer has finished. */
        private boolean isCutShort(EdgeConnection.Arrival end) {
            return cipher != null
                    && cipher.awaitsEnd()
                    && !isClosed(out)
                    && !(end instanceof EdgeConnection.Arrival.Closed how && how.failure() != null);
        }

        private void deliver(ByteString payload) {
            ByteString plain;
            try {
                plain = cipher == null ? payload : cipher.decrypt(payload);
            } catch (SecretStreamException notGenuine) {
                // A forged payload is no error of this program, and an exception would fill the log.
                abort(notGenuine);
                return;
            }
            if (!plain.isEmpty()) {
                push(out, plain);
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
                if (!closed && !(inputEnded && unwritten.isEmpty())) {
                    // The stream was killed, for example with its materializer. The peer must not take that for the
                    // end.
                    connection.abort(FAILED);
                } else if (!closed && !finished) {
                    writeEnd(connection);
                }
                connection.close(ORDERLY);
            }
            if (cipher != null) {
                cipher.close();
            }
        }
    }
}
