package io.zitipekko.actors.model.id;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import org.jspecify.annotations.Nullable;

/** The node id of a controller. Do not parse it. */
public record ControllerId(@JsonValue String value) implements EntityId {
    @JsonCreator
    public ControllerId {
        EntityId.check(value);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ControllerId that && value.equals(that.value);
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
