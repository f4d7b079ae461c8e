package io.zitipekko.actors.model.id;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import org.jspecify.annotations.Nullable;

/** The id of an authenticator. Do not parse it. */
public record AuthenticatorId(@JsonValue String value) implements EntityId {
    /** The authenticator of a log-in by external id, which has no stored one. OpenZiti uses the same word. */
    public static final AuthenticatorId INTERNAL = new AuthenticatorId("internal");

    @JsonCreator
    public AuthenticatorId {
        EntityId.check(value);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof AuthenticatorId that && value.equals(that.value);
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
