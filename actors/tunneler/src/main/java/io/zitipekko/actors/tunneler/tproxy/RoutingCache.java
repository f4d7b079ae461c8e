package io.zitipekko.actors.tunneler.tproxy;

import com.sun.jna.LastErrorException;
import io.zitipekko.transport.linux.LibC;
import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.LoggerFactory;

/**
 * Keeps what {@code ip} has printed until the kernel reports a change of the routing. The kernel queues that report before the
 * program that makes the change gets its result, so the next read sees it. Without reports, nothing is kept. Thread-safe; blocks.
 */
final class RoutingCache {
    /** A few changes, such as the expiry of a route, are reported late. */
    private static final long MAX_NANOS = Duration.ofSeconds(30).toNanos();

    private static final int AF_NETLINK = 16;
    private static final int MSG_DONTWAIT = 0x40;
    private static final int EAGAIN = 11;
    private static final int ENOBUFS = 105;
    /** Links, and the addresses, routes and rules of both IP versions, and next hops. Routes vanish silently with some of these. */
    private static final int[] GROUPS = {1, 5, 7, 8, 9, 11, 19, 32};

    static final RoutingCache OF_THIS_MACHINE = new RoutingCache();

    interface Read {
        String output() throws IOException;
    }

    private final int reports = subscribe();
    private final Map<String, String> outputs = new HashMap<>();
    private long clearedAt = System.nanoTime();

    private RoutingCache() {}

    /** @param command tells this read from all others */
    synchronized String get(String command, Read read) throws IOException {
        if (hasChanged() || System.nanoTime() - clearedAt > MAX_NANOS) {
            outputs.clear();
            clearedAt = System.nanoTime();
        }
        String output = outputs.containsKey(command) ? outputs.get(command) : read.output();
        outputs.put(command, output);
        return output;
    }

    /** Takes the waiting reports. On a busy router they may never end. */
    private boolean hasChanged() {
        for (int taken = 0; reports >= 0 && taken < 1000; taken++) {
            try {
                LibC.recv(reports, new byte[1], 1, MSG_DONTWAIT);
            } catch (LastErrorException e) {
                if (e.getErrorCode() != ENOBUFS) {
                    return taken > 0 || e.getErrorCode() != EAGAIN;
                }
            }
        }
        return true;
    }

    /** Returns a netlink socket, or -1. */
    private static int subscribe() {
        int groups = 0;
        for (int group : GROUPS) {
            groups |= 1 << (group - 1);
        }
        ByteBuffer address = ByteBuffer.allocate(12).order(ByteOrder.nativeOrder());
        address.putShort(0, (short) AF_NETLINK).putInt(8, groups);
        int socket = -1;
        try {
            socket = LibC.socket(AF_NETLINK, LibC.SOCK_DGRAM | LibC.CLOEXEC, 0);
            LibC.bind(socket, address.array(), address.capacity());
            return socket;
        } catch (LastErrorException e) {
            LibC.close(socket);
            LoggerFactory.getLogger(RoutingCache.class).debug("the kernel reports no routes: {}", Cause.text(e));
            return -1;
        }
    }
}
