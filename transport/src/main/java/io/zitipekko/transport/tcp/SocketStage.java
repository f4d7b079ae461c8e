package io.zitipekko.transport.tcp;

import io.zitipekko.transport.eventloop.DirectBuffers;
import io.zitipekko.transport.memory.Body;
import io.zitipekko.transport.memory.BodyQueue;
import io.zitipekko.transport.memory.Loans;
import io.zitipekko.transport.memory.SharedMemory;
import java.io.IOException;
import java.net.SocketException;
import java.nio.channels.SelectionKey;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.SubscriptionWithCancelException;
import org.apache.pekko.stream.stage.AbstractGraphStageWithMaterializedValue;
import org.apache.pekko.stream.stage.AbstractInHandler;
import org.apache.pekko.stream.stage.AbstractOutHandler;
import org.apache.pekko.stream.stage.AsyncCallback;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.stream.stage.TimerGraphStageLogic;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * A TCP connection. The stage reads and writes the socket itself, so on the event loop a message costs one selection, one
 * read and one write.
 *
 * <pre>
 *   in  ~~&gt; up to 128 KiB wait ~~&gt; socket
 *   out &lt;~~ one read per demand &lt;~~ socket
 * </pre>
 *
 * <p><b>Emits when</b> there is demand and bytes have arrived, up to 128 KiB. TLS and a stream that {@linkplain Loans#ALLOWED allows it} get
 * loans of up to 288 and 256 KiB
 *
 * <p><b>Back-pressures when</b> 128 KiB wait for room in the kernel; fewer on a slow line, see {@link SendTuning}.
 * While {@link SharedMemory#CONNECTIONS} is short, a plain socket reads less, and takes an element only when the kernel has room
 *
 * <p><b>Completes when</b> the peer ends its direction. The end of the inlet ends ours, after the last byte
 *
 * <p><b>Fails when</b> the connection does, after the bytes that have arrived, unless nobody takes them. A failure of either port resets it.
 * So does a plain socket whose peer stops reading while that memory is exhausted
 *
 * <p><b>Cancels when</b> a write fails. After its own outlet is cancelled, it discards what arrives
 */
public final class SocketStage
        extends AbstractGraphStageWithMaterializedValue<FlowShape<ByteString, ByteString>, SocketStage.Lifecycle> {
    /**
     * @param closed completes in every case
     * @param reset fails the stage from any thread, also while it waits for the peer to take the last bytes
     */
    public record Lifecycle(
            CompletionStage<TcpSocket> connected, CompletionStage<Done> closed, Consumer<Throwable> reset) {}

    /** Whom the stage waits for at the end. */
    private enum Timer {
        PEER,
        READER
    }

    /** After a failed write, the time that the reader has for each element that is left. */
    private static final Duration LAST_READ_TIMEOUT = Duration.ofSeconds(30);

    /** The longest payload, which the cipher can then encrypt in place. */
    private static final int MAX_LOAN = 256 << 10;

    private final Inlet<ByteString> in = Inlet.create("SocketStage.in");
    private final Outlet<ByteString> out = Outlet.create("SocketStage.out");
    private final FlowShape<ByteString, ByteString> shape = FlowShape.of(in, out);
    private final Supplier<CompletableFuture<TcpSocket>> opening;
    private final Optional<Duration> lastBytesTimeout;
    private final SharedMemory memory;

    /**
     * @param opening called when the stream starts. The stage cancels the future if it ends before
     * @param lastBytesTimeout time that the peer has for the waiting bytes, once both ports are closed
     */
    public SocketStage(Supplier<CompletableFuture<TcpSocket>> opening, Optional<Duration> lastBytesTimeout) {
        this(opening, lastBytesTimeout, SharedMemory.CONNECTIONS);
    }

    SocketStage(
            Supplier<CompletableFuture<TcpSocket>> opening, Optional<Duration> lastBytesTimeout, SharedMemory memory) {
        this.memory = memory;
        this.opening = opening;
        this.lastBytesTimeout = lastBytesTimeout;
    }

    @Override
    public FlowShape<ByteString, ByteString> shape() {
        return shape;
    }

    @Override
    public Pair<GraphStageLogic, Lifecycle> createLogicAndMaterializedValuePair(Attributes attributes) {
        Logic logic = new Logic(SendTuning.isOn(attributes), Loans.areAllowed(attributes));
        return Pair.create(logic, new Lifecycle(logic.connected, logic.closed, logic.reset::invoke));
    }

    private final class Logic extends TimerGraphStageLogic {
        final CompletableFuture<TcpSocket> connected = new CompletableFuture<>();
        final CompletableFuture<Done> closed = new CompletableFuture<>();
        final AsyncCallback<Throwable> reset = createAsyncCallback(this::abort);
        private final AsyncCallback<Integer> ready = createAsyncCallback(this::onReady);
        private final boolean tuned;

        private @Nullable CompletableFuture<TcpSocket> opened;
        private @Nullable TcpSocket socket;
        private final boolean lends;
        private final BodyQueue unsent = new BodyQueue();

        /** Whether {@link #onReady} is going to write. */
        private boolean writeDue;
        /** What the kernel has had no room for, as it counts in the memory. */
        private int held;
        /** Whether the selector has reported room since the last element. */
        private boolean roomy;

        private boolean hasRead;
        private boolean inputEnded;
        private boolean outputEnded;
        /** Bytes that arrived before it can still be read. */
        private @Nullable IOException writeFailure;

        Logic(boolean tuned, boolean loansAllowed) {
            super(shape);
            this.lends = tuned || loansAllowed;
            this.tuned = tuned;
            setHandler(in, new AbstractInHandler() {
                @Override
                public void onPush() {
                    unsent.add(grab(in));
                    if (held > 0) {
                        // The kernel is full, and no write may come that would count this.
                        hold(unsent.size());
                    }
                    roomy = false;
                    if (!writeDue) {
                        // After the stream's other events, so that elements in a row share a write.
                        writeDue = true;
                        ready.invoke(SelectionKey.OP_WRITE);
                    }
                    advance();
                }

                @Override
                public void onUpstreamFinish() {
                    advance();
                }

                @Override
                public void onUpstreamFailure(Throwable cause) {
                    abort(cause);
                }
            });
            setHandler(out, new AbstractOutHandler() {
                @Override
                public void onPull() {
                    awaitBytes();
                }

                @Override
                public void onDownstreamFinish(Throwable cause) {
                    if (cause instanceof SubscriptionWithCancelException.NonFailureCancellation) {
                        awaitBytes();
                        advance();
                    } else {
                        abort(cause);
                    }
                }
            });
        }

        @Override
        public void preStart() {
            setKeepGoing(true);
            CompletableFuture<TcpSocket> started = opening.get();
            opened = started;
            AsyncCallback<Runnable> inStage = createAsyncCallback(Runnable::run);
            var _ = started.whenComplete(
                    (open, failure) -> inStage.invoke(failure == null ? () -> onOpen(open) : () -> abort(failure)));
        }

        private void onOpen(TcpSocket open) {
            socket = open;
            if (tuned) {
                open.tuneSending(materializer().system().settings().config());
            }
            open.watch.tell(ready::invoke);
            connected.complete(open);
            awaitBytes();
            advance();
        }

        /**
         * A read waits for the selector, so that a busy socket cannot starve the others. Only the first does not: a client's request has
         * usually arrived during the dial, and can leave with the connection's first payloads.
         */
        private void awaitBytes() {
            if (socket == null || inputEnded || !(isAvailable(out) || isClosed(out))) {
                return;
            }
            if (hasRead) {
                socket.watch.await(SelectionKey.OP_READ);
            } else {
                hasRead = true;
                ready.invoke(SelectionKey.OP_READ);
            }
        }

        private void onReady(int operations) {
            TcpSocket open = socket;
            if (open == null) {
                return;
            }
            if ((operations & SelectionKey.OP_WRITE) != 0) {
                roomy = !writeDue;
                int before = held;
                write(open);
                if (!tuned && held > before && memory.isExhausted()) {
                    failStage(
                            new SocketException(
                                    "its program reads no more, and the buffers of this process are full (a larger heap raises their limit)"));
                    return;
                }
            }
            if ((operations & SelectionKey.OP_READ) != 0 && !inputEnded && (isAvailable(out) || isClosed(out))) {
                try {
                    read(open);
                } catch (IOException e) {
                    abort(e);
                    return;
                }
            }
            advance();
        }

        private void write(TcpSocket open) {
            try {
                if (!unsent.isEmpty()) {
                    open.write(unsent);
                }
                writeDue = !unsent.isEmpty();
                if (writeDue) {
                    open.watch.await(SelectionKey.OP_WRITE);
                }

            } catch (IOException e) {
                onWriteFailure(e);
            }
            if (held == 0 && !unsent.isEmpty() && memory.allowance() < TcpSocket.BATCH) {
                unsent.compact();
            }
            hold(unsent.size());
        }

        private void hold(int bytes) {
            if (bytes != held) {
                memory.add(bytes - held);
                held = bytes;
            }
        }

        /** A TLS socket may carry many connections, which must not wait for those that hold the memory. */
        private boolean isShort() {
            return !tuned && memory.allowance() < TcpSocket.BATCH;
        }

        private boolean takesMore(TcpSocket open) {
            if (!isShort()) {
                return unsent.size() < open.writeSize();
            }
            if (!roomy && !writeDue) {
                open.watch.await(SelectionKey.OP_WRITE);
            }
            return roomy;
        }

        private void onWriteFailure(IOException failure) {
            writeFailure = failure;
            unsent.clear();
            outputEnded = true;
            cancel(in, failure);
            scheduleOnce(Timer.READER, lastBytesTimeout.orElse(LAST_READ_TIMEOUT));
        }

        private void read(TcpSocket open) throws IOException {
            int longest = lends ? MAX_LOAN : TcpSocket.BATCH;
            Body bytes = open.read(tuned ? DirectBuffers.SIZE : (int) Math.min(longest, memory.share()), lends);
            if (bytes == null) {
                // The kernel reports a reset only once.
                if (writeFailure != null) {
                    throw writeFailure;
                }
                inputEnded = true;
                complete(out);
            } else if (bytes.isEmpty() || isClosed(out)) {
                bytes.release();
                awaitBytes();
            } else {
                if (tuned) {
                    bytes.markNoPlainText();
                }
                // TLS uses its records up at once, but plain bytes may wait for an acknowledgement.
                push(out, Loans.lend(tuned ? bytes : bytes.shrinkArray()));
                if (writeFailure != null) {
                    scheduleOnce(Timer.READER, lastBytesTimeout.orElse(LAST_READ_TIMEOUT));
                }
            }
        }

        private void advance() {
            if (socket == null) {
                return;
            }
            if (!isClosed(in)) {
                if (!hasBeenPulled(in) && takesMore(socket)) {
                    pull(in);
                }
            } else if (!isClosed(out)) {
                considerEndOfOutput(socket);
            } else if (unsent.isEmpty()) {
                socket.close();
                completeStage();
            } else if (lastBytesTimeout.isPresent() && !isTimerActive(Timer.PEER)) {
                scheduleOnce(Timer.PEER, lastBytesTimeout.get());
            }
        }

        private void considerEndOfOutput(TcpSocket open) {
            if (unsent.isEmpty() && !outputEnded) {
                outputEnded = true;
                try {
                    open.endOutput();
                } catch (IOException e) {
                    onWriteFailure(e);
                }
            }
        }

        @Override
        public void onTimer(Object key) {
            failStage(
                    writeFailure != null
                            ? writeFailure
                            : new SocketException("the peer stopped reading while the connection was closing"));
        }

        private void abort(Throwable cause) {
            if (socket != null) {
                // The last element may tell the peer why.
                write(socket);
            }
            connected.completeExceptionally(cause);
            failStage(cause);
        }

        @Override
        public void postStop() {
            unsent.clear();
            hold(0);
            if (opened != null && !opened.cancel(false)) {
                var _ = opened.thenAccept(TcpSocket::reset);
            }
            if (!connected.isDone()) {
                connected.completeExceptionally(new SocketException("the stream ended before it was connected"));
            }
            closed.complete(Done.done());
        }
    }
}
