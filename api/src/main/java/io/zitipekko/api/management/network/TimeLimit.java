package io.zitipekko.api.management.network;

import io.zitipekko.api.http.answer.ApiErrors;
import java.time.Duration;

/** Ends a plan that takes too long, because its caller decides how much work it is. */
final class TimeLimit {
    static final Duration LONGEST = Duration.ofSeconds(25);

    private final long end = System.nanoTime() + LONGEST.toNanos();

    /** @throws ApiError 503 if the time is up */
    void check() {
        if (System.nanoTime() - end >= 0) {
            throw ApiErrors.timeout()
                    .because(
                            "UNHANDLED",
                            "planning takes more than " + LONGEST.toSeconds()
                                    + " s, so no change was made: split the file, or retry when the controller is less busy");
        }
    }
}
