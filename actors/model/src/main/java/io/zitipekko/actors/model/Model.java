package io.zitipekko.actors.model;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * The model for all other parts of a controller. They read the state, propose changes and subscribe to changes.
 * Thread-safe.
 */
public interface Model {
    /** The latest state that this node has applied. */
    ModelView view();

    /**
     * Proposes a change. Completes when the change is durable <em>and</em> visible in this node's {@link #view}. Fails
     * with {@link ModelException}. After the failure {@code NO_LEADER} the change may or may not have happened.
     */
    CompletionStage<Commit> propose(Proposal proposal);

    /**
     * The reason why this node accepts no changes, as a text for people; empty if it accepts them. Reads still work.
     */
    default Optional<String> fault() {
        return Optional.empty();
    }

    /**
     * Like {@link #fault}, but only for a reason that lies at this node: it does not tell that no controller leads.
     */
    default Optional<String> storeFault() {
        return fault();
    }

    /**
     * Calls {@code listener} for each later change set, in order and one at a time. It runs on the model's thread and
     * must not block. After a gap it gets one commit for all changes that this node has missed.
     */
    Subscription subscribe(Consumer<Commit> listener);

    /**
     * A change set that became part of the model.
     *
     * @param changeSet the changes; none after a gap
     * @param before the state without the changes
     * @param after the state with the changes
     * @param gap whether this node got the whole new state from another one, so that it does not know the changes
     */
    record Commit(ChangeSet changeSet, ModelView before, ModelView after, boolean gap) {
        public Commit(ChangeSet changeSet, ModelView before, ModelView after) {
            this(changeSet, before, after, false);
        }

        /** The step to a state that another node has sent. */
        public static Commit overGap(ModelView before, ModelView after) {
            return new Commit(
                    new ChangeSet(after.index() - 1, List.of(), Proposal.Author.CONTROLLER), before, after, true);
        }
    }

    /** Ends a subscription when closed. */
    interface Subscription extends AutoCloseable {
        @Override
        void close();
    }
}
