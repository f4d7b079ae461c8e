package io.zitipekko.actors.controller.raft.member;

import io.zitipekko.actors.controller.cluster.ClusterMember;
import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.cluster.ControllerMessage;
import io.zitipekko.actors.controller.cluster.RemovedMembers;
import io.zitipekko.actors.controller.raft.RaftLogException;
import io.zitipekko.actors.controller.raft.RaftSettings;
import io.zitipekko.actors.controller.raft.ReplicatedLog;
import io.zitipekko.actors.controller.raft.artery.ArteryPeers;
import io.zitipekko.actors.controller.raft.artery.RaftOperation;
import io.zitipekko.actors.controller.raft.artery.SilentControllers;
import io.zitipekko.actors.controller.raft.entry.LogChecksums;
import io.zitipekko.actors.controller.raft.entry.Replica;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.transport.channel.message.Release;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.tls.stage.NegotiatedTls;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@link ControllerCluster} of a controller that shares its log with others, or may do so later. */
public final class MemberCluster implements ControllerCluster, MemberStates, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MemberCluster.class);
    /** Path below {@code /system}. ziti-controller.conf names it, too. */
    private static final String ACTOR = "ziti-controllers";

    private static final int MAX_MESSAGE = 4 << 20;
    /** Beats between two questions to the other controllers. */
    private static final int ASKS_EVERY = 15;

    /** Beats within which a running member answers those of a starting one. */
    private static final int START_BEATS = 4;

    /** A stop of the whole machine allows less time than another transfer has. */
    public static final Duration RESIGN_TIMEOUT = Duration.ofSeconds(3);

    /** Followers lag for a moment after each change, and learn the leader's index only with its next beat. */
    private static final Duration STALE_AFTER = Duration.ofSeconds(3);

    private final String self;
    private final ReplicatedLog log;
    private final Replica replica;
    private final ArteryPeers peers;
    private final Leadership leadership;
    private final Membership.Parts membership;
    private final long run = new SecureRandom().nextLong();
    private final Map<String, OtherController> others = new ConcurrentHashMap<>();
    private final Listeners<String> reachability = new Listeners<>();
    private final Receivers receivers = new Receivers();
    private final Progress own = new Progress("this controller", System::nanoTime);
    private volatile boolean differs;
    /** Only the actor counts. */
    private int beats;

    private volatile int beatsWithLeader;

    private final SilentControllers silent;
    private final RemovalDetector removal;
    private final ReadmissionDetector readmission;
    private final ActorRef<ControllersActor.Command> actor;

    /**
     * @param model the model on this log
     * @param former the controllers that are refused
     * @param question asks others whether they refuse this one
     * @param joining starts this node's log when another controller adds it
     */
    public MemberCluster(
            ActorSystem<?> system,
            String self,
            ReplicatedLog log,
            Replica replica,
            ArteryPeers peers,
            Leadership leadership,
            Model model,
            RemovedMembers former,
            RemovalQuestion question,
            Joining joining) {
        this.self = self;
        this.log = log;
        this.replica = replica;
        this.peers = peers;
        this.leadership = leadership;
        this.silent = SilentControllers.of(system);
        this.membership = Membership.spawn(
                new MemberList(this, log, peers, system), joining, new CertificateBlocks(model, former));
        leadership.onChange(this::changed);
        this.removal = new RemovalDetector(
                self, peers.known(), question, joining::dismissed, this::introduced, System::nanoTime);
        this.readmission = new ReadmissionDetector(
                former, log::leader, address -> peers.askAt(address, RaftOperation.LIST_REMOVED, new byte[0]));
        this.actor = system.systemActorOf(
                Behaviors.supervise(ControllersActor.create(this, receivers)).onFailure(SupervisorStrategy.resume()),
                ACTOR,
                org.apache.pekko.actor.typed.Props.empty());
    }

    /** Begins to answer other controllers that ask about the list of members, or add this one. */
    public void answer() {
        peers.handleMembershipWith(new MemberRequests(membership)::handle);
    }

    @Override
    public String self() {
        return self;
    }

    @Override
    public Optional<String> leader() {
        return log.leader();
    }

    @Override
    public boolean leads() {
        return leadership.leads();
    }

    @Override
    public CompletionStage<Boolean> confirmCurrent() {
        return log.confirmCurrent();
    }

    @Override
    public Optional<String> staleness() {
        if (others.isEmpty()) {
            return Optional.empty();
        }
        if (log.leader().isEmpty()) {
            return Optional.of("has no Raft leader");
        }
        if (!log.isInTouch()) {
            return Optional.of("misses Raft heartbeats");
        }
        return own.behind().compareTo(STALE_AFTER) < 0
                ? Optional.empty()
                : Optional.of("has lagged behind the leader for " + own.behind().toSeconds() + " s");
    }

    @Override
    public List<String> unheardBy(String nodeId) {
        return Optional.ofNullable(others.get(nodeId))
                .filter(OtherController::reachable)
                .map(OtherController::unheard)
                .orElse(List.of());
    }

    @Override
    public boolean hasFormerMember() {
        return others.values().stream()
                .anyMatch(other -> other.reachable() && peers.releases().isFormer(other.nodeId()));
    }

    @Override
    public Optional<String> tooOld(String nodeId) {
        return peers.releases().refusal(nodeId);
    }

    /**
     * Whether this controller may finish its start. False for the first seconds while a member may be too old, because a
     * member that is down keeps nobody from starting.
     *
     * @throws RaftLogException if a running member is too old
     */
    public boolean mayStart() {
        List<String> ids = log.members().stream()
                .map(RaftSettings.Member::nodeId)
                .filter(id -> !id.equals(self))
                .toList();
        peers.releases().refusalOfStart(self, ids).ifPresent(reason -> {
            throw new RaftLogException(reason);
        });
        return beatsWithLeader > START_BEATS || ids.stream().noneMatch(peers.releases()::isInDoubt);
    }

    @Override
    public List<ClusterMember> members() {
        String leader = log.leader().orElse("");
        return log.members().stream().map(member -> describe(member, leader)).toList();
    }

    @Override
    public NegotiatedTls tlsWith(String nodeId) {
        OtherController other = others.get(nodeId);
        return other != null && other.reachable() ? silent.tlsWith(nodeId) : NegotiatedTls.UNKNOWN;
    }

    private ClusterMember describe(RaftSettings.Member member, String leader) {
        String id = member.nodeId();
        boolean here = id.equals(self);
        OtherController other = others.get(id);
        LogChecksums.Mark applied =
                here ? replica.checksums().newest() : other == null ? OtherController.UNKNOWN : other.applied();
        return new ClusterMember(
                id,
                peers.address(id).orElse(member.address()),
                member.voter(),
                id.equals(leader),
                here || other != null && other.reachable(),
                applied.index(),
                applied.checksum(),
                here
                        ? own.behind()
                        : other == null ? Duration.ZERO : other.progress().behind(),
                here ? differs : other != null && other.differs());
    }

    /** Number of members before this one in the order of their ids. */
    public int before() {
        return (int) log.members().stream()
                .filter(member -> member.nodeId().compareTo(self) < 0)
                .count();
    }

    @Override
    public boolean reachable(String nodeId) {
        return other(nodeId).reachable();
    }

    @Override
    public long index(String nodeId) {
        OtherController other = others.get(nodeId);
        return nodeId.equals(self)
                ? replica.state().index()
                : other == null ? -1 : other.applied().index();
    }

    @Override
    public Model.Subscription onLeadership(Consumer<Boolean> listener) {
        return leadership.subscribe(listener);
    }

    @Override
    public Model.Subscription onReachable(Consumer<String> listener) {
        return reachability.add(
                listener,
                () -> others.values().stream()
                        .filter(OtherController::reachable)
                        .map(OtherController::nodeId)
                        .toList());
    }

    @Override
    public void tell(String nodeId, ControllerMessage message) {
        OtherController other = others.get(nodeId);
        if (other != null) {
            tell(other, Receivers.name(message.getClass()), encoded(message));
        }
    }

    @Override
    public void tellOthers(ControllerMessage message) {
        if (!others.isEmpty()) {
            String type = Receivers.name(message.getClass());
            byte[] body = encoded(message);
            others.values().forEach(other -> tell(other, type, body));
        }
    }

    private static byte[] encoded(ControllerMessage message) {
        byte[] body = CompactForm.write(message);
        if (body.length > MAX_MESSAGE) {
            throw new IllegalArgumentException(message.getClass().getName() + " of " + body.length
                    + " bytes (expected: up to " + MAX_MESSAGE + "): send it in parts");
        }
        return body;
    }

    private void tell(OtherController other, String type, byte[] body) {
        other.send((stream, number) -> send(other, new ControllersActor.Told(self, stream, number, type, body)));
    }

    void send(OtherController other, ControllersActor.Command message) {
        if (peers.address(other.nodeId()).isPresent()) {
            peers.<ControllersActor.Command>remote(other.nodeId(), ACTOR).tell(message);
        }
    }

    @Override
    public <M extends ControllerMessage> void receive(Class<M> type, BiConsumer<String, M> receiver) {
        receivers.add(type, receiver);
        actor.tell(new ControllersActor.Receiving(Receivers.name(type)));
    }

    @Override
    public CompletionStage<Void> admit(String nodeId) {
        return membership.request(MemberChange.admit(nodeId));
    }

    @Override
    public CompletionStage<Void> add(String nodeId, String address, boolean voter) {
        return membership.request(MemberChange.add(nodeId, address, voter));
    }

    @Override
    public CompletionStage<Void> remove(String nodeId, Proposal.Author author) {
        return membership.request(MemberChange.remove(nodeId, author));
    }

    @Override
    public CompletionStage<Void> transferLeadership(Optional<String> nodeId) {
        return membership.request(MemberChange.transfer(nodeId.orElse("")));
    }

    @Override
    public boolean ended(String nodeId) {
        OtherController other = others.get(nodeId);
        return other != null && other.ended();
    }

    @Override
    public Optional<Instant> joined(String nodeId) {
        return Optional.ofNullable(others.get(nodeId)).flatMap(OtherController::joined);
    }

    /** The controllers that may have ended, with the times of their last messages. */
    Map<OtherController, Long> doubtful() {
        Map<OtherController, Long> found = new HashMap<>();
        others.values().forEach(other -> other.doubtful().ifPresent(lastHeard -> found.put(other, lastHeard)));
        return found;
    }

    /** Whether nothing listens at a controller's address. */
    CompletionStage<Boolean> refuses(OtherController other) {
        return peers.refuses(other.nodeId());
    }

    /** Notes that the process of a controller has ended. */
    void ended(OtherController other) {
        peers.ended(other.nodeId());
        changed();
    }

    /** Lets the waiting changes of the members look again. */
    void changed() {
        membership.actor().tell(new Membership.ClusterChanged());
    }

    OtherController other(String nodeId) {
        return others.computeIfAbsent(nodeId, OtherController::new);
    }

    /** Whether a controller is a member, or this one has no list of members yet. */
    boolean lists(String nodeId) {
        List<RaftSettings.Member> members = log.members();
        return members.isEmpty()
                || members.stream().anyMatch(member -> member.nodeId().equals(nodeId));
    }

    /** Whether this controller exchanges beats with another one. */
    boolean knows(String nodeId) {
        return others.containsKey(nodeId);
    }

    /**
     * Notes cluster addresses by node id, as the controllers themselves or third ones tell. So controllers find each other
     * that have moved one after the other. The beats of a controller count more.
     */
    private void introduced(Map<String, String> addresses) {
        addresses.forEach((id, address) -> {
            OtherController other = others.get(id);
            if (other != null && !other.reachable()) {
                peers.told(id, address);
            }
        });
    }

    /** The controllers that this one reaches, with their addresses. */
    private Map<String, String> reached() {
        Map<String, String> reached = new HashMap<>();
        others.values().stream()
                .filter(OtherController::reachable)
                .map(OtherController::nodeId)
                .forEach(id -> peers.address(id).ifPresent(address -> reached.put(id, address)));
        return reached;
    }

    /** Tells the listeners that a controller can be reached anew. */
    void reached(OtherController other) {
        if (!other.reachable()) {
            LOG.info("controller '{}' is reachable", other.nodeId());
        }
        other.progress().restart();
        reachability.tell(other.nodeId(), other::reached);
    }

    /** Notes a beat of a member. Opens new connections to one that gets no data from this controller. */
    void beatFrom(OtherController other, ControllersActor.Beat beat) {
        silent.beatFrom(other.nodeId());
        peers.releases().heard(other.nodeId(), beat.release());
        peers.told(other.nodeId(), beat.address());
        introduced(beat.others());
        other.doesNotHear(Stream.concat(Stream.of(self), reached().keySet().stream())
                .filter(id -> !id.equals(other.nodeId()) && !beat.others().containsKey(id))
                .toList());
        if (beat.unheard()) {
            silent.unheardBy(other.nodeId());
        }
    }

    /** Notes a beat of a controller, which need not be in this one's list of members. */
    void heard(ControllersActor.Beat beat) {
        readmission.heard(beat.address(), beat.applied().index());
    }

    /** Sends a beat to every other member, and forgets former ones. */
    void beat() {
        List<String> all =
                log.members().stream().map(RaftSettings.Member::nodeId).toList();
        if (!all.isEmpty()) {
            others.keySet().retainAll(all);
        }
        List<String> members = all.stream().filter(id -> !id.equals(self)).toList();
        compare();
        String address = peers.address(self).orElseThrow();
        LogChecksums.Mark applied = replica.checksums().newest();
        Map<String, String> reached = reached();
        if (log.leader().isPresent() && beatsWithLeader <= START_BEATS) {
            beatsWithLeader = beatsWithLeader + 1;
        }
        boolean asks = beats++ % ASKS_EVERY == 0;
        for (String member : members) {
            OtherController other = other(member);
            peers.releases().warnOf(member);
            if (other.lost()) {
                LOG.warn("controller '{}' is unreachable", member);
            }
            boolean unheard = other.cutOff() && silent.silent(member);
            other.beat((stream, sent) -> send(
                    other,
                    new ControllersActor.Beat(
                            self,
                            address,
                            run,
                            stream,
                            sent,
                            applied,
                            differs,
                            reached,
                            unheard,
                            Release.CURRENT.toString())));
            if (asks && other.reachable()) {
                // Answers have connections of their own. Firewalls forget silent ones, and the next election would get
                // no votes.
                var _ = peers.ask(member, RaftOperation.LIST_REMOVED, new byte[0]);
            }
        }
        removal.look(!members.isEmpty() && others.values().stream().noneMatch(OtherController::reachable));
    }

    /** Compares every member with the leader. Each one logs its own lag, and the leader logs that of all. */
    private void compare() {
        Optional<String> leader = log.leader();
        boolean leads = leader.filter(self::equals).isPresent();
        OtherController led = leader.map(others::get).orElse(null);
        if (!leads && led == null) {
            return;
        }
        LogChecksums.Mark newest = leads || led == null ? replica.checksums().newest() : led.applied();
        own.compare(index(self), newest.index(), true);
        others.values()
                .forEach(other ->
                        other.progress().compare(other.applied().index(), newest.index(), leads && other.reachable()));
        OptionalLong here = replica.checksums().at(newest.index());
        if (!differs && here.isPresent() && here.getAsLong() != newest.checksum()) {
            differs = true;
            LOG.error(
                    "model divergence: this controller's model differs from the leader's at index {}:"
                            + " stop this controller, remove it from the cluster, empty its data directory and add it"
                            + " again",
                    newest.index());
        }
    }

    /**
     * Hands leadership to another member if this one leads. Blocks for a moment. Writes then pause for less time than
     * after a leader that just stops.
     */
    public void resign() {
        if (!leads() || membership.members().bestSuccessor().isEmpty()) {
            return;
        }
        try {
            membership
                    .members()
                    .handOver("", RESIGN_TIMEOUT)
                    .toCompletableFuture()
                    .get(RESIGN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (TimeoutException _) {
            LOG.info("no member took over the leadership in time: the others will hold an election");
        } catch (ExecutionException | ModelException e) {
            LOG.info("leadership transfer failed ({}): the other members will hold an election", Explanation.of(e));
        }
    }

    @Override
    public void close() {
        others.values().forEach(other -> send(other, new ControllersActor.Leaving(self)));
        actor.tell(new ControllersActor.Stop());
        membership.actor().tell(new Membership.Stop());
    }
}
