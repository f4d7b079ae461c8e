package io.zitipekko.actors.model.type.people;

import io.zitipekko.actors.model.entity.Entity.Meta;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** State that is kept in an entity's tags, because controllers of every release pass those on. Pure. */
final class Tags {
    private Tags() {}

    static Meta with(Meta meta, String tag, Object value) {
        Map<String, Object> tags = new HashMap<>(meta.tags());
        tags.put(tag, value);
        return meta.updated(meta.updatedAt(), tags);
    }

    static Meta without(Meta meta, String tag) {
        Map<String, Object> tags = new HashMap<>(meta.tags());
        tags.remove(tag);
        return meta.updated(meta.updatedAt(), tags);
    }

    /** In whole seconds, as tokens have their times. */
    static Meta withTime(Meta meta, String tag, Instant time) {
        return with(meta, tag, Long.toString(time.getEpochSecond()));
    }

    static Optional<Instant> time(Meta meta, String tag) {
        return meta.tags().get(tag) instanceof String seconds && seconds.matches("[0-9]{1,12}")
                ? Optional.of(Instant.ofEpochSecond(Long.parseLong(seconds)))
                : Optional.empty();
    }
}
