package io.zitipekko.actors.controller.login.totp;

import io.zitipekko.actors.model.entity.Mfa;
import java.time.Duration;
import java.time.Instant;

/**
 * Limits the number of guesses. After {@value #FREE} wrong codes in a row, codes are refused for 30 seconds. Each
 * further wrong code doubles this pause, up to one day. An attacker who knows the password therefore has about 400
 * guesses per year, and one guess in 300,000 is correct. Without side effects.
 */
final class WrongCodes {
    static final int FREE = 5;

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(30);
    private static final Duration LONGEST_PAUSE = Duration.ofDays(1);

    private WrongCodes() {}

    /** The enrollment after one more wrong code. */
    static Mfa counted(Mfa mfa, Instant now) {
        int wrong = mfa.wrongCodes() + 1;
        return mfa.with()
                .wrongCodes(wrong)
                .pausedUntil(wrong < FREE ? null : now.plus(pause(wrong)))
                .build();
    }

    private static Duration pause(int wrong) {
        // 16 doublings already exceed the longest pause. The limit prevents an overflow.
        Duration pause = FIRST_PAUSE.multipliedBy(1L << Math.min(wrong - FREE, 16));
        return pause.compareTo(LONGEST_PAUSE) < 0 ? pause : LONGEST_PAUSE;
    }
}
