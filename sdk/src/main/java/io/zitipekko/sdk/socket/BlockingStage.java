package io.zitipekko.sdk.socket;

import io.zitipekko.transport.text.GoDuration;
import java.io.IOException;
import java.time.Duration;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.stage.AbstractInHandler;
import org.apache.pekko.stream.stage.AbstractOutHandler;
import org.apache.pekko.stream.stage.AsyncCallback;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.stream.stage.TimerGraphStageLogic;
import org.apache.pekko.util.ByteString;

/**
 * Joins a connection's flow with the threads that block in a {@link BlockingEnd}.
 *
 * <pre>
 *                +-----------+
 *   network  ~&gt;  | in   read | ~&gt; threads
 *   network  &lt;~  | out write | &lt;~ threads
 *                +-----------+
 * </pre>
 *
 * <p><b>Emits when</b> a thread has written
 *
 * <p><b>Back-pressures when</b> too many bytes wait for a reading thread
 *
 * <p><b>Completes when</b> the application has closed the socket and all its bytes are sent, or both directions have
 * ended
 *
 * <p><b>Fails when</b> the connection takes none of the last bytes for a minute after the close, or the log-out does not
 * wait for them any longer. The peer then gets an error in place of the end. So it does after an abort
 */
final class BlockingStage extends GraphStage<FlowShape<ByteString, ByteString>> {
    /** Longest time after the close in which the connection takes no bytes. */
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final Inlet<ByteString> in = Inlet.create("socket.in");
    private final Outlet<ByteString> out = Outlet.create("socket.out");
    private final FlowShape<ByteString, ByteString> shape = FlowShape.of(in, out);
    private final BlockingEnd end;
    private final Duration patience;

    BlockingStage(BlockingEnd end) {
        this(end, TIMEOUT);
    }

    BlockingStage(BlockingEnd end, Duration patience) {
        this.end = end;
        this.patience = patience;
    }

    @Override
    public FlowShape<ByteString, ByteString> shape() {
        return shape;
    }

    @Override
    public GraphStageLogic createLogic(Attributes inheritedAttributes) {
        return new Logic();
    }

    private final class Logic extends TimerGraphStageLogic {
        Logic() {
            super(shape);
            setHandler(in, new AbstractInHandler() {
                @Override
                public void onPush() {
                    if (end.receive(grab(in))) {
                        pull(in);
                    }
                }

                @Override
                public void onUpstreamFinish() {
                    // The peer may have half-closed, so the other direction continues.
                    end.onInputEnded();
                }

                @Override
                public void onUpstreamFailure(Throwable failure) {
                    end.onOutputRefused(failure);
                    completeStage();
                }
            });
            setHandler(out, new AbstractOutHandler() {
                @Override
                public void onPull() {
                    considerPush();
                }

                @Override
                public void onDownstreamFinish(Throwable cause) {
                    // What the peer has sent can still be read.
                    end.onOutputRefused(null);
                }
            });
        }

        @Override
        public void preStart() {
            AsyncCallback<NotUsed> look = createAsyncCallback(_ -> look());
            end.attach(() -> look.invoke(NotUsed.getInstance()));
            pull(in);
            // The application may have closed the socket during the dial.
            look();
        }

        private void look() {
            considerPush();
            if (end.isGivenUp() && !isClosed(out)) {
                failStage(new IOException("the socket was aborted, or its connection accepted no data before logout"));
            } else if (end.isClosed()) {
                if (!isClosed(in)) {
                    cancel(in);
                }
                if (!isClosed(out) && !isTimerActive(this)) {
                    scheduleOnce(this, patience);
                }
            } else if (!isClosed(in) && !hasBeenPulled(in) && end.hasRoom()) {
                pull(in);
            }
        }

        private void considerPush() {
            if (isClosed(out)) {
                return;
            }
            if (isAvailable(out)) {
                ByteString next = end.next();
                if (next != null) {
                    push(out, next);
                    if (isTimerActive(this)) {
                        // The peer is slow, but it reads.
                        scheduleOnce(this, patience);
                    }
                    return;
                }
            }
            if (end.isOutputOver()) {
                complete(out);
            }
        }

        @Override
        public void onTimer(Object key) {
            failStage(new IOException(
                    "the connection accepted no data for " + GoDuration.text(patience) + " after close"));
        }

        @Override
        public void postStop() {
            // When the actor system ends, no handler is called.
            end.onOutputRefused(null);
            end.onStopped();
        }
    }
}
