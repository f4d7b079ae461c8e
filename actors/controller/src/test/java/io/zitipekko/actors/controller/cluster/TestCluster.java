package io.zitipekko.actors.controller.cluster;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.Proposal;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Controllers in one JVM that exchange messages as CBOR. The test decides who leads and who is out of reach. */
public final class TestCluster {
    private final ObjectMapper cbor = new CBORMapper().findAndRegisterModules();
    private final Map<String, Member> members = new LinkedHashMap<>();
    private final Set<String> cutOff = ConcurrentHashMap.newKeySet();
    private volatile Optional<String> leader;

    /** The first controller leads. */
    public TestCluster(String... ids) {
        for (String id : ids) {
            members.put(id, new Member(id));
        }
        leader = Optional.of(ids[0]);
    }

    public ControllerCluster of(String id) {
        return Objects.requireNonNull(members.get(id));
    }

    public void lead(String id) {
        leader = Optional.of(id);
        members.values().forEach(member -> member.leadership.forEach(listener -> listener.accept(member.leads())));
    }

    public void nobodyLeads() {
        leader = Optional.empty();
        members.values().forEach(member -> member.leadership.forEach(listener -> listener.accept(false)));
    }

    /** Loses all messages to and from a controller until {@link #connect}. */
    public void cutOff(String id) {
        cutOff.add(id);
    }

    public void connect(String id) {
        cutOff.remove(id);
        members.values().stream().filter(member -> !member.self.equals(id)).forEach(other -> {
            other.reachable.forEach(listener -> listener.accept(id));
            members.get(id).reachable.forEach(listener -> listener.accept(other.self));
        });
    }

    private final class Member implements ControllerCluster {
        private final String self;
        private final List<Consumer<Boolean>> leadership = new CopyOnWriteArrayList<>();
        private final List<Consumer<String>> reachable = new CopyOnWriteArrayList<>();
        private final Map<Class<?>, BiConsumer<String, ControllerMessage>> receivers = new ConcurrentHashMap<>();

        Member(String self) {
            this.self = self;
        }

        @Override
        public String self() {
            return self;
        }

        @Override
        public Optional<String> leader() {
            return leader;
        }

        @Override
        public boolean leads() {
            return leader.filter(self::equals).isPresent();
        }

        @Override
        public List<ClusterMember> members() {
            List<ClusterMember> all = new ArrayList<>();
            members.keySet()
                    .forEach(id -> all.add(new ClusterMember(
                            id,
                            id + ":1",
                            true,
                            leader.filter(id::equals).isPresent(),
                            !cutOff.contains(id) && !cutOff.contains(self),
                            -1,
                            0,
                            Duration.ZERO,
                            false)));
            return all;
        }

        @Override
        public Model.Subscription onLeadership(Consumer<Boolean> listener) {
            leadership.add(listener);
            listener.accept(leads());
            return () -> leadership.remove(listener);
        }

        @Override
        public Model.Subscription onReachable(Consumer<String> listener) {
            reachable.add(listener);
            members.keySet().stream().filter(id -> !id.equals(self)).forEach(listener);
            return () -> reachable.remove(listener);
        }

        @Override
        public void tell(String nodeId, ControllerMessage message) {
            if (cutOff.contains(self) || cutOff.contains(nodeId)) {
                return;
            }
            BiConsumer<String, ControllerMessage> receiver =
                    members.get(nodeId).receivers.get(message.getClass());
            if (receiver != null) {
                try {
                    receiver.accept(self, cbor.readValue(cbor.writeValueAsBytes(message), message.getClass()));
                } catch (IOException e) {
                    throw new IllegalStateException("no message for other controllers: " + message, e);
                }
            }
        }

        @Override
        public <M extends ControllerMessage> void receive(Class<M> type, BiConsumer<String, M> receiver) {
            receivers.put(type, (sender, message) -> receiver.accept(sender, type.cast(message)));
        }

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
            return CompletableFuture.failedFuture(new UnsupportedOperationException("the test decides"));
        }
    }
}
