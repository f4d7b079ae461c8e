package io.zitipekko.actors.controller.cluster;

import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.Proposal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** A controller without others: it always leads. */
record StandaloneController(String self) implements ControllerCluster {
    @Override
    public Optional<String> leader() {
        return Optional.of(self);
    }

    @Override
    public boolean leads() {
        return true;
    }

    @Override
    public List<ClusterMember> members() {
        return List.of(new ClusterMember(self, "", true, true, true, -1, 0, Duration.ZERO, false));
    }

    @Override
    public Model.Subscription onLeadership(Consumer<Boolean> listener) {
        listener.accept(true);
        return () -> {};
    }

    @Override
    public Model.Subscription onReachable(Consumer<String> listener) {
        return () -> {};
    }

    @Override
    public void tell(String nodeId, ControllerMessage message) {}

    @Override
    public <M extends ControllerMessage> void receive(Class<M> type, BiConsumer<String, M> receiver) {}

    @Override
    public CompletionStage<Void> add(String nodeId, String address, boolean voter) {
        return refused();
    }

    @Override
    public CompletionStage<Void> remove(String nodeId, Proposal.Author author) {
        return refused();
    }

    @Override
    public CompletionStage<Void> transferLeadership(Optional<String> nodeId) {
        return refused();
    }

    private static CompletionStage<Void> refused() {
        return CompletableFuture.failedFuture(new ModelException(
                ModelException.Kind.INVALID,
                "this controller is standalone and has no cluster address: set"
                        + " 'cluster.pekko.host' and 'port' in its config file"));
    }
}
