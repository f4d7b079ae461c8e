package io.zitipekko.sdk.session;

import io.zitipekko.sdk.auth.Credentials;
import io.zitipekko.sdk.login.LoginException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Remembers that a controller has refused to log an application in again. Each attempt with an old password counts for
 * the policy, which may lock the identity on all its devices. Each attempt without a one-time password asks the user
 * again, and some functions for external tokens do so, too. Other refusals are not remembered. Thread-safe.
 */
final class RefusedLogin {
    /** Time until the application's timers try again. */
    static final Duration PAUSE = Duration.ofMinutes(10);
    /**
     * Time until a wrong password is tried again after each refusal; the last one repeats. Policies often lock an identity
     * after five attempts. A lock-out by somebody else is mostly over by the third one.
     */
    private static final List<Duration> PASSWORD_PAUSES = List.of(PAUSE, Duration.ofHours(1), Duration.ofDays(1));
    /** Time in which calls of the application get the last refusal if the user was not there. */
    private static final Duration SHORT_PAUSE = Duration.ofMinutes(1);
    /** If a log-in fails after this time, the application's function for tokens has waited for a user. */
    private static final Duration WAITED_FOR_USER = Duration.ofMinutes(1);

    private final LongSupplier nanoTime;
    private @Nullable LoginException refusal;
    private long at;
    private Duration pause = Duration.ZERO;
    private int passwords;

    RefusedLogin(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** The last refusal, as long as nobody should try again. */
    synchronized Optional<LoginException> inForce() {
        return nanoTime.getAsLong() - at < pause.toNanos() ? Optional.ofNullable(refusal) : Optional.empty();
    }

    /** The last refusal, as long as timers should not try again. The application's own calls may try again earlier. */
    synchronized Optional<LoginException> forTimers() {
        Duration longer = pause.compareTo(PAUSE) < 0 ? PAUSE : pause;
        return nanoTime.getAsLong() - at < longer.toNanos() ? Optional.ofNullable(refusal) : Optional.empty();
    }

    /** The time for {@link #remember}. */
    long now() {
        return nanoTime.getAsLong();
    }

    /**
     * A log-in was refused.
     *
     * @param began {@link #now} at its beginning
     */
    synchronized void remember(LoginException refused, Credentials credentials, long began) {
        boolean password =
                credentials instanceof Credentials.Password && refused.reason() == LoginException.Reason.CREDENTIALS;
        if (password
                || refused.reason() == LoginException.Reason.ONE_TIME_CODE
                || waitedForUser(refused, credentials, began)) {
            pause = password ? PASSWORD_PAUSES.get(Math.min(passwords++, PASSWORD_PAUSES.size() - 1)) : SHORT_PAUSE;
            refusal = refused;
            at = nanoTime.getAsLong();
        }
    }

    private boolean waitedForUser(LoginException refused, Credentials credentials, long began) {
        boolean token = refused.reason() == LoginException.Reason.EXTERNAL_TOKEN
                || (credentials instanceof Credentials.ExternalToken
                        && refused.reason() == LoginException.Reason.CREDENTIALS);
        return token && nanoTime.getAsLong() - began >= WAITED_FOR_USER.toNanos();
    }

    /** A log-in has succeeded, or there are other credentials. */
    synchronized void forget() {
        refusal = null;
        passwords = 0;
        pause = Duration.ZERO;
    }
}
