package io.zitipekko.actors.controller.history;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * Who has dialed which service, by one controller's records. A user is a person, or an identity that has none.
 *
 * @param since from when on it has all records, apart from the gaps
 * @param users their ids
 * @param gaps when the latest gap ended, by the user whose records are missing, or under {@link #ANYBODY}
 */
public record RecordedUse(Instant since, List<String> users, List<OfService> services, Map<String, Instant> gaps) {
    public static final String ANYBODY = "";

    /**
     * In columns, because a company's pairs must fit in one message.
     *
     * @param users positions in {@link RecordedUse#users}
     * @param lastSeconds since 1970: the end of the latest connection, or now if one is open
     */
    public record OfService(String id, List<Integer> users, List<Long> counts, List<Long> lastSeconds) {}
}
