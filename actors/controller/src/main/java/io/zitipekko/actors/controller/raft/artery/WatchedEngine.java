package io.zitipekko.actors.controller.raft.artery;

import io.zitipekko.transport.tls.stage.ServerHelloReader;
import java.nio.ByteBuffer;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An engine that asks before each piece of data whether its peer is still accepted. So a peer that loses its right loses
 * its open connections, too. A connection to a silent controller ends as well, and the next message opens a new one.
 */
final class WatchedEngine extends SSLEngine {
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
        super(engine.getPeerHost(), engine.getPeerPort());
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
        if (peer.isPresent()) {
            trust.requireMember(peer.get());
        }
    }

    @Override
    public SSLEngineResult wrap(ByteBuffer[] from, int offset, int length, ByteBuffer to) throws SSLException {
        check();
        if (other != null && engine.getUseClientMode() && other.lost(provedAt)) {
            LOG.debug("controller '{}' is unresponsive: reconnecting", peer.orElse(""));
            throw new SSLException("controller '" + peer.orElse("") + "' is unresponsive: closing this connection");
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

    @Override
    public Runnable getDelegatedTask() {
        return engine.getDelegatedTask();
    }

    @Override
    public void closeInbound() throws SSLException {
        engine.closeInbound();
    }

    @Override
    public boolean isInboundDone() {
        return engine.isInboundDone();
    }

    @Override
    public void closeOutbound() {
        engine.closeOutbound();
    }

    @Override
    public boolean isOutboundDone() {
        return engine.isOutboundDone();
    }

    @Override
    public String[] getSupportedCipherSuites() {
        return engine.getSupportedCipherSuites();
    }

    @Override
    public String[] getEnabledCipherSuites() {
        return engine.getEnabledCipherSuites();
    }

    @Override
    public void setEnabledCipherSuites(String[] suites) {
        engine.setEnabledCipherSuites(suites);
    }

    @Override
    public String[] getSupportedProtocols() {
        return engine.getSupportedProtocols();
    }

    @Override
    public String[] getEnabledProtocols() {
        return engine.getEnabledProtocols();
    }

    @Override
    public void setEnabledProtocols(String[] protocols) {
        engine.setEnabledProtocols(protocols);
    }

    @Override
    public SSLSession getSession() {
        return engine.getSession();
    }

    @Override
    public SSLSession getHandshakeSession() {
        return engine.getHandshakeSession();
    }

    @Override
    public void beginHandshake() throws SSLException {
        engine.beginHandshake();
    }

    @Override
    public HandshakeStatus getHandshakeStatus() {
        return engine.getHandshakeStatus();
    }

    @Override
    public void setUseClientMode(boolean client) {
        engine.setUseClientMode(client);
    }

    @Override
    public boolean getUseClientMode() {
        return engine.getUseClientMode();
    }

    @Override
    public void setNeedClientAuth(boolean need) {
        engine.setNeedClientAuth(need);
    }

    @Override
    public boolean getNeedClientAuth() {
        return engine.getNeedClientAuth();
    }

    @Override
    public void setWantClientAuth(boolean want) {
        engine.setWantClientAuth(want);
    }

    @Override
    public boolean getWantClientAuth() {
        return engine.getWantClientAuth();
    }

    @Override
    public void setEnableSessionCreation(boolean enabled) {
        engine.setEnableSessionCreation(enabled);
    }

    @Override
    public boolean getEnableSessionCreation() {
        return engine.getEnableSessionCreation();
    }

    @Override
    public SSLParameters getSSLParameters() {
        return engine.getSSLParameters();
    }

    @Override
    public void setSSLParameters(SSLParameters parameters) {
        engine.setSSLParameters(parameters);
    }
}
