package io.zitipekko.actors.controller.login.password;

import io.zitipekko.actors.controller.login.LoginCheck;
import io.zitipekko.actors.controller.work.BoundedWork;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.address.IpLiteral;
import io.zitipekko.transport.refusal.AddressQuota;
import io.zitipekko.transport.thread.Timers;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Slows down an address that has sent many wrong passwords for one user, or very many for all. It disables no user, so a stranger can
 * lock nobody out. It holds back the answer, so guesses that run side by side gain nothing. The right password waits too, or the delay
 * would tell that a guess is wrong. An address has only a few checks running at once, so it cannot fill the queue for hashes that all
 * addresses share. Thread-safe.
 */
public final class GuessLimit {
    static final int FREE_FOR_ONE_USER = 20;
    static final int FREE_FOR_ALL_USERS = 100;

    /** Leaves the time for the answer within a client's timeout. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(6);

    static final int MAX_RUNNING = 4;
    static final int MAX_WAITING = 64;

    /** The attempts of one address, from their arrival to the end of their check. */
    private static final class Attempts {
        int running;
        final Queue<CompletableFuture<Void>> waiting = new ArrayDeque<>();
    }

    private record Target(Object address, String username) {}

    private final InstantSource clock;
    private final Timers timers;
    private final Map<Object, Attempts> attempts = new HashMap<>();
    private final Allowance targets = new Allowance(FREE_FOR_ONE_USER, Duration.ofSeconds(2));
    private final Allowance addresses = new Allowance(FREE_FOR_ALL_USERS, Duration.ofMillis(500));

    public GuessLimit(InstantSource clock, Timers timers) {
        this.clock = clock;
        this.timers = timers;
    }

    /** Fails with {@link BoundedWork.Overloaded} if the answer would have to wait too long. */
    CompletionStage<LoginCheck> run(String from, String username, Supplier<CompletionStage<LoginCheck>> check) {
        return run(from, username, check, LoginCheck.Failed.class::isInstance);
    }

    /** The same for any kind of answer. */
    public <T> CompletionStage<T> run(
            String from, String username, Supplier<CompletionStage<T>> check, Predicate<T> isWrong) {
        Target target = new Target(key(from), username);
        return enter(target.address())
                .thenCompose(_ -> CompletableFuture.completedStage(target)
                        // An attempt that would be refused anyway costs no hash.
                        .thenApply(asking -> turn(asking, false))
                        .thenCompose(_ -> check.get())
                        .thenApply(result -> held(result, turn(target, isWrong.test(result))))
                        .whenComplete((_, _) -> leave(target.address()).ifPresent(next -> next.complete(null))))
                .thenCompose(answer -> answer);
    }

    private <T> CompletionStage<T> held(T answer, Duration wait) {
        return wait.isZero()
                ? CompletableFuture.completedStage(answer)
                : CompletableFuture.supplyAsync(() -> answer, timers.after(wait));
    }

    /** Completes when the attempt may be checked. */
    private synchronized CompletionStage<Void> enter(Object address) {
        Attempts own = attempts.computeIfAbsent(address, _ -> new Attempts());
        if (own.running < MAX_RUNNING) {
            own.running++;
            return CompletableFuture.completedStage(null);
        }
        if (own.waiting.size() >= MAX_WAITING) {
            return CompletableFuture.failedStage(BoundedWork.Overloaded.because(
                    "this address has too many logins in progress: try again in a few seconds"));
        }
        CompletableFuture<Void> turn = new CompletableFuture<>();
        own.waiting.add(turn);
        return turn;
    }

    /** Returns the attempt that takes the place. */
    private synchronized Optional<CompletableFuture<Void>> leave(Object address) {
        Attempts own = Objects.requireNonNull(attempts.get(address));
        if (own.waiting.isEmpty() && --own.running == 0) {
            attempts.remove(address);
        }
        return Optional.ofNullable(own.waiting.poll());
    }

    /** How long an answer must wait. */
    private synchronized Duration turn(Target target, boolean wrong) {
        Instant now = clock.instant();
        Duration wait = Collections.max(
                List.of(Duration.ZERO, targets.delay(target, now), addresses.delay(target.address(), now)));
        if (wait.compareTo(MAX_WAIT) > 0) {
            throw BoundedWork.Overloaded.because(
                    "this address has sent too many wrong passwords: try again in a few seconds");
        }
        if (wrong) {
            targets.charge(target, now);
            addresses.charge(target.address(), now);
        }
        return wait;
    }

    private static Object key(String from) {
        String host = HostPort.tryParse(from, 1).map(HostPort::host).orElse(from);
        return IpLiteral.parse(host).<Object>map(AddressQuota::key).orElse(host);
    }

    /** Each key has some free guesses, and gets one back in each interval. */
    private static final class Allowance {
        /** Beyond this, the key that was wrong longest ago is forgotten. */
        private static final int MAX_KEYS = 100_000;

        private final int free;
        private final Duration interval;

        /** When each key has all its free guesses again, the least recent key first. */
        private final Map<Object, Instant> restored = new LinkedHashMap<>();

        Allowance(int free, Duration interval) {
            this.free = free;
            this.interval = interval;
        }

        /** Not positive while a guess is free. */
        Duration delay(Object key, Instant now) {
            return Duration.between(now, restored.getOrDefault(key, now)).minus(interval.multipliedBy(free - 1L));
        }

        void charge(Object key, Instant now) {
            Instant before = Objects.requireNonNullElse(restored.remove(key), now);
            restored.put(key, (before.isAfter(now) ? before : now).plus(interval));
            Iterator<Instant> oldest = restored.values().iterator();
            while (oldest.hasNext() && (!oldest.next().isAfter(now) || restored.size() > MAX_KEYS)) {
                oldest.remove();
            }
        }
    }
}
