package io.zitipekko.actors.controller.history;

import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * The records that pass between this controller's history and those of the others. No method blocks. Each stage completes
 * when its work is on the disk, or fails with {@link History.Unavailable}.
 */
public interface Custody {

    /** Records and gaps on their way. */
    record Parcel(List<HistoryRecord> records, List<Loss> gaps) {

        public Parcel {
            records = List.copyOf(records);
            gaps = List.copyOf(gaps);
        }

        public static Parcel of(List<HistoryRecord> records) {
            return new Parcel(records, List.of());
        }
    }

    /** @param person whose records are missing; {@link Named#NONE} if the gap is no person's */
    record Loss(HistoryPage.Gap gap, Named person) {}

    /** Adds what this history does not have yet, so it is safe to repeat. */
    CompletionStage<Void> take(Parcel parcel);

    /** Deletes what another controller has taken. The audit trail stays, because every controller keeps it. */
    CompletionStage<Void> release(Parcel parcel);

    /** Some of this history's gaps; none if it has none. */
    CompletionStage<Parcel> gaps();

    /** The position up to which this history has another controller's audit trail; -1 if it was never copied. */
    CompletionStage<Long> copiedUpTo(String controller);

    CompletionStage<Void> markCopied(String controller, long position);
}
