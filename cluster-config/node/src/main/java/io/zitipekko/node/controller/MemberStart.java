package io.zitipekko.node.controller;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.zitipekko.actors.controller.ControllerContext;
import io.zitipekko.actors.controller.cluster.RemovedMembers;
import io.zitipekko.actors.controller.event.output.EventOutput;
import io.zitipekko.actors.controller.event.output.EventOutputSettings;
import io.zitipekko.actors.controller.login.password.PasswordHashing;
import io.zitipekko.actors.controller.raft.folder.NetworkMarker;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.config.ControllerConfig;
import io.zitipekko.node.NodeException;
import io.zitipekko.node.agent.AgentSocket;
import io.zitipekko.node.cluster.MemberCall;
import io.zitipekko.node.cluster.MemberCalls;
import io.zitipekko.node.cluster.MemberEndpoint;
import io.zitipekko.node.cluster.MemberHello;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.ProgramName;
import io.zitipekko.transport.thread.Background;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The start of a controller that is one of several. A controller with a log continues it, which takes a majority of the
 * members. One without a log waits: another controller adds it, or a command begins a new network here. Until the model
 * is ready, this object answers commands of this machine. With {@link StartupListeners} it also answers health checks and
 * other controllers. A controller with a log opens these only if it has to wait, because most restarts are done sooner.
 */
final class MemberStart implements MemberCalls {
    private static final Logger LOG = LoggerFactory.getLogger(MemberStart.class);

    /** Counts from the moment at which the port for other controllers is open. */
    private static final Duration WAIT_BEHIND_CLOSED_DOORS = Duration.ofSeconds(2);

    private final ControllerConfig file;
    private final Clock clock;
    private final MemberHello self;
    private final RemovedMembers former = new RemovedMembers();
    private final MemberEndpoint door;
    private final OtherControllers others;
    private final CompletableFuture<ControllerSystem> system = new CompletableFuture<>();
    private final CompletableFuture<ControllerNode> node = new CompletableFuture<>();
    private final CompletableFuture<RuntimeException> aborted = new CompletableFuture<>();

    /** Completes when the port for other controllers is open; null while this controller waits. */
    private @Nullable CompletableFuture<Void> begun;

    /** Whether another controller adds this one. It may fail after the log has begun here. */
    private boolean joining;

    /** Whether this controller asks the others if it may begin a network. */
    private boolean asking;

    private volatile Optional<FirstAdministrator> administrator = Optional.empty();
    private volatile String state = "it is starting";
    private volatile Optional<StartupListeners> doors = Optional.empty();

    private record FirstAdministrator(Authenticator.Password password, String name) {}

    private MemberStart(ControllerConfig file, Clock clock) {
        this.file = file;
        this.clock = clock;
        this.self = new MemberHello(
                file.settings().nodeId(), file.cluster().address().orElseThrow());
        this.door =
                new MemberEndpoint(file.settings().identity(), file.settings().trustDomain(), former);
        this.others = new OtherControllers(file, door);
    }

    /**
     * Starts the controller. Completes when it serves, which may be long after the call.
     *
     * @param abort ends the wait for the other controllers
     */
    static CompletionStage<ControllerNode> start(ControllerConfig file, Clock clock, CompletionStage<?> abort) {
        // A controller that joined and then ended would leave a small cluster without a quorum.
        for (EventOutputSettings output : file.events()) {
            try {
                EventOutput.check(output, clock);
            } catch (IOException e) {
                file.stopWatching();
                return CompletableFuture.failedFuture(ControllerEvents.unwritable(output, e));
            }
        }
        // The others refuse a certificate that ended while this controller was down.
        new ControllerCertificates(file, List::of, clock, LOG::warn).renew().forEach(LOG::warn);
        MemberStart start = new MemberStart(file, clock);
        CompletionStage<ControllerNode> started = ControllerSystem.holdsLog(file)
                ? start.goOn()
                : start.openDoors().thenCompose(_ -> start.awaitNetwork());
        abort.thenRun(start::abort);
        return started;
    }

    private void abort() {
        NodeException reason = new NodeException("this controller was stopped while " + state);
        aborted.complete(reason);
        synchronized (this) {
            if (begun != null) {
                // Its actor system ends first, and then fails the start.
                return;
            }
            begun = CompletableFuture.failedFuture(reason);
        }
        file.stopWatching();
        system.completeExceptionally(reason);
    }

    private CompletionStage<Void> openDoors() {
        return StartupListeners.open(file, door.serving(self, this::answerController), () -> state)
                .thenAccept(open -> doors = Optional.of(open));
    }

    private CompletionStage<ControllerNode> goOn() {
        state = "it is waiting for quorum, a majority of the cluster's controllers";
        CompletableFuture<Void> waited = new CompletableFuture<>();
        var _ = system.whenComplete((_, _) -> waited.complete(null));
        begin(ControllerSystem.Beginning.CONTINUED)
                .thenRun(() ->
                        waited.completeOnTimeout(null, WAIT_BEHIND_CLOSED_DOORS.toMillis(), TimeUnit.MILLISECONDS));
        return run(
                waited.thenCompose(_ -> system.isDone() ? CompletableFuture.completedFuture(null) : tellWhyItWaits())
                        .thenRun(this::finishJoining)
                        .exceptionally(failure -> {
                            // The controller itself needs the same addresses later, and then ends with this reason.
                            LOG.error("{}", Explanation.of(failure));
                            return null;
                        }),
                () -> {});
    }

    private CompletionStage<Void> tellWhyItWaits() {
        LOG.info("controller {} does not serve yet: {}", self.id(), state);
        return openDoors();
    }

    /** The last run may have ended after its log had begun, but before this controller was a member. */
    private void finishJoining() {
        if (doors.isPresent() && NetworkMarker.joinedWithVote(file.dataDir())) {
            joinOthers();
        }
    }

    private void joinOthers() {
        others.join(system::isDone, member -> askToJoin(member, others.own(), true));
    }

    private CompletionStage<ControllerNode> awaitNetwork() {
        state = others.exist()
                ? "it is waiting to be added by one of the controllers in cluster.pekko.peers"
                : "it is waiting to be added; run '" + ProgramName.typed() + " agent cluster add "
                        + file.settings().control().advertise() + "' on a cluster member, or '" + ProgramName.typed()
                        + " agent cluster init USER PASSWORD NAME' here to initialize a new cluster";
        LOG.info("controller {} has no Raft log yet, so {}", self.id(), state);
        joinOthers();
        return run(
                CompletableFuture.completedFuture(null),
                new AdministratorRequest(file.dataDir()).await(system::isDone, this::initialize));
    }

    /**
     * @param opened completes when no further door opens
     * @param request closed when the model is ready
     */
    private CompletionStage<ControllerNode> run(CompletionStage<Void> opened, AutoCloseable request) {
        AgentSocket agent = ControllerNode.openAgent(file, this);
        return system.handle((controller, failure) -> {
                    agent.close();
                    close(request);
                    return opened.thenCompose(_ ->
                                    doors.map(StartupListeners::close).orElse(CompletableFuture.completedFuture(null)))
                            .thenCompose(_ -> failure == null
                                    ? ControllerNode.start(file, controller, clock, this::createAdministrator)
                                    : CompletableFuture.<ControllerNode>failedFuture(failure));
                })
                .thenCompose(stage -> stage)
                .whenComplete((running, failure) -> {
                    if (failure == null) {
                        node.complete(running);
                    } else {
                        node.completeExceptionally(failure);
                    }
                });
    }

    private static void close(AutoCloseable waiting) {
        try {
            waiting.close();
        } catch (Exception e) {
            LOG.warn("{}", Explanation.of(e));
        }
    }

    private synchronized boolean hasBegun() {
        return begun != null;
    }

    private synchronized boolean mayHaveNetwork() {
        return begun != null || asking;
    }

    private synchronized boolean mayJoin() {
        return begun == null || joining && !system.isDone();
    }

    /** Starts the controller's own actor system, once. Completes when its port for other controllers is open. */
    private synchronized CompletionStage<Void> begin(ControllerSystem.Beginning beginning) {
        if (begun == null) {
            joining = beginning == ControllerSystem.Beginning.JOINING;
            begun = CompletableFuture.runAsync(
                    () -> ControllerSystem.start(file, clock, beginning, former, aborted)
                            .whenComplete((controller, failure) -> {
                                if (failure == null) {
                                    system.complete(controller);
                                } else {
                                    system.completeExceptionally(failure);
                                }
                            }),
                    Background.THREADS);
            // An actor system that cannot start throws.
            begun.exceptionally(failure -> {
                system.completeExceptionally(failure);
                return null;
            });
        }
        return begun;
    }

    @Override
    public CompletionStage<JsonNode> answer(MemberCall call) {
        return switch (call) {
            case MemberCall.Meet _ -> {
                if (!hasBegun()) {
                    LOG.info("another controller is adding this one");
                    state = "another controller is adding it";
                }
                yield begin(ControllerSystem.Beginning.JOINING).thenApply(_ -> self.json());
            }
            case MemberCall.AskNetwork _ ->
                mayHaveNetwork()
                        ? CompletableFuture.failedFuture(new NodeException(
                                "controller '" + self.id() + "' has a network already, or is initializing one"))
                        : CompletableFuture.completedFuture(MissingNode.getInstance());
            case MemberCall.Initialize first -> {
                ControllerInit.check(first.username(), first.password(), first.name());
                yield initialize(PasswordHashing.hashHere(first.username(), first.password()), first.name())
                        .thenApply(_ -> MissingNode.getInstance());
            }
            case MemberCall.Add add when mayJoin() -> join(add).thenApply(_ -> MissingNode.getInstance());
            case MemberCall.Add _,
                    MemberCall.Remove _,
                    MemberCall.ListMembers _,
                    MemberCall.TransferLeadership _,
                    MemberCall.AskRemoval _ ->
                CompletableFuture.failedFuture(new NodeException("this controller is not ready yet: " + state));
        };
    }

    /** Answers other controllers. Two without a network would ask each other without end. */
    private CompletionStage<JsonNode> answerController(MemberCall call) {
        if (!(call instanceof MemberCall.Add)) {
            return answer(call);
        }
        String reason = hasBegun()
                ? "is not ready yet: " + state
                : "is not initialized yet: run '" + ProgramName.typed()
                        + " agent cluster init USER PASSWORD NAME' on one of the controllers";
        return CompletableFuture.failedFuture(new NodeException("controller '" + self.id() + "' " + reason));
    }

    /** Answers OpenZiti's commands. Its set-up scripts begin a network once the list of members is there and empty. */
    @Override
    public CompletionStage<JsonNode> answerOpenZiti(MemberCall call) {
        return call instanceof MemberCall.ListMembers && !hasBegun()
                ? CompletableFuture.completedFuture(JsonNodeFactory.instance.arrayNode())
                : answer(call);
    }

    /** Begins a new network. Completes when its administrator can log in. */
    private CompletionStage<Void> initialize(Authenticator.Password password, String name) {
        synchronized (this) {
            if (mayHaveNetwork()) {
                return CompletableFuture.failedFuture(
                        new NodeException("this controller cannot initialize a new cluster now: " + state));
            }
            asking = true;
        }
        return others.confirmNoNetwork(doors.orElseThrow().system())
                .thenCompose(_ -> begin(password, name))
                .whenComplete((_, _) -> stopAsking());
    }

    private synchronized void stopAsking() {
        asking = false;
    }

    private CompletionStage<Void> begin(Authenticator.Password password, String name) {
        synchronized (this) {
            if (begun != null) {
                return CompletableFuture.failedFuture(
                        new NodeException("this controller cannot initialize a new cluster now: " + state));
            }
            administrator = Optional.of(new FirstAdministrator(password, name));
            state = "it is initializing a new cluster";
            begin(ControllerSystem.Beginning.FIRST);
        }
        return node.thenApply(_ -> null);
    }

    private CompletionStage<Void> createAdministrator(ControllerContext context) {
        return administrator
                .map(first -> ControllerInit.createAdministrator(context, first.password(), first.name()))
                .orElse(CompletableFuture.completedFuture(null));
    }

    /** Asks a member to add this controller. Completes when this one serves. */
    private CompletionStage<Void> join(MemberCall.Add member) {
        TransportAddress address = TransportAddress.parse(member.address());
        CompletableFuture<Void> joined = new CompletableFuture<>();
        var _ = node.whenComplete((_, failure) -> {
            if (failure == null) {
                joined.complete(null);
            } else {
                joined.completeExceptionally(failure);
            }
        });
        askToJoin(address, file.settings().control().advertise(), member.voter())
                .whenComplete((_, failure) -> {
                    // The connection of this call ends when the controller serves.
                    if (failure != null && !system.isDone()) {
                        joined.completeExceptionally(failure);
                    }
                });
        return joined;
    }

    /** @param own the address at which the member then calls this controller */
    private CompletionStage<Void> askToJoin(TransportAddress member, TransportAddress own, boolean voter) {
        // Only a controller without a network joins one, and its doors open before it answers calls.
        return door.call(doors.orElseThrow().system(), member, new MemberCall.Add(own.toString(), voter))
                .thenAccept(_ -> {});
    }
}
