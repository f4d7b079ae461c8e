package io.zitipekko.actors.controller.raft.artery;

import io.zitipekko.transport.tls.engine.ForwardingEngine;
import io.zitipekko.transport.tls.stage.ServerHelloReader;
import java.nio.ByteBuffer;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An engine that asks before each piece of data whether its peer is still accepted. So a peer that loses its right loses
 * its open connections, too. A connection to a silent controller ends as well, and the next message opens a new one.
 */
final class WatchedEngine extends ForwardingEngine {
    private static final Logger LOG = LoggerFactory.getLogger(WatchedEngine.class);

    private final SSLEngine engine;
    private final ControllersOnly trust;
    /** The name that the peer has proved; empty during the handshake. */
    private volatile Optional<String> peer = Optional.empty();

    private final SilentControllers silent;
    /** The peer's state; null during the handshake. */
    private SilentControllers.@Nullable Other other;

    private long provedAt;
    private final ServerHelloReader serverHello = new ServerHelloReader();

    WatchedEngine(SSLEngine engine, ControllersOnly trust, SilentControllers silent) {
        super(engine);
        this.engine = engine;
        this.trust = trust;
        this.silent = silent;
    }

    /** Whether the first handshake is still under way. Any thread may call this. */
    boolean isUnproved() {
        return peer.isEmpty() && engine.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING;
    }

    private void check() throws SSLException {
        if (peer.isEmpty() && engine.getHandshakeStatus() == HandshakeStatus.NOT_HANDSHAKING) {
            peer = trust.name(engine.getSession());
            other = peer.map(silent::other).orElse(null);
            provedAt = System.nanoTime();
            if (other != null && engine.getUseClientMode()) {
                other.tls = serverHello.negotiated();
            }
        }
        Optional<String> removal = peer.flatMap(trust::removal);
        if (removal.isPresent()) {
            throw refusal(removal.get());
        }
    }

    @Override
    public SSLEngineResult wrap(ByteBuffer[] from, int offset, int length, ByteBuffer to) throws SSLException {
        check();
        if (other != null && engine.getUseClientMode() && other.lost(provedAt)) {
            LOG.debug("controller '{}' is unresponsive: reconnecting", peer.orElse(""));
            throw refusal("controller '" + peer.orElse("") + "' is unresponsive: closing this connection");
        }
        return engine.wrap(from, offset, length, to);
    }

    @Override
    public SSLEngineResult unwrap(ByteBuffer from, ByteBuffer[] to, int offset, int length) throws SSLException {
        check();
        // Artery uses each connection in one direction only.
        if (other != null && !engine.getUseClientMode()) {
            other.heard();
        }
        int start = from.position();
        SSLEngineResult result = engine.unwrap(from, to, offset, length);
        if (other == null && engine.getUseClientMode()) {
            serverHello.read(from.slice(start, from.position() - start));
        }
        return result;
    }
}
