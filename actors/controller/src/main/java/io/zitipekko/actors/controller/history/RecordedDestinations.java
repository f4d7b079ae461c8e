package io.zitipekko.actors.controller.history;

import io.zitipekko.bodies.destination.Destination;
import java.time.Instant;
import java.util.List;

/**
 * Who has reached which destination of one service, by one controller's records. A user is a person, or an identity that has none.
 *
 * @param users their ids
 * @param destinations the busiest first
 * @param more whether further ones are left out
 * @param unknown the connections whose destination is not recorded
 */
public record RecordedDestinations(List<String> users, List<OfDestination> destinations, boolean more, long unknown) {
    /** Of one answer. */
    public static final int MAX_COUNT = 20_000;

    /**
     * @param since only for the users who have reached a destination since then. Their counts run from the start of the history
     * @param most limit on the destinations
     */
    public record Query(String service, Instant since, int most) {}

    /**
     * In columns, because a company's pairs must fit in one message.
     *
     * @param users positions in {@link RecordedDestinations#users}
     * @param lastSecond since 1970: the end of the latest connection, or now if one is open
     */
    public record OfDestination(Destination destination, List<Integer> users, List<Long> counts, long lastSecond) {}
}
