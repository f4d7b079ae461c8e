package io.zitipekko.actors.controller.diagnosis;

import io.zitipekko.actors.controller.work.RateLimit;
import io.zitipekko.actors.model.id.IdentityId;
import java.time.Duration;
import java.time.InstantSource;

/** Limits costly work for each caller, such as trial connections, which reach other people's servers. Thread-safe. */
final class TrialQuota {

    static final int BURST = 30;
    static final Duration INTERVAL = Duration.ofSeconds(1);
    static final int MAX_AT_ONCE = 256;

    private final RateLimit<IdentityId> rate;
    private int running;

    TrialQuota(InstantSource clock) {
        this.rate = new RateLimit<>(BURST, INTERVAL, clock);
    }

    /** After true, call {@link #finished}. */
    synchronized boolean take(IdentityId caller) {
        if (running >= MAX_AT_ONCE || !rate.take(caller)) {
            return false;
        }
        running++;
        return true;
    }

    synchronized void finished() {
        running--;
    }
}
