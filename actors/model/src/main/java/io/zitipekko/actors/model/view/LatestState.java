package io.zitipekko.actors.model.view;

import io.zitipekko.actors.model.ChangeSet;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.Model.Commit;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The latest state of the model, and the listeners for changes. Any thread may read it. Only one thread at a time may
 * change it.
 */
public final class LatestState {
    private static final Logger LOG = LoggerFactory.getLogger(LatestState.class);

    private final List<Consumer<Commit>> listeners = new CopyOnWriteArrayList<>();
    private volatile ModelState state;

    public LatestState(ModelState initial) {
        this.state = initial;
    }

    public ModelState get() {
        return state;
    }

    /** Replaces the state without a call to the listeners. For the beginning of a model. */
    public void reset(ModelState first) {
        state = first;
    }

    /** Replaces the state by one from a snapshot. The listeners learn that they have missed changes. */
    public void restore(ModelState restored) {
        ModelState before = state;
        state = restored;
        tell(Commit.overGap(before, restored));
    }

    /** Applies {@code changeSet}, which must follow the latest state, and calls the listeners. */
    public Commit apply(ChangeSet changeSet) {
        ModelState before = state;
        Commit commit = new Commit(changeSet, before, before.with(changeSet));
        state = (ModelState) commit.after();
        tell(commit);
        return commit;
    }

    private void tell(Commit commit) {
        for (Consumer<Commit> listener : listeners) {
            tell(listener, commit);
        }
    }

    /** Calls a listener. If it fails, the model and the other listeners continue. */
    private static void tell(Consumer<Commit> listener, Commit commit) {
        try {
            listener.accept(commit);
        } catch (RuntimeException e) {
            LOG.error(
                    "a model listener failed at index {} and missed that change",
                    commit.after().index(),
                    e);
        }
    }

    public Model.Subscription subscribe(Consumer<Commit> listener) {
        // Each subscription gets its own object, so that a consumer can subscribe twice and end each subscription by
        // itself.
        Consumer<Commit> entry = listener::accept;
        listeners.add(entry);
        return () -> listeners.remove(entry);
    }
}
