package io.zitipekko.transport.linux;

import static io.zitipekko.transport.linux.LibC.AF_INET;
import static io.zitipekko.transport.linux.LibC.AF_INET6;
import static io.zitipekko.transport.linux.LibC.IP;
import static io.zitipekko.transport.linux.LibC.IPV6;
import static io.zitipekko.transport.linux.LibC.SOL_SOCKET;

import com.sun.jna.LastErrorException;
import com.sun.jna.Memory;
import com.sun.jna.Native;
import com.sun.jna.Pointer;
import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/** The arguments of {@code recvmsg} and {@code sendmsg}, for one message after another. Not thread-safe. */
public final class SocketMessage implements AutoCloseable {
    public static final int MAX_BYTES = 65_535;
    public static final int IP_PKTINFO = 8;
    public static final int IP_ORIGDSTADDR = 20;
    public static final int IPV6_ORIGDSTADDR = 74;

    private static final int IPV6_PKTINFO = 50;
    private static final int SCM_RIGHTS = 1;
    private static final int MSG_DONTWAIT = 0x40;
    private static final int MSG_CMSG_CLOEXEC = 0x40000000;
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

    private final Memory memory = new Memory(DATA + MAX_BYTES);
    private final ByteBuffer fields = memory.getByteBuffer(0, memory.size()).order(ByteOrder.nativeOrder());

    public SocketMessage() {
        memory.clear();
        long base = Pointer.nativeValue(memory);
        fields.putLong(0, base + NAME).putLong(16, base + IOVEC).putLong(24, 1);
        fields.putLong(32, base + CONTROL).putLong(IOVEC, base + DATA);
    }

    /**
     * Binds a socket, and returns its port.
     *
     * @param address null for all
     */
    public int bind(int socket, boolean v6, @Nullable InetAddress address, int port) {
        int length = name(v6, address, port);
        LibC.bind(socket, bytes(NAME, length), length);
        LibC.getsockname(socket, memory.share(NAME), new int[] {CONTROL - NAME});
        return port(NAME);
    }

    /** The data of the next message, for which a blocking socket waits. Null if there is none. */
    public byte @Nullable [] receive(int socket) throws IOException {
        lengths(CONTROL - NAME, DATA - CONTROL, MAX_BYTES);
        int length = (int) LibC.recvmsg(socket, memory, MSG_CMSG_CLOEXEC);
        if (length >= 0) {
            return length == 0 && fields.getInt(NAME_LENGTH) == 0 ? null : bytes(DATA, length);
        }
        int error = Native.getLastError();
        if (error == EAGAIN || error == EINTR) {
            return null;
        }
        throw new IOException(LibC.strerror(error));
    }

    /** The sender of the received datagram. */
    public InetSocketAddress peer() throws IOException {
        return address(NAME);
    }

    /** The address to answer from. Null after a multicast of IPv6, for which the system chooses. */
    public @Nullable InetAddress local() throws IOException {
        // IPv4 has both messages. Only this one names an address of ours after a broadcast.
        int at = control(IP, IP_PKTINFO);
        if (at > 0) {
            return InetAddress.getByAddress(bytes(at + 4, 4));
        }
        at = control(IPV6, IPV6_PKTINFO);
        InetAddress found = at > 0 ? InetAddress.getByAddress(bytes(at, 16)) : null;
        return found == null || found.isMulticastAddress() ? null : found;
    }

    /** Where the received datagram was going before a TPROXY rule diverted it. */
    public InetSocketAddress originalDestination() throws IOException {
        int at = Math.max(control(IP, IP_ORIGDSTADDR), control(IPV6, IPV6_ORIGDSTADDR));
        if (at < 0) {
            throw new IOException("the kernel does not report the destination of datagrams");
        }
        return address(at);
    }

    /** The descriptors that came with the received message. The caller must close them. */
    public int[] descriptors() {
        int at = control(SOL_SOCKET, SCM_RIGHTS);
        int[] found = new int[at < 0 ? 0 : ((int) fields.getLong(at - CMSG_HEADER) - CMSG_HEADER) / Integer.BYTES];
        for (int i = 0; i < found.length; i++) {
            found[i] = fields.getInt(at + i * Integer.BYTES);
        }
        return found;
    }

    /** The place for the data of the next message to send, in network byte order. */
    public ByteBuffer data(int size) {
        return fields.slice(DATA, size);
    }

    /**
     * Sends {@link #data} without blocking. Drops it if the socket has no room.
     *
     * @param source null for the socket's own address
     */
    public void send(int socket, boolean v6, InetAddress peer, int port, @Nullable InetAddress source, int size)
            throws IOException {
        lengths(name(v6, peer, port), source(source), size);
        try {
            LibC.sendmsg(socket, memory, MSG_DONTWAIT);
        } catch (LastErrorException e) {
            if (e.getErrorCode() != EAGAIN) {
                throw new IOException(Cause.text(e), e);
            }
        }
    }

    /** Sends data and a few descriptors over a connected Unix socket. */
    public void pass(int socket, byte[] data, int... descriptors) {
        fields.put(DATA, data);
        lengths(0, header(SOL_SOCKET, SCM_RIGHTS, descriptors.length * Integer.BYTES), data.length);
        for (int i = 0; i < descriptors.length; i++) {
            fields.putInt(CONTROL + CMSG_HEADER + i * Integer.BYTES, descriptors[i]);
        }
        LibC.sendmsg(socket, memory, 0);
    }

    @Override
    public void close() {
        memory.close();
    }

    private void lengths(int name, int control, int data) {
        fields.putInt(NAME_LENGTH, name).putLong(CONTROL_LENGTH, control).putLong(IOVEC + 8, data);
    }

    /** Writes a sockaddr_in6 or a sockaddr_in, and returns its length. */
    private int name(boolean v6, @Nullable InetAddress address, int port) {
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

    private int port(int at) {
        return Short.toUnsignedInt(Short.reverseBytes(fields.getShort(at + 2)));
    }

    private InetSocketAddress address(int at) throws IOException {
        boolean v6 = fields.getShort(at) == AF_INET6;
        byte[] ip = v6 ? bytes(at + 8, 16) : bytes(at + 4, 4);
        int scope = v6 ? fields.getInt(at + 24) : 0;
        return new InetSocketAddress(
                scope == 0 ? InetAddress.getByAddress(ip) : Inet6Address.getByAddress(null, ip, scope), port(at));
    }

    /** Writes an in_pktinfo or an in6_pktinfo, and returns the length of the control data. */
    private int source(@Nullable InetAddress address) {
        if (address == null) {
            return 0;
        }
        boolean v4 = address instanceof Inet4Address;
        int length = v4 ? header(IP, IP_PKTINFO, 12) : header(IPV6, IPV6_PKTINFO, 20);
        fields.put(CONTROL + CMSG_HEADER + (v4 ? 4 : 0), address.getAddress());
        return length;
    }

    /** Writes a control message that is filled with zeros, and returns the length of the control data. */
    private int header(int level, int type, int size) {
        int length = CMSG_HEADER + size;
        fields.put(CONTROL, new byte[length]).putLong(CONTROL, length);
        fields.putInt(CONTROL + 8, level).putInt(CONTROL + 12, type);
        return aligned(length);
    }

    /** Where the content of a received control message begins; -1 if there is none. */
    private int control(int level, int type) {
        long end = CONTROL + fields.getLong(CONTROL_LENGTH);
        for (int at = CONTROL; at + CMSG_HEADER <= end; at += aligned((int) fields.getLong(at))) {
            if (fields.getInt(at + 8) == level && fields.getInt(at + 12) == type) {
                return at + CMSG_HEADER;
            }
        }
        return -1;
    }

    private byte[] bytes(int at, int length) {
        byte[] copy = new byte[length];
        fields.get(at, copy);
        return copy;
    }

    private static int aligned(int length) {
        return (length + 7) & ~7;
    }
}
