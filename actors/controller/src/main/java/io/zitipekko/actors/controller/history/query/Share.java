package io.zitipekko.actors.controller.history.query;

import io.zitipekko.actors.controller.history.HistoryPage;
import io.zitipekko.actors.controller.history.HistoryRecord;
import io.zitipekko.actors.controller.history.Named;
import java.util.List;

/**
 * What one controller contributes to an answer.
 *
 * @param problem why records of this controller are missing; empty if it has replied
 */
public record Share(String controller, HistoryPage page, String problem) {
    /** What the names of a record's fields, and its numbers, take in a message. */
    private static final int FIXED_SIZE = 600;

    private static final int PERMIT_SIZE = 40;

    static Share missing(String controller, String problem) {
        return new Share(controller, new HistoryPage(List.of(), false, List.of(), null), problem);
    }

    /** How many of the first records fit in so many characters. One always does, so that paging goes on. */
    static int fitting(List<HistoryRecord> records, int characters) {
        long left = characters;
        for (int i = 0; i < records.size(); i++) {
            left -= size(records.get(i));
            if (left < 0) {
                return Math.max(1, i);
            }
        }
        return records.size();
    }

    private static long size(HistoryRecord record) {
        long size = FIXED_SIZE
                + size(record.person())
                + size(record.device())
                + size(record.otherPerson())
                + size(record.otherDevice())
                + size(record.service())
                + size(record.host())
                + record.detail().length()
                + record.action().length()
                + record.fact().json().length()
                + record.sharedId().length();
        for (HistoryRecord.Permit permit : record.allowedBy()) {
            size += PERMIT_SIZE
                    + size(new Named(permit.id(), permit.name()))
                    + permit.reason().length();
        }
        return size;
    }

    private static long size(Named named) {
        return (long) named.id().length() + named.name().length();
    }
}
