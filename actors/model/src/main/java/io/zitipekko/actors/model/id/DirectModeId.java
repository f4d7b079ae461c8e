package io.zitipekko.actors.model.id;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import org.jspecify.annotations.Nullable;

/** The id of the one entry that turns direct paths on. */
public record DirectModeId(@JsonValue String value) implements EntityId {
    @JsonCreator
    public DirectModeId {
        EntityId.check(value);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof DirectModeId that && value.equals(that.value);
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
