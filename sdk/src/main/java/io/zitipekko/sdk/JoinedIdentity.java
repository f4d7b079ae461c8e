package io.zitipekko.sdk;

import io.zitipekko.sdk.enroll.JobEnrollment;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.KnownRetirements;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.thread.Background;
import io.zitipekko.transport.thread.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the identity of a {@link Join} in memory, and deletes it at the logout. A rule's certificate cannot be renewed, so this class
 * joins again while it is still valid. It does not join again for an identity that was revoked. Thread-safe.
 */
final class JoinedIdentity {
    private static final Logger LOG = LoggerFactory.getLogger(JoinedIdentity.class);

    /** After a failure, the next attempt comes at half of the time that is left, but within these limits. */
    private static final Duration MIN_PAUSE = Duration.ofSeconds(1);

    private static final Duration MAX_RETRY_PAUSE = Duration.ofMinutes(1);

    private final Join join;
    private final ZitiOptions options;
    private final Timers timers;

    // Guarded by this.
    /** The newest is last. A former one may still have open connections. */
    private final List<ZitiIdentityFile> identities = new ArrayList<>();

    private Timers.@Nullable Timer next;
    private boolean left;

    private JoinedIdentity(Join join, ZitiOptions options, Timers timers, ZitiIdentityFile first) {
        this.join = join;
        this.options = options;
        this.timers = timers;
        identities.add(first);
    }

    static CompletionStage<OverlayAccess> connect(ClassicActorSystemProvider system, Join join, ZitiOptions options) {
        return CompletableFuture.supplyAsync(join::enroll, Background.THREADS)
                .thenCompose(first -> new JoinedIdentity(join, options, Timers.of(system), first).logIn(system, first));
    }

    private CompletionStage<OverlayAccess> logIn(ClassicActorSystemProvider system, ZitiIdentityFile first) {
        return new OverlayLogin(system, options.withRenewal(join.isRenewable()))
                .withRenewal(first, new HandedIdentity(first, this::onRenewed), new KnownRetirements())
                .thenApply(access -> {
                    access.afterLogout(this::leave);
                    if (!join.isRenewable()) {
                        schedule(access, timeLeft(first).dividedBy(2));
                    }
                    return access;
                })
                .exceptionallyCompose(failure -> leave().thenCompose(_ -> CompletableFuture.failedStage(failure)));
    }

    private synchronized void onRenewed(ZitiIdentityFile renewed) {
        identities.clear();
        identities.add(renewed);
    }

    private synchronized void schedule(OverlayAccess access, Duration pause) {
        if (!left) {
            next = timers.once(Collections.max(List.of(pause, MIN_PAUSE)), () -> joinAgain(access));
        }
    }

    private void joinAgain(OverlayAccess access) {
        ZitiIdentityFile current;
        synchronized (this) {
            if (left) {
                return;
            }
            current = identities.getLast();
        }
        try {
            if (!JobEnrollment.isRunning(current)) {
                LOG.error(
                        "this application's identity has expired, or was deleted or disabled: restart it to join again");
                return;
            }
            adopt(access, join.enroll());
        } catch (ZitiException e) {
            Duration rest = timeLeft(current);
            LOG.warn("cannot join again, and the identity expires in {} s: {}", rest.toSeconds(), Explanation.of(e));
            schedule(
                    access,
                    rest.isPositive() ? Collections.min(List.of(rest.dividedBy(2), MAX_RETRY_PAUSE)) : MAX_RETRY_PAUSE);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void adopt(OverlayAccess access, ZitiIdentityFile fresh) {
        identities.removeIf(former -> timeLeft(former).isNegative());
        identities.add(fresh);
        if (left) {
            var _ = leave();
        } else {
            access.use(OverlayLogin.load(fresh, options));
            schedule(access, timeLeft(fresh).dividedBy(2));
        }
    }

    private Duration timeLeft(ZitiIdentityFile file) {
        Identity identity = OverlayLogin.load(file, options);
        return Duration.between(
                options.clock().instant(),
                identity.clientChain().getFirst().getNotAfter().toInstant());
    }

    private synchronized CompletionStage<?> leave() {
        left = true;
        if (next != null) {
            next.cancel();
        }
        List<ZitiIdentityFile> all = List.copyOf(identities);
        identities.clear();
        return CompletableFuture.runAsync(() -> all.forEach(JoinedIdentity::delete), Background.THREADS);
    }

    private static void delete(ZitiIdentityFile identity) {
        try {
            JobEnrollment.leave(identity);
        } catch (ZitiException e) {
            LOG.warn("this application's identity stays for ten more minutes, because {}", Explanation.of(e));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
