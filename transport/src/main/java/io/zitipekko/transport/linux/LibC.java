package io.zitipekko.transport.linux;

import com.sun.jna.LastErrorException;
import com.sun.jna.NativeLibrary;
import com.sun.jna.Platform;
import com.sun.jna.Pointer;
import io.zitipekko.transport.container.LinkedClasses;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The socket calls of the C library. Call {@link #link} first. */
public final class LibC {
    public static final int AF_UNIX = 1;
    public static final int AF_INET = 2;
    public static final int AF_INET6 = 10;
    public static final int SOCK_STREAM = 1;
    public static final int SOCK_DGRAM = 2;
    public static final int CLOEXEC = 0x80000;
    public static final int SOL_SOCKET = 1;
    public static final int SO_REUSEADDR = 2;
    public static final int SO_RCVBUF = 8;
    public static final int SO_MARK = 36;
    public static final int SO_MAX_PACING_RATE = 47;
    public static final int IP = 0;
    public static final int IP_TRANSPARENT = 19;
    public static final int TCP = 6;
    public static final int TCP_CONGESTION = 13;
    public static final int TCP_NOTSENT_LOWAT = 25;
    public static final int IPV6 = 41;
    public static final int IPV6_V6ONLY = 26;

    private static final int SO_RCVTIMEO = 20;
    private static final int SHUT_RD = 0;

    private static boolean linked;

    private LibC() {}

    /**
     * False on other systems and processors.
     *
     * @throws LinkageError if native code cannot be loaded
     */
    public static synchronized boolean link() {
        if (!linked && Platform.isLinux() && (Platform.ARCH.equals("x86-64") || Platform.ARCH.equals("aarch64"))) {
            LinkedClasses.link(LibC.class, NativeLibrary.getInstance(Platform.C_LIBRARY_NAME));
            linked = true;
        }
        return linked;
    }

    /** Sets an option that consists of integers. */
    public static void option(int socket, int level, int name, int... value) {
        setsockopt(socket, level, name, value, value.length * Integer.BYTES);
    }

    /** Sets an option that is a name. */
    public static void option(int socket, int level, int name, String value) {
        byte[] text = value.getBytes(StandardCharsets.US_ASCII);
        setsockopt(socket, level, name, text, text.length);
    }

    /** Limits each wait for a message to one second. In some sandboxes {@link #wake} has no effect. */
    public static void receiveBriefly(int socket) {
        option(socket, SOL_SOCKET, SO_RCVTIMEO, 1, 0, 0, 0);
    }

    /** Ends the wait of the thread that receives. */
    public static void wake(int socket) {
        // Reports that the socket is not connected, but has its effect.
        shutdown(socket, SHUT_RD);
    }

    /** A sockaddr_un. A path that begins with a zero byte is an abstract name. */
    public static byte[] unixAddress(byte[] path) {
        byte[] address = new byte[2 + path.length];
        address[0] = AF_UNIX;
        System.arraycopy(path, 0, address, 2, path.length);
        return address;
    }

    public static native int socket(int family, int type, int protocol) throws LastErrorException;

    public static native int getsockopt(int socket, int level, int name, int[] value, int[] length)
            throws LastErrorException;

    public static native int bind(int socket, byte[] address, int length) throws LastErrorException;

    public static native int connect(int socket, byte[] address, int length) throws LastErrorException;

    public static native long recv(int socket, byte[] data, long length, int flags) throws LastErrorException;

    public static native int dup3(int from, int to, int flags) throws LastErrorException;

    public static native int close(int socket);

    public static native int getaddrinfo(String name, @Nullable String service, int[] hints, long[] found);

    public static native void freeaddrinfo(Pointer found);

    static native String strerror(int error);

    static native long send(int socket, byte[] data, long length, int flags) throws LastErrorException;

    static native int getsockname(int socket, Pointer address, int[] length) throws LastErrorException;

    /** Throws nothing, because a socket without a message is no exception. */
    static native long recvmsg(int socket, Pointer message, int flags);

    static native long sendmsg(int socket, Pointer message, int flags) throws LastErrorException;

    private static native int setsockopt(int socket, int level, int name, int[] value, int length)
            throws LastErrorException;

    private static native int setsockopt(int socket, int level, int name, byte[] value, int length)
            throws LastErrorException;

    private static native int shutdown(int socket, int how);
}
