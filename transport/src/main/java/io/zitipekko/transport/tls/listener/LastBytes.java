package io.zitipekko.transport.tls.listener;

import io.zitipekko.transport.eventloop.PekkoHooks;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.io.Inet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resets sockets whose peers do not take the last bytes. Pekko's stage of a socket keeps these bytes after its stream has
 * ended, as long as the peer likes. Nothing but the socket itself can then make it drop them, so this class is a socket
 * option: such an option gets each accepted socket, before its connection is announced. Thread-safe.
 */
final class LastBytes extends Inet.AbstractSocketOption {
    private static final Logger log = LoggerFactory.getLogger(LastBytes.class);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);

    private final ActorSystem system;
    private final Duration patience;
    private final Duration pause;
    /** Sockets whose connections are not announced yet. */
    private final Map<Ends, Socket> fresh = new ConcurrentHashMap<>();

    /** Whether Pekko has ever passed a socket to this option. */
    private volatile boolean hooked;

    private record Ends(SocketAddress remote, SocketAddress local) {}

    /** @param patience time that a peer has after the end of the stream */
    LastBytes(ActorSystem system, Duration patience) {
        this.system = system;
        this.patience = patience;
        this.pause = patience.compareTo(LONGEST_PAUSE) < 0 ? patience : LONGEST_PAUSE;
    }

    @Override
    public void afterConnect(Socket socket) {
        if (socket.getRemoteSocketAddress() != null) {
            hooked = true;
            fresh.put(new Ends(socket.getRemoteSocketAddress(), socket.getLocalSocketAddress()), socket);
        }
    }

    /** The socket of a new connection. Call this once for each. */
    @Nullable
    Socket socketOf(SocketAddress remote, SocketAddress local) {
        if (!hooked) {
            PekkoHooks.missing("socket options do not get accepted sockets, so peers that stop reading are not reset");
        }
        return fresh.remove(new Ends(remote, local));
    }

    /** Calls {@code then} when the socket is closed. Resets it before if the peer takes too long. */
    void whenSent(Socket socket, Runnable then) {
        look(socket, then, System.nanoTime() + patience.toNanos());
    }

    private void look(Socket socket, Runnable then, long until) {
        if (socket.isClosed()) {
            then.run();
        } else if (System.nanoTime() - until > 0) {
            reset(socket);
            then.run();
        } else {
            system.scheduler().scheduleOnce(pause, () -> look(socket, then, until), system.dispatcher());
        }
    }

    private static void reset(Socket socket) {
        try {
            socket.setSoLinger(true, 0);
            // The pending write fails now. Then Pekko closes the socket and drops the bytes.
            socket.shutdownOutput();
        } catch (IOException e) {
            log.debug("{} was already closed: {}", socket, e.getMessage());
        }
    }
}
