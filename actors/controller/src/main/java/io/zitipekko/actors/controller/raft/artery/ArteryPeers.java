package io.zitipekko.actors.controller.raft.artery;

import io.zitipekko.actors.controller.cluster.KnownControllers;
import io.zitipekko.actors.controller.cluster.MemberReleases;
import io.zitipekko.actors.controller.raft.RaftSettings;
import io.zitipekko.actors.model.entity.Controller;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.thread.Timers;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.concurrent.ExecutionContext;

/**
 * Finds the actors of other members by node id and sends them requests. This member's own actor answers from the start,
 * but refuses requests until the log is running.
 */
public final class ArteryPeers {
    private static final Logger LOG = LoggerFactory.getLogger(ArteryPeers.class);
    /** Path below {@code /system} of the actor that receives log messages. ziti-controller.conf names it, too. */
    private static final String PEER_ACTOR = "ziti-model-log";

    /** A refusal comes at once. */
    private static final int MAX_CONNECT_MILLIS = 300;

    private static final Duration LOOK_UP = Duration.ofSeconds(2);

    private final ActorSystem<?> system;
    private final Duration timeout;
    private final OpenRequests open = new OpenRequests();
    private final RequestLimits limits;
    private final Executor executor;
    /** Addresses by node id, from the log's list of members. The log keeps those with which the members joined. */
    private final Map<String, String> listed = new ConcurrentHashMap<>();
    /** The nodes' entries in the model. Each node writes its address soon after its start. */
    private final KnownControllers known;

    private final MemberReleases releases;
    /** Addresses by node id, from the nodes themselves or from others that reach them. */
    private final Map<String, String> told = new ConcurrentHashMap<>();

    private volatile RaftPeerActor.Handler handler = this::notStarted;
    /** Requests about members wait for it: an invitation may come while this controller starts. */
    private final CompletableFuture<RaftPeerActor.Handler> membership = new CompletableFuture<>();

    private volatile OptionalLong lastRejectedAppend = OptionalLong.empty();
    private final ActorRef<RaftPeerActor.Command> self;

    /**
     * @param known the controllers' entries in the model
     * @param executor handles requests of other members, and looks whether they run; its threads may block
     */
    public ArteryPeers(ActorSystem<?> system, RaftSettings settings, KnownControllers known, Executor executor) {
        this.system = system;
        this.known = known;
        this.releases = new MemberReleases(known);
        this.timeout = settings.timing().request();
        this.limits = new RequestLimits(timeout);
        this.executor = executor;
        settings.members().forEach(member -> listed.put(member.nodeId(), member.address()));
        told.put(settings.nodeId(), ownAddress(system));
        this.self = system.systemActorOf(
                RaftPeerActor.create(
                        (operation, body) -> operation.ofLog()
                                ? handler.handle(operation, body)
                                : membership.thenComposeAsync(members -> members.handle(operation, body), executor),
                        executor),
                PEER_ACTOR,
                DispatcherSelector.fromConfig("ziti.model-log.dispatcher"));
    }

    /** {@code host:port} of this node's cluster port. */
    private static String ownAddress(ActorSystem<?> system) {
        Address address = system.address();
        return new HostPort(
                        address.getHost().orElse("127.0.0.1"), address.getPort().orElse(0))
                .toString();
    }

    private CompletionStage<byte[]> notStarted(RaftOperation operation, byte[] body) {
        if (operation.isOfLeader()) {
            lastRejectedAppend = OptionalLong.of(System.nanoTime());
        }
        return CompletableFuture.failedFuture(new IOException("this member's Raft log is not running"));
    }

    void handleWith(RaftPeerActor.Handler logHandler) {
        handler = logHandler;
    }

    void handleNothing() {
        handler = this::notStarted;
    }

    /**
     * Time of {@link System#nanoTime} at which a leader last sent entries although this member's log did not run; empty when
     * none did.
     */
    public OptionalLong lastRejectedAppend() {
        return lastRejectedAppend;
    }

    /** Sets who handles requests about the list of members, also those that wait already. Only the first call counts. */
    public void handleMembershipWith(RaftPeerActor.Handler members) {
        membership.complete(members);
    }

    /** Sets the address of a member, {@code host:port}, from the log's list of members. */
    void listed(String nodeId, String address) {
        if (!address.endsWith(":0")) {
            listed.put(nodeId, address);
        }
    }

    /** The entries from which this object takes addresses. */
    public KnownControllers known() {
        return known;
    }

    public MemberReleases releases() {
        return releases;
    }

    /** Sets the newest address of a member, {@code host:port}. */
    public void told(String nodeId, String address) {
        told.put(nodeId, address);
    }

    /** The newest address of a member; empty when the node is unknown. */
    public Optional<String> address(String nodeId) {
        return Optional.ofNullable(told.get(nodeId))
                .or(() -> known.get(nodeId).map(Controller::clusterAddress))
                .or(() -> Optional.ofNullable(listed.get(nodeId)));
    }

    /** Runs a task again and again, with pauses. The task may block. */
    public Cancellable repeat(Duration pause, Runnable task) {
        return system.scheduler().scheduleWithFixedDelay(pause, pause, task, ExecutionContext.fromExecutor(executor));
    }

    /** Stops this member's own actor. */
    public void close() {
        handleNothing();
        handleMembershipWith(this::notStarted);
        self.tell(new RaftPeerActor.Stop());
    }

    /** Asks a member. Fails with {@link IOException} when there is no answer, or with the reason of the member. */
    public CompletableFuture<byte[]> ask(String nodeId, RaftOperation operation, byte[] body) {
        if (operation.limit().isPresent()) {
            return ask(nodeId, operation, body, operation.limit().get());
        }
        Duration limit = limits.of(nodeId, body.length);
        long start = System.nanoTime();
        return ask(nodeId, operation, body, limit).whenComplete((_, fault) -> {
            if (fault == null) {
                limits.answered(nodeId, body.length, Duration.ofNanos(System.nanoTime() - start));
            } else if (Cause.of(fault) instanceof TimeoutException) {
                limits.exceeded(nodeId, body.length, limit);
            }
        });
    }

    /** Asks a member, and waits for this time instead of the operation's own. */
    public CompletableFuture<byte[]> ask(String nodeId, RaftOperation operation, byte[] body, Duration limit) {
        return address(nodeId)
                .map(address -> open.add(nodeId, askAt(address, operation, body, limit)))
                .orElseGet(() -> CompletableFuture.failedFuture(new IOException("'" + nodeId + "' is not a member")));
    }

    /** Notes that the process of a member has ended. A new one may run already. */
    public void ended(String nodeId) {
        limits.forget(nodeId);
        open.ended(nodeId);
    }

    /**
     * Whether nothing listens at a member's address, so that its machine refuses connections. False when the machine does
     * not answer soon, or something listens.
     */
    public CompletionStage<Boolean> refuses(String nodeId) {
        Optional<String> address = address(nodeId);
        return address.isEmpty()
                ? CompletableFuture.completedFuture(false)
                : CompletableFuture.supplyAsync(() -> isRefused(address.get()), executor);
    }

    private static boolean isRefused(String address) {
        try (Socket socket = new Socket()) {
            HostPort peer = HostPort.parse(address);
            socket.connect(new InetSocketAddress(peer.host(), peer.port()), MAX_CONNECT_MILLIS);
            return false;
        } catch (ConnectException refused) {
            // A machine that is silent or out of reach has other exceptions. The message is in the system's language.
            return true;
        } catch (IOException | IllegalArgumentException cutOff) {
            LOG.debug("{} is not responding: {}", address, Cause.text(cutOff));
            return false;
        }
    }

    /**
     * As {@link #askAt}, for a controller that has not called since its start. When a controller has ended, Artery drops all
     * messages to its address, except a look-up. The look-up makes it notice the new run.
     */
    public CompletionStage<byte[]> askNewRun(String address, RaftOperation operation, byte[] body) {
        return Adapter.toClassic(system)
                .actorSelection(path(address, PEER_ACTOR))
                .resolveOne(LOOK_UP)
                .handle((_, _) -> askAt(address, operation, body))
                .thenCompose(answer -> answer);
    }

    /** As {@link #askAt}, but fails soon when nothing listens there. */
    public CompletableFuture<byte[]> askIfRunning(String address, RaftOperation operation, byte[] body) {
        CompletableFuture<byte[]> answer = askAt(address, operation, body);
        Timers.of(system).once(Duration.ofMillis(MAX_CONNECT_MILLIS), () -> {
            if (!answer.isDone() && isRefused(address)) {
                answer.completeExceptionally(new ConnectException("nothing is listening at " + address));
            }
        });
        return answer;
    }

    /** Asks the controller at {@code address}, which need not be a member. */
    public CompletableFuture<byte[]> askAt(String address, RaftOperation operation, byte[] body) {
        return askAt(address, operation, body, operation.limit().orElse(timeout));
    }

    private CompletableFuture<byte[]> askAt(String address, RaftOperation operation, byte[] body, Duration limit) {
        CompletionStage<RaftPeerActor.Answer> answered;
        try {
            answered = AskPattern.ask(
                    this.<RaftPeerActor.Command>at(address, PEER_ACTOR),
                    replyTo -> new RaftPeerActor.Request(operation, body, replyTo),
                    limit,
                    system.scheduler());
        } catch (IllegalArgumentException | IllegalStateException e) {
            // The address is invalid, or the actor system has ended.
            return CompletableFuture.failedFuture(new IOException(Cause.text(e), e));
        }
        return answered.toCompletableFuture().thenApply(answer -> {
            if (answer.fault().isPresent()) {
                throw new CompletionException(new IOException(
                        "controller at " + address + ": " + answer.fault().get()));
            }
            return answer.body();
        });
    }

    /**
     * An actor of a member.
     *
     * @param name path below {@code /system}
     * @throws IllegalArgumentException when the node is no member
     */
    public <T> ActorRef<T> remote(String nodeId, String name) {
        return at(
                address(nodeId).orElseThrow(() -> new IllegalArgumentException("'" + nodeId + "' is not a member")),
                name);
    }

    private <T> ActorRef<T> at(String address, String name) {
        return ActorRefResolver.get(system).resolveActorRef(path(address, name));
    }

    private String path(String address, String name) {
        return "pekko://" + system.name() + "@" + address + "/system/" + name;
    }
}
