package io.zitipekko.transport.dial;

import io.zitipekko.transport.system.SystemError;
import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Source ports below 1024, by which servers such as NFS recognize root. The system never chooses one by itself. Thread-safe. */
public final class LowPorts {
    /** Linux's NFS client leaves the lower ones to servers too. */
    private static final int FIRST = 665;

    private static final int LAST = 1023;
    private static final int COUNT = LAST - FIRST + 1;

    /** Taking turns keeps a port unused for long, while a server may still remember its last connection. */
    private static final AtomicInteger NEXT = new AtomicInteger();

    interface Attempt<T> {
        /** @throws BindException if this port cannot be used */
        T from(InetSocketAddress own) throws IOException;
    }

    private LowPorts() {}

    public static boolean isLow(int port) {
        return port > 0 && port <= LAST;
    }

    /** Why this process gets no low port now. Sends nothing. */
    public static Optional<String> problem() {
        try (DatagramChannel trial = DatagramChannel.open()) {
            take(InetAddress.getLoopbackAddress(), trial::bind);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(Cause.text(e));
        }
    }

    /**
     * Tries each port once, until an attempt succeeds.
     *
     * @param own null for any address
     */
    static <T> T take(@Nullable InetAddress own, Attempt<T> attempt) throws IOException {
        int start = NEXT.getAndIncrement();
        String last = "";
        for (int i = 0; i < COUNT; i++) {
            try {
                T taken = attempt.from(new InetSocketAddress(own, FIRST + Math.floorMod(start + i, COUNT)));
                NEXT.addAndGet(i);
                return taken;
            } catch (BindException e) {
                // With this one as its cause, a failure would be explained as that of a listener.
                if (SystemError.PERMISSION_DENIED.isReportedBy(e)) {
                    throw new IOException("a source port below 1024 needs root or CAP_NET_BIND_SERVICE on the host");
                }
                last = Cause.text(e);
            }
        }
        throw new IOException("none of the host's source ports from " + FIRST + " to " + LAST + " is free (" + last
                + "): close other connections, or add a host");
    }
}
