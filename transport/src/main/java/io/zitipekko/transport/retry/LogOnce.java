package io.zitipekko.transport.retry;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Keeps a lasting problem from filling the log: each of its reasons is logged once, or once per interval. Thread-safe.
 *
 * <pre>
 *   once.log(LOG::warn, "cannot write the file: " + reason);   // after each failure
 *   if (once.clear()) LOG.info("the file is written again");   // after each success
 * </pre>
 */
public final class LogOnce {
    /** Reasons may contain parts that change, such as a port. Further ones are not logged. */
    private static final int MAX_REASONS = 8;

    private final Duration interval;
    private final InstantSource clock;
    private final Map<String, Instant> logged = new HashMap<>();

    /** Logs each reason once, until {@link #clear}. */
    public LogOnce() {
        this(ChronoUnit.FOREVER.getDuration(), InstantSource.system());
    }

    private LogOnce(Duration interval, InstantSource clock) {
        this.interval = interval;
        this.clock = clock;
    }

    /** Logs each reason again after this interval. */
    public static LogOnce every(Duration interval, InstantSource clock) {
        return new LogOnce(interval, clock);
    }

    public static LogOnce daily(InstantSource clock) {
        return every(Duration.ofDays(1), clock);
    }

    /** Logs the text if it is due. */
    public void log(Consumer<String> log, String text) {
        if (isDue(text)) {
            log.accept(text);
        }
    }

    /**
     * Logs the problems that the last call did not have, however many they are.
     *
     * @param problems all that exist now, each with its reason
     */
    public synchronized void logNew(Consumer<String> log, Map<String, String> problems) {
        List<String> texts = problems.entrySet().stream()
                .map(problem -> problem.getKey() + ": " + problem.getValue())
                .toList();
        texts.stream().filter(text -> !logged.containsKey(text)).forEach(log);
        logged.clear();
        Instant now = clock.instant();
        texts.forEach(text -> logged.put(text, now));
    }

    /** Whether the caller should log the problem now, whatever its reason. */
    public boolean isDue() {
        return isDue("");
    }

    /** Whether the caller should log this reason now. */
    public synchronized boolean isDue(String reason) {
        Instant now = clock.instant();
        // A clock that is set back must not silence the log.
        logged.values().removeIf(at -> Duration.between(at, now).abs().compareTo(interval) >= 0);
        return logged.size() < MAX_REASONS && logged.putIfAbsent(reason, now) == null;
    }

    /** Like {@link #isDue(String)}, and also true for the attempts 1, 2, 4, 8 and so on. */
    public synchronized boolean isDue(int attempt, String reason) {
        if (Integer.bitCount(attempt) == 1) {
            clear();
        }
        return isDue(reason);
    }

    /** The problem is solved; if it returns, it is logged at once. Returns whether it had been logged. */
    public synchronized boolean clear() {
        boolean wasLogged = !logged.isEmpty();
        logged.clear();
        return wasLogged;
    }
}
