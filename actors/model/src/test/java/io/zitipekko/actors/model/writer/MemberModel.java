package io.zitipekko.actors.model.writer;

import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** A shared model as one of several controllers sees it. The test can hold changes back, or let it find no leader. */
public final class MemberModel implements Model {
    private final Model shared;
    private final List<Consumer<Commit>> listeners = new CopyOnWriteArrayList<>();
    private final Queue<Commit> heldBack = new ArrayDeque<>();
    private volatile ModelView view;
    private volatile boolean withoutLeader;
    private boolean behind;

    public MemberModel(Model shared) {
        this.shared = shared;
        this.view = shared.view();
        shared.subscribe(this::onCommit);
    }

    private synchronized void onCommit(Commit commit) {
        if (behind) {
            heldBack.add(commit);
        } else {
            apply(commit);
        }
    }

    private void apply(Commit commit) {
        view = commit.after();
        listeners.forEach(listener -> listener.accept(commit));
    }

    /** Applies no more changes until {@link #catchUp}. */
    public synchronized void fallBehind() {
        behind = true;
    }

    public synchronized void catchUp() {
        behind = false;
        while (!heldBack.isEmpty()) {
            apply(heldBack.remove());
        }
    }

    /** Gets the newest state as a snapshot, without the changes that led to it. */
    public synchronized void catchUpBySnapshot() {
        behind = false;
        heldBack.clear();
        apply(Commit.overGap(view, shared.view()));
    }

    /** Refuses all proposals as if no controller were the leader. */
    public void withoutLeader(boolean none) {
        withoutLeader = none;
    }

    @Override
    public ModelView view() {
        return view;
    }

    @Override
    public CompletionStage<Commit> propose(Proposal proposal) {
        return withoutLeader
                ? CompletableFuture.failedFuture(
                        new ModelException(ModelException.Kind.NO_LEADER, "no leader, says the test"))
                : shared.propose(proposal);
    }

    @Override
    public Subscription subscribe(Consumer<Commit> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }
}
