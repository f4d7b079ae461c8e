package io.zitipekko.transport.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.net.SocketException;
import java.nio.ByteBuffer;

/**
 * {@code recv} and {@code send} in arrays of the heap, which the JDK would copy through native memory. Collections wait for a call, so the
 * socket must not block. Call {@link LibC#link} first.
 */
public final class ArrayCalls {
    private static final int MSG_NOSIGNAL = 0x4000;
    private static final int MSG_MORE = 0x8000;
    private static final int EINTR = 4;
    private static final int EAGAIN = 11;
    private static final int ECONNRESET = 104;

    private static final MethodHandle RECV = link("recv");
    private static final MethodHandle SEND = link("send");

    private ArrayCalls() {}

    /** Returns when the functions are linked, which initializing this class does. */
    public static void link() {}

    @SuppressWarnings("restricted") // The C library is linked anyway.
    private static MethodHandle link(String name) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow(name),
                FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT),
                Linker.Option.critical(true),
                Linker.Option.captureCallState("errno"));
    }

    /** Returns what a channel's read does, but leaves the position. */
    public static int receive(int socket, ByteBuffer room) throws IOException {
        int length = call(RECV, socket, room, 0);
        return length == 0 ? -1 : Math.max(0, length);
    }

    /**
     * Returns what a channel's write does, but leaves the position.
     *
     * @param more whether further bytes follow at once, which may share a packet with these
     */
    public static int send(int socket, ByteBuffer bytes, boolean more) throws IOException {
        return Math.max(0, call(SEND, socket, bytes, MSG_NOSIGNAL | (more ? MSG_MORE : 0)));
    }

    /** Negative if the socket is not ready. */
    private static int call(MethodHandle function, int socket, ByteBuffer buffer, int flags) throws IOException {
        // On Linux the captured state is errno alone.
        int[] errno = new int[1];
        MemorySegment bytes = MemorySegment.ofBuffer(buffer);
        long result;
        try {
            result = (long) function.invokeExact(MemorySegment.ofArray(errno), socket, bytes, bytes.byteSize(), flags);
        } catch (Error | RuntimeException e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("a native call has no checked exception", e);
        }
        if (result < 0 && errno[0] != EAGAIN && errno[0] != EINTR) {
            // The JDK's texts.
            throw new SocketException(errno[0] == ECONNRESET ? "Connection reset" : LibC.strerror(errno[0]));
        }
        return (int) result;
    }
}
