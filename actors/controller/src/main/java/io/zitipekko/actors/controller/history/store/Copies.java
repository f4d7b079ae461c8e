package io.zitipekko.actors.controller.history.store;

import io.zitipekko.actors.controller.history.Custody.Loss;
import io.zitipekko.actors.controller.history.Custody.Parcel;
import io.zitipekko.actors.controller.history.HistoryPage.Cause;
import io.zitipekko.actors.controller.history.HistoryPage.Gap;
import io.zitipekko.actors.controller.history.HistoryRecord;
import io.zitipekko.actors.controller.history.HistoryRecord.Kind;
import java.sql.SQLException;
import java.util.List;
import java.util.OptionalLong;

/** The statements of {@link io.zitipekko.actors.controller.history.Custody}. */
record Copies(HistoryFile file) {

    /** A record's position moves by a microsecond for each other record in its way. */
    private static final long MOVED = 1000;

    /** A controller that records an event later than this was cut off, and its time is wrong. */
    private static final long LATE = 1_000_000;

    private static final int GAPS_AT_ONCE = 500;
    private static final String IS_GAP = "cause = ? AND device_id = ? AND device = ? AND person_id = ? AND start = ?";

    /** With the parameters of {@link #values}. */
    private static final String SAYS_THE_SAME = "kind = ?2 AND result = ?3 AND detail = ?4"
            + " AND ifnull((SELECT ref FROM names WHERE id = person), '') = ?6"
            + " AND ifnull((SELECT ref FROM names WHERE id = device), '') = ?7"
            + " AND ifnull((SELECT ref FROM names WHERE id = service), '') = ?8";

    interface Work<T> {
        T on(Copies copies) throws SQLException;
    }

    /** @return how many records were new */
    int take(Parcel parcel) throws SQLException {
        int added = 0;
        for (HistoryRecord record : parcel.records()) {
            if (!hasSame(record) && !hasOwn(record)) {
                // A copy counts against its author, as the original does.
                String author = record.device().id().isEmpty()
                        ? record.person().id()
                        : record.device().id();
                file.add(record, "copies of " + record.kind() + " " + record.result() + " " + author, "");
                added++;
            }
        }
        for (Loss sent : parcel.gaps()) {
            Loss loss = inherited(sent);
            if (file.sql
                    .number("SELECT 1 FROM gaps WHERE " + IS_GAP, keyOf(loss))
                    .isEmpty()) {
                file.add(loss.gap(), loss.person());
            }
        }
        return added;
    }

    /** Answers would otherwise say that this controller was down. */
    private static Loss inherited(Loss loss) {
        Gap gap = loss.gap();
        return gap.cause() == Cause.STOPPED || gap.cause() == Cause.CRASHED
                ? new Loss(new Gap(gap.from(), gap.to(), Cause.INHERITED, gap.device(), gap.lost()), loss.person())
                : loss;
    }

    /** Finds an earlier copy, and an original that has no id. */
    private boolean hasSame(HistoryRecord record) throws SQLException {
        return file.sql
                .number(
                        "SELECT 1 FROM records WHERE position BETWEEN ?1 - " + MOVED + " AND ?1 + " + MOVED
                                + " AND (connection = ?5 OR connection IS NULL) AND " + SAYS_THE_SAME,
                        values(record.position(), record))
                .isPresent();
    }

    private static Object[] values(long first, HistoryRecord record) {
        return new Object[] {
            first,
            record.kind().ordinal(),
            record.result().ordinal(),
            Columns.ofDetail(record),
            Columns.ofCircuit(record.sharedId()),
            record.person().id(),
            record.device().id(),
            record.service().id()
        };
    }

    /**
     * Whether this controller has recorded the same event. A copy never changes what the record says, because its
     * sender may be stolen. It only corrects the time of a record that came late, and not into a period that was already copied.
     */
    private boolean hasOwn(HistoryRecord record) throws SQLException {
        if (record.eventId().isEmpty()) {
            return false;
        }
        OptionalLong own = file.sql.number(
                "SELECT position FROM records INDEXED BY by_connection WHERE hash = ? AND connection = ? AND kind = ?",
                Columns.hashOfCircuit(record.eventId()),
                Columns.ofCircuit(record.eventId()),
                record.kind().ordinal());
        if (own.isPresent() && own.getAsLong() > record.position() + LATE) {
            file.sql.change(
                    "UPDATE OR IGNORE records SET position = ?1 WHERE position = ?2"
                            + " AND ?1 > (SELECT ifnull(max(position), -1) FROM copied)",
                    record.position(),
                    own.getAsLong());
        }
        return own.isPresent();
    }

    /** Adds this controller's own record. An answer has only the earliest of an event, so a copy that differs must go. */
    void addOwn(HistoryRecord record, String account) throws SQLException {
        if (!record.eventId().isEmpty()) {
            file.sql.change(
                    "DELETE FROM records INDEXED BY by_connection WHERE hash = ?1 AND connection = ?5 AND NOT ("
                            + SAYS_THE_SAME + ")",
                    values(Columns.hashOfCircuit(record.eventId()), record));
        }
        file.add(record, account, "");
    }

    /** @return how many records were deleted */
    int release(Parcel parcel) throws SQLException {
        int deleted = 0;
        for (HistoryRecord record : parcel.records()) {
            if (Kind.LOCAL.contains(record.kind())) {
                deleted += file.sql.change("DELETE FROM records WHERE position = ?", record.position());
            }
        }
        for (Loss loss : parcel.gaps()) {
            file.sql.change("DELETE FROM gaps WHERE " + IS_GAP, keyOf(loss));
        }
        return deleted;
    }

    private static Object[] keyOf(Loss loss) {
        Gap gap = loss.gap();
        return new Object[] {
            gap.cause().ordinal(),
            gap.device().id(),
            gap.device().name(),
            loss.person().id(),
            HistoryRecord.positionOf(gap.from())
        };
    }

    Parcel gaps() throws SQLException {
        return new Parcel(
                List.of(),
                file.sql.rows(
                        "SELECT start, end, cause, device_id, device, lost, person_id, person FROM gaps ORDER BY rowid LIMIT "
                                + GAPS_AT_ONCE,
                        row -> new Loss(HistoryReader.gap(row), HistoryReader.named(row, 7))));
    }

    long upTo(String controller) throws SQLException {
        return file.sql
                .number("SELECT position FROM copied WHERE controller = ?", controller)
                .orElse(-1);
    }

    long mark(String controller, long position) throws SQLException {
        file.sql.change("INSERT OR REPLACE INTO copied VALUES(?, ?)", controller, position);
        return position;
    }
}
