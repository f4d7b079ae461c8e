package io.zitipekko.actors.controller.login.password;

import io.zitipekko.actors.controller.login.LoginCheck;
import io.zitipekko.actors.controller.work.BoundedWork;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.address.IpLiteral;
import io.zitipekko.transport.refusal.AddressQuota;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Slows down an address that has sent many wrong passwords. It disables no user, so a stranger can lock nobody out. The right
 * password waits too, or the delay would tell that a guess is wrong. Thread-safe.
 */
public final class GuessLimit {
    static final int FREE = 20;
    static final Duration INTERVAL = Duration.ofSeconds(2);

    /** Leaves the time for the answer within a client's timeout. */
    static final Duration LONGEST_WAIT = Duration.ofSeconds(6);

    /** Beyond this, the address that was wrong longest ago is forgotten. */
    private static final int MOST_ADDRESSES = 100_000;

    private final boolean enabled;
    private final InstantSource clock;

    /** When each address has all its free guesses again, the least recent address first. */
    private final Map<Object, Instant> restored = new LinkedHashMap<>();

    public GuessLimit(boolean enabled, InstantSource clock) {
        this.enabled = enabled;
        this.clock = clock;
    }

    /** Fails with {@link BoundedWork.Overloaded} if the address would have to wait too long. */
    CompletionStage<LoginCheck> run(String from, Supplier<CompletionStage<LoginCheck>> check) {
        if (!enabled) {
            return check.get();
        }
        Object address = key(from);
        Duration wait = reserve(address);
        if (wait.compareTo(LONGEST_WAIT) > 0) {
            return CompletableFuture.failedStage(new BoundedWork.Overloaded("password checking for one address"));
        }
        boolean reserved = !wait.isZero();
        CompletionStage<LoginCheck> result = reserved
                ? CompletableFuture.runAsync(
                                () -> {}, CompletableFuture.delayedExecutor(wait.toMillis(), TimeUnit.MILLISECONDS))
                        .thenCompose(waited -> check.get())
                : check.get();
        return result.whenComplete((checked, failure) -> {
            boolean wrong = checked instanceof LoginCheck.Failed;
            if (wrong != reserved) {
                charge(address, wrong ? INTERVAL : INTERVAL.negated());
            }
        });
    }

    /** Guesses that run side by side are charged when they fail, so that many right logins at once need not wait. */
    private synchronized Duration reserve(Object address) {
        Instant now = clock.instant();
        Duration wait =
                Duration.between(now, restored.getOrDefault(address, now)).minus(INTERVAL.multipliedBy(FREE - 1));
        if (wait.isNegative() || wait.isZero()) {
            return Duration.ZERO;
        }
        if (wait.compareTo(LONGEST_WAIT) <= 0) {
            charge(address, INTERVAL);
        }
        return wait;
    }

    private synchronized void charge(Object address, Duration time) {
        Instant now = clock.instant();
        Instant before = Objects.requireNonNullElse(restored.remove(address), now);
        restored.put(address, (before.isAfter(now) ? before : now).plus(time));
        Iterator<Instant> oldest = restored.values().iterator();
        while (oldest.hasNext() && (!oldest.next().isAfter(now) || restored.size() > MOST_ADDRESSES)) {
            oldest.remove();
        }
    }

    private static Object key(String from) {
        String host = HostPort.tryParse(from, 1).map(HostPort::host).orElse(from);
        return IpLiteral.parse(host).<Object>map(AddressQuota::key).orElse(host);
    }
}
