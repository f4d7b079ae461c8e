package io.zitipekko.transport.tls.listener;

import com.sun.management.OperatingSystemMXBean;
import io.zitipekko.transport.address.AddressRange;
import io.zitipekko.transport.text.GoDuration;
import io.zitipekko.transport.tls.engine.NativeTls;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;

/**
 * Limits on peers that are not authenticated yet (protocol/01 section 13, S6).
 *
 * @param handshakeTimeout time for the ClientHello, and again for the rest of the handshake
 * @param maxHandshakesPerAddress concurrent unfinished handshakes from one IP address. As many again may lack their
 *     ClientHello
 * @param maxConnections open connections, finished handshakes included
 * @param lastBytesTimeout time that a peer has for the last bytes of a connection that has ended here
 * @param loadBalancers may tell a client's address with the PROXY protocol. All limits then count for that address
 * @param rateLimited whether handshakes wait while the node is busy
 */
public record ListenerLimits(
        Duration handshakeTimeout,
        int maxHandshakesPerAddress,
        int maxConnections,
        Duration lastBytesTimeout,
        List<AddressRange> loadBalancers,
        boolean rateLimited) {
    /** The first handshake of a JVM takes a busy machine many seconds. The quotas bound what a silent peer can hold. */
    public static final Duration HANDSHAKE = Duration.ofSeconds(20);

    /** Slow peers need it for what their socket and its stage can hold. */
    public static final Duration LAST_BYTES = Duration.ofMinutes(1);

    /** The heap that each connection may need, with its place in the tables of a node. */
    private static final int HEAP_OF_CONNECTION = 40 * 1024;

    private static final int MAX_CONNECTIONS = 65_536;

    /** What a node may need outside the heap without any connection: classes, code, stacks and buffers. */
    private static final long OUTSIDE_OF_JVM = 512L << 20;

    /** As many connections as fit into the heap of this JVM, and into the memory of its machine or container. */
    public static final ListenerLimits DEFAULT = new ListenerLimits(
            HANDSHAKE, 256, connectionsFor(Runtime.getRuntime().maxMemory(), totalMemory()));

    public ListenerLimits {
        loadBalancers = List.copyOf(loadBalancers);
        if (handshakeTimeout.isNegative() || handshakeTimeout.isZero()) {
            throw new IllegalArgumentException(
                    "handshakeTimeout: " + GoDuration.text(handshakeTimeout) + " (expected: > 0)");
        }
        if (maxHandshakesPerAddress < 1) {
            throw new IllegalArgumentException(
                    "maxHandshakesPerAddress: " + maxHandshakesPerAddress + " (expected: >= 1)");
        }
        if (maxConnections < 1) {
            throw new IllegalArgumentException("maxConnections: " + maxConnections + " (expected: >= 1)");
        }
    }

    /** Peers have a minute for the last bytes. */
    public ListenerLimits(Duration handshakeTimeout, int maxHandshakesPerAddress, int maxConnections) {
        this(handshakeTimeout, maxHandshakesPerAddress, maxConnections, LAST_BYTES, List.of(), true);
    }

    /** A small machine has less than {@link #OUTSIDE_OF_JVM} to spare, but its connections still get an eighth. */
    static int connectionsFor(long heap, long memory) {
        long outside = Math.max(memory - heap - OUTSIDE_OF_JVM, memory / 8);
        long fitting = Math.min(heap / HEAP_OF_CONNECTION, outside / NativeTls.MEMORY_OF_CONNECTION);
        return (int) Math.min(MAX_CONNECTIONS, fitting);
    }

    /** The container's limit, if there is one. Unlimited if the runtime cannot tell. */
    private static long totalMemory() {
        long total = ModuleLayer.boot().findModule("jdk.management").isPresent()
                        && ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
                ? system.getTotalMemorySize()
                : 0;
        return total > 0 ? total : Long.MAX_VALUE;
    }

    public ListenerLimits withHandshakeTimeout(Duration timeout) {
        return new ListenerLimits(
                timeout, maxHandshakesPerAddress, maxConnections, lastBytesTimeout, loadBalancers, rateLimited);
    }

    public ListenerLimits withLastBytesTimeout(Duration timeout) {
        return new ListenerLimits(
                handshakeTimeout, maxHandshakesPerAddress, maxConnections, timeout, loadBalancers, rateLimited);
    }

    public ListenerLimits withLoadBalancers(List<AddressRange> named) {
        return new ListenerLimits(
                handshakeTimeout, maxHandshakesPerAddress, maxConnections, lastBytesTimeout, named, rateLimited);
    }

    public ListenerLimits withRateLimit(boolean on) {
        return new ListenerLimits(
                handshakeTimeout, maxHandshakesPerAddress, maxConnections, lastBytesTimeout, loadBalancers, on);
    }
}
