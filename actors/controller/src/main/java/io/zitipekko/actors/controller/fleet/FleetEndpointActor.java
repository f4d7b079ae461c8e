package io.zitipekko.actors.controller.fleet;

import io.zitipekko.actors.controller.settings.FleetSettings;
import io.zitipekko.actors.fleet.FleetEndpoint;
import io.zitipekko.actors.fleet.FleetStreams;
import io.zitipekko.actors.fleet.FleetSystem;
import io.zitipekko.transport.eventloop.EventLoopConfigurator;
import io.zitipekko.transport.tls.listener.CarriedTls;
import io.zitipekko.transport.tls.listener.TlsServerProtocol;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.StreamSupport;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.stream.ActorAttributes;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A controller's door in the fleet's cluster. A router that enters gets a control channel like that of any other router:
 * the same TLS, the same hello, the same checks. So a member of the cluster cannot pretend to be another router. Resumes
 * after a failure.
 */
final class FleetEndpointActor extends AbstractBehavior<FleetEndpoint.Command> {
    private static final Logger LOG = LoggerFactory.getLogger(FleetEndpointActor.class);
    private static final Duration HANDSHAKE = Duration.ofSeconds(10);
    /** A router has one channel here. While it reconnects, the old one may not have ended yet. */
    private static final int MOST_CHANNELS = 4;

    private final String nodeId;
    private final FleetSettings settings;
    private final TlsServerProtocol control;
    private final ClassicActorSystemProvider controller;
    private final Cluster cluster;
    /** Number of the open channels by member. The ends of channels are noted on other threads. */
    private final Map<Address, Integer> channels = new ConcurrentHashMap<>();

    private FleetEndpointActor(
            ActorContext<FleetEndpoint.Command> context,
            String nodeId,
            FleetSettings settings,
            TlsServerProtocol control,
            ClassicActorSystemProvider controller) {
        super(context);
        this.nodeId = nodeId;
        this.settings = settings;
        this.control = control;
        this.controller = controller;
        this.cluster = Cluster.get(context.getSystem());
        context.getSystem().receptionist().tell(Receptionist.register(FleetEndpoint.KEY, context.getSelf()));
    }

    /**
     * @param control handles control channels
     * @param controller the controller's own actor system, in which the channels run
     */
    static Behavior<FleetEndpoint.Command> create(
            String nodeId, FleetSettings settings, TlsServerProtocol control, ClassicActorSystemProvider controller) {
        return Behaviors.supervise(Behaviors.<FleetEndpoint.Command>setup(
                        context -> new FleetEndpointActor(context, nodeId, settings, control, controller)))
                .onFailure(SupervisorStrategy.resume());
    }

    @Override
    public Receive<FleetEndpoint.Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(FleetEndpoint.Knock.class, this::onKnock)
                .onMessage(FleetEndpoint.Enter.class, this::onEnter)
                .build();
    }

    private Behavior<FleetEndpoint.Command> onKnock(FleetEndpoint.Knock m) {
        Address from = m.replyTo().path().address();
        m.replyTo().tell(answer(from));
        return this;
    }

    /** All controllers agree, because they see the same members in the same order. */
    private FleetEndpoint.Answer answer(Address from) {
        Iterable<Member> members = cluster.state().getMembers();
        Optional<Member> asking = StreamSupport.stream(members.spliterator(), false)
                .filter(member -> member.address().equals(from))
                .findFirst();
        if (asking.isEmpty() || asking.get().status() != MemberStatus.up()) {
            return new FleetEndpoint.Answer(nodeId, false, "");
        }
        long before = StreamSupport.stream(members.spliterator(), false)
                .filter(member -> member.hasRole(FleetSystem.ROUTER) && member.status() == MemberStatus.up())
                .filter(member -> !member.equals(asking.get()) && member.isOlderThan(asking.get()))
                .count();
        boolean room = before < settings.mostRouters();
        return new FleetEndpoint.Answer(nodeId, room, room ? "" : full(settings));
    }

    static String full(FleetSettings settings) {
        return "the cluster has reached its limit of " + settings.mostRouters()
                + " routers (fleet.maxRouters in the controllers' config files)";
    }

    /** A router knocks first. So only one whose place was lost meanwhile, or one with a fault, is refused here. */
    private Behavior<FleetEndpoint.Command> onEnter(FleetEndpoint.Enter m) {
        Flow<ByteString, ByteString, NotUsed> streams =
                FleetStreams.accept(getContext().getSystem(), m);
        Address from = FleetStreams.origin(getContext().getSystem(), m);
        boolean room = channels.getOrDefault(from, 0) < MOST_CHANNELS;
        if (!room || !answer(from).open()) {
            LOG.debug("{} refused: {}", from, room ? "it has not been admitted" : MOST_CHANNELS + " channels are open");
            streams.join(Flow.fromSinkAndSource(Sink.cancelled(), Source.empty()))
                    .run(controller);
            return this;
        }
        channels.merge(from, 1, Integer::sum);
        streams.watchTermination((none, ended) -> ended)
                .joinMat(
                        CarriedTls.accept(
                                control,
                                FleetStreams.shown(m.from()),
                                FleetStreams.shown(settings.port().address()),
                                HANDSHAKE),
                        Keep.left())
                .withAttributes(ActorAttributes.dispatcher(EventLoopConfigurator.DISPATCHER))
                .run(controller)
                .whenComplete((done, failure) ->
                        channels.computeIfPresent(from, (member, open) -> open == 1 ? null : open - 1));
        return this;
    }
}
