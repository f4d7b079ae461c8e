package io.zitipekko.transport.dial;

import com.sun.jna.LastErrorException;
import com.sun.jna.Memory;
import com.sun.jna.Native;
import com.sun.jna.Platform;
import com.sun.jna.Pointer;
import java.io.IOException;
import java.net.BindException;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * A UDP socket on all addresses that learns the destination of each datagram, and chooses the source of each answer. The
 * JDK offers neither, so this calls Linux: {@code IP_PKTINFO} in ip(7), {@code IPV6_PKTINFO} in RFC 3542. Constants and
 * offsets are those of x86-64 and ARM64. One thread receives and then closes; any thread may send and stop.
 */
final class LinuxUdp {
    private static final int AF_INET = 2;
    private static final int AF_INET6 = 10;
    private static final int SOCK_DGRAM_CLOEXEC = 2 | 0x80000;
    private static final int SOL_SOCKET = 1;
    private static final int SO_RCVTIMEO = 20;
    private static final int IP = 0;
    private static final int IP_PKTINFO = 8;
    private static final int IPV6 = 41;
    private static final int IPV6_V6ONLY = 26;
    private static final int IPV6_RECVPKTINFO = 49;
    private static final int IPV6_PKTINFO = 50;
    private static final int MSG_DONTWAIT = 0x40;
    private static final int SHUT_RD = 0;
    private static final int EINTR = 4;
    private static final int EAGAIN = 11;

    // One block of memory holds a msghdr, and everything that it points to.
    private static final int NAME_LENGTH = 8;
    private static final int CONTROL_LENGTH = 40;
    private static final int IOVEC = 56;
    private static final int NAME = 72;
    private static final int CONTROL = 104;
    private static final int DATA = 232;
    private static final int CMSG_HEADER = 16;

    private static final boolean USABLE = link();

    private final int descriptor;
    private final boolean dualStack;
    private final Message incoming = new Message();

    // Guarded by this, because the system reuses the number of a closed descriptor.
    private final Message outgoing = new Message();
    private boolean closed;

    private LinuxUdp(int descriptor, boolean dualStack) {
        this.descriptor = descriptor;
        this.dualStack = dualStack;
    }

    static boolean isUsable() {
        return USABLE;
    }

    private static boolean link() {
        if (!Platform.isLinux() || !(Platform.ARCH.equals("x86-64") || Platform.ARCH.equals("aarch64"))) {
            return false;
        }
        try {
            Native.register(C.class, Platform.C_LIBRARY_NAME);
            return true;
        } catch (LinkageError e) {
            LoggerFactory.getLogger(LinuxUdp.class)
                    .warn(
                            "UDP ports may reply from a different address than the one that was"
                                    + " contacted, because native code cannot be loaded. Bind each port to a"
                                    + " single address: {}",
                            e.toString());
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
            throw new BindException(e.getMessage());
        }
    }

    private static LinuxUdp create() {
        try {
            return new LinuxUdp(C.socket(AF_INET6, SOCK_DGRAM_CLOEXEC, 0), true);
        } catch (LastErrorException withoutIpv6) {
            return new LinuxUdp(C.socket(AF_INET, SOCK_DGRAM_CLOEXEC, 0), false);
        }
    }

    private void listen(int port) {
        option(IP, IP_PKTINFO, 1);
        if (dualStack) {
            option(IPV6, IPV6_V6ONLY, 0);
            option(IPV6, IPV6_RECVPKTINFO, 1);
        }
        // One second. In some sandboxes shutdown() does not wake the receiving thread.
        option(SOL_SOCKET, SO_RCVTIMEO, 1, 0, 0, 0);
        C.bind(descriptor, incoming.memory.share(NAME), incoming.name(dualStack, null, port));
    }

    private void option(int level, int name, int... value) {
        C.setsockopt(descriptor, level, name, value, value.length * Integer.BYTES);
    }

    /** Call it before the first {@link #receive}. */
    int port() {
        C.getsockname(descriptor, incoming.memory.share(NAME), new int[] {CONTROL - NAME});
        return incoming.port();
    }

    /** Blocks for up to a second. Null if nothing has arrived. */
    @Nullable
    Datagram receive() throws IOException {
        incoming.lengths(CONTROL - NAME, DATA - CONTROL, Datagram.MAX_BYTES);
        int length;
        try {
            length = (int) C.recvmsg(descriptor, incoming.memory, 0);
        } catch (LastErrorException e) {
            if (e.getErrorCode() == EAGAIN || e.getErrorCode() == EINTR) {
                return null;
            }
            throw new IOException(e.getMessage(), e);
        }
        return incoming.fields.getInt(NAME_LENGTH) == 0
                ? null
                : new Datagram(
                        incoming.peer(), ByteString.fromArrayUnsafe(incoming.bytes(DATA, length)), incoming.local());
    }

    /** Does not block. Drops the datagram if the socket has no room, or is closed. */
    synchronized void send(Datagram datagram) throws IOException {
        datagram.checkSize();
        int size = datagram.data().size();
        if (closed) {
            return;
        }
        datagram.data().copyToBuffer(outgoing.fields.slice(DATA, size));
        outgoing.lengths(
                outgoing.name(
                        dualStack, datagram.peer().getAddress(), datagram.peer().getPort()),
                outgoing.source(datagram.local()),
                size);
        try {
            C.sendmsg(descriptor, outgoing.memory, MSG_DONTWAIT);
        } catch (LastErrorException e) {
            if (e.getErrorCode() != EAGAIN) {
                throw new IOException(e.getMessage(), e);
            }
        }
    }

    /** Makes {@link #receive} return. */
    synchronized void wake() {
        if (!closed) {
            // Reports that the socket is not connected, but has its effect.
            C.shutdown(descriptor, SHUT_RD);
        }
    }

    synchronized void close() {
        closed = true;
        C.close(descriptor);
        incoming.memory.close();
        outgoing.memory.close();
    }

    /** The arguments of {@code recvmsg} and {@code sendmsg}. */
    private static final class Message {
        final Memory memory = new Memory(DATA + Datagram.MAX_BYTES);
        final ByteBuffer fields = memory.getByteBuffer(0, memory.size()).order(ByteOrder.nativeOrder());

        Message() {
            memory.clear();
            long base = Pointer.nativeValue(memory);
            fields.putLong(0, base + NAME).putLong(16, base + IOVEC).putLong(24, 1);
            fields.putLong(32, base + CONTROL).putLong(IOVEC, base + DATA);
        }

        void lengths(int name, int control, int data) {
            fields.putInt(NAME_LENGTH, name).putLong(CONTROL_LENGTH, control).putLong(IOVEC + 8, data);
        }

        /** Writes a sockaddr_in6 or a sockaddr_in, and returns its length. */
        int name(boolean v6, @Nullable InetAddress address, int port) {
            fields.put(NAME, new byte[CONTROL - NAME]);
            fields.putShort(NAME, (short) (v6 ? AF_INET6 : AF_INET));
            fields.putShort(NAME + 2, Short.reverseBytes((short) port));
            if (address instanceof Inet6Address scoped) {
                fields.put(NAME + 8, address.getAddress()).putInt(NAME + 24, scoped.getScopeId());
            } else if (address != null && v6) {
                fields.putShort(NAME + 18, (short) 0xffff).put(NAME + 20, address.getAddress());
            } else if (address != null) {
                fields.put(NAME + 4, address.getAddress());
            }
            return v6 ? 28 : 16;
        }

        int port() {
            return Short.toUnsignedInt(Short.reverseBytes(fields.getShort(NAME + 2)));
        }

        InetSocketAddress peer() throws IOException {
            boolean v6 = fields.getShort(NAME) == AF_INET6;
            byte[] ip = v6 ? bytes(NAME + 8, 16) : bytes(NAME + 4, 4);
            int scope = v6 ? fields.getInt(NAME + 24) : 0;
            return new InetSocketAddress(
                    scope == 0 ? InetAddress.getByAddress(ip) : Inet6Address.getByAddress(null, ip, scope), port());
        }

        /** Writes an in_pktinfo or an in6_pktinfo, and returns the length of the control data. */
        int source(@Nullable InetAddress address) {
            if (address == null) {
                return 0;
            }
            boolean v4 = address instanceof Inet4Address;
            int length = CMSG_HEADER + (v4 ? 12 : 20);
            fields.put(CONTROL, new byte[length]).putLong(CONTROL, length);
            fields.putInt(CONTROL + 8, v4 ? IP : IPV6).putInt(CONTROL + 12, v4 ? IP_PKTINFO : IPV6_PKTINFO);
            fields.put(CONTROL + CMSG_HEADER + (v4 ? 4 : 0), address.getAddress());
            return aligned(length);
        }

        /** The address to answer from. Null after a multicast of IPv6, for which the system chooses. */
        @Nullable
        InetAddress local() throws IOException {
            InetAddress found = null;
            long end = CONTROL + fields.getLong(CONTROL_LENGTH);
            for (int at = CONTROL; at + CMSG_HEADER <= end; at += aligned((int) fields.getLong(at))) {
                int level = fields.getInt(at + 8);
                int type = fields.getInt(at + 12);
                if (level == IP && type == IP_PKTINFO) {
                    // IPv4 has both messages. Only this one names an address of ours after a broadcast.
                    return InetAddress.getByAddress(bytes(at + CMSG_HEADER + 4, 4));
                }
                if (level == IPV6 && type == IPV6_PKTINFO) {
                    found = InetAddress.getByAddress(bytes(at + CMSG_HEADER, 16));
                }
            }
            return found == null || found.isMulticastAddress() ? null : found;
        }

        byte[] bytes(int at, int length) {
            byte[] copy = new byte[length];
            fields.get(at, copy);
            return copy;
        }

        private static int aligned(int length) {
            return (length + 7) & ~7;
        }
    }

    /** The C library. */
    private static final class C {
        private C() {}

        static native int socket(int family, int type, int protocol) throws LastErrorException;

        static native int setsockopt(int socket, int level, int name, int[] value, int length)
                throws LastErrorException;

        static native int bind(int socket, Pointer address, int length) throws LastErrorException;

        static native int getsockname(int socket, Pointer address, int[] length) throws LastErrorException;

        static native long recvmsg(int socket, Pointer message, int flags) throws LastErrorException;

        static native long sendmsg(int socket, Pointer message, int flags) throws LastErrorException;

        static native int shutdown(int socket, int how);

        static native int close(int socket);
    }
}
