package io.zitipekko.transport.dial;

import static io.zitipekko.transport.linux.LibC.AF_INET;
import static io.zitipekko.transport.linux.LibC.AF_INET6;
import static io.zitipekko.transport.linux.LibC.IP;
import static io.zitipekko.transport.linux.LibC.IPV6;

import com.sun.jna.LastErrorException;
import io.zitipekko.transport.linux.LibC;
import io.zitipekko.transport.linux.SocketMessage;
import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * A UDP socket on all addresses that learns the destination of each datagram, and chooses the source of each answer. The
 * JDK offers neither, so this calls Linux: {@code IP_PKTINFO} in ip(7), {@code IPV6_PKTINFO} in RFC 3542.
 * One thread receives and then closes; any thread may send and stop.
 */
final class LinuxUdp {
    private static final int SOCK_DGRAM_CLOEXEC = LibC.SOCK_DGRAM | LibC.CLOEXEC;
    private static final int IPV6_RECVPKTINFO = 49;

    private static final boolean USABLE = link();

    private final int descriptor;
    private final boolean dualStack;
    private final SocketMessage incoming = new SocketMessage();
    private int port;

    // Guarded by this, because the system reuses the number of a closed descriptor.
    private final SocketMessage outgoing = new SocketMessage();
    private boolean closed;

    private LinuxUdp(int descriptor, boolean dualStack) {
        this.descriptor = descriptor;
        this.dualStack = dualStack;
    }

    static boolean isUsable() {
        return USABLE;
    }

    private static boolean link() {
        try {
            return LibC.link();
        } catch (LinkageError e) {
            LoggerFactory.getLogger(LinuxUdp.class)
                    .warn(
                            "UDP ports may reply from a different address than the one that was"
                                    + " contacted, because native code cannot be loaded. Bind each port to a"
                                    + " single address: {}",
                            Cause.text(e));
            return false;
        }
    }

    /** Opens the port for IPv4 and, if the machine has it, for IPv6, as the JDK does. */
    static LinuxUdp open(int port) throws BindException {
        LinuxUdp socket = null;
        try {
            socket = create();
            socket.listen(port);
            return socket;
        } catch (LastErrorException e) {
            if (socket != null) {
                socket.close();
            }
            throw new BindException(Cause.text(e));
        }
    }

    private static LinuxUdp create() {
        try {
            return new LinuxUdp(LibC.socket(AF_INET6, SOCK_DGRAM_CLOEXEC, 0), true);
        } catch (LastErrorException withoutIpv6) {
            return new LinuxUdp(LibC.socket(AF_INET, SOCK_DGRAM_CLOEXEC, 0), false);
        }
    }

    private void listen(int wanted) {
        LibC.option(descriptor, IP, SocketMessage.IP_PKTINFO, 1);
        if (dualStack) {
            LibC.option(descriptor, IPV6, LibC.IPV6_V6ONLY, 0);
            LibC.option(descriptor, IPV6, IPV6_RECVPKTINFO, 1);
        }
        LibC.option(descriptor, LibC.SOL_SOCKET, LibC.SO_RCVBUF, Datagram.RECEIVE_BUFFER);
        LibC.receiveBriefly(descriptor);
        port = incoming.bind(descriptor, dualStack, null, wanted);
    }

    int port() {
        return port;
    }

    /** Blocks for up to a second. Null if nothing has arrived. */
    @Nullable
    Datagram receive() throws IOException {
        byte[] data = incoming.receive(descriptor);
        return data == null ? null : new Datagram(incoming.peer(), ByteString.fromArrayUnsafe(data), incoming.local());
    }

    /** Does not block. Drops the datagram if the socket has no room, or is closed. */
    synchronized void send(Datagram datagram) throws IOException {
        datagram.checkSize();
        int size = datagram.data().size();
        if (closed) {
            return;
        }
        datagram.data().copyToBuffer(outgoing.data(size));
        InetSocketAddress peer = datagram.peer();
        outgoing.send(descriptor, dualStack, peer.getAddress(), peer.getPort(), datagram.local(), size);
    }

    /** Makes {@link #receive} return. */
    synchronized void wake() {
        if (!closed) {
            LibC.wake(descriptor);
        }
    }

    synchronized void close() {
        closed = true;
        LibC.close(descriptor);
        incoming.close();
        outgoing.close();
    }
}
