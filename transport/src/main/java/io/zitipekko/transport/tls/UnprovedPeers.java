package io.zitipekko.transport.tls;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/**
 * Limits the connections of a cluster's port whose peers have not proved a certificate. Pekko accepts each connection,
 * takes some 90 KiB of memory for it and waits for ever. Without a limit, a stranger who opens connections and sends
 * nothing could end the process.
 */
public final class UnprovedPeers {
    private static final int MIN_COUNT = 256;
    private static final long BYTES = 96 << 10;

    private final int most;
    private final List<WeakReference<SSLEngine>> waiting = new ArrayList<>();

    /** They may take an eighth of the heap. */
    public UnprovedPeers() {
        this((int) Math.max(
                MIN_COUNT, Math.min(Integer.MAX_VALUE, Runtime.getRuntime().maxMemory() / 8 / BYTES)));
    }

    /** @param most the number of connections */
    public UnprovedPeers(int most) {
        this.most = most;
    }

    /** Notes a new connection of the port. Returns its engine, or one that ends it if there are too many. */
    public SSLEngine admit(SSLEngine engine) {
        if (hasRoom(engine)) {
            return engine;
        }
        engine.closeOutbound(); // frees its native memory
        return new RefusingEngine(engine.getSession(), most + " connections are already waiting for a handshake");
    }

    private synchronized boolean hasRoom(SSLEngine engine) {
        if (waiting.size() >= most) {
            waiting.removeIf(one -> isOver(one.get()));
        }
        return waiting.size() < most && waiting.add(new WeakReference<>(engine));
    }

    /** Whether the connection is open, and its peer has not proved a certificate. */
    public static boolean waits(SSLEngine engine) {
        return !isOver(engine);
    }

    private static boolean isOver(@Nullable SSLEngine engine) {
        if (engine == null || engine.isInboundDone() || engine.isOutboundDone()) {
            return true;
        }
        try {
            return engine.getSession().getPeerCertificates().length > 0;
        } catch (SSLPeerUnverifiedException _) {
            return false;
        }
    }
}
