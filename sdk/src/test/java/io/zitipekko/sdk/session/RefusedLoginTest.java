package io.zitipekko.sdk.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.sdk.auth.Credentials;
import io.zitipekko.sdk.login.LoginException;
import io.zitipekko.sdk.login.Refusals;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RefusedLoginTest {
    private static final Credentials PASSWORD = new Credentials.Password("alice", "old");
    private static final Credentials TOKEN = new Credentials.ExternalToken(CompletableFuture::new);

    private final AtomicLong now = new AtomicLong();
    private final RefusedLogin refused = new RefusedLogin(now::get);

    private void after(Duration time) {
        now.addAndGet(time.toNanos());
    }

    private void refuse(LoginException.Reason reason, Credentials credentials, Duration took) {
        long began = refused.now();
        after(took);
        refused.remember(Refusals.of(reason), credentials, began);
    }

    @Test
    void anOldPasswordIsTriedThreeTimesADaySoThatItDoesNotLockTheIdentity() {
        int attempts = 0;
        for (int minute = 0; minute < 24 * 60; minute++) {
            if (refused.inForce().isEmpty()) {
                attempts++;
                refuse(LoginException.Reason.CREDENTIALS, PASSWORD, Duration.ZERO);
            }
            after(Duration.ofMinutes(1));
        }

        assertThat(attempts).isEqualTo(3);
    }

    @Test
    void timersAskAnAbsentUserLessOftenThanTheApplication() {
        refuse(LoginException.Reason.ONE_TIME_CODE, PASSWORD, Duration.ZERO);
        after(Duration.ofMinutes(2));

        assertThat(refused.inForce()).isEmpty();
        assertThat(refused.forTimers()).isPresent();
        after(Duration.ofMinutes(9));
        assertThat(refused.forTimers()).isEmpty();
    }

    @Test
    void aFunctionThatHasWaitedForAUserIsNotCalledAgainAtOnce() {
        refuse(LoginException.Reason.CREDENTIALS, TOKEN, Duration.ofMinutes(5));

        assertThat(refused.forTimers()).isPresent();
    }

    @Test
    void aTokenThatWasRefusedAtOnceMayBeReplacedSoon() {
        refuse(LoginException.Reason.CREDENTIALS, TOKEN, Duration.ofSeconds(2));

        assertThat(refused.forTimers()).isEmpty();
    }
}
