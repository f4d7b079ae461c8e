package io.zitipekko.actors.controller.raft.artery;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Time-outs of requests to each member. A large request may need longer on a slow line. If its answer is too late, the
 * sender repeats it, and the repetition waits behind the first copy. So each repetition has twice the time, up to a
 * second for each 64 KiB. A request that was lost is still repeated soon.
 */
final class RequestLimits {
    private static final int BYTES_IN_A_SECOND = 64 << 10;

    private final Duration usual;
    private final Map<String, Duration> patience = new ConcurrentHashMap<>();

    RequestLimits(Duration usual) {
        this.usual = usual;
    }

    Duration of(String nodeId, int bytes) {
        Duration longest = usual.plusSeconds(bytes / BYTES_IN_A_SECOND);
        Duration wanted = patience.getOrDefault(nodeId, usual);
        return wanted.compareTo(longest) < 0 ? wanted : longest;
    }

    /** Notes that no answer came in this time. */
    void exceeded(String nodeId, int bytes, Duration limit) {
        if (bytes >= BYTES_IN_A_SECOND) {
            patience.put(nodeId, limit.multipliedBy(2));
        }
    }

    /** Forgets the time that a controller took: that was another process. */
    void forget(String nodeId) {
        patience.remove(nodeId);
    }

    /** Notes the time of an answer. */
    void answered(String nodeId, int bytes, Duration after) {
        if (bytes >= BYTES_IN_A_SECOND && after.multipliedBy(2).compareTo(usual) < 0) {
            patience.remove(nodeId);
        }
    }
}
