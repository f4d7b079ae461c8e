package io.zitipekko.transport.tls;

import io.zitipekko.transport.refusal.RefusalLimiter;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.tls.engine.ForwardingEngine;
import io.zitipekko.transport.tls.engine.NativeTls;
import java.nio.ByteBuffer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs that a cluster or fleet port has refused a client without the hybrid group. Artery logs no failed handshake of a
 * client, and does not tell the engine its address.
 */
final class HybridOnlyServer extends ForwardingEngine {
    private static final Logger LOG = LoggerFactory.getLogger(HybridOnlyServer.class);
    private static final RefusalLimiter REFUSALS = RefusalLimiter.everyMinute();

    private final SSLEngine engine;
    private final int port;

    /** @param port our own */
    HybridOnlyServer(SSLEngine engine, int port) {
        super(engine);
        this.engine = engine;
        this.port = port;
    }

    @Override
    public SSLEngineResult wrap(ByteBuffer[] from, int offset, int length, ByteBuffer to) throws SSLException {
        try {
            return engine.wrap(from, offset, length, to);
        } catch (SSLException e) {
            throw logged(e);
        }
    }

    @Override
    public SSLEngineResult unwrap(ByteBuffer from, ByteBuffer[] to, int offset, int length) throws SSLException {
        try {
            return engine.unwrap(from, to, offset, length);
        } catch (SSLException e) {
            throw logged(e);
        }
    }

    private SSLException logged(SSLException failure) {
        String reason = Cause.text(failure);
        if (reason.contains(NativeTls.HYBRID_GROUP)) {
            REFUSALS.tell(port, reason, more -> LOG.warn("refused a connection to port {}: {}{}", port, reason, more));
        }
        return failure;
    }
}
