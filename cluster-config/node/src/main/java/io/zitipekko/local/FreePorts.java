package io.zitipekko.local;

import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/** Finds free ports on this machine, for whole networks and for their tests and measurements. */
public final class FreePorts {
    private static final int ATTEMPTS = 1000;

    /**
     * Operating systems use ports from 32768 for outgoing connections. Such a port may be free now and taken a moment
     * later, before a node listens on it.
     */
    private static final int FIRST = 10_000;

    private static final int END = 32_768;

    private FreePorts() {}

    /** The first of {@code count} adjacent free ports. */
    public static int neighbors(int count) {
        for (int attempt = 0; count < END - FIRST && attempt < ATTEMPTS; attempt++) {
            int base = ThreadLocalRandom.current().nextInt(FIRST, END - count);
            if (IntStream.range(base, base + count).allMatch(FreePorts::isFree)) {
                return base;
            }
        }
        throw new IllegalStateException("no " + count + " neighboring ports are free on this machine");
    }

    /** Whether the port is free at the moment. */
    public static boolean isFree(int port) {
        return obstacle(port).isEmpty();
    }

    /** The reason why no process can listen on the port at the moment; empty when it is free. */
    public static Optional<String> obstacle(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(Explanation.of(e));
        }
    }
}
