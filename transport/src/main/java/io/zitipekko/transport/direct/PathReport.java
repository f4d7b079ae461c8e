package io.zitipekko.transport.direct;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;

/**
 * How the connections of one service with one peer travel, or how the last ones did.
 *
 * @param peer the name of the other end's identity; empty unless it is verified
 * @param open the number of open connections
 * @param direct how many of them use the direct path at this moment. An idle one does not
 * @param directBytes sent and received on direct paths, also by connections that have closed
 * @param routedBytes the same through routers
 * @param path the direct path that these connections take while data flows
 * @param whyNot why they have none, or why the last one had none; empty if it had one
 */
public record PathReport(
        String service,
        boolean hosted,
        String peer,
        int open,
        int direct,
        long directBytes,
        long routedBytes,
        Optional<Path> path,
        String whyNot) {
    static final String TOO_YOUNG = "the connection has not been open for long enough";
    static final String SEARCHING = "a direct path is being searched";

    /** False until a search has had its turn, unless none is allowed. */
    public boolean isSettled() {
        return !whyNot.equals(TOO_YOUNG) && !whyNot.equals(SEARCHING);
    }

    /** @param address of the other end */
    public record Path(InetSocketAddress address, Duration roundTrip) {}
}
