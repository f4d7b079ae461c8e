package io.zitipekko.actors.model.writer;

import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** A model in which something happens between the caller's decision and its first proposal. */
public final class BeforeProposal implements Model {
    private static final Runnable NOTHING = () -> {};

    private final Model model;
    private final AtomicReference<Runnable> event;

    public BeforeProposal(Model model, Runnable event) {
        this.model = model;
        this.event = new AtomicReference<>(event);
    }

    @Override
    public ModelView view() {
        return model.view();
    }

    @Override
    public CompletionStage<Commit> propose(Proposal proposal) {
        event.getAndSet(NOTHING).run();
        return model.propose(proposal);
    }

    @Override
    public Subscription subscribe(Consumer<Commit> listener) {
        return model.subscribe(listener);
    }
}
