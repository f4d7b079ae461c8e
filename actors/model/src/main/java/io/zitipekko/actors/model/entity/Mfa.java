package io.zitipekko.actors.model.entity;

import io.soabase.recordbuilder.core.RecordBuilder;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.MfaId;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An identity's enrollment for one-time passwords, TOTP (protocol/05 section 9.5).
 *
 * @param identityId unique
 * @param verified whether the identity has confirmed the enrollment with a code; from then on each log-in needs a code
 * @param secret shared with the identity's authenticator app; base32
 * @param recoveryCodes the unused recovery codes
 * @param lastStep the codes of this time step and of earlier ones cannot be used for a log-in any more
 * @param wrongCodes the wrong codes since the last correct one
 * @param pausedUntil no code is accepted until this time; null if there is no pause
 */
@RecordBuilder
public record Mfa(
        MfaId id,
        Meta meta,
        IdentityId identityId,
        boolean verified,
        String secret,
        List<String> recoveryCodes,
        long lastStep,
        int wrongCodes,
        @Nullable Instant pausedUntil)
        implements Entity, MfaBuilder.With {
    public Mfa {
        recoveryCodes = Immutable.list(recoveryCodes);
    }

    /** Whether codes are refused at this time because there were too many wrong ones. */
    public boolean paused(Instant now) {
        return pausedUntil != null && now.isBefore(pausedUntil);
    }

    @Override
    public String toString() {
        return "Mfa[" + id + ", identity " + identityId + ", " + (verified ? "verified" : "not verified") + ", ***]";
    }
}
