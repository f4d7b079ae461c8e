package io.zitipekko.bench.circuit;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.stage.AbstractGraphStageWithMaterializedValue;
import org.apache.pekko.stream.stage.AbstractInHandler;
import org.apache.pekko.stream.stage.AbstractOutHandler;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.util.ByteString;

/**
 * Sends a message to an echo service, waits for the reply, and sends the next one.
 *
 * <pre>
 *         +-----------------+
 *   in  ~&gt; |  n round trips  | ~&gt; out
 *         +-----------------+
 * </pre>
 *
 * <p><b>Emits when</b> there is demand and no message is under way
 *
 * <p><b>Back-pressures</b> never
 *
 * <p><b>Completes when</b> all messages have returned. Its value has the nanoseconds of each round trip
 *
 * <p><b>Fails when</b> a reply differs from its message, or {@code in} ends too early
 */
public final class PingPong
        extends AbstractGraphStageWithMaterializedValue<FlowShape<ByteString, ByteString>, CompletionStage<long[]>> {
    private final Inlet<ByteString> in = Inlet.create("pingpong.in");
    private final Outlet<ByteString> out = Outlet.create("pingpong.out");
    private final FlowShape<ByteString, ByteString> shape = FlowShape.of(in, out);
    private final ByteString message;
    private final int count;

    public PingPong(int bytes, int count) {
        this.message = Pattern.at(0, Pattern.BLOCK).take(bytes);
        this.count = count;
    }

    @Override
    public FlowShape<ByteString, ByteString> shape() {
        return shape;
    }

    @Override
    public Pair<GraphStageLogic, CompletionStage<long[]>> createLogicAndMaterializedValuePair(Attributes attributes) {
        CompletableFuture<long[]> result = new CompletableFuture<>();
        GraphStageLogic logic = new GraphStageLogic(shape) {
            private final long[] nanos = new long[count];
            private int done;
            private long sentAt;
            private boolean underWay;
            private ByteString back = ByteString.emptyByteString();

            {
                setHandler(in, new AbstractInHandler() {
                    @Override
                    public void onPush() {
                        back = back.concat(grab(in));
                        pull(in);
                        if (back.size() < message.size()) {
                            return;
                        }
                        nanos[done++] = System.nanoTime() - sentAt;
                        if (!back.equals(message)) {
                            throw new IllegalStateException("the echo of round trip " + done + " is not what was sent");
                        }
                        back = ByteString.emptyByteString();
                        underWay = false;
                        if (done == count) {
                            result.complete(nanos);
                            completeStage();
                        } else if (isAvailable(out)) {
                            send();
                        }
                    }

                    @Override
                    public void onUpstreamFinish() {
                        failStage(new IllegalStateException("the connection closed after " + done + " round trips"));
                    }
                });
                setHandler(out, new AbstractOutHandler() {
                    @Override
                    public void onPull() {
                        if (!underWay && done < count) {
                            send();
                        }
                    }
                });
            }

            @Override
            public void preStart() {
                pull(in);
            }

            private void send() {
                underWay = true;
                sentAt = System.nanoTime();
                push(out, message);
            }

            @Override
            public void postStop() {
                result.completeExceptionally(new IllegalStateException("cut off after " + done + " round trips"));
            }
        };
        return Pair.create(logic, result);
    }
}
