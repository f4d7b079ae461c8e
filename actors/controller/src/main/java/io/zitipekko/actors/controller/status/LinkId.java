package io.zitipekko.actors.controller.status;

import io.zitipekko.actors.model.id.EntityId;
import org.jspecify.annotations.Nullable;

/** The id of a link. The dialing router chooses it and keeps it when it dials again (protocol/03 section 9.3). */
public record LinkId(String value) {
    public LinkId {
        EntityId.check(value);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof LinkId that && value.equals(that.value);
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
