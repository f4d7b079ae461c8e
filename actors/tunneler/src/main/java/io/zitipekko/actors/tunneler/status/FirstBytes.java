package io.zitipekko.actors.tunneler.status;

import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.BidiShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.stream.stage.InHandler;
import org.apache.pekko.stream.stage.OutHandler;
import org.apache.pekko.util.ByteString;

/**
 * Passes a connection's data on, and tells how it begins.
 *
 * <pre>
 *            +------------+
 *  client ~&gt; | FirstBytes | ~&gt; server
 *  client &lt;~ |            | &lt;~ server
 *            +------------+
 * </pre>
 *
 * <p><b>Emits, back-pressures, completes and cancels</b> as its neighbors do, in each direction. It has no buffer.
 */
final class FirstBytes extends GraphStage<BidiShape<ByteString, ByteString, ByteString, ByteString>> {
    /** Each method is called at most once, on the stream's thread. */
    interface Listener {
        void onRequest(ByteString first);

        void onResponse();

        /** The server's side has ended without a byte, before the client's. */
        void onNoResponse();
    }

    private final Inlet<ByteString> fromClient = Inlet.create("first.fromClient");
    private final Outlet<ByteString> toServer = Outlet.create("first.toServer");
    private final Inlet<ByteString> fromServer = Inlet.create("first.fromServer");
    private final Outlet<ByteString> toClient = Outlet.create("first.toClient");
    private final BidiShape<ByteString, ByteString, ByteString, ByteString> shape =
            BidiShape.of(fromClient, toServer, fromServer, toClient);
    private final Listener listener;

    FirstBytes(Listener listener) {
        this.listener = listener;
    }

    @Override
    public BidiShape<ByteString, ByteString, ByteString, ByteString> shape() {
        return shape;
    }

    @Override
    public GraphStageLogic createLogic(Attributes inherited) {
        return new Logic();
    }

    private final class Logic extends GraphStageLogic {
        private final Direction requests = new Direction(fromClient, toServer);
        private final Direction responses = new Direction(fromServer, toClient);

        Logic() {
            super(shape);
            setHandlers(fromClient, toServer, requests);
            setHandlers(fromServer, toClient, responses);
        }

        private final class Direction implements InHandler, OutHandler {
            private final Inlet<ByteString> in;
            private final Outlet<ByteString> out;
            private boolean begun;
            private boolean ended;

            Direction(Inlet<ByteString> in, Outlet<ByteString> out) {
                this.in = in;
                this.out = out;
            }

            @Override
            public void onPush() {
                ByteString data = grab(in);
                if (!begun && !data.isEmpty()) {
                    begun = true;
                    if (in.equals(fromClient)) {
                        listener.onRequest(data);
                    } else {
                        listener.onResponse();
                    }
                }
                push(out, data);
            }

            @Override
            public void onUpstreamFinish() {
                end();
                complete(out);
            }

            @Override
            public void onUpstreamFailure(Throwable failure) {
                end();
                fail(out, failure);
            }

            private void end() {
                ended = true;
                if (in.equals(fromServer) && !begun && !requests.ended) {
                    listener.onNoResponse();
                }
            }

            @Override
            public void onPull() {
                pull(in);
            }

            @Override
            public void onDownstreamFinish(Throwable cause) {
                cancel(in, cause);
            }
        }
    }
}
