package io.zitipekko.actors.controller.raft.entry;

import io.zitipekko.actors.controller.raft.CallId;
import io.zitipekko.actors.model.ChangeSet;
import io.zitipekko.actors.model.Model.Commit;
import io.zitipekko.actors.model.view.LatestState;
import io.zitipekko.actors.model.view.ModelState;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BiConsumer;

/**
 * This member's copy of the model. Applies the entries in log order on one thread. Applying makes no decisions: it
 * compares the base index and stores the new values. So members with different versions stay equal.
 */
public final class Replica {
    /** Result of {@link #apply} for an entry that does not follow the current state. */
    public static final long CONFLICT = -1;

    private final LatestState latest = new LatestState(ModelState.EMPTY);
    private final CallLedger ledger = new CallLedger();
    private final LogChecksums checksums = new LogChecksums();
    private final BiConsumer<CallId, Commit> onApplied;
    private final Runnable onRestored;

    /**
     * @param onApplied receives each change set on the applying thread
     * @param onRestored runs after a snapshot has replaced the state
     */
    public Replica(BiConsumer<CallId, Commit> onApplied, Runnable onRestored) {
        this.onApplied = onApplied;
        this.onRestored = onRestored;
    }

    /**
     * The content of a replica at one moment.
     *
     * @param state the whole model
     * @param calls the recently applied proposals
     * @param checksum of all entries so far
     */
    public record Image(ModelState state, List<CallLedger.Applied> calls, long checksum) {
        public Image {
            calls = List.copyOf(calls);
        }
    }

    public ModelState state() {
        return latest.get();
    }

    /** The current state, with subscriptions. */
    public LatestState latest() {
        return latest;
    }

    /** The index at which a proposal was applied; empty when it was not applied recently. */
    public OptionalLong applied(CallId call) {
        return ledger.indexOf(call);
    }

    /** Checksums by which members compare their models. */
    public LogChecksums checksums() {
        return checksums;
    }

    /**
     * Applies an entry. Returns the new model index, or {@link #CONFLICT} when the entry does not follow the current
     * state and nothing changed.
     *
     * @param checksum of the encoded entry
     */
    public long apply(LogEntry entry, long checksum) {
        ModelState state = latest.get();
        boolean begins = !entry.timelineId().isEmpty();
        if (begins
                ? !state.timelineId().isEmpty()
                : state.timelineId().isEmpty() || entry.baseIndex() != state.index()) {
            return CONFLICT;
        }
        if (begins) {
            latest.reset(ModelState.begin(entry.timelineId()));
        }
        for (DecidedChanges set : entry.sets()) {
            ChangeSet changeSet = new ChangeSet(latest.get().index(), set.changes(), set.author());
            ledger.add(set.call(), changeSet.index());
            onApplied.accept(set.call(), latest.apply(changeSet));
        }
        checksums.add(checksum, latest.get().index());
        return latest.get().index();
    }

    /** The current content. The cost does not depend on the size of the model. */
    public Image image() {
        return new Image(latest.get(), ledger.newest(), checksums.newest().checksum());
    }

    /** Replaces the content by {@code image}. Subscribers learn that they have missed the changes in between. */
    public void restore(Image image) {
        ledger.reset(image.calls());
        latest.restore(image.state());
        checksums.reset(new LogChecksums.Mark(image.state().index(), image.checksum()));
        onRestored.run();
    }
}
