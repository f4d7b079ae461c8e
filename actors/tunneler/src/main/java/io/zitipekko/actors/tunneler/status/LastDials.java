package io.zitipekko.actors.tunneler.status;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** How the latest dials of each service ended, on one side of its circuits. Thread-safe. */
public final class LastDials {
    /** An older result says nothing about the present. */
    private static final Duration RECENT = Duration.ofMinutes(15);

    /** @param failures in a row; 0 after a success */
    private record Last(Instant time, long failures, String reason) {}

    private final InstantSource clock;
    private final Map<String, Last> byService = new ConcurrentHashMap<>();

    LastDials(InstantSource clock) {
        this.clock = clock;
    }

    public void succeeded(String service) {
        byService.put(service, new Last(clock.instant(), 0, ""));
    }

    public void failed(String service, String reason) {
        byService.merge(
                service,
                new Last(clock.instant(), 1, Counts.shortened(reason)),
                (before, now) -> new Last(now.time(), before.failures() + 1, now.reason()));
    }

    /** Whether the last dial was recent and succeeded. */
    public boolean confirm(String service) {
        return recent(service).filter(last -> last.failures() == 0).isPresent();
    }

    public Optional<String> problem(String service) {
        return recent(service)
                .filter(last -> last.failures() > 0)
                .map(last -> (last.failures() == 1 ? "its last dial" : "its last " + last.failures() + " dials")
                        + " failed: " + last.reason());
    }

    private Optional<Last> recent(String service) {
        return Optional.ofNullable(byService.get(service)).filter(this::isRecent);
    }

    private boolean isRecent(Last last) {
        return last.time().plus(RECENT).isAfter(clock.instant());
    }

    /** Call it when services change, so that those which are gone take no memory. */
    public void forgetOld() {
        byService.values().removeIf(last -> !isRecent(last));
    }
}
