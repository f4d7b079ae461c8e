package io.zitipekko.transport.tcp;

import io.zitipekko.transport.linux.TcpInfo;

/**
 * Helps BBR out of its startup phase, in which it sends bursts at almost three times the line's rate. BBR leaves that phase
 * only while data waits in the socket, which the windows of circuits prevent. The bursts would overflow the line's queue for
 * good, and each repair delays all connections by a round trip. So once the line is full, the socket is held to its rate.
 * Then data waits, and BBR moves on. Not thread-safe.
 */
final class BbrStartup {
    static final long UNLIMITED = -1;

    /** BBR's own rule: the line is full if the bandwidth has not grown by a quarter in three round trips. */
    private static final int ROUND_TRIPS = 3;

    /** With fewer segments in flight, a long RTT may come from delayed acknowledgements. */
    private static final int BULK_SEGMENTS = 64;

    private static final long QUEUE_NANOS = 10_000_000;

    private static final long JITTER_NANOS = 50_000_000;

    private long plateau;
    private long plateauSince;
    private boolean full;

    /**
     * BBR takes over the socket's least RTT of the last five minutes. If the path has become much longer since, its window
     * would be a fraction of what the path holds, and a download would crawl.
     */
    static boolean canBegin(TcpInfo tcp) {
        return tcp.rtt() - tcp.leastRtt() <= Math.max(tcp.leastRtt(), JITTER_NANOS);
    }

    /** The highest pacing rate for now. */
    long pacingLimit(TcpInfo tcp, long now) {
        long rate = tcp.startupRate();
        if (rate <= 0) {
            return UNLIMITED;
        }
        if (rate > plateau + plateau / 4) {
            plateau = rate;
            plateauSince = now;
            full = false;
        }
        // Without a queue, it is the application that limits the rate.
        full |= now - plateauSince > ROUND_TRIPS * tcp.rtt()
                && tcp.unacknowledged() >= BULK_SEGMENTS
                && tcp.rtt() - tcp.leastRtt() > QUEUE_NANOS;
        return full ? rate + rate / 16 : UNLIMITED;
    }
}
