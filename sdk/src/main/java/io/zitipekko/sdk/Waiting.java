package io.zitipekko.sdk;

import io.zitipekko.transport.text.Explanation;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;

/**
 * Logs why something is tried again. Logs each reason once, and one line when it works. Thread-safe.
 *
 * <pre>
 *   Waiting waiting = new Waiting(LOG, "service 'web' is not hosted yet");
 *   waiting.because("connection refused");      // WARN service 'web' is not hosted yet, trying again: connection refused
 *   waiting.because("connection refused");      // logs nothing
 *   waiting.over("service 'web' is hosted");    // INFO service 'web' is hosted
 * </pre>
 */
@Internal
public final class Waiting {
    /** Highest number of logged reasons. Reasons may contain changing parts, so their number has no other limit. */
    private static final int MOST_REASONS = 8;

    private final Logger log;
    private final String subject;
    private final Set<String> told = new HashSet<>();

    /** @param subject the problem, as the beginning of a sentence */
    public Waiting(Logger log, String subject) {
        this.log = log;
        this.subject = subject;
    }

    /** Call this after a failed attempt that is followed by another one. */
    public void because(String reason) {
        synchronized (this) {
            if (told.size() >= MOST_REASONS || !told.add(reason)) {
                return;
            }
        }
        log.warn("{}, retrying: {}", subject, reason);
    }

    /** Like {@link #because(String)}, with an explanation of this failure. */
    public void because(Throwable failure) {
        because(Explanation.of(failure));
    }

    /** Call this after a success. Logs {@code text} if a reason was logged, and forgets the reasons. */
    public void over(String text) {
        synchronized (this) {
            if (told.isEmpty()) {
                return;
            }
            told.clear();
        }
        log.info(text);
    }
}
