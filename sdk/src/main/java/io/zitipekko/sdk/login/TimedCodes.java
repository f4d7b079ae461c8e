package io.zitipekko.sdk.login;

import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.ZitiException;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Passes the application's one-time passwords on and remembers the time of the last one, because posture checks may want
 * a new one after a while. Thread-safe; nothing blocks.
 */
@Internal
public final class TimedCodes implements OneTimeCodes {
    private final OneTimeCodes source;
    private final Clock clock;
    private volatile @Nullable Instant last;

    public TimedCodes(OneTimeCodes source, Clock clock) {
        this.source = source;
        this.clock = clock;
    }

    @Override
    public CompletionStage<String> code(OneTimeCodeRequest request) {
        return source.code(request).thenApply(code -> {
            last = clock.instant();
            return code;
        });
    }

    /** The time of the last one-time password; empty when the application has supplied none. */
    public Optional<Instant> last() {
        return Optional.ofNullable(last);
    }

    /**
     * Asks the application for a one-time password until one is right, but only a few times.
     *
     * @param give sends a one-time password to a controller, which answers with status 400 when it is wrong
     * @return fails with {@link LoginException} when the application supplies none
     */
    public <T> CompletionStage<T> renew(Function<String, CompletionStage<T>> give) {
        Instant before = last;
        return new TotpPrompt(this).ask(Optional.empty(), give).exceptionallyCompose(failure -> {
            // A one-time password that no controller has accepted must not count.
            last = before;
            Throwable cause = ZitiException.unwrapped(failure);
            return CompletableFuture.failedStage(
                    cause instanceof LoginException missing ? LoginException.afterLogin(missing) : cause);
        });
    }
}
