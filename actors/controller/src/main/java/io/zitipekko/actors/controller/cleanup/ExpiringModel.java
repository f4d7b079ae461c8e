package io.zitipekko.actors.controller.cleanup;

import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.Model.Commit;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.Grant;
import io.zitipekko.actors.model.id.GrantId;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.reactivestreams.Subscription;

/**
 * The model as a controller uses it: in each state that it hands out, expired grants allow nothing. So no decision depends on
 * their deletion, which needs a leader. Thread-safe.
 */
public final class ExpiringModel implements Model {
    private final Model model;
    private final GrantClock grants;

    public ExpiringModel(Model model, GrantClock grants) {
        this.model = model;
        this.grants = grants;
        model.subscribe(grants::follow);
        grants.follow(model::view);
    }

    @Override
    public ModelView view() {
        // In this order. The clock forgets a grant after its deletion, so an earlier state would have the grant in
        // force.
        Map<GrantId, Grant> expired = grants.expired();
        return model.view().withExpired(expired);
    }

    @Override
    public Subscription subscribe(Consumer<Commit> listener) {
        return model.subscribe(commit -> {
            Map<GrantId, Grant> expired = grants.expired();
            listener.accept(
                    expired.isEmpty()
                            ? commit
                            : new Commit(
                                    commit.changeSet(),
                                    commit.before(),
                                    commit.after().withExpired(expired),
                                    commit.gap()));
        });
    }

    @Override
    public CompletionStage<Commit> propose(Proposal proposal) {
        return model.propose(proposal);
    }

    @Override
    public Optional<String> fault() {
        return model.fault();
    }

    @Override
    public Optional<String> storeFault() {
        return model.storeFault();
    }
}
