package io.zitipekko.actors.model.policy.verdict;

import java.time.Instant;
import java.util.Optional;

/** How long something may go on, or why it may not. */
public sealed interface Verdict {
    Verdict UNLIMITED = new Until(Instant.MAX);

    /** It may go on until this time, unless the model changes. */
    record Until(Instant deadline) implements Verdict {}

    record Ended(EndCause why) implements Verdict {
        @Override
        public Instant deadline() {
            return Instant.MIN;
        }
    }

    /** {@link Instant#MIN} if it has ended. */
    Instant deadline();

    default boolean holds() {
        return this instanceof Until;
    }

    /** Empty while it holds. */
    default Optional<EndCause> cause() {
        return this instanceof Ended ended ? Optional.of(ended.why()) : Optional.empty();
    }

    default boolean endedBy(EndCause cause) {
        return this instanceof Ended ended && ended.why() == cause;
    }

    /** Whether the identity or its person is shut out, so that no new login helps. */
    default boolean isDisabled() {
        return endedBy(EndCause.IDENTITY_DISABLED)
                || endedBy(EndCause.PERSON_REVOKED)
                || endedBy(EndCause.PERSON_DEACTIVATED);
    }

    /** The first cause, or else the earlier deadline. */
    default Verdict and(Verdict other) {
        return other.deadline().isBefore(deadline()) ? other : this;
    }
}
