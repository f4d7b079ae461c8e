package io.zitipekko.transport.direct.search;

import io.zitipekko.transport.eventloop.Watch;
import io.zitipekko.transport.tcp.TcpSocket;
import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The TCP connections of an attempt. The host sends its token on each. The dialer sends its own on the first that brings
 * the right one, and so chooses it. A connection without the token gets no byte from the dialer, and no TLS from the host.
 */
final class Rendezvous {
    private static final Logger LOG = LoggerFactory.getLogger(Rendezvous.class);
    private static final byte[] TOKEN = {};
    private static final int MAX_ACCEPTED = 64;
    private static final Duration AFTER_REFUSAL = Duration.ofMillis(300);

    private final AttemptPort port;
    private final Secrets secrets;
    private final Consumer<TcpSocket> onChosen;
    private final Set<InetSocketAddress> tried = new HashSet<>();
    private final Queue<Watch> accepted = new ArrayDeque<>();

    /** @param onChosen must close the port, so that no second connection is chosen */
    Rendezvous(AttemptPort port, Secrets secrets, Consumer<TcpSocket> onChosen) {
        this.port = port;
        this.secrets = secrets;
        this.onChosen = onChosen;
    }

    /** Without a firewall between them, a SYN always arrives before the other one has left, so one end must listen. */
    void listen(Set<InetAddress> peer) throws IOException {
        ServerSocketChannel listener = ServerSocketChannel.open();
        Watch watch = port.watch(listener);
        port.bind(listener, null);
        accept(listener, watch, peer);
    }

    private void accept(ServerSocketChannel listener, Watch listening, Set<InetAddress> peer) throws IOException {
        SocketChannel socket = listener.accept();
        if (socket != null && !peer.contains(socket.socket().getInetAddress())) {
            socket.close();
        } else if (socket != null) {
            // A stranger may share the peer's public address. The peer's token comes at once, so the oldest is not the
            // peer.
            if (accepted.size() == MAX_ACCEPTED) {
                port.drop(accepted.remove());
            }
            Watch watch = port.watch(socket);
            accepted.add(watch);
            readToken(socket, watch, ByteBuffer.allocate(Secrets.TAG_BYTES));
        }
        port.when(listening, SelectionKey.OP_ACCEPT, () -> accept(listener, listening, peer));
    }

    /** @param own null if the system chooses */
    void connect(@Nullable InetAddress own, InetSocketAddress peer) throws IOException {
        if (tried.add(peer)) {
            open(own, peer);
        }
    }

    private void open(@Nullable InetAddress own, InetSocketAddress peer) throws IOException {
        SocketChannel socket = SocketChannel.open();
        Watch watch = port.watch(socket);
        // After a refusal, the other end's SYN may be waiting at a firewall that our next one passes.
        Consumer<IOException> again = failure -> {
            LOG.debug("no connection to {} yet: {}", peer, Cause.text(failure));
            port.drop(watch);
            port.after(AFTER_REFUSAL, () -> open(own, peer));
        };
        try {
            port.bind(socket, own);
            socket.connect(peer);
        } catch (IOException e) {
            again.accept(e);
            return;
        }
        finish(socket, watch, again);
    }

    private void finish(SocketChannel socket, Watch watch, Consumer<IOException> again) {
        try {
            if (!socket.finishConnect()) {
                port.when(watch, SelectionKey.OP_CONNECT, () -> finish(socket, watch, again));
                return;
            }
            if (!secrets.dialer) {
                sendToken(socket);
            }
        } catch (IOException e) {
            again.accept(e);
            return;
        }
        readToken(socket, watch, ByteBuffer.allocate(Secrets.TAG_BYTES));
    }

    private void sendToken(SocketChannel socket) throws IOException {
        socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
        // A new socket has room for it.
        socket.write(ByteBuffer.wrap(secrets.tag(TOKEN)));
    }

    private void readToken(SocketChannel socket, Watch watch, ByteBuffer token) {
        try {
            if (socket.read(token) >= 0 && token.hasRemaining()) {
                port.when(watch, SelectionKey.OP_READ, () -> readToken(socket, watch, token));
            } else if (token.hasRemaining() || !secrets.isFromPeer(TOKEN, token.array())) {
                port.drop(watch);
            } else {
                if (secrets.dialer) {
                    sendToken(socket);
                }
                TcpSocket chosen = new TcpSocket(socket, watch);
                port.release(watch);
                onChosen.accept(chosen);
            }
        } catch (IOException e) {
            LOG.debug("a connection ended before its token: {}", Cause.text(e));
            port.drop(watch);
        }
    }
}
