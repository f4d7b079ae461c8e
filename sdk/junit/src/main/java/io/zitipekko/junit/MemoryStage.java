package io.zitipekko.junit;

import io.zitipekko.junit.MemoryConnection.Arrival;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.edge.Framing;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.stage.AbstractGraphStageWithMaterializedValue;
import org.apache.pekko.stream.stage.AsyncCallback;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.stream.stage.InHandler;
import org.apache.pekko.stream.stage.OutHandler;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * One end of a {@link MemoryConnection}, which behaves as the flow of a real connection does.
 *
 * <pre>
 *    in ~&gt; the peer's queue
 *   out &lt;~ the own queue
 * </pre>
 *
 * <p><b>Emits when</b> the peer has written
 *
 * <p><b>Back-pressures when</b> the dial is not accepted yet, or the peer's queue is full
 *
 * <p><b>Completes when</b> the peer has finished or closed. The end of {@code in} half-closes the connection
 *
 * <p><b>Fails when</b> the dial is refused, an end loses its access, or the peer's stream fails. <b>Cancels</b> with that
 */
final class MemoryStage<T>
        extends AbstractGraphStageWithMaterializedValue<FlowShape<ByteString, ByteString>, CompletionStage<T>> {
    private static final int MAX_DATAGRAM = 65_507;

    record Opening<T>(MemoryConnection.End end, CompletionStage<T> accepted) {}

    private final Inlet<ByteString> in = Inlet.create("memory.in");
    private final Outlet<ByteString> out = Outlet.create("memory.out");
    private final FlowShape<ByteString, ByteString> shape = FlowShape.of(in, out);
    private final Framing framing;
    private final Supplier<Opening<T>> opener;

    /** @param opener called at each materialization; throws if it is refused */
    MemoryStage(Framing framing, Supplier<Opening<T>> opener) {
        this.framing = framing;
        this.opener = opener;
    }

    @Override
    public FlowShape<ByteString, ByteString> shape() {
        return shape;
    }

    @Override
    public Pair<GraphStageLogic, CompletionStage<T>> createLogicAndMaterializedValuePair(Attributes inherited) {
        Logic logic = new Logic();
        return Pair.create(logic, logic.result);
    }

    private final class Logic extends GraphStageLogic implements InHandler, OutHandler {
        final CompletableFuture<T> result = new CompletableFuture<>();
        private final AsyncCallback<Runnable> events = createAsyncCallback(Runnable::run);
        private MemoryConnection.@Nullable End end;
        private boolean accepted;
        private boolean inputEnded;
        private boolean finished;

        Logic() {
            super(shape);
            setHandlers(in, out, this);
        }

        @Override
        public void preStart() {
            Opening<T> opening;
            try {
                opening = opener.get();
            } catch (ZitiException refused) {
                onAnswer(null, refused);
                return;
            }
            end = opening.end();
            end.watch(() -> events.invoke(this::advance));
            // A stream that ends during the dial still half-closes.
            setKeepGoing(true);
            opening.accepted().whenComplete((value, failure) -> events.invoke(() -> onAnswer(value, failure)));
        }

        private void onAnswer(@Nullable T value, @Nullable Throwable failure) {
            if (failure != null) {
                result.completeExceptionally(ZitiException.unwrapped(failure));
                failStage(ZitiException.unwrapped(failure));
                return;
            }
            result.complete(value);
            accepted = true;
            advance();
            setKeepGoing(false);
        }

        @Override
        public void onPush() {
            ByteString bytes = grab(in);
            if (framing == Framing.DATAGRAMS && bytes.size() > MAX_DATAGRAM) {
                throw new IllegalArgumentException(
                        "datagram of " + bytes.size() + " bytes (expected: at most " + MAX_DATAGRAM + ")");
            }
            if (bytes.nonEmpty()) {
                Objects.requireNonNull(end).send(new Arrival.Data(bytes));
            }
            advance();
        }

        @Override
        public void onUpstreamFinish() {
            inputEnded = true;
            advance();
        }

        @Override
        public void onPull() {
            advance();
        }

        @Override
        public void onDownstreamFinish(Throwable cause) {
            Objects.requireNonNull(end).discard();
            advance();
        }

        private void advance() {
            if (end == null || !accepted) {
                return;
            }
            if (inputEnded && !finished) {
                finished = true;
                end.send(new Arrival.Finished());
            } else if (!isClosed(in) && !hasBeenPulled(in) && end.hasRoom()) {
                pull(in);
            }
            while (isClosed(out) || isAvailable(out)) {
                switch (end.poll()) {
                    case null -> {
                        return;
                    }
                    case Arrival.Data(ByteString bytes) -> push(out, bytes);
                    case Arrival.Finished _ -> complete(out);
                    case Arrival.Closed(ZitiException failure) -> {
                        if (failure == null) {
                            completeStage();
                        } else {
                            failStage(failure);
                        }
                        return;
                    }
                }
            }
        }

        @Override
        public void postStop() {
            result.completeExceptionally(new ZitiException("the stream ended during the dial"));
            if (end != null) {
                end.close(finished ? null : new ZitiException("the application failed"));
            }
        }
    }
}
