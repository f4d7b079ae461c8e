package io.zitipekko.transport.memory;

import java.io.IOException;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.stage.AbstractInHandler;
import org.apache.pekko.stream.stage.AbstractOutHandler;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.util.ByteString;

/**
 * Counts what waits in the stages before this one while its reader takes nothing. Those stages cannot count it themselves, so the count is an
 * estimate from the size of the latest elements.
 *
 * <pre>
 *   stages that each hold an element ~~&gt; in --&gt; out ~~&gt; a reader that may stall
 * </pre>
 *
 * <p><b>Emits when</b> upstream does
 *
 * <p><b>Back-pressures when</b> downstream does. It holds no element
 *
 * <p><b>Completes when</b> upstream does
 *
 * <p><b>Cancels when</b> downstream does
 *
 * <p><b>Fails when</b> a long element arrives while the memory is exhausted
 */
public final class Backlog extends GraphStage<FlowShape<ByteString, ByteString>> {
    /** How many elements the stages of one hop hold: TLS, a relay, and the buffer between two actors. */
    private static final int DEPTH = 5;

    private final Inlet<ByteString> in = Inlet.create("Backlog.in");
    private final Outlet<ByteString> out = Outlet.create("Backlog.out");
    private final FlowShape<ByteString, ByteString> shape = FlowShape.of(in, out);
    private final SharedMemory memory;

    private Backlog(SharedMemory memory) {
        this.memory = memory;
    }

    /** Behind an asynchronous boundary, it also limits that to two elements. Pekko takes the limit from the stage that receives them. */
    public static Flow<ByteString, ByteString, NotUsed> in(SharedMemory memory) {
        return Flow.fromGraph(new Backlog(memory)).addAttributes(Attributes.inputBuffer(2, 2));
    }

    @Override
    public FlowShape<ByteString, ByteString> shape() {
        return shape;
    }

    @Override
    public GraphStageLogic createLogic(Attributes attributes) {
        return new Logic();
    }

    private final class Logic extends GraphStageLogic {
        /** The longest of the latest elements. */
        private int longest;

        /** What counts in the memory until the next demand. */
        private long held;

        Logic() {
            super(shape);
            setHandler(in, new AbstractInHandler() {
                @Override
                public void onPush() {
                    pass(grab(in));
                }
            });
            setHandler(out, new AbstractOutHandler() {
                @Override
                public void onPull() {
                    hold(0);
                    pull(in);
                }
            });
        }

        private void pass(ByteString element) {
            if (element.size() > SharedMemory.MIN_SHARE && memory.isExhausted()) {
                failStage(new IOException("the buffers of this process are full (a larger heap raises their limit)"));
                return;
            }
            longest = Math.max(element.size(), longest - longest / DEPTH);
            hold((long) DEPTH * longest);
            push(out, element);
        }

        private void hold(long bytes) {
            memory.add(bytes - held);
            held = bytes;
        }

        @Override
        public void postStop() {
            hold(0);
        }
    }
}
