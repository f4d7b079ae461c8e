package io.zitipekko.sdk.watch;

import io.zitipekko.transport.retry.Backoff;
import java.time.Duration;

/** Decides when a {@link ChangeFollower} polls a controller, reviews its router and reads its identity. Not thread-safe. */
final class PollSchedule {
    /** Changes come in groups, so polls are frequent after one. */
    private static final Backoff.Policy POLLS =
            new Backoff.Policy(Duration.ofMillis(500), Duration.ofSeconds(15), 1.25, Backoff.Jitter.SHORTEN);

    /** Once a router has pushed, or while no controller answers. All other clients may be waiting too. */
    private static final Backoff.Policy OUTAGE = Backoff.Policy.doubling(Duration.ofSeconds(2), Duration.ofSeconds(15))
            .with(Backoff.Jitter.SHORTEN);

    /** The pause after a router is back. It has announced all that is urgent, and the other clients' return comes first. */
    private static final Duration AFTER_RETURN = Duration.ofSeconds(20);

    /** How often a client checks a router that pushes, and looks for a better one. */
    private static final Duration REVIEW = Duration.ofMinutes(5);

    /** How often it reads its identity, although its router sends notices. */
    private static final Duration IDENTITY_REVIEW = Duration.ofMinutes(15);

    private final Backoff polls = new Backoff(POLLS);
    private boolean everPushed;
    private long reviewedAt = System.nanoTime();
    private long identityDueAt = reviewedAt + IDENTITY_REVIEW.toNanos();

    boolean wasEverPushed() {
        return everPushed;
    }

    /** A poll has found a change. */
    void changed() {
        if (!everPushed) {
            polls.reset();
        }
    }

    void routerLost() {
        polls.reset();
    }

    Duration withoutPushes() {
        return polls.next(everPushed ? OUTAGE : POLLS);
    }

    Duration whilePushed() {
        return jittered(REVIEW, Backoff.Jitter.SHORTEN);
    }

    Duration afterFailure(boolean firstPoll) {
        return polls.next(firstPoll ? POLLS : OUTAGE);
    }

    /** A busy router takes its time with the state. */
    Duration atNewRouter(boolean pushes) {
        return everPushed && pushes ? jittered(AFTER_RETURN, Backoff.Jitter.SPREAD) : withoutPushes();
    }

    Duration afterCompleteState() {
        Duration pause = everPushed ? jittered(AFTER_RETURN, Backoff.Jitter.SPREAD) : POLLS.min();
        everPushed = true;
        return pause;
    }

    /** Whether this poll is a review. Half the period is enough, because the jitter shortens it. */
    boolean takeReview() {
        long now = System.nanoTime();
        boolean due = now - reviewedAt > REVIEW.toNanos() / 2;
        if (due) {
            reviewedAt = now;
        }
        return due;
    }

    boolean isIdentityDue() {
        return System.nanoTime() - identityDueAt >= 0;
    }

    void identityRead() {
        identityDueAt = System.nanoTime() + IDENTITY_REVIEW.toNanos();
    }

    void readIdentitySoon() {
        identityDueAt = System.nanoTime();
    }

    private static Duration jittered(Duration pause, Backoff.Jitter jitter) {
        return new Backoff(Backoff.Policy.doubling(pause, pause).with(jitter)).next();
    }
}
