package io.zitipekko.transport.secret;

import io.zitipekko.transport.eventloop.EndOfTurn;
import io.zitipekko.transport.memory.Body;
import io.zitipekko.transport.memory.Loans;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.BidiShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.javadsl.BidiFlow;
import org.apache.pekko.stream.stage.AbstractInHandler;
import org.apache.pekko.stream.stage.AbstractOutHandler;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * End-to-end encryption of one connection (protocol/02 section 15). All application data passes this stage: in the SDK, and so in tunnelers and the
 * gateway, and in routers. On the encrypted side, the first element of each direction is the stream header of
 * {@value SecretStream#HEADER_BYTES} bytes. It is sent at once, without waiting for data or for the peer. Each later element is one message.
 * Without keys, the stage only splits.
 *
 * <pre>
 *              +------------------------------+
 *   plainIn ~&gt; | header; split and encrypt()  | ~&gt; cipherOut
 *              |                              |
 *  plainOut &lt;~ | decrypt() after the header   | &lt;~ cipherIn
 *              +------------------------------+
 * </pre>
 *
 * <p><b>Emits when</b> the header is due, or a part of an element has been encrypted, or a message has been decrypted. Empty elements are dropped
 *
 * <p><b>Back-pressures when</b> the connection is not open yet, or the downstream of the same direction does. It holds at most one element,
 * or one batch of datagrams
 *
 * <p><b>Completes when</b> the upstream of that direction completes, after the header and the last message are sent
 *
 * <p><b>Cancels when</b> the downstream of that direction cancels. The other direction stays open
 *
 * <p><b>Fails when</b> an upstream fails, or a received message is altered or is out of order, or a
 * verified connection ends without its last message: {@link SecretStreamException}
 *
 * <p>Messages leave as {@link Loans}, so join the stage directly to its connection.
 *
 * <p>The keys serve one materialization. They are wiped when the peer's header has arrived. The state of the two
 * streams is wiped when the stage stops.
 *
 * @param <I> the elements from the connection
 */
public final class SecretStreamFlow<I> extends GraphStage<BidiShape<ByteString, ByteString, I, ByteString>> {
    /** The longest plain text in a stream of bytes that suits every peer. Readers of some SDKs have problems with longer ones. */
    public static final int CHUNK = 32 << 10;

    /** For an end that is not open yet. Its first element says how to encrypt. */
    public static final BidiFlow<ByteString, ByteString, Incoming, ByteString, NotUsed> OPENING =
            BidiFlow.fromGraph(new SecretStreamFlow<>(null, Function.<Incoming>identity()));

    private final Inlet<ByteString> plainIn = Inlet.create("plainIn");
    private final Outlet<ByteString> cipherOut = Outlet.create("cipherOut");
    private final Inlet<I> cipherIn = Inlet.create("cipherIn");
    private final Outlet<ByteString> plainOut = Outlet.create("plainOut");
    private final BidiShape<ByteString, ByteString, I, ByteString> shape =
            BidiShape.of(plainIn, cipherOut, cipherIn, plainOut);

    private final Incoming.@Nullable End known;
    private final Function<I, Incoming> read;

    /** An end whose data comes from a socket. Programs may reset that as soon as they have sent everything. */
    private record OfSocket(SessionKeys keys, boolean carriesDatagrams) implements Incoming.End {
        @Override
        public int nextLength(int waiting, boolean takesLong) {
            return carriesDatagrams ? waiting : Math.min(waiting, CHUNK);
        }

        @Override
        public boolean dropsPayloads() {
            return false;
        }

        @Override
        public boolean endsByFailure() {
            return true;
        }

        @Override
        public RuntimeException truncated() {
            return SecretStreamException.truncated();
        }
    }

    private SecretStreamFlow(Incoming.@Nullable End known, Function<I, Incoming> read) {
        this.known = known;
        this.read = read;
    }

    /** A stage for one open connection with these keys. Each element is a datagram. Materialize it once. */
    public static BidiFlow<ByteString, ByteString, ByteString, ByteString, NotUsed> of(SessionKeys keys) {
        return BidiFlow.fromGraph(
                new SecretStreamFlow<ByteString>(new OfSocket(keys, true), SecretStreamFlow::payload));
    }

    /** Like {@link #of}, for a stream of bytes, whose long elements are split. */
    public static BidiFlow<ByteString, ByteString, ByteString, ByteString, NotUsed> ofBytes(SessionKeys keys) {
        return BidiFlow.fromGraph(
                new SecretStreamFlow<ByteString>(new OfSocket(keys, false), SecretStreamFlow::payload));
    }

    private static Incoming payload(ByteString element) {
        return new Incoming.Payload(Loans.claim(element));
    }

    /** The payloads that tell the peer of a verified connection that it gets no data. Wipes the keys. */
    public static List<ByteString> withoutData(SessionKeys keys) {
        try (keys) {
            if (!keys.marksEnd()) {
                return List.of();
            }
            try (SecretStream.Encryptor encryptor = new SecretStream.Encryptor(keys)) {
                return List.of(encryptor.header(), encryptor.end());
            }
        }
    }

    @Override
    public BidiShape<ByteString, ByteString, I, ByteString> shape() {
        return shape;
    }

    @Override
    public GraphStageLogic createLogic(Attributes inheritedAttributes) {
        return new Logic(Loans.areAllowed(inheritedAttributes));
    }

    private final class Logic extends GraphStageLogic {
        // Null until the connection is open.
        private Incoming.@Nullable End end;
        // Both are null without encryption.
        private @Nullable SessionKeys keys;
        private SecretStream.@Nullable Encryptor encryptor;
        // Null until the peer's header has arrived.
        private SecretStream.@Nullable Decryptor decryptor;

        private boolean headerDue;
        // The part of the last element that is not sent yet.
        private Body unsent = Body.EMPTY;
        // How the plain input has failed, until the last message is sent.
        private @Nullable Throwable inputFailure;

        private final boolean lendsPlainText;

        private final DatagramBatches batches = new DatagramBatches();

        // Until then, further datagrams may join the batch.
        private final EndOfTurn endOfTurn = new EndOfTurn(createAsyncCallback(_ -> onBatchDue()));

        Logic(boolean lendsPlainText) {
            super(shape);
            this.lendsPlainText = lendsPlainText;
            setHandler(plainIn, new AbstractInHandler() {
                @Override
                public void onPush() {
                    unsent = Loans.claim(grab(plainIn));
                    considerSend();
                }

                @Override
                public void onUpstreamFinish() {
                    considerSend();
                }

                @Override
                public void onUpstreamFailure(Throwable failure) {
                    if (end != null && end.endsByFailure() && isVerified() && !isClosed(cipherOut)) {
                        inputFailure = failure;
                        considerSend();
                    } else {
                        failStage(failure);
                    }
                }
            });
            setHandler(cipherOut, new AbstractOutHandler() {
                @Override
                public void onPull() {
                    considerSend();
                }

                @Override
                public void onDownstreamFinish(Throwable cause) {
                    dropUnsent();
                    cancel(plainIn, cause);
                }
            });
            setHandler(cipherIn, new AbstractInHandler() {
                @Override
                public void onPush() {
                    switch (read.apply(grab(cipherIn))) {
                        case Incoming.End opened -> open(opened);
                        case Incoming.Payload payload -> receive(payload.body());
                    }
                    considerReceive();
                }

                @Override
                public void onUpstreamFinish() {
                    if (end != null && isVerified() && (decryptor == null || !decryptor.hasEnded())) {
                        failStage(end.truncated());
                    } else {
                        // No batch is left, because the last message was pulled only after it.
                        complete(plainOut);
                    }
                }
            });
            setHandler(plainOut, new AbstractOutHandler() {
                @Override
                public void onPull() {
                    considerReceive();
                }

                @Override
                public void onDownstreamFinish(Throwable cause) {
                    // The other direction still needs the keys.
                    if (end != null) {
                        cancel(cipherIn, cause);
                    }
                }
            });
        }

        @Override
        public void preStart() {
            if (known != null) {
                open(known);
            }
            considerReceive();
        }

        private void open(Incoming.End opened) {
            end = opened;
            keys = opened.keys();
            if (keys != null) {
                encryptor = new SecretStream.Encryptor(keys, opened.carriesDatagrams());
                headerDue = true;
            }
            considerSend();
            if (isClosed(plainOut)) {
                cancel(cipherIn);
            }
        }

        private boolean isVerified() {
            return keys != null && keys.marksEnd();
        }

        private void considerSend() {
            Incoming.End open = end;
            if (open == null || isClosed(cipherOut)) {
                return;
            }
            if (open.dropsPayloads()) {
                dropUnsent();
            }
            if (encryptor != null && encryptor.sendsBatches()) {
                considerBatch(open, encryptor);
            } else if (isAvailable(cipherOut)) {
                if (headerDue) {
                    headerDue = false;
                    push(cipherOut, Objects.requireNonNull(encryptor).header());
                } else if (!unsent.isEmpty()) {
                    sendPart(open);
                } else if (!isClosed(plainIn) && !hasBeenPulled(plainIn)) {
                    pull(plainIn);
                }
            }
            if (isClosed(plainIn) && !headerDue && unsent.isEmpty() && !batches.hasGathered()) {
                considerEnd();
            }
        }

        /** A batch has only the datagrams that have come in a row. None waits for a later one. */
        private void considerBatch(Incoming.End open, SecretStream.Encryptor cipher) {
            if (!unsent.isEmpty()) {
                if (nextLength(open) < 0) {
                    return;
                }
                batches.add(unsent.toByteString());
                unsent = Body.EMPTY;
                endOfTurn.await(materializer());
            }
            boolean complete = !endOfTurn.isAwaited() || batches.isFull() || isClosed(plainIn);
            if (batches.hasGathered() && complete && isAvailable(cipherOut)) {
                push(cipherOut, Loans.lend(cipher.encrypt(batches.take())));
            }
            if (isAvailable(cipherOut) && !isClosed(plainIn) && !hasBeenPulled(plainIn)) {
                pull(plainIn);
            }
        }

        private void onBatchDue() {
            endOfTurn.arrived();
            considerSend();
        }

        /** Negative if the element is too long, which fails the stage. */
        private int nextLength(Incoming.End open) {
            try {
                return open.nextLength(unsent.size(), encryptor != null && encryptor.takesLongMessages());
            } catch (IllegalArgumentException tooLong) {
                // The application gets it. A thrown exception would be logged too.
                failStage(tooLong);
                return -1;
            }
        }

        private void sendPart(Incoming.End open) {
            int length = nextLength(open);
            if (length < 0) {
                return;
            }
            Body part = unsent;
            unsent = Body.EMPTY;
            if (length < part.size()) {
                unsent = part.share(length, part.size());
                part = part.narrow(0, length);
            }
            push(cipherOut, Loans.lend(encryptor == null ? part : encryptor.encrypt(part)));
        }

        private void dropUnsent() {
            unsent.release();
            unsent = Body.EMPTY;
            batches.dropGathered();
        }

        private void considerEnd() {
            if (isVerified()) {
                if (!isAvailable(cipherOut)) {
                    return;
                }
                push(cipherOut, Objects.requireNonNull(encryptor).end());
            }
            if (inputFailure == null) {
                complete(cipherOut);
            } else {
                failStage(inputFailure);
            }
        }

        /** Up to the peer's header it needs no demand, because a stream that only sends must learn the peer's offer too. */
        private void considerReceive() {
            if (batches.hasReceived()) {
                emitDatagram();
                return;
            }
            boolean starting = end == null || (keys != null && decryptor == null);
            if (!isClosed(cipherIn) && !hasBeenPulled(cipherIn) && (starting || isAvailable(plainOut))) {
                pull(cipherIn);
            }
        }

        private void emitDatagram() {
            try {
                if (isAvailable(plainOut)) {
                    push(plainOut, batches.next());
                }
            } catch (SecretStreamException malformed) {
                failStage(malformed);
            }
        }

        private void receive(Body payload) {
            try {
                if (decryptor != null && decryptor.receivesBatches() && !payload.isEmpty()) {
                    batches.receive(decryptor.decrypt(payload, false).toByteString());
                    return;
                }
                Body plain = decrypted(payload);
                if (!plain.isEmpty()) {
                    push(plainOut, lendsPlainText ? Loans.lend(plain) : plain.toByteString());
                }
            } catch (SecretStreamException notGenuine) {
                // A forged message is no error of this program, and a thrown exception would fill the log.
                failStage(notGenuine);
            }
        }

        private Body decrypted(Body payload) {
            if (keys == null || payload.isEmpty()) {
                return payload;
            }
            if (decryptor != null) {
                return decryptor.decrypt(payload, lendsPlainText);
            }
            decryptor = new SecretStream.Decryptor(
                    keys, payload.toByteString(), Objects.requireNonNull(end).carriesDatagrams());
            Objects.requireNonNull(encryptor).follow(decryptor);
            keys.close();
            return Body.EMPTY;
        }

        @Override
        public void postStop() {
            dropUnsent();
            if (keys != null) {
                keys.close();
            }
            if (encryptor != null) {
                encryptor.close();
            }
            if (decryptor != null) {
                decryptor.close();
            }
        }
    }
}
