package io.zitipekko.actors.model.type;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.HistoryPeriod;
import io.zitipekko.actors.model.id.HistoryPeriodId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The entity type of the history's period. A network has at most one. */
public final class HistoryPeriods {
    public static final EntityType<HistoryPeriod> TYPE = EntityType.named(
                    "history-periods", HistoryPeriod.class, HistoryPeriodId::new)
            .build();

    /** A stolen administrator's login must not erase the records of its own work. A shorter period needs the config file. */
    public static final int MIN_DAYS = 7;

    public static final int MAX_DAYS = 3650;

    private static final HistoryPeriodId ID = new HistoryPeriodId("history");

    private HistoryPeriods() {}

    /** Empty until an administrator has set one. */
    public static Optional<Duration> of(Entities entities) {
        return entities.get(TYPE, ID).map(period -> Duration.ofDays(period.days()));
    }

    public static List<Change> set(long days, Entities entities, Instant now) {
        if (days < MIN_DAYS || days > MAX_DAYS) {
            throw FieldRules.invalid("days", days, "expected " + MIN_DAYS + " to " + MAX_DAYS);
        }
        HistoryPeriod before = entities.get(TYPE, ID).orElse(null);
        Entity.Meta meta = before == null
                ? Entity.Meta.created(now, Map.of())
                : before.meta().updated(now, Map.of());
        return before != null && before.days() == days
                ? List.of()
                : List.of(new Change.Put<>(TYPE, new HistoryPeriod(ID, meta, (int) days), before));
    }
}
