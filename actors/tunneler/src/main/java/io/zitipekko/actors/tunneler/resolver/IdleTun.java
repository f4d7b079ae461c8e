package io.zitipekko.actors.tunneler.resolver;

import com.sun.jna.LastErrorException;
import com.sun.jna.Library;
import com.sun.jna.Native;
import com.sun.jna.NativeLong;
import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/** A network interface that carries nothing. The kernel removes it when this process ends, however it ends. */
final class IdleTun implements AutoCloseable {
    private static final int READ_WRITE_CLOSE_ON_EXEC = 0x80002;
    private static final long TUNSETIFF = 0x400454ca;
    private static final short IFF_TUN_NO_PI = 0x1001;
    private static final int REQUEST_BYTES = 40;
    private static final int NAME_BYTES = 16;

    private interface Libc extends Library {
        int open(String path, int flags) throws LastErrorException;

        int ioctl(int descriptor, NativeLong request, byte[] argument) throws LastErrorException;

        int close(int descriptor);
    }

    private final Libc libc;
    private final int descriptor;

    IdleTun(String name) throws IOException {
        ByteBuffer request = ByteBuffer.allocate(REQUEST_BYTES).order(ByteOrder.nativeOrder());
        request.put(name.getBytes(StandardCharsets.US_ASCII)).putShort(NAME_BYTES, IFF_TUN_NO_PI);
        try {
            libc = Native.load("c", Libc.class);
            descriptor = libc.open("/dev/net/tun", READ_WRITE_CLOSE_ON_EXEC);
        } catch (LastErrorException | LinkageError e) {
            throw new IOException("cannot open /dev/net/tun: " + Cause.text(e), e);
        }
        try {
            libc.ioctl(descriptor, new NativeLong(TUNSETIFF), request.array());
        } catch (LastErrorException e) {
            close();
            throw new IOException(
                    "cannot create the interface " + name + ": " + Cause.text(e)
                            + " (expected: CAP_NET_ADMIN, and no second tunneler)",
                    e);
        }
    }

    @Override
    public void close() {
        libc.close(descriptor);
    }
}
