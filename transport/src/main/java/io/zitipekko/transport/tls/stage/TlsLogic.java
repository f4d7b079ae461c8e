package io.zitipekko.transport.tls.stage;

import io.zitipekko.transport.memory.Body;
import io.zitipekko.transport.memory.BodyQueue;
import io.zitipekko.transport.memory.BufferPool;
import io.zitipekko.transport.memory.Loans;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.RefusalCode;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import org.apache.pekko.Done;
import org.apache.pekko.dispatch.MessageDispatcher;
import org.apache.pekko.stream.SubscriptionWithCancelException;
import org.apache.pekko.stream.stage.AbstractInHandler;
import org.apache.pekko.stream.stage.AbstractOutHandler;
import org.apache.pekko.stream.stage.AsyncCallback;
import org.apache.pekko.stream.stage.TimerGraphStageLogic;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * One connection of {@link TlsStage}. Its handlers record events and call {@link #advance()}. That method lets the
 * engine work as far as possible and then decides which ports to pull or complete.
 */
final class TlsLogic extends TimerGraphStageLogic {
    /** Dispatcher for the engine's expensive tasks: signatures and key agreement. */
    static final String HANDSHAKE_DISPATCHER = "ziti.tls-handshake";

    private static final String DEADLINE = "handshake deadline";
    private static final String LINGER = "linger";
    private static final Duration LINGER_TIME = Duration.ofSeconds(1);
    /** The socket's stage may still hold more than this for the peer only if more was sent. */
    private static final int LITTLE = 64 << 10;

    private static final String TLS_1_2 = "TLSv1.2";

    private static final int MAX_RECORD_CONTENT = 16 << 10;

    /** The channels that carry bulk data. Their decoder claims what it is lent, and no stage before it keeps an element. */
    private static final Set<String> DATA_CHANNELS = Set.of("ziti-edge", "ziti-link");

    private enum Phase {
        /** A listener waits for the ClientHello and has no engine yet. */
        HELLO,
        HANDSHAKE,
        OPEN,
        /** The connection has failed. The alert waits for the socket. */
        ALERTING,
        /**
         * Everything is sent, and the socket is read until the peer closes it: after an alert at most for a second,
         * otherwise for {@link TlsStage#lastBytesTimeout}.
         */
        LINGERING
    }

    private final TlsStage stage;
    private final CompletableFuture<TlsHandshake> handshake;
    private final CompletableFuture<Done> terminated;
    private final AsyncCallback<Optional<Throwable>> tasksDone = createAsyncCallback(this::onTasksDone);
    final AsyncCallback<Throwable> aborted = createAsyncCallback(this::abort);

    private final RecordInput input = new RecordInput();
    private final BodyQueue outbound = new BodyQueue();
    private final ServerHelloReader serverHello = new ServerHelloReader();
    /** Whether the engine is the client, so that the ServerHello is among the received bytes. */
    private boolean client;

    private Phase phase = Phase.HELLO;
    private @Nullable SSLEngine engine;
    /** The part of the ClientHello that has arrived. */
    private ByteString hello = ByteString.emptyByteString();
    /** Decrypted bytes that the plain side has not requested yet. */
    private @Nullable Body ready;

    private boolean lendsPlainText;

    /** Null unless the ends have agreed on it. */
    private @Nullable OutsideBodies outside;
    /** Whether expensive tasks run on another thread. The engine must not be used until they end. */
    private boolean computing;
    /** Completes on that thread, also if this stage has stopped meanwhile. */
    private CompletableFuture<?> computed = CompletableFuture.completedFuture(null);
    /** Whether the engine's outbound side was told to close. */
    private boolean closing;
    /** The alert for a ClientHello that was refused before there was an engine. */
    private byte @Nullable [] plainAlert;

    private boolean renegotiationPossible;
    /** Bytes given to the socket's stage. */
    private long written;
    /** The value of {@link #written} at the last look. Not negative once the plain side reads no more. */
    private long writtenBefore = -1;
    /** Whether the plain side has ended, and the peer's time for the last bytes has begun. */
    private boolean ending;

    TlsLogic(TlsStage stage, CompletableFuture<TlsHandshake> handshake, CompletableFuture<Done> terminated) {
        super(stage.shape());
        this.stage = stage;
        this.handshake = handshake;
        this.terminated = terminated;
        setHandler(stage.plainIn, new PlainIn());
        setHandler(stage.plainOut, new PlainOut());
        setHandler(stage.cipherIn, new CipherIn());
        setHandler(stage.cipherOut, new CipherOut());
    }

    @Override
    public void preStart() {
        scheduleOnce(DEADLINE, stage.handshakeTimeout);
        if (stage.engine != null) {
            try {
                begin(stage.engine.get());
            } catch (SSLException | RuntimeException e) {
                abort(new TlsException("TLS cannot be started: " + Cause.text(e), e));
                return;
            }
        }
        advance();
    }

    private void begin(SSLEngine chosen) throws SSLException {
        engine = chosen;
        client = chosen.getUseClientMode();
        phase = Phase.HANDSHAKE;
        chosen.beginHandshake();
    }

    @Override
    public void onTimer(Object key) {
        if (DEADLINE.equals(key)) {
            abort(new TlsException("TLS handshake did not finish within " + stage.handshakeTimeout.toMillis() + " ms"));
        } else if (phase == Phase.OPEN && !ending && (isAvailable(stage.cipherOut) || written > writtenBefore)) {
            watch();
        } else if (written > LITTLE) {
            // The socket's stage would keep the bytes as long as the peer keeps the connection. A failure drops them.
            abort(new TlsException("the peer stopped reading while the connection was closing"));
        } else {
            completeStage();
        }
    }

    @Override
    public void postStop() {
        handshake.completeExceptionally(new TlsException("the connection was closed during the TLS handshake"));
        dropBytes();
        SSLEngine e = engine;
        if (e != null) {
            var _ = computed.thenRun(() -> release(e));
        }
        terminated.complete(Done.done());
    }

    private void dropBytes() {
        outbound.clear();
        input.clear();
        dropReady();
    }

    private void dropReady() {
        if (ready != null) {
            ready.release();
            ready = null;
        }
    }

    private static void release(SSLEngine e) {
        e.closeOutbound();
        try {
            e.closeInbound();
        } catch (SSLException endedWithoutCloseNotify) {
            // The plain side has learned of this already. The call only lets the engine release its resources.
        }
    }

    // ---- ClientHello

    private void onHelloBytes(ByteString bytes) {
        hello = hello.concat(bytes);
        try {
            Optional<ClientHello> parsed = ClientHello.parse(hello.asByteBuffer());
            if (parsed.isPresent() && stage.choice != null) {
                input.add(hello.compact());
                hello = ByteString.emptyByteString();
                begin(stage.choice.choose(parsed.get()));
            }
            advance();
        } catch (RefusedClientHelloException e) {
            plainAlert = e.alert().record();
            fail(new TlsException("TLS handshake refused: " + e.getMessage(), e));
        } catch (SSLException | RuntimeException e) {
            plainAlert = TlsAlert.INTERNAL_ERROR.record();
            fail(new TlsException("TLS handshake could not be answered: " + Cause.text(e), e));
        }
    }

    // ---- engine

    /** Works as far as possible, then pulls the ports that have room. */
    private void advance() {
        SSLEngine e = engine;
        if (e != null && (phase == Phase.HANDSHAKE || phase == Phase.OPEN)) {
            try {
                boolean moved = true;
                while (moved && !computing) {
                    if (e.getHandshakeStatus() == HandshakeStatus.NEED_TASK) {
                        compute(e);
                        break;
                    }
                    boolean read = unwrap(e);
                    boolean written = wrap(e);
                    moved = read || written;
                }
            } catch (SSLException | RuntimeException failure) {
                fail(describe(failure));
                return;
            }
            deliver();
            if (!computing) {
                considerCompletion(e); // a running task locks the engine
            }
        }
        considerPulls();
    }

    /** Decrypts received bytes, at most one batch ahead of the plain side. */
    private boolean unwrap(SSLEngine e) throws SSLException {
        if (computing || ready != null || e.isInboundDone()) {
            return false;
        }
        if (outside != null && outside.isBodyExpected()) {
            Body part = outside.takeExpected(input);
            offer(part);
            return part != null;
        }
        Body room = lendsPlainText ? pooledRoom(input.remaining()) : null;
        ByteBuffer plain = room == null ? ScratchBuffers.take() : room.writable();
        boolean moved = false;
        while (plain.remaining() >= ScratchBuffers.MAX_RECORD && (outside == null || !outside.isBodyExpected())) {
            ByteBuffer record = input.next();
            if (record == null) {
                break;
            }
            refuseRenegotiation(record);
            SSLEngineResult result = e.unwrap(record, plain);
            moved |= result.bytesConsumed() > 0;
            if (outside != null) {
                outside.unwrapped(plain, result.bytesProduced());
            }
            if (isStuck(e, result) || result.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
                break; // the engine must write first; it may also report FINISHED when it writes
            }
        }
        offer(filled(room, plain));
        return moved;
    }

    /** Room for what the engine makes of this many bytes; null if they are too few for the pool. */
    private static @Nullable Body pooledRoom(int bytes) {
        return bytes < BufferPool.MIN_LENGTH
                ? null
                : Body.allocate((int) Math.min(BufferPool.MAX_LENGTH, (long) bytes + ScratchBuffers.MAX_RECORD));
    }

    /** What the engine has written to the pooled room or to the scratch buffer; null if nothing. */
    private static @Nullable Body filled(@Nullable Body room, ByteBuffer output) {
        if (output.position() > 0) {
            return room == null ? Body.of(ScratchBuffers.copyOf(output)) : room.narrow(0, output.position());
        }
        if (room != null) {
            room.release();
        }
        return null;
    }

    private void offer(@Nullable Body plain) {
        ready = plain;
        if (isClosed(stage.plainOut)) {
            dropReady();
        }
        deliver();
    }

    /** Encrypts waiting bytes, up to the size of one write or one record. */
    private boolean wrap(SSLEngine e) throws SSLException {
        if (computing || !isAvailable(stage.cipherOut)) {
            return false;
        }
        if (outside != null && outside.isBodyDue()) {
            send(Objects.requireNonNull(outside.takeDue(outbound)));
            return true;
        }
        Body room = phase == Phase.OPEN && !stage.singleRecords
                ? pooledRoom(outside == null ? outbound.size() : outbound.beforeSealed())
                : null;
        ByteBuffer cipher = room == null ? ScratchBuffers.take() : room.writable();
        Phase before = phase;
        while (cipher.remaining() >= ScratchBuffers.MAX_RECORD && !isWholePiece(cipher)) {
            if (phase == Phase.OPEN && isClosed(stage.plainIn) && outbound.isEmpty() && !closing) {
                closing = true;
                e.closeOutbound();
            }
            boolean data = phase == Phase.OPEN && !outbound.isEmpty() && !e.isOutboundDone();
            if (!data && e.getHandshakeStatus() != HandshakeStatus.NEED_WRAP) {
                break;
            }
            if (isStuck(e, wrapRecord(e, cipher))) {
                break;
            }
        }
        if (room != null) {
            // All of it, because the pool would wipe the whole array for the sake of its unused end.
            room.markNoPlainText();
        }
        Body records = filled(room, cipher);
        if (records != null) {
            if (phase == Phase.HANDSHAKE && !client) {
                serverHello.read(records.peek().asByteBuffer());
            }

            send(records);
        }
        return records != null || phase != before;
    }

    /** Without waiting bytes, the engine writes only its own messages. */
    private SSLEngineResult wrapRecord(SSLEngine e, ByteBuffer target) throws SSLException {
        if (outbound.isEmpty()) {
            return e.wrap(ByteBuffer.allocate(0), target);
        }
        if (outside != null) {
            return outside.wrap(e, outbound, target);
        }
        SSLEngineResult result = e.wrap(outbound.peek(MAX_RECORD_CONTENT), target);
        outbound.drop(result.bytesConsumed());
        return result;
    }

    private void send(Body bytes) {
        written += bytes.size();
        push(stage.cipherOut, Loans.lend(bytes));
    }

    private boolean isWholePiece(ByteBuffer cipher) {
        return outside != null
                ? outside.isBodyDue()
                : stage.singleRecords && phase == Phase.OPEN && cipher.position() > 0;
    }

    /** Handles the result of an engine call. Returns true when repeating the call would make no progress now. */
    private boolean isStuck(SSLEngine e, SSLEngineResult result) throws SSLException {
        switch (result.getStatus()) {
            case BUFFER_OVERFLOW, BUFFER_UNDERFLOW ->
                throw new SSLException("the engine wants larger buffers than a TLS record needs: " + result);
            case CLOSED -> {
                return true;
            }
            case OK -> {}
        }
        HandshakeStatus status = result.getHandshakeStatus();
        if (status == HandshakeStatus.FINISHED) {
            onEstablished(e);
            return false;
        }
        return status == HandshakeStatus.NEED_TASK || (result.bytesConsumed() == 0 && result.bytesProduced() == 0);
    }

    private void onEstablished(SSLEngine e) {
        if (phase != Phase.HANDSHAKE) {
            return;
        }
        phase = Phase.OPEN;
        cancelTimer(DEADLINE);
        TlsHandshake ended = TlsHandshake.of(e, serverHello.negotiated());
        renegotiationPossible = TLS_1_2.equals(ended.version());
        lendsPlainText = DATA_CHANNELS.contains(ended.alpn());
        outside = OutsideBodies.ALPN.equals(ended.alpn()) ? new OutsideBodies() : null;
        handshake.complete(ended);
    }

    /**
     * In TLS 1.2 a handshake record after the handshake starts a renegotiation, in which the peer could change its
     * identity.
     */
    private void refuseRenegotiation(ByteBuffer record) throws SSLException {
        if (phase == Phase.OPEN
                && renegotiationPossible
                && RecordInput.typeOf(record) == RecordInput.HANDSHAKE_RECORD) {
            throw new SSLException("peer asked for renegotiation, which is refused");
        }
    }

    private void compute(SSLEngine e) {
        List<Runnable> tasks = new ArrayList<>(1);
        Runnable task;
        while ((task = e.getDelegatedTask()) != null) {
            tasks.add(task);
        }
        computing = true;
        MessageDispatcher dispatcher = materializer().system().dispatchers().lookup(HANDSHAKE_DISPATCHER);
        try {
            CompletableFuture<Void> done = new CompletableFuture<>();
            dispatcher.execute(() -> {
                Optional<Throwable> failure = run(tasks);
                done.complete(null);
                tasksDone.invoke(failure);
            });
            computed = done;
        } catch (RejectedExecutionException busy) {
            throw new IllegalStateException(
                    "no thread for the TLS handshake: " + HANDSHAKE_DISPATCHER + " is full", busy);
        }
    }

    private static Optional<Throwable> run(List<Runnable> tasks) {
        try {
            tasks.forEach(Runnable::run);
            return Optional.empty();
        } catch (RuntimeException e) {
            return Optional.of(e);
        }
    }

    private void onTasksDone(Optional<Throwable> failure) {
        computing = false;
        if (failure.isPresent()) {
            fail(describe(failure.get()));
        } else {
            advance();
        }
    }

    // ---- effects of the engine's state

    private void deliver() {
        if (ready != null && isAvailable(stage.plainOut)) {
            Body bytes = ready;
            ready = null;
            push(stage.plainOut, Loans.lend(bytes));
        }
    }

    private void considerCompletion(SSLEngine e) {
        if (e.isOutboundDone() && !isClosed(stage.cipherOut)) {
            outbound.clear();
            cancel(stage.plainIn);
            complete(stage.cipherOut);
        }
        boolean read = ready == null && !input.hasUnread();
        if (e.isInboundDone() && ready == null) {
            complete(stage.plainOut);
        } else if (isClosed(stage.cipherIn) && read) {
            onCut();
            return;
        }
        if (isClosed(stage.plainOut)) {
            if (isClosed(stage.plainIn)) {
                end();
            } else if (writtenBefore < 0 && phase == Phase.OPEN && stage.choice != null) {
                watch();
            }
        }
    }

    /**
     * The plain side reads no more. It may have ended and wait only for room for its last bytes. So look whether the peer
     * takes any.
     */
    private void watch() {
        writtenBefore = written;
        scheduleOnce(LINGER, stage.lastBytesTimeout);
    }

    /**
     * The plain side has ended. A listener's connection stays in the count of connections until the peer has taken the
     * last bytes, because they are in memory until then.
     */
    private void end() {
        boolean sent = isClosed(stage.cipherOut);
        if (sent && (stage.choice == null || written <= LITTLE || isClosed(stage.cipherIn))) {
            completeStage();
            return;
        }
        if (!ending && stage.choice != null) {
            ending = true;
            scheduleOnce(LINGER, stage.lastBytesTimeout);
        }
        if (sent) {
            phase = Phase.LINGERING;
        }
    }

    /** The socket's input has ended and all of it was read, but TLS has not announced the end. */
    private void onCut() {
        if (phase == Phase.HANDSHAKE) {
            abort(new TlsException(RefusalCode.PEER_CLOSED.phrase() + " during the TLS handshake"));
        } else if (stage.mayBeCut || (isClosed(stage.plainOut) && isClosed(stage.cipherOut))) {
            completeStage();
        } else {
            abort(new TlsException(RefusalCode.PEER_CLOSED.phrase() + " without TLS close_notify"));
        }
    }

    private void considerPulls() {
        boolean wantsCipher = switch (phase) {
            case HELLO, LINGERING -> true;
            case HANDSHAKE, OPEN -> ready == null && !input.hasUnread();
            case ALERTING -> false;
        };
        if (wantsCipher && !hasBeenPulled(stage.cipherIn) && !isClosed(stage.cipherIn)) {
            pull(stage.cipherIn);
        }
        // Bytes that waited here could not be overtaken by more urgent ones.
        if (phase == Phase.OPEN
                && outbound.isEmpty()
                && isAvailable(stage.cipherOut)
                && !hasBeenPulled(stage.plainIn)
                && !isClosed(stage.plainIn)) {
            pull(stage.plainIn);
        }
    }

    // ---- failures

    private TlsException describe(Throwable failure) {
        String what = phase == Phase.OPEN ? "TLS connection failed: " : "TLS handshake failed: ";
        return new TlsException(
                what + Explanation.otherProtocol(failure).orElseGet(() -> Cause.text(failure)), failure);
    }

    /** Ends the plain side at once, then sends the peer an alert. */
    private void fail(TlsException reason) {
        if (phase == Phase.ALERTING || phase == Phase.LINGERING) {
            return;
        }
        phase = Phase.ALERTING;
        handshake.completeExceptionally(reason);
        cancelTimer(DEADLINE);
        scheduleOnce(LINGER, LINGER_TIME);
        dropBytes();
        if (!isClosed(stage.plainOut)) {
            fail(stage.plainOut, reason);
        }
        cancel(stage.plainIn, reason);
        sendAlert();
    }

    private void sendAlert() {
        if (!isClosed(stage.cipherOut)) {
            if (!isAvailable(stage.cipherOut)) {
                return;
            }
            ByteString alert = plainAlert != null ? ByteString.fromArrayUnsafe(plainAlert) : TlsAlert.of(engine);
            if (alert.nonEmpty()) {
                push(stage.cipherOut, alert);
            }
            complete(stage.cipherOut);
        }
        phase = Phase.LINGERING;
        if (isClosed(stage.cipherIn)) {
            completeStage();
        } else {
            considerPulls();
        }
    }

    /** Ends both sides at once and resets the socket. */
    private void abort(Throwable reason) {
        handshake.completeExceptionally(reason);
        failStage(reason);
    }

    private static boolean isFailure(Throwable cause) {
        return !(cause instanceof SubscriptionWithCancelException.NonFailureCancellation);
    }

    // ---- ports

    private final class PlainIn extends AbstractInHandler {
        @Override
        public void onPush() {
            outbound.add(grab(stage.plainIn));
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
    }

    private final class PlainOut extends AbstractOutHandler {
        @Override
        public void onPull() {
            deliver();
            advance();
        }

        @Override
        public void onDownstreamFinish(Throwable cause) {
            if (isFailure(cause)) {
                abort(cause);
            } else {
                dropReady();
                advance();
            }
        }
    }

    private final class CipherIn extends AbstractInHandler {
        @Override
        public void onPush() {
            ByteString bytes = grab(stage.cipherIn);
            if (phase == Phase.HELLO) {
                onHelloBytes(bytes);
            } else if (phase == Phase.LINGERING || (engine != null && !computing && engine.isInboundDone())) {
                considerPulls(); // bytes after the end are ignored
            } else {
                if (phase == Phase.HANDSHAKE && client) {
                    serverHello.read(bytes.asByteBuffer());
                }
                input.add(bytes);
                advance();
            }
        }

        @Override
        public void onUpstreamFinish() {
            switch (phase) {
                case HELLO -> abort(new TlsException(RefusalCode.PEER_CLOSED.phrase() + " before a ClientHello"));
                case HANDSHAKE, OPEN -> advance();
                case ALERTING -> {} // the alert may still reach the peer
                case LINGERING -> completeStage();
            }
        }

        @Override
        public void onUpstreamFailure(Throwable cause) {
            if (phase == Phase.ALERTING || phase == Phase.LINGERING) {
                completeStage();
            } else {
                abort(new TlsException("connection failed: " + Explanation.of(cause), cause));
            }
        }
    }

    private final class CipherOut extends AbstractOutHandler {
        @Override
        public void onPull() {
            if (phase == Phase.ALERTING) {
                sendAlert();
            } else {
                advance();
            }
        }

        @Override
        public void onDownstreamFinish(Throwable cause) {
            if (phase == Phase.ALERTING || phase == Phase.LINGERING) {
                completeStage();
            } else if (isFailure(cause)) {
                abort(new TlsException("connection failed: " + Explanation.of(cause), cause));
            } else if (phase == Phase.OPEN) {
                outbound.clear();
                cancel(stage.plainIn);
                advance();
            } else {
                abort(new TlsException("the connection was closed during the TLS handshake"));
            }
        }
    }
}
