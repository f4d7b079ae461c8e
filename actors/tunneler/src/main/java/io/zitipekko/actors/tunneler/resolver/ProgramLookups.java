package io.zitipekko.actors.tunneler.resolver;

import com.sun.jna.Pointer;
import io.zitipekko.transport.address.IpLiteral;
import io.zitipekko.transport.linux.LibC;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Looks names up through the C library, as programs do, and without the JVM's cache. */
public final class ProgramLookups {
    /** The C library may wait for a minute, and cannot be interrupted. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final Executor THREADS = new ThreadPoolExecutor(
            0,
            32,
            1,
            TimeUnit.MINUTES,
            new SynchronousQueue<>(),
            task -> {
                Thread thread = new Thread(task, "ziti.lookup");
                thread.setDaemon(true);
                return thread;
            },
            // The lookup then times out, as the 32 before it have.
            new ThreadPoolExecutor.DiscardPolicy());

    /** Most programs pass it. The C library then asks only for the IP versions of which the machine has an address. */
    private static final int AI_ADDRCONFIG = 0x20;

    // The offsets in struct addrinfo.
    private static final int FAMILY = 4;
    private static final int ADDRESS = 24;
    private static final int NEXT = 40;

    private ProgramLookups() {}

    /** The addresses in the order in which programs try them. None for an unknown name, and after a timeout. Blocks. */
    public static List<InetAddress> of(String name) {
        return CompletableFuture.supplyAsync(() -> getaddrinfo(name), THREADS)
                .completeOnTimeout(List.of(), TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    private static List<InetAddress> getaddrinfo(String name) {
        int[] hints = new int[12];
        hints[0] = AI_ADDRCONFIG;
        hints[2] = LibC.SOCK_STREAM;
        long[] first = new long[1];
        if (LibC.getaddrinfo(name, null, hints, first) != 0) {
            return List.of();
        }
        try {
            List<InetAddress> found = new ArrayList<>();
            for (Pointer entry = new Pointer(first[0]); entry != null; entry = entry.getPointer(NEXT)) {
                Pointer address = entry.getPointer(ADDRESS);
                boolean v6 = entry.getInt(FAMILY) == LibC.AF_INET6;
                found.add(IpLiteral.of(v6 ? address.getByteArray(8, 16) : address.getByteArray(4, 4)));
            }
            return found;
        } finally {
            LibC.freeaddrinfo(new Pointer(first[0]));
        }
    }
}
