package io.zitipekko.command.job;

import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.sdk.enroll.JobEnrollment;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.thread.Background;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Ends a job's identity when its command ends, also by a signal. */
public final class JoinedJob {
    /** The command logs out first, so that its last data arrives. GitHub kills a cancelled job after 7.5 s. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(4);

    private static final Duration CHECK_EVERY = Duration.ofSeconds(30);

    private final ZitiIdentityFile identity;
    private final PrintStream err = Invocation.err();
    private final Runnable forget;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private boolean left;

    /** @param forget deletes what this machine stores of the identity */
    public JoinedJob(ZitiIdentityFile identity, Runnable forget) {
        this.identity = identity;
        this.forget = forget;
    }

    /** Tells when the rule's lifetime is over, unless the job has left by then. */
    public void atExpiry(Runnable then) {
        Instant end = Identity.load(identity.identityConfig().orElseThrow())
                .clientChain()
                .getFirst()
                .getNotAfter()
                .toInstant();
        long wait = Duration.between(Instant.now(), end).toMillis();
        Background.after(Duration.ofMillis(wait)).execute(() -> {
            if (stopped.getCount() > 0) {
                err.println("ziti-pekko: this job's identity expired at " + end
                        + ", and its connections are closed: a longer job needs a rule with a longer --lifetime");
                then.run();
            }
        });
    }

    /** Tells when a controller no longer knows the job: its rule is removed, or it was revoked or cut off for long. */
    public void atRemoval(Runnable then) {
        Thread watch = new Thread(() -> watch(then), "job");
        watch.setDaemon(true);
        watch.start();
    }

    private void watch(Runnable removed) {
        try {
            while (!stopped.await(CHECK_EVERY.toMillis(), TimeUnit.MILLISECONDS)) {
                if (isRemoved()) {
                    err.println("ziti-pekko: this job's identity has been deleted or disabled");
                    removed.run();
                    return;
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean isRemoved() throws InterruptedException {
        try {
            return !JobEnrollment.isRunning(identity);
        } catch (ZitiException noController) {
            // The tunneler reports that, and its circuits may still work.
            return false;
        }
    }

    /** Runs the command, and then leaves the network. */
    public <T, E extends Exception> T during(Work<T, E> command) throws E {
        Runtime.getRuntime().addShutdownHook(new Thread(this::leave, "leave"));
        try {
            return command.run();
        } finally {
            stopped.countDown();
            leave();
        }
    }

    /** A command that blocks. */
    public interface Work<T, E extends Exception> {
        T run() throws E;
    }

    private synchronized void leave() {
        if (left) {
            return;
        }
        left = true;
        try {
            var _ = stopped.await(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            forget.run();
            JobEnrollment.leave(identity);
        } catch (ZitiException e) {
            err.println("ziti-pekko: this job's identity stays for ten more minutes, because " + e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
