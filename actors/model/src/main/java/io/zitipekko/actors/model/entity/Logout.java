package io.zitipekko.actors.model.entity;

import io.zitipekko.actors.model.id.IdentityId;
import java.time.Instant;

/**
 * The end of all logins of an identity up to a time, whatever their kind. It stays as long as the identity does, because an SSH command
 * has no expiry.
 *
 * @param id the identity's id
 * @param at later than that of each former logout, also if the clock was set back
 */
public record Logout(IdentityId id, Meta meta, Instant at, Reason reason) implements Entity {
    public enum Reason {
        DISABLED,
        RE_ENROLLED,
        MAY_NOT_JOIN,
        /** An administrator has asked for it. */
        ORDERED
    }
}
