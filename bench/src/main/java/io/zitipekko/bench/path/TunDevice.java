package io.zitipekko.bench.path;

import com.sun.jna.LastErrorException;
import com.sun.jna.Memory;
import com.sun.jna.Native;
import com.sun.jna.Pointer;
import io.zitipekko.bench.BenchException;
import io.zitipekko.transport.text.Cause;
import java.nio.charset.StandardCharsets;

/**
 * A network interface of Linux whose packets a program reads and writes. A header of the kernel
 * ({@code virtio_net_hdr}) before each packet tells which processing is still to be done. Such a header can be passed
 * on to another device unchanged. Needs root.
 */
final class TunDevice implements AutoCloseable {
    private static final int READ_WRITE = 2;
    private static final long TUNSETIFF = 0x400454ca;
    private static final long TUNSETOFFLOAD = 0x400454d0;
    private static final short IFF_TUN_NO_PI_VNET_HDR = 0x5001;
    private static final long CHECKSUM = 1;
    private static final long SEGMENTATION = 2;
    private static final int REQUEST_BYTES = 40;
    private static final int NAME_BYTES = 16;

    static {
        Native.register("c");
    }

    private final int descriptor;
    private final String name;

    /** @throws BenchException when the system or the user's permissions do not allow such a device */
    TunDevice(String name) {
        this.name = name;
        try (Memory request = new Memory(REQUEST_BYTES)) {
            request.clear();
            byte[] text = name.getBytes(StandardCharsets.US_ASCII);
            request.write(0, text, 0, Math.min(text.length, NAME_BYTES - 1));
            request.setShort(NAME_BYTES, IFF_TUN_NO_PI_VNET_HDR);
            descriptor = open("/dev/net/tun", READ_WRITE);
            ioctl(descriptor, TUNSETIFF, request);
        } catch (LastErrorException e) {
            throw new BenchException(
                    "no TUN device: " + Cause.text(e) + " (expected: root on Linux, with /dev/net/tun)", e);
        }
    }

    // These names come from libc.
    private static native int open(String path, int flags) throws LastErrorException;

    private static native int ioctl(int descriptor, long request, Pointer argument) throws LastErrorException;

    private static native int ioctl(int descriptor, long request, long argument) throws LastErrorException;

    private static native long read(int descriptor, Pointer buffer, long count) throws LastErrorException;

    private static native long write(int descriptor, Pointer buffer, long count) throws LastErrorException;

    private static native int close(int descriptor) throws LastErrorException;

    String name() {
        return name;
    }

    /**
     * Whether the kernel may deliver up to 64 KiB of a TCP connection as one packet. The receiver then divides it, as with every fast network card.
     *
     * @throws BenchException when the kernel does not support this
     */
    void segmentsLater(boolean later) {
        try {
            ioctl(descriptor, TUNSETOFFLOAD, later ? CHECKSUM | SEGMENTATION : 0);
        } catch (LastErrorException e) {
            throw new BenchException(
                    "TUN device " + name + " does not support segmentation offload: " + Cause.text(e)
                            + " (expected: a kernel with TUNSETOFFLOAD)",
                    e);
        }
    }

    /** Reads the next packet with its header. Returns its length. Blocks. */
    int read(Pointer buffer, int capacity) {
        return (int) read(descriptor, buffer, (long) capacity);
    }

    void write(Pointer buffer, int length) {
        write(descriptor, buffer, (long) length);
    }

    @Override
    public void close() {
        close(descriptor);
    }
}
