package io.zitipekko.transport.tls.stage;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.apache.pekko.Done;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.BidiShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.javadsl.BidiFlow;
import org.apache.pekko.stream.stage.AbstractGraphStageWithMaterializedValue;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * TLS as one fused stage over an {@link SSLEngine}, so that it runs on the thread of its socket.
 *
 * <pre>
 *             +-----------------+
 *  plain  ~~> |  wrap           | ~~> cipher      to the socket
 *             |     SSLEngine   |
 *  plain  <~~ |  unwrap         | <~~ cipher      from the socket
 *             +-----------------+
 * </pre>
 *
 * <ul>
 *   <li>Emits cipher text when plain bytes wait and the socket has room, up to 288 KiB per write. Emits plain text as it
 *       arrives, about one socket read at a time. Takes no plain bytes before the handshake has ended.
 *   <li>Back-pressures the plain side while the socket takes nothing. Back-pressures the socket when one read waits
 *       for the plain side.
 *   <li>Completes each direction on its own. The end of the plain inlet becomes close_notify and the end of the cipher
 *       outlet. The peer's close_notify becomes the end of the plain outlet; the other direction stays open. In TLS 1.2
 *       close_notify ends both directions. Cancelling the plain outlet discards
 *       further received bytes.
 *   <li>Fails with a {@link TlsException} when the handshake fails or takes too long, when a record does not
 *       authenticate, on TLS 1.2 renegotiation, and when the socket ends without close_notify, which may be a
 *       truncation attack. Before failing it sends a fatal alert and reads the socket for another second, because a
 *       reset could otherwise overtake the alert.
 * </ul>
 *
 * <p>Public-key work runs on dispatcher {@code ziti.tls-handshake}, so that handshakes never delay other connections on
 * the same thread. Large chunks of cipher text are {@link io.zitipekko.transport.memory.Loans}, so no stage between this one and the socket's
 * may keep a chunk that it has passed on.
 */
public final class TlsStage
        extends AbstractGraphStageWithMaterializedValue<
                BidiShape<ByteString, ByteString, ByteString, ByteString>, TlsLifecycle> {
    final Inlet<ByteString> plainIn = Inlet.create("TlsStage.plainIn");
    final Outlet<ByteString> cipherOut = Outlet.create("TlsStage.cipherOut");
    final Inlet<ByteString> cipherIn = Inlet.create("TlsStage.cipherIn");
    final Outlet<ByteString> plainOut = Outlet.create("TlsStage.plainOut");
    private final BidiShape<ByteString, ByteString, ByteString, ByteString> shape =
            BidiShape.of(plainIn, cipherOut, cipherIn, plainOut);

    /** Null for a listener, which needs the ClientHello first to choose an engine. */
    final @Nullable Supplier<SSLEngine> engine;

    /** Null for a dialer. */
    final @Nullable EngineChoice choice;

    final Duration handshakeTimeout;

    /** Time that a listener gives a peer for the last bytes. */
    final Duration lastBytesTimeout;

    /** Whether each record is a piece by itself and has bytes of one plain piece only. */
    final boolean singleRecords;

    /** Whether the socket's end counts as close_notify. */
    final boolean mayBeCut;

    private TlsStage(
            @Nullable Supplier<SSLEngine> engine,
            @Nullable EngineChoice choice,
            Duration handshakeTimeout,
            Duration lastBytesTimeout,
            boolean singleRecords,
            boolean mayBeCut) {
        this.engine = engine;
        this.choice = choice;
        this.handshakeTimeout = handshakeTimeout;
        this.lastBytesTimeout = lastBytesTimeout;
        this.singleRecords = singleRecords;
        this.mayBeCut = mayBeCut;
    }

    /**
     * TLS with an engine that can start its handshake at once.
     *
     * @param engine called once per materialization
     * @param handshakeTimeout from materialization to the end of the handshake
     */
    public static BidiFlow<ByteString, ByteString, ByteString, ByteString, TlsLifecycle> of(
            Supplier<SSLEngine> engine, Duration handshakeTimeout) {
        return BidiFlow.fromGraph(new TlsStage(engine, null, handshakeTimeout, Duration.ZERO, false, false));
    }

    /** The same, but it completes without close_notify too, as browsers do. HTTP notices a cut in a body that has a length. */
    public static BidiFlow<ByteString, ByteString, ByteString, ByteString, TlsLifecycle> ofHttpClient(
            Supplier<SSLEngine> engine, Duration handshakeTimeout) {
        return BidiFlow.fromGraph(new TlsStage(engine, null, handshakeTimeout, Duration.ZERO, false, true));
    }

    /**
     * A listener's side. The ClientHello decides about the engine.
     *
     * @param lastBytesTimeout time that the peer has for the last bytes after the plain side has ended. Then the socket
     *     is reset, because it would keep them for a peer that does not read
     */
    public static BidiFlow<ByteString, ByteString, ByteString, ByteString, TlsLifecycle> server(
            EngineChoice choice, Duration handshakeTimeout, Duration lastBytesTimeout) {
        return BidiFlow.fromGraph(new TlsStage(null, choice, handshakeTimeout, lastBytesTimeout, false, false));
    }

    /**
     * The same for a peer that decrypts one record from each piece that it receives. After the handshake each record is
     * a piece by itself, and two plain pieces never share a record.
     */
    public static BidiFlow<ByteString, ByteString, ByteString, ByteString, TlsLifecycle> serverOfSingleRecords(
            EngineChoice choice, Duration handshakeTimeout, Duration lastBytesTimeout) {
        return BidiFlow.fromGraph(new TlsStage(null, choice, handshakeTimeout, lastBytesTimeout, true, false));
    }

    @Override
    public BidiShape<ByteString, ByteString, ByteString, ByteString> shape() {
        return shape;
    }

    @Override
    public Pair<GraphStageLogic, TlsLifecycle> createLogicAndMaterializedValuePair(Attributes attributes) {
        CompletableFuture<TlsHandshake> handshake = new CompletableFuture<>();
        CompletableFuture<Done> terminated = new CompletableFuture<>();
        TlsLogic logic = new TlsLogic(this, handshake, terminated);
        return Pair.create(logic, new TlsLifecycle(handshake, terminated, logic.aborted::invoke));
    }
}
