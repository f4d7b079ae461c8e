package io.zitipekko.actors.controller.directory;

import io.zitipekko.actors.controller.cluster.ClusterMember;
import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.cluster.ControllerMessage;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.Proposal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** One controller's view of members that never change and never talk to each other. */
public record FixedMembers(String self, String leading, List<String> ids) implements ControllerCluster {
    @Override
    public Optional<String> leader() {
        return Optional.of(leading);
    }

    @Override
    public boolean leads() {
        return self.equals(leading);
    }

    @Override
    public List<ClusterMember> members() {
        return ids.stream()
                .map(id -> new ClusterMember(
                        id, id + ":1290", true, id.equals(leading), true, -1, 0, Duration.ZERO, false))
                .toList();
    }

    @Override
    public Model.Subscription onLeadership(Consumer<Boolean> listener) {
        listener.accept(leads());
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
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Void> remove(String nodeId, Proposal.Author author) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Void> transferLeadership(Optional<String> nodeId) {
        throw new UnsupportedOperationException();
    }
}
