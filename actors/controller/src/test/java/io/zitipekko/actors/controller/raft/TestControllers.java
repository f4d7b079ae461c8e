package io.zitipekko.actors.controller.raft;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.zitipekko.actors.controller.cluster.RemovedMembers;
import io.zitipekko.actors.controller.raft.RaftSettings.Member;
import io.zitipekko.actors.controller.raft.RaftSettings.SnapshotPolicy;
import io.zitipekko.actors.controller.raft.RaftSettings.Timing;
import io.zitipekko.actors.controller.raft.artery.ArteryTls;
import io.zitipekko.actors.controller.raft.member.RemovalQuestion;
import io.zitipekko.actors.fleet.FleetSystem;
import io.zitipekko.actors.fleet.MemberIdentities;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.Model.Commit;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.transport.address.FreePorts;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.SpiffeId;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Reason;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;

/** The models of several controllers in one JVM, each with its own actor system. */
final class TestControllers implements AutoCloseable {
    static final UUID GROUP = UUID.fromString("7d3c1c39-3d15-4f6b-8a53-5a2d1f1f7a01");

    /** A leader that hears nobody for the longer time gives up its lead. Several of them share a busy machine. */
    private Timing timing =
            new Timing(Duration.ofMillis(800), Duration.ofSeconds(3), Duration.ofSeconds(2), Duration.ofSeconds(20));

    private final Path folder;
    private final SnapshotPolicy snapshots;
    private final Map<String, Running> running = new LinkedHashMap<>();
    private final Map<String, String> addresses = new LinkedHashMap<>();
    private final Map<String, RemovedMembers> former = new ConcurrentHashMap<>();
    private final boolean tls;
    private final @Nullable CuttableNetwork network;

    private record Running(ActorSystem<Void> system, ReplicatedModel model) {}

    TestControllers(Path folder, SnapshotPolicy snapshots) {
        this(folder, snapshots, false, null);
    }

    TestControllers(Path folder) {
        this(folder, SnapshotPolicy.DEFAULT);
    }

    private TestControllers(Path folder, SnapshotPolicy snapshots, boolean tls, @Nullable CuttableNetwork network) {
        this.network = network;
        this.folder = folder;
        this.snapshots = snapshots;
        this.tls = tls;
    }

    /** Controllers with TLS on their cluster ports. */
    static TestControllers overTls(Path folder) {
        return new TestControllers(folder, SnapshotPolicy.DEFAULT, true, null);
    }

    /** Controllers whose connections go through {@code network}. */
    static TestControllers over(CuttableNetwork network, Path folder, SnapshotPolicy snapshots) {
        return new TestControllers(folder, snapshots, false, network);
    }

    /** Controllers with TLS, whose connections go through {@code network}. */
    static TestControllers overTls(CuttableNetwork network, Path folder) {
        return new TestControllers(folder, SnapshotPolicy.DEFAULT, true, network);
    }

    static ActorSystem<Void> newSystem(int port) {
        return ActorSystem.create(Behaviors.empty(), "ziti", config("tcp", port));
    }

    /** Sets the time-outs of the controllers that start later. */
    void elections(Duration shortest, Duration longest) {
        timing = new Timing(shortest, longest, timing.request(), timing.proposal());
    }

    private static Config config(String transport, int port) {
        return ConfigFactory.parseString("pekko.actor.provider = remote\npekko.remote.artery { transport = " + transport
                        + ", canonical.port = " + port + " }")
                .withFallback(ConfigFactory.load("ziti-controller"));
    }

    private ActorSystem<Void> newMember(String node, int port) {
        ActorSystem<Void> system = newMemberSystem(node, port);
        addresses.put(node, address(system));
        return system;
    }

    private ActorSystem<Void> newMemberSystem(String node, int port) {
        Config config = config(tls ? "tls-tcp" : "tcp", port);
        if (network != null) {
            int own = FreePorts.neighbors(1);
            int door = network.door(node, own);
            config = ConfigFactory.parseString("pekko.remote.artery { canonical.port = " + door
                            + ", bind { hostname = 127.0.0.1, port = " + own
                            + " }, advanced.tcp.outbound-client-hostname = " + network.source(node) + " }")
                    .withFallback(config);
        }
        if (!tls) {
            return ActorSystem.create(Behaviors.empty(), "ziti", config);
        }
        Identity identity = MemberIdentities.identity(SpiffeId.controller(MemberIdentities.TRUST_DOMAIN, node));
        ActorSystemSetup setup = ActorSystemSetup.create(
                BootstrapSetup.create(config),
                ArteryTls.setup(() -> identity, MemberIdentities.TRUST_DOMAIN, former(node)));
        return ActorSystem.create(Behaviors.empty(), "ziti", setup);
    }

    /** The controllers that a member refuses. */
    RemovedMembers former(String node) {
        return former.computeIfAbsent(node, _ -> new RemovedMembers());
    }

    Path dataDir(String node) {
        return folder.resolve(node);
    }

    /** Starts a lone controller. */
    ReplicatedModel startAlone(String node) {
        return startAlone(node, RaftSettings.alone(dataDir(node), node, GROUP));
    }

    ReplicatedModel startAlone(String node, RaftSettings settings) {
        ActorSystem<Void> system = newMember(node, FreePorts.neighbors(1));
        try {
            return started(node, system, settings.withTiming(timing).withSnapshots(snapshots));
        } catch (RuntimeException e) {
            stop(system);
            throw e;
        }
    }

    private ReplicatedModel started(String node, ActorSystem<Void> system, RaftSettings settings) {
        ReplicatedModel model = await(ReplicatedModel.start(system, settings, former(node), RemovalQuestion.NOBODY)
                .toCompletableFuture());
        running.put(node, new Running(system, model));
        return model;
    }

    /** Starts controllers that form a cluster. */
    void startCluster(String... nodes) {
        Map<String, ActorSystem<Void>> systems = new LinkedHashMap<>();
        List<Member> members = new ArrayList<>();
        for (String node : nodes) {
            ActorSystem<Void> system = newMember(node, FreePorts.neighbors(1));
            systems.put(node, system);
            members.add(new Member(node, address(system)));
        }
        Map<String, CompletableFuture<ReplicatedModel>> starting = new LinkedHashMap<>();
        systems.forEach((node, system) -> starting.put(
                node,
                ReplicatedModel.start(
                                system,
                                RaftSettings.member(dataDir(node), node, GROUP, members)
                                        .withTiming(timing)
                                        .withSnapshots(snapshots),
                                former(node),
                                RemovalQuestion.NOBODY)
                        .toCompletableFuture()));
        starting.forEach((node, start) -> running.put(node, new Running(systems.get(node), await(start))));
    }

    /** Starts the first controller of a cluster. */
    ReplicatedModel startFirst(String node) {
        return startAlone(node, RaftSettings.first(dataDir(node), node, GROUP));
    }

    void startFirst(String node, String logId) {
        startAlone(node, RaftSettings.first(dataDir(node), node, UUID.fromString(logId)));
    }

    /** Address of a running controller's cluster port. */
    String address(String node) {
        return address(running.get(node).system());
    }

    /** Starts a controller with an empty folder, and adds it to the log of {@code at}. */
    ReplicatedModel add(String node, String at, boolean voter) {
        return add(node, address -> await(added(model(at), node, address, voter)));
    }

    /** On a busy machine the leader may step down meanwhile. The refusal then says to try again. */
    private static CompletableFuture<Void> added(ReplicatedModel at, String node, String address, boolean voter) {
        return at.cluster()
                .add(node, address, voter)
                .toCompletableFuture()
                .exceptionallyCompose(failure -> Cause.of(failure) instanceof ModelException refusal
                                && refusal.kind() == ModelException.Kind.NO_LEADER
                        ? pause().thenCompose(_ -> added(at, node, address, voter))
                        : CompletableFuture.failedFuture(failure));
    }

    private static CompletableFuture<Void> pause() {
        return new CompletableFuture<Void>().completeOnTimeout(null, 100, TimeUnit.MILLISECONDS);
    }

    /** @param adding adds the new controller, which waits at the given address */
    ReplicatedModel add(String node, Consumer<String> adding) {
        ActorSystem<Void> system = newMember(node, FreePorts.neighbors(1));
        String address = address(system);
        CompletableFuture<ReplicatedModel> joining = ReplicatedModel.start(
                        system,
                        RaftSettings.joining(dataDir(node), node)
                                .withTiming(timing)
                                .withSnapshots(snapshots),
                        former(node),
                        RemovalQuestion.NOBODY)
                .toCompletableFuture();
        try {
            adding.accept(address);
        } catch (RuntimeException refused) {
            breakLog(system);
            await(joining.handle((_, fault) -> fault));
            stop(system);
            throw refused;
        }
        ReplicatedModel model = await(joining);
        running.put(node, new Running(system, model));
        return model;
    }

    private static String address(ActorSystem<Void> system) {
        return system.address().hostPort().replaceFirst(".*@", "");
    }

    /** Starts a member of the cluster again, at its old address. */
    ReplicatedModel restart(String node) {
        String address = addresses.get(node);
        ActorSystem<Void> system = newMember(node, Integer.parseInt(address.substring(address.lastIndexOf(':') + 1)));
        try {
            return started(
                    node,
                    system,
                    RaftSettings.joining(dataDir(node), node).withTiming(timing).withSnapshots(snapshots));
        } catch (RuntimeException e) {
            stop(system);
            throw e;
        }
    }

    /** Starts stopped members together, each at a new address. They tell it at their control addresses. */
    void restartElsewhere(String... nodes) {
        Map<String, ActorSystem<Void>> systems = new LinkedHashMap<>();
        for (String node : nodes) {
            systems.put(node, newMember(node, FreePorts.neighbors(1)));
        }
        Map<String, CompletableFuture<ReplicatedModel>> starting = new LinkedHashMap<>();
        systems.forEach((node, system) -> starting.put(
                node,
                ReplicatedModel.start(
                                system,
                                RaftSettings.joining(dataDir(node), node)
                                        .withTiming(timing)
                                        .withSnapshots(snapshots),
                                former(node),
                                controlAddress -> {
                                    String asked = TransportAddress.parse(controlAddress)
                                            .host();
                                    return CompletableFuture.completedFuture(
                                            new RemovalQuestion.Answer(false, Map.of(asked, addresses.get(asked))));
                                })
                        .toCompletableFuture()));
        starting.forEach((node, start) -> running.put(node, new Running(systems.get(node), await(start))));
    }

    ReplicatedModel model(String node) {
        return running.get(node).model();
    }

    /** Ends the actor that sends proposals, as a fault in it would. So the log of this member fails. */
    void breakLog(String node) {
        breakLog(running.get(node).system());
    }

    private static void breakLog(ActorSystem<Void> system) {
        ActorRefResolver.get(system)
                .<ProposalSender.Command>resolveActorRef("pekko://" + system.name() + "/system/ziti-model")
                .tell(new ProposalSender.Stop());
    }

    List<String> nodes() {
        return List.copyOf(running.keySet());
    }

    void stop(String node) {
        Running stopped = running.remove(node);
        stopped.model().close();
        stop(stopped.system());
    }

    /** Disconnects the node first, so that the others notice nothing of its shutdown. */
    void kill(String node) {
        Running stopped = running.remove(node);
        stop(stopped.system());
        stopped.model().close();
    }

    /**
     * Does not wait for the end of the system without a limit. If Artery is renewing a TLS connection, it would wait for the
     * other side to close it, and keep the port that a restart needs.
     */
    private static void stop(ActorSystem<Void> system) {
        CompletableFuture<Done> ended = FleetSystem.whenEnded(system).toCompletableFuture();
        await(FleetSystem.end(system).toCompletableFuture());
        await(ended);
    }

    /** Proposes a change until it finds a leader. Without one, a controller refuses at once and has changed nothing. */
    static CompletableFuture<Commit> commit(Model model, Proposal proposal) {
        return model.propose(proposal).toCompletableFuture().exceptionallyCompose(failure -> {
            if (!(Cause.of(failure) instanceof ModelException refusal
                    && refusal.reason().code() == Reason.Code.NOTHING_CHANGED)) {
                return CompletableFuture.failedFuture(failure);
            }
            return pause().thenCompose(_ -> commit(model, proposal));
        });
    }

    static <T> T await(CompletableFuture<T> future) {
        return future.orTimeout(60, TimeUnit.SECONDS).join();
    }

    /** For a caller whose requests must not time out, because its test is not about time. */
    static RaftSettings untimed(RaftSettings settings) {
        Timing usual = settings.timing();
        return settings.withTiming(
                new Timing(usual.electionMin(), usual.electionMax(), Duration.ofHours(1), usual.proposal()));
    }

    @Override
    public void close() {
        nodes().forEach(this::stop);
    }
}
