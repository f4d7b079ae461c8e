package io.zitipekko.transport.eventloop;

import io.zitipekko.transport.memory.Body;
import io.zitipekko.transport.memory.Loans;
import java.util.Objects;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.stage.AbstractInHandler;
import org.apache.pekko.stream.stage.AbstractOutHandler;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Reads a socket one element ahead of demand, so that its end is noticed. Unlike Pekko's {@code detach}, it loses nothing
 * when the connection fails: peers that have sent everything may end it by a reset.
 *
 * <pre>
 *   socket ~&gt; one element ~&gt; reader
 * </pre>
 *
 * <p><b>Emits when</b> an element has arrived and there is demand
 *
 * <p><b>Back-pressures when</b> one element waits
 *
 * <p><b>Completes when</b> upstream completes and the last element is emitted
 *
 * <p><b>Fails when</b> upstream fails and the reader, after the last element, wants another one
 */
public final class ReadAhead extends GraphStage<FlowShape<ByteString, ByteString>> {
    private final Inlet<ByteString> in = Inlet.create("ReadAhead.in");
    private final Outlet<ByteString> out = Outlet.create("ReadAhead.out");
    private final FlowShape<ByteString, ByteString> shape = FlowShape.of(in, out);

    @Override
    public FlowShape<ByteString, ByteString> shape() {
        return shape;
    }

    @Override
    public GraphStageLogic createLogic(Attributes attributes) {
        return new Logic();
    }

    private final class Logic extends GraphStageLogic {
        /** Claimed, because a loan does not last while its element waits. */
        private @Nullable Body waiting;

        private @Nullable Throwable failed;
        /** Whether the reader may still work on an element. */
        private boolean busy;

        Logic() {
            super(shape);
            setHandler(in, new AbstractInHandler() {
                @Override
                public void onPush() {
                    waiting = Loans.claim(grab(in));
                    if (isAvailable(out)) {
                        emitWaiting();
                    }
                }

                @Override
                public void onUpstreamFinish() {
                    if (waiting == null) {
                        completeStage();
                    }
                }

                @Override
                public void onUpstreamFailure(Throwable failure) {
                    if (waiting == null && !busy) {
                        failStage(failure);
                    } else {
                        failed = failure;
                    }
                }
            });
            setHandler(out, new AbstractOutHandler() {
                @Override
                public void onPull() {
                    busy = false;
                    if (waiting != null) {
                        emitWaiting();
                    } else if (failed != null) {
                        failStage(failed);
                    }
                }
            });
        }

        @Override
        public void preStart() {
            pull(in);
        }

        private void emitWaiting() {
            push(out, Loans.lend(Objects.requireNonNull(waiting)));
            waiting = null;
            busy = true;
            if (!isClosed(in)) {
                pull(in);
            } else if (failed == null) {
                completeStage();
            }
        }
    }
}
