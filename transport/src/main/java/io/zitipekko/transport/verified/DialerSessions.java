package io.zitipekko.transport.verified;

import io.zitipekko.transport.identity.Identity;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** A dialer's sessions with its hosts. It does not know which host a dial will reach. Thread-safe. */
final class DialerSessions {
    private static final int CAPACITY = 256;
    private static final int SERVICES = 4096;
    /** Further first dials of a service wait for one of these, so that a burst does not become as many handshakes. */
    private static final int FIRST_DIALS = 4;

    private static final Duration MAX_WAIT = Duration.ofSeconds(2);

    private static final class OfService {
        /** The sessions of its hosts, the last used one first. */
        final Deque<Long> sessions = new ArrayDeque<>(2);

        CompletableFuture<Void> answered = new CompletableFuture<>();
        int firstDials;
        /** Whether the last host could not verify, so that there is nothing to wait for. */
        boolean classic;
    }

    // Guarded by this.
    private final Map<Long, Session> sessions = new Recent<>(CAPACITY);
    private final Map<String, OfService> services = new Recent<>(SERVICES);

    private OfService of(String service) {
        return services.computeIfAbsent(service, _ -> new OfService());
    }

    /** Completes when the dial may begin. Each dial then calls {@link #ended}. */
    synchronized CompletionStage<Void> turn(String service, Identity own, long nanos) {
        OfService known = of(service);
        sessions.values().removeIf(session -> !session.serves(own, nanos));
        known.sessions.removeIf(id -> !sessions.containsKey(id));
        return !known.sessions.isEmpty() || known.classic || known.firstDials++ < FIRST_DIALS
                ? CompletableFuture.completedStage(null)
                : known.answered.copy().completeOnTimeout(null, MAX_WAIT.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Those of the service's known hosts, or else the latest ones: a host often has many services. */
    synchronized List<Session> candidates(String service) {
        OfService known = of(service);
        if (known.sessions.isEmpty() && !known.classic) {
            return sessions.values().stream()
                    .skip(Math.max(0, sessions.size() - Offer.MAX_TICKETS))
                    .toList();
        }
        return known.sessions.stream()
                .map(sessions::get)
                .filter(Objects::nonNull)
                .toList();
    }

    synchronized Optional<Session> lastHost(String service) {
        return Optional.ofNullable(of(service).sessions.peekFirst()).map(sessions::get);
    }

    synchronized void used(String service, Session session) {
        sessions.put(session.id, session);
        Deque<Long> ids = of(service).sessions;
        ids.remove(session.id);
        ids.addFirst(session.id);
        if (ids.size() > Offer.MAX_TICKETS) {
            ids.removeLast();
        }
    }

    void ended(String service, boolean classic) {
        CompletableFuture<Void> answered;
        synchronized (this) {
            OfService known = of(service);
            known.classic = classic;
            if (known.firstDials == 0) {
                return;
            }
            known.firstDials = 0;
            answered = known.answered;
            known.answered = new CompletableFuture<>();
        }
        answered.complete(null);
    }
}
