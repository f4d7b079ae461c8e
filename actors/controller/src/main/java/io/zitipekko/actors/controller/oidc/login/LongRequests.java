package io.zitipekko.actors.controller.oidc.login;

import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The authorization requests that are too long for an id. Their number is limited. If there are too many, the client
 * address with the most of them loses its oldest one, so that nobody can end the log-ins of others. Thread-safe.
 */
final class LongRequests {
    static final int MOST = 2_000;

    private final InstantSource clock;
    /** In the order of their start. */
    private final Map<String, Entry> requests = new LinkedHashMap<>();

    private final Map<String, Deque<String>> byAddress = new HashMap<>();

    LongRequests(InstantSource clock) {
        this.clock = clock;
    }

    private record Entry(String address, Instant end, byte[] request) {}

    synchronized void put(String key, String address, byte[] request) {
        removeExpired();
        if (requests.size() >= MOST) {
            byAddress.values().stream()
                    .max(Comparator.comparingInt(Deque::size))
                    .ifPresent(most -> remove(most.getFirst()));
        }
        requests.put(key, new Entry(address, clock.instant().plus(AuthorizationRequests.LIFETIME_IN_BROWSER), request));
        byAddress.computeIfAbsent(address, unknown -> new ArrayDeque<>()).addLast(key);
    }

    synchronized Optional<byte[]> get(String key) {
        return Optional.ofNullable(requests.get(key))
                .filter(entry -> clock.instant().isBefore(entry.end()))
                .map(Entry::request);
    }

    private void removeExpired() {
        Instant now = clock.instant();
        while (!requests.isEmpty()) {
            Iterator<Map.Entry<String, Entry>> oldest = requests.entrySet().iterator();
            Map.Entry<String, Entry> first = oldest.next();
            if (now.isBefore(first.getValue().end())) {
                return;
            }
            remove(first.getKey());
        }
    }

    /** Removes the oldest request of its address. */
    private void remove(String key) {
        Entry entry = requests.remove(key);
        if (entry != null) {
            byAddress.computeIfPresent(entry.address(), (address, own) -> {
                own.removeFirst();
                return own.isEmpty() ? null : own;
            });
        }
    }
}
