package io.zitipekko.bodies;

import io.zitipekko.bodies.schema.Doc;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What one controller has contributed to a page of the history. */
public record HistoryCoverage(
        String id,
        @Doc("Empty if it replied.") String problem,
        @Nullable Instant oldest,
        @Doc("Its newest 100.") List<HistoryGap> gaps) {}
