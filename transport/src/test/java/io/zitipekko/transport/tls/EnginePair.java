package io.zitipekko.transport.tls;

import io.zitipekko.transport.tls.stage.NegotiatedTls;
import io.zitipekko.transport.tls.stage.ServerHelloReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Two engines that talk in memory. */
final class EnginePair implements AutoCloseable {
    static final PeerTrust ANYONE = new PeerTrust() {
        @Override
        protected void checkServer(X509Certificate[] chain, @Nullable String host) {}

        @Override
        protected void checkClient(X509Certificate[] chain) {}
    };

    final SSLEngine client;
    final SSLEngine server;
    /** Whether a delegated task is running. */
    boolean inTask;

    private boolean begun;
    private final ByteBuffer toServer = ByteBuffer.allocate(140_000);
    private final ByteBuffer toClient = ByteBuffer.allocate(40_000);
    private final ByteBuffer plain = ByteBuffer.allocate(20_000);
    private final ServerHelloReader serverHello = new ServerHelloReader();

    EnginePair(SSLEngine client, SSLEngine server) {
        this.client = client;
        this.server = server;
    }

    /** Returns what the ServerHello says. After a failure, another call delivers the alert. */
    NegotiatedTls handshake() throws SSLException {
        if (!begun) {
            begun = true;
            client.beginHandshake();
            server.beginHandshake();
        }
        boolean moved = true;
        while (moved) {
            moved = work(client, toClient, toServer);
            int start = toClient.position();
            moved |= work(server, toServer, toClient);
            serverHello.read(toClient.slice(start, toClient.position() - start));
        }
        return serverHello.negotiated();
    }

    /** What the client reads after the server has sent its text back. */
    String echo(String text) throws SSLException {
        return carry(server, toClient, client, toServer, carry(client, toServer, server, toClient, text));
    }

    private String carry(SSLEngine from, ByteBuffer wire, SSLEngine to, ByteBuffer back, String text)
            throws SSLException {
        ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
        for (int i = 0; i < 5 && bytes.hasRemaining(); i++) {
            from.wrap(bytes, wire);
        }
        plain.clear();
        work(to, wire, back);
        return new String(plain.array(), 0, plain.position(), StandardCharsets.UTF_8);
    }

    private boolean work(SSLEngine engine, ByteBuffer in, ByteBuffer out) throws SSLException {
        for (boolean moved = false; ; moved = true) {
            if (engine.getHandshakeStatus() == HandshakeStatus.NEED_TASK) {
                inTask = true;
                engine.getDelegatedTask().run();
                inTask = false;
            } else if (engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
                engine.wrap(ByteBuffer.allocate(0), out);
            } else if (in.position() == 0) {
                return moved;
            } else {
                SSLEngineResult result = engine.unwrap(in.flip(), plain);
                in.compact();
                if (result.bytesConsumed() == 0) {
                    return moved;
                }
            }
        }
    }

    @Override
    public void close() {
        for (SSLEngine engine : new SSLEngine[] {client, server}) {
            engine.closeOutbound();
            try {
                engine.closeInbound();
            } catch (SSLException withoutCloseNotify) {
                // The call only frees the engine.
            }
        }
    }
}
