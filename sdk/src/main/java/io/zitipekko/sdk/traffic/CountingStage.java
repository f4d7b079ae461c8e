package io.zitipekko.sdk.traffic;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.LongAdder;
import org.apache.pekko.Done;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.BidiShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.stage.AbstractGraphStageWithMaterializedValue;
import org.apache.pekko.stream.stage.AbstractInOutHandler;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.util.ByteString;

/**
 * Counts a connection's bytes, and materializes its end.
 *
 * <pre>
 *   application ~&gt; sent     ~&gt; network
 *   application &lt;~ received &lt;~ network
 * </pre>
 *
 * <p><b>Emits</b>, <b>back-pressures</b>, <b>completes</b> and <b>cancels</b> when its neighbor does, in each direction by itself
 */
final class CountingStage
        extends AbstractGraphStageWithMaterializedValue<
                BidiShape<ByteString, ByteString, ByteString, ByteString>, CompletionStage<Done>> {
    private final Inlet<ByteString> fromApplication = Inlet.create("counting.fromApplication");
    private final Outlet<ByteString> toNetwork = Outlet.create("counting.toNetwork");
    private final Inlet<ByteString> fromNetwork = Inlet.create("counting.fromNetwork");
    private final Outlet<ByteString> toApplication = Outlet.create("counting.toApplication");
    private final BidiShape<ByteString, ByteString, ByteString, ByteString> shape =
            BidiShape.of(fromApplication, toNetwork, fromNetwork, toApplication);
    private final ServiceTraffic counters;

    CountingStage(ServiceTraffic counters) {
        this.counters = counters;
    }

    @Override
    public BidiShape<ByteString, ByteString, ByteString, ByteString> shape() {
        return shape;
    }

    @Override
    public Pair<GraphStageLogic, CompletionStage<Done>> createLogicAndMaterializedValuePair(Attributes inherited) {
        Logic logic = new Logic();
        return Pair.create(logic, logic.closed);
    }

    private final class Logic extends GraphStageLogic {
        final CompletableFuture<Done> closed = new CompletableFuture<>();

        Logic() {
            super(shape);
            pass(fromApplication, toNetwork, counters.sent());
            pass(fromNetwork, toApplication, counters.received());
        }

        private void pass(Inlet<ByteString> in, Outlet<ByteString> out, LongAdder bytes) {
            setHandlers(in, out, new AbstractInOutHandler() {
                @Override
                public void onPush() {
                    ByteString element = grab(in);
                    bytes.add(element.size());
                    push(out, element);
                }

                @Override
                public void onPull() {
                    pull(in);
                }

                @Override
                public void onUpstreamFinish() {
                    complete(out);
                }

                @Override
                public void onUpstreamFailure(Throwable failure) {
                    fail(out, failure);
                }

                @Override
                public void onDownstreamFinish(Throwable cause) {
                    cancel(in, cause);
                }
            });
        }

        @Override
        public void postStop() {
            closed.complete(Done.done());
        }
    }
}
