package io.zitipekko.actors.model.entity;

import io.soabase.recordbuilder.core.RecordBuilder;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.MfaId;
import io.zitipekko.actors.model.id.PersonId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An identity's enrollment for one-time passwords, TOTP (protocol/05 section 9.5).
 *
 * @param identityId unique; null if the app has outlived its device
 * @param personId the person for whom the app works whatever becomes of its device; null if it goes with its identity
 * @param verified whether the identity has confirmed the enrollment with a code; from then on each log-in needs a code
 * @param secret shared with the identity's authenticator app; base32
 * @param recoveryCodes the unused recovery codes
 * @param lastStep the codes of this time step and of earlier ones cannot be used for a log-in any more
 * @param wrongCodes the wrong codes since the last correct one
 * @param pausedUntil no code is accepted until this time; null if there is no pause
 * @param lastUse null unless several devices take its codes
 */
@RecordBuilder
public record Mfa(
        MfaId id,
        Meta meta,
        @Nullable IdentityId identityId,
        @Nullable PersonId personId,
        boolean verified,
        String secret,
        List<String> recoveryCodes,
        long lastStep,
        int wrongCodes,
        @Nullable Instant pausedUntil,
        @Nullable LastUse lastUse)
        implements Entity, MfaBuilder.With {
    /**
     * After this many wrong codes in a row, codes are refused for 30 seconds. Each further wrong code doubles this pause, up
     * to one day. An attacker who knows the password therefore has about 400 guesses per year, and one guess in 300,000 is
     * correct.
     */
    public static final int FREE_WRONG_CODES = 5;

    /** The clocks of two controllers may differ this much. A stored time that is further ahead is wrong. */
    public static final Duration CLOCK_SKEW = Duration.ofMinutes(5);

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(30);
    private static final Duration MAX_PAUSE = Duration.ofDays(1);

    public Mfa {
        recoveryCodes = Immutable.list(recoveryCodes);
    }

    /**
     * The latest code that was accepted for any purpose. Nobody else may give it again.
     *
     * @param by the id of the device, or of the person in the portal
     */
    public record LastUse(String by, long step) {}

    /** Whether codes are refused at this time because there were too many wrong ones. */
    public boolean paused(Instant now) {
        // A pause that begins in the future was stored while the clock was ahead.
        return pausedUntil != null
                && now.isBefore(pausedUntil)
                && !now.plus(CLOCK_SKEW).isBefore(pausedUntil.minus(pause(wrongCodes)));
    }

    /** This enrollment after one more wrong code. */
    public Mfa withWrongCode(Instant now) {
        int wrong = wrongCodes + 1;
        return with().wrongCodes(wrong)
                .pausedUntil(wrong < FREE_WRONG_CODES ? null : now.plus(pause(wrong)))
                .build();
    }

    /** This enrollment after a correct code, or after an administrator has ended its pause. */
    public Mfa withoutWrongCodes() {
        return with().wrongCodes(0).pausedUntil(null).build();
    }

    private static Duration pause(int wrong) {
        // 16 doublings already exceed the longest pause. The limit prevents an overflow.
        Duration pause = FIRST_PAUSE.multipliedBy(1L << Math.max(0, Math.min(wrong - FREE_WRONG_CODES, 16)));
        return pause.compareTo(MAX_PAUSE) < 0 ? pause : MAX_PAUSE;
    }

    @Override
    public String toString() {
        return "Mfa[" + id + ", identity " + identityId + ", " + (verified ? "verified" : "not verified") + ", ***]";
    }
}
