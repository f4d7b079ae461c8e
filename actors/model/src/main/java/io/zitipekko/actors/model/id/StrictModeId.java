package io.zitipekko.actors.model.id;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import org.jspecify.annotations.Nullable;

/** The id of the one entry that makes a network strict. */
public record StrictModeId(@JsonValue String value) implements EntityId {
    @JsonCreator
    public StrictModeId {
        EntityId.check(value);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof StrictModeId that && value.equals(that.value);
    }

    @Override
    public int hashCode() {
        return value.hashCode();
    }

    @Override
    public String toString() {
        return value;
    }
}
