package io.zitipekko.actors.router;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A controller's id as its channel reported it (protocol/03 section 6.3). Opaque text. */
public record ControllerId(String value) {
    public ControllerId {
        Objects.requireNonNull(value, "value");
        if (value.isEmpty()) {
            throw new IllegalArgumentException(
                    "controller id is empty (expected: the id of the controller's certificate)");
        }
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
