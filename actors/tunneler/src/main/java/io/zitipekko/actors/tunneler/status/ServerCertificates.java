package io.zitipekko.actors.tunneler.status;

import io.zitipekko.actors.tunneler.overlay.Service;
import io.zitipekko.actors.tunneler.status.ServerTrial.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.util.ByteString;

/**
 * The services at which programs have begun TLS, and whether the certificates fit. A program that refuses one looks like
 * any other, so only a handshake of our own tells. None is made until somebody asks. Thread-safe.
 */
final class ServerCertificates {
    private static final int MAX_AT_ONCE = 16;
    private static final Duration RECENT = Duration.ofMinutes(15);

    private static final class Use {
        final Service service;
        final String name;
        final Supplier<Flow<ByteString, ByteString, ?>> again;
        volatile Instant used;
        volatile Instant tried = Instant.MIN;
        volatile ServerTrial.Result result = new ServerTrial.Result(Outcome.OPEN, "");
        CompletableFuture<?> trial = CompletableFuture.completedFuture(null);

        Use(Service service, String name, Supplier<Flow<ByteString, ByteString, ?>> again, Instant used) {
            this.service = service;
            this.name = name;
            this.again = again;
            this.used = used;
        }
    }

    private final InstantSource clock;
    private final Map<String, Use> byKey = new ConcurrentHashMap<>();

    ServerCertificates(InstantSource clock) {
        this.clock = clock;
    }

    /** @param again opens another connection to the same server */
    void used(String key, Service service, String name, Supplier<Flow<ByteString, ByteString, ?>> again) {
        Instant now = clock.instant();
        byKey.compute(
                        key,
                        (_, known) ->
                                known != null && known.name.equals(name) ? known : new Use(service, name, again, now))
                .used = now;
    }

    private boolean isRecent(Instant time) {
        return time.isAfter(clock.instant().minus(RECENT));
    }

    private Optional<Use> recent(String key) {
        return Optional.ofNullable(byKey.get(key)).filter(use -> isRecent(use.used));
    }

    boolean isUsed(String key) {
        return recent(key).isPresent();
    }

    boolean isInDoubt(String key) {
        return recent(key).filter(this::isInDoubt).isPresent();
    }

    private boolean isInDoubt(Use use) {
        return use.result.outcome() != Outcome.GOOD_TLS || !isRecent(use.tried);
    }

    Optional<String> problem(String key) {
        return recent(key)
                .map(use -> use.result)
                .filter(result -> result.outcome() == Outcome.BAD_TLS || result.outcome() == Outcome.OTHER_NAME)
                .map(ServerTrial.Result::text);
    }

    /** Tries those that are in doubt, the longest untried first. Never fails. */
    synchronized CompletableFuture<Void> check(ClassicActorSystemProvider system, Predicate<Service> wanted) {
        return CompletableFuture.allOf(byKey.values().stream()
                .filter(use -> isRecent(use.used) && wanted.test(use.service) && isInDoubt(use))
                .sorted(Comparator.comparing(use -> use.tried))
                .limit(MAX_AT_ONCE)
                .map(use -> trial(system, use))
                .toArray(CompletableFuture<?>[]::new));
    }

    private CompletableFuture<?> trial(ClassicActorSystemProvider system, Use use) {
        if (use.trial.isDone()) {
            use.tried = clock.instant();
            use.trial = ServerTrial.run(system, use.again.get(), Duration.ZERO, Optional.of(use.name))
                    .thenAccept(result -> use.result = result)
                    .toCompletableFuture();
        }
        return use.trial;
    }

    /** A service that has changed may have another name or server. */
    void forgetExcept(Predicate<Service> current) {
        byKey.values().removeIf(use -> !isRecent(use.used) || !current.test(use.service));
    }
}
