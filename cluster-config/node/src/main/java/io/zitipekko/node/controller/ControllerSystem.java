package io.zitipekko.node.controller;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.zitipekko.actors.controller.ControllerContext;
import io.zitipekko.actors.controller.ControllerGuardian;
import io.zitipekko.actors.controller.cluster.RemovedMembers;
import io.zitipekko.actors.controller.event.access.BackupRestored;
import io.zitipekko.actors.controller.raft.RaftLogException;
import io.zitipekko.actors.controller.raft.RaftSettings;
import io.zitipekko.actors.controller.raft.RaftSettings.SnapshotPolicy;
import io.zitipekko.actors.controller.raft.ReplicatedModel;
import io.zitipekko.actors.controller.raft.artery.ArteryTls;
import io.zitipekko.actors.controller.raft.folder.StoreFolder;
import io.zitipekko.actors.controller.raft.member.RemovalQuestion;
import io.zitipekko.actors.token.SigningKey;
import io.zitipekko.actors.token.SigningKeys;
import io.zitipekko.api.http.server.ApiServer;
import io.zitipekko.config.ControllerConfig;
import io.zitipekko.config.TokenCertificates;
import io.zitipekko.node.LocalSystem;
import io.zitipekko.node.NodeException;
import io.zitipekko.node.cluster.MemberEndpoint;
import io.zitipekko.node.logging.ModelNames;
import io.zitipekko.node.openziti.UnfinishedImport;
import io.zitipekko.node.trace.TracedSystem;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.identity.CertificateNames;
import io.zitipekko.transport.identity.Fingerprint;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.ReloadingIdentity;
import io.zitipekko.transport.identity.ServerChain;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.thread.Background;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.jspecify.annotations.Nullable;
import scala.concurrent.ExecutionContextExecutor;

/**
 * A controller's actor system with its model, sessions and fabric, but without listeners. Both running and initializing
 * a controller need it.
 */
final class ControllerSystem {
    private final ActorSystem<ControllerGuardian.Command> system;
    private final ReplicatedModel model;
    private final ControllerGuardian.Running running;
    private final ControllerConfig file;
    private final MemberEndpoint door;

    private ControllerSystem(
            ActorSystem<ControllerGuardian.Command> system,
            ReplicatedModel model,
            ControllerGuardian.Running running,
            ControllerConfig file,
            MemberEndpoint door) {
        this.system = system;
        this.model = model;
        this.running = running;
        this.file = file;
        this.door = door;
    }

    /** The way in which a controller with an address for others gets its log. */
    enum Beginning {
        /** It has one. */
        CONTINUED,
        /** It begins a network, alone. */
        FIRST,
        /** Another controller adds it. */
        JOINING
    }

    /** Whether the controller's data directory holds a log. */
    static boolean holdsLog(ControllerConfig file) {
        return StoreFolder.holdsLog(file.dataDir());
    }

    /** Starts a controller that continues its log, or begins one alone. */
    static CompletionStage<ControllerSystem> start(ControllerConfig file, Clock clock) {
        return start(
                file,
                clock,
                holdsLog(file) ? Beginning.CONTINUED : Beginning.FIRST,
                new RemovedMembers(),
                new CompletableFuture<>());
    }

    /**
     * Completes when the model is ready.
     *
     * @param beginning counts only for a controller with an address for others
     * @param former learns which controllers were removed
     * @param aborted ends the wait for the model with this reason
     */
    static CompletionStage<ControllerSystem> start(
            ControllerConfig file,
            Clock clock,
            Beginning beginning,
            RemovedMembers former,
            CompletionStage<RuntimeException> aborted) {
        Optional<NodeException> unfinished = UnfinishedImport.refusal(file.dataDir());
        if (unfinished.isPresent()) {
            return CompletableFuture.failedFuture(unfinished.get());
        }
        try {
            StoreFolder.requireFree(
                    file.dataDir(),
                    file.settings().trustDomain(),
                    file.settings().nodeId());
        } catch (RaftLogException e) {
            return CompletableFuture.failedFuture(e);
        }
        try {
            // The cluster port opens before the model does.
            file.settings().retirements().keepIn(file.dataDir().resolve("retired-keys"), Background.THREADS);
        } catch (IOException e) {
            return CompletableFuture.failedFuture(new NodeException(Cause.text(e), e));
        }
        MemberEndpoint door =
                new MemberEndpoint(file.settings().identity(), file.settings().trustDomain(), former);
        CompletableFuture<ControllerGuardian.Running> started = new CompletableFuture<>();
        CompletableFuture<ReplicatedModel> model = new CompletableFuture<>();
        TokenCertificates certificates = new TokenCertificates(file.dataDir());
        SigningKeys signingKeys = new SigningKeys(
                signingKey(file),
                certificates.read(),
                certificates.changedAt(),
                clock,
                all -> CompletableFuture.runAsync(() -> certificates.keep(all), Background.THREADS)
                        .exceptionally(failure -> {
                            throw new AssertionError("every failure is logged where it happens", failure);
                        }));
        if (serving(file) instanceof ReloadingIdentity files) {
            files.onChange(_ -> signingKeys.refresh());
        }
        ActorSystem<ControllerGuardian.Command> system = new TracedSystem(
                        "ziti-controller", file.settings().nodeId())
                .create(
                        ControllerGuardian.create(
                                file.settings(),
                                s -> ReplicatedModel.start(
                                                s,
                                                logSettings(file, beginning)
                                                        .withSnapshots(snapshots(
                                                                s.settings().config())),
                                                former,
                                                question(s, door, file),
                                                aborted)
                                        .thenCompose(m -> {
                                            model.complete(m);
                                            certificates.open();
                                            return m.finishRestore(
                                                            view -> former(file).plan(view, clock.instant()),
                                                            clock.instant())
                                                    .thenApply(restored -> {
                                                        if (restored) {
                                                            former(file).discard();
                                                            var _ = started.thenAccept(running -> running.context()
                                                                    .events()
                                                                    .publish(new BackupRestored(clock.instant())));
                                                        }
                                                        return new ControllerGuardian.OpenModel(
                                                                m, m.cluster(), m.longestElection());
                                                    });
                                        }),
                                signingKeys,
                                clock,
                                started),
                        "ziti",
                        setup(file, former));
        // While the log is being read. The listeners wait for it, because two threads may deadlock in Scala's
        // initializers.
        CompletableFuture<Void> http = CompletableFuture.runAsync(
                () -> ApiServer.prepare(system), system.dispatchers().lookup(DispatcherSelector.blocking()));
        var _ = model.thenAccept(log -> ModelNames.addController(log::view, system.getWhenTerminated()));
        return started.thenCompose(running ->
                        model.thenCombine(http, (log, _) -> new ControllerSystem(system, log, running, file, door)))
                .exceptionallyCompose(failure -> shutDown(system, file)
                        .handle((done, _) -> done)
                        .thenCompose(_ -> CompletableFuture.failedFuture(failure)));
    }

    private static FormerData former(ControllerConfig file) {
        return new FormerData(file.dataDir());
    }

    private static RemovalQuestion question(ActorSystem<?> system, MemberEndpoint door, ControllerConfig file) {
        return new RemovalQuestion() {
            @Override
            public CompletionStage<Answer> ask(String controlAddress) {
                return door.askRemoval(system, TransportAddress.parse(controlAddress));
            }

            @Override
            public List<String> named() {
                return OtherControllers.namedIn(file).stream()
                        .map(TransportAddress::toString)
                        .toList();
            }
        };
    }

    /** Starts without listeners, does {@code work} and stops. Use it to change the store of a stopped controller. */
    static <T> CompletionStage<T> whileStopped(
            ControllerConfig file, Clock clock, Function<ControllerContext, CompletionStage<T>> work) {
        DataFolder.requireOwn(file.dataDir());
        return start(file.withoutFleet().withHistory(file.settings().history().ifBegun()), clock)
                .thenCompose(controller -> work.apply(controller.running().context())
                        .handle((result, failure) -> controller
                                .stop()
                                .handle((done, _) -> done)
                                .thenCompose(_ -> failure == null
                                        ? CompletableFuture.completedFuture(result)
                                        : CompletableFuture.<T>failedFuture(failure)))
                        .thenCompose(stage -> stage));
    }

    /** The port for other controllers admits only their certificates. A lone controller has no such port. */
    private static ActorSystemSetup setup(ControllerConfig file, RemovedMembers former) {
        ControllerConfig.Cluster cluster = file.cluster();
        if (cluster.host().isEmpty()) {
            return ActorSystemSetup.create(BootstrapSetup.create(LocalSystem.config("ziti-controller-node")));
        }
        Config usual = ConfigFactory.parseResourcesAnySyntax("ziti-controller-node");
        Map<String, Object> artery = Map.of(
                "transport", "tls-tcp",
                "canonical.hostname", HostPort.bracketed(cluster.host().orElse("")),
                "canonical.port", cluster.port(),
                "bind.hostname", cluster.listensAt());
        return ActorSystemSetup.create(
                BootstrapSetup.create(LocalSystem.among(ConfigFactory.load(ConfigFactory.parseMap(artery)
                        .atPath("pekko.remote.artery")
                        .withValue("pekko.actor.provider", ConfigValueFactory.fromAnyRef("remote"))
                        .withFallback(usual)))),
                ArteryTls.setup(file.settings().identity(), file.settings().trustDomain(), former));
    }

    private static SnapshotPolicy snapshots(Config config) {
        return new SnapshotPolicy(config.getLong("ziti.model-log.snapshot-after"), SnapshotPolicy.DEFAULT.bytes());
    }

    private static RaftSettings logSettings(ControllerConfig file, Beginning beginning) {
        String nodeId = file.settings().nodeId();
        if (file.cluster().host().isEmpty()) {
            return RaftSettings.alone(file.dataDir(), nodeId, networkId(file))
                    .withTrustDomain(file.settings().trustDomain());
        }
        return (beginning == Beginning.FIRST
                        ? RaftSettings.first(file.dataDir(), nodeId, networkId(file))
                        : RaftSettings.joining(file.dataDir(), nodeId))
                .withTrustDomain(file.settings().trustDomain())
                .withTiming(file.cluster().timing());
    }

    /**
     * Id of the log of a new network. An existing log keeps its id, also when the root certificates change.
     */
    private static UUID networkId(ControllerConfig file) {
        String root = file.settings().trust().caBundle().stream()
                .filter(c -> c.getSubjectX500Principal().equals(c.getIssuerX500Principal()))
                .findFirst()
                .map(c -> Fingerprint.of(c).hex())
                .orElse("");
        return UUID.nameUUIDFromBytes((file.settings().trustDomain() + "\n" + root).getBytes(StandardCharsets.UTF_8));
    }

    /**
     * The key of the certificate for {@code edge.api.address}. Read at each use, so that a renewed certificate takes
     * effect.
     */
    private static Supplier<SigningKey> signingKey(ControllerConfig file) {
        Supplier<Identity> serving = serving(file);
        String host = HostPort.parse(file.settings().edgeApi().hostAndPort()).host();
        AtomicReference<Signing> last = new AtomicReference<>();
        return () -> {
            Identity now = serving.get();
            Signing known = last.get();
            // This runs for every token that is signed or verified. So search the certificate again only after its
            // files were reloaded.
            if (known == null || known.from() != now) {
                known = signing(now, chainFor(now, host), known);
                last.set(known);
            }
            return known.key();
        };
    }

    /** The identity whose certificate serves {@code edge.api.address}. */
    private static Supplier<Identity> serving(ControllerConfig file) {
        String address = file.settings().edgeApi().hostAndPort();
        return file.web().stream()
                .filter(w -> w.bindPoints().stream().anyMatch(p -> p.address().equals(address)))
                .findFirst()
                .map(ControllerConfig.WebServer::identity)
                .orElse(file.settings().identity());
    }

    private static Signing signing(Identity from, ServerChain chain, @Nullable Signing known) {
        X509Certificate leaf = chain.chain().getFirst();
        return known != null && known.key().certificate().equals(leaf)
                ? new Signing(from, known.key())
                : new Signing(from, SigningKey.of(leaf, chain.key()));
    }

    private record Signing(Identity from, SigningKey key) {}

    private static ServerChain chainFor(Identity identity, String host) {
        List<ServerChain> chains = identity.serverChains();
        return chains.stream()
                .filter(c -> CertificateNames.covers(c.chain().getFirst(), host))
                .findFirst()
                .orElseGet(() -> chains.getFirst());
    }

    /** The way to other controllers and for them. */
    MemberEndpoint door() {
        return door;
    }

    /** Completes when the other controllers have removed this one. */
    CompletionStage<?> removal() {
        return model.removal();
    }

    /** Completes with the reason when this controller cannot go on and should start anew. */
    CompletionStage<String> newStart() {
        return model.newStart();
    }

    ActorSystem<ControllerGuardian.Command> system() {
        return system;
    }

    ControllerGuardian.Running running() {
        return running;
    }

    /** Stops everything. Completes when the store is closed and the shutdown has finished. */
    CompletionStage<Done> stop() {
        return CompletableFuture.runAsync(model::close, Background.THREADS)
                .handle((done, _) -> done)
                .thenCompose(_ -> shutDown(system, file));
    }

    /**
     * Each phase of the shutdown has a time limit: a TLS connection of the cluster port that the other side never closes
     * would otherwise block the actor system forever.
     */
    private static CompletionStage<Done> shutDown(ActorSystem<?> system, ControllerConfig file) {
        return CoordinatedShutdown.get(Adapter.toClassic(system))
                .runAll(CoordinatedShutdown.actorSystemTerminateReason())
                .whenComplete((_, _) -> file.stopWatching());
    }

    /** For work that blocks. */
    ExecutionContextExecutor blocking() {
        return system.dispatchers().lookup(DispatcherSelector.blocking());
    }
}
